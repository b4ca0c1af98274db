/**
 * Finds the plain values that may be secrets, because the same change encrypts something. The result lists their texts,
 * each with the side, old or new, on which the review must hide it:
 *
 *     change:  `token: s3cret` leaves a role's `defaults/main.yml`, and the role's vault is edited
 *     result:  [{ text: 's3cret', side: 'old', isSuspected: true }]
 *
 * Here the old side is *exposed*: the other side has encrypted text that it lacks, so it may have that secret in plain
 * text. A change that decrypts a value exposes the new side.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import { isRedacted, isSensitive } from '../../base/secrecy/secrecy.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import { editsVault, hasOwn, type PlacedSecret } from '../inventory/exposed-sides.js';
import type { ReplacedText, SideKey } from '../model/model.js';
import { type PlaySide, parseOn } from '../plays/play-side.js';
import type { FileUse } from '../../analysis/file-users/file-users.js';
import { suspectTexts } from './lost-words.js';

interface EditedFile extends Pick<FileUse, 'kind'> {
  readonly paths: Both<string>;
}

/**
 * A scalar of an edited file, or a whole file that cannot be decrypted. `db: {user: bob}` has one leaf, with the `path`
 * `\ndb\nuser` and the `identity` `bob`. A whole file has an empty path.
 */
interface Leaf extends PlacedSecret {
  /** `variable` is the plain value of a variable, and `other` is any other scalar, such as the name of a task. */
  readonly kind: 'encrypted' | 'variable' | 'other';
}

/** `exposedByInventory` are the sides that the comparison of the inventories has already found to be exposed. */
export function findSuspectedValues(
  sides: Both<PlaySide>,
  files: readonly EditedFile[],
  exposedByInventory: readonly SideKey[],
): readonly ReplacedText[] {
  // Reads either the edited `group_vars` and `host_vars` of the inventory, or else the edited files of plays and roles.
  const readFiles = (isOfInventory: boolean): Both<readonly Leaf[]> =>
    mapBoth(sides, (side, key) =>
      files
        .filter(({ paths }) => side.inventory.varsFiles.has(paths[key]) === isOfInventory)
        .flatMap(({ kind, paths }) => readLeaves(side, paths[key], kind)),
    );
  const playLeaves = readFiles(false);
  const readAllLeaves = once(() =>
    mapBoth(readFiles(true), (inventoryLeaves, key) => [...inventoryLeaves, ...playLeaves[key]]),
  );
  /** Selects the leaves of `side` that may be the plain text of a secret of the `other` side. */
  const selectSuspects = (side: SideKey, other: SideKey): readonly Leaf[] => {
    // A secret may have gone into a play or role, from any edited file. The second test rules out a secret that was
    // encrypted already, and has only moved there from the inventory.
    if (isExposedBy(playLeaves, side) && isExposedBy(readAllLeaves(), side))
      return readAllLeaves()[side];
    // A secret may have gone into the inventory. Only the leaves of plays and roles are needed here, since
    // `hide-plain-text.ts` then hides the inventory's own values.
    if (exposedByInventory.includes(side)) return playLeaves[side];
    // Nothing has been encrypted, but `token: s3cret` may have become `token: "{{ vault_token }}"`.
    return keepReplacedByReference(playLeaves[side], playLeaves[other], sides[other]);
  };
  return sideKeys.flatMap((side) => {
    const other = otherOf(side);
    const suspects = selectSuspects(side, other);
    if (suspects.length === 0) return [];
    // `suspectTexts` drops harmless texts such as `true` or `720h`, and makes the items of the result from the rest.
    return suspectTexts(listUnsharedValues(suspects, readAllLeaves()[other]), side);
  });
}

/**
 * Whether these leaves expose `side`, which they do if it lacks an encrypted value of the other side. An edited vault
 * exposes the old side too, since the vault may have gained a secret.
 */
function isExposedBy(leaves: Both<readonly Leaf[]>, side: SideKey): boolean {
  const encrypted = mapBoth(leaves, (all) => all.filter(({ kind }) => kind === 'encrypted'));
  const vaults = mapBoth(encrypted, (all) => all.filter(({ path }) => path === ''));
  // `hasOwn` is true if a secret of its first list has no counterpart, by path or by text, in the second.
  return (
    hasOwn(encrypted[otherOf(side)], encrypted[side]) || (side === 'old' && editsVault(vaults))
  );
}

/**
 * The values of variables that the other side lacks. Templates are left out, and so are ordinary edits, which replace
 * one literal with another.
 */
function listUnsharedValues(
  leaves: readonly Leaf[],
  otherSide: readonly Leaf[],
): readonly string[] {
  const sharedTexts = new Set(otherSide.map(({ identity }) => identity));
  const byPath = groupedBy(otherSide, ({ path }) => path);
  const isLiteral = ({ kind, identity }: Leaf): boolean =>
    kind === 'variable' && !holdsTemplate(identity);
  const isPlainEdit = ({ path }: Leaf): boolean => byPath.get(path)?.every(isLiteral) === true;
  return leaves
    .filter((leaf) => isLiteral(leaf) && !sharedTexts.has(leaf.identity) && !isPlainEdit(leaf))
    .map(({ identity }) => identity);
}

function readLeaves(side: PlaySide, path: string, use: FileUse['kind']): readonly Leaf[] {
  // The path is empty if the side lacks the file. Only playbooks and files of tasks or variables define variables.
  if (path === '' || use === 'settings' || use === 'content') return [];
  const source = side.files.read(path);
  if (!source.ok) return [];
  const root = parseOn(side, path);
  if (root) return listLeaves(root, '', use === 'variables');
  const { text } = source.value;
  return isVaultText(text) ? [{ kind: 'encrypted', path: '', identity: text }] : [];
}

function listLeaves(node: Node, path: string, isVariable: boolean): readonly Leaf[] {
  if (node.kind === 'list') return node.items.flatMap((item) => listLeaves(item, path, isVariable));
  if (node.kind === 'map')
    return node.entries.flatMap(({ key, value }) =>
      listLeaves(value, `${path}\n${key}`, isVariable || holdsVariables(path, key)),
    );
  // A node without a text of its own, such as null, is identified by its path.
  const identity = 'value' in node ? String(node.value) : path;
  if (isRedacted(node) || isSensitive(node)) return [{ kind: 'encrypted', path, identity }];
  return [{ kind: isVariable && 'value' in node ? 'variable' : 'other', path, identity }];
}

/** Whether the value of `key` is or holds variables: below `vars` and `set_fact`, and as the parameter of a role. */
function holdsVariables(path: string, key: string): boolean {
  // In an entry of `roles` or `dependencies`, such as `{role: web, port: 80}`, any key but these four is a parameter.
  const isParameter =
    /\n(?:roles|dependencies)$/.test(path) && !/^(?:role|name|tags|when)$/.test(key);
  return isParameter || /^vars$|\bset_fact$/.test(key);
}

/** Keeps the leaves in whose place the other side refers to a secret, as `{{ vault_token }}` does. */
function keepReplacedByReference(
  leaves: readonly Leaf[],
  otherSide: readonly Leaf[],
  { inventory }: PlaySide,
): readonly Leaf[] {
  const templates = groupedBy(
    otherSide.filter(({ identity }) => holdsTemplate(identity)),
    ({ path }) => path,
  );
  // The names of the inventory's variables that hold an encrypted value: `db` for the path `\ndb\npassword`.
  const encryptedNames = once(
    () =>
      new Set(
        [...inventory.varsFiles.values()]
          .flatMap(({ vars }) => listLeaves(vars, '', true))
          .flatMap(({ kind, path }) => (kind === 'encrypted' ? path.split('\n')[1] : [])),
      ),
  );
  const isSecret = (name: string): boolean =>
    name.startsWith('vault_') || encryptedNames().has(name);
  return leaves.filter(
    ({ path, identity }) =>
      !holdsTemplate(identity) &&
      templates.get(path)?.some((other) => other.identity.split(/\W+/).some(isSecret)),
  );
}
