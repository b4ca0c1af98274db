/**
 * Finds the values in the variables of plays and roles that may be the plain text of a secret, so that the review hides
 * them. If `token: abc` leaves `defaults/main.yml` while a vault is edited, `abc` may have moved into that vault.
 *
 * A side is *exposed* if it lacks encrypted text that the other side has, like the old side in this example. Any value
 * that only the exposed side has is then suspected. `hide-plain-text.ts` applies the same rule to the inventory.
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
 * A scalar of an edited file, or a whole file that cannot be decrypted. `identity` is its text. `path` has its keys,
 * each after a line break, and is empty for a whole file.
 */
interface Leaf extends PlacedSecret {
  readonly kind: 'encrypted' | 'variable' | 'other';
}

/** `exposedByInventory` are the sides that the comparison of the inventories has already found to be exposed. */
export function findSuspectedValues(
  sides: Both<PlaySide>,
  files: readonly EditedFile[],
  exposedByInventory: readonly SideKey[],
): readonly ReplacedText[] {
  // Reads either the edited `group_vars` and `host_vars` of the inventory, or else all other edited files.
  const readFiles = (isOfInventory: boolean): Both<readonly Leaf[]> =>
    mapBoth(sides, (side, key) =>
      files
        .filter(({ paths }) => side.inventory.varsFiles.has(paths[key]) === isOfInventory)
        .flatMap(({ kind, paths }) => readLeaves(side, paths[key], kind)),
    );
  // `playLeaves` come from the edited files of plays and roles. `readAllLeaves` adds those of the inventory's files.
  const playLeaves = readFiles(false);
  const readAllLeaves = once(() =>
    mapBoth(readFiles(true), (leaves, key) => [...leaves, ...playLeaves[key]]),
  );
  const listSuspects = (side: SideKey): readonly Leaf[] => {
    // The files of plays and roles expose the side, so the values of its inventory are suspected too. The second test
    // rules out a secret that has only moved between a role and the inventory.
    if (lacksEncrypted(playLeaves, side) && lacksEncrypted(readAllLeaves(), side))
      return readAllLeaves()[side];
    // The inventory exposes the side. `hide-plain-text.ts` takes care of the inventory's own values.
    if (exposedByInventory.includes(side)) return playLeaves[side];
    // The side is not exposed, so only the values that a reference to a secret replaces are suspected.
    return keepReplacedByReference(
      playLeaves[side],
      playLeaves[otherOf(side)],
      sides[otherOf(side)],
    );
  };
  return sideKeys.flatMap((side) => {
    const suspects = listSuspects(side);
    if (suspects.length === 0) return [];
    return suspectTexts(listUnsharedValues(suspects, readAllLeaves()[otherOf(side)]), side);
  });
}

/**
 * Whether a side lacks an encrypted value of the other one. An edited vault counts against the old side, since it
 * may have gained a secret.
 */
function lacksEncrypted(leaves: Both<readonly Leaf[]>, side: SideKey): boolean {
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
  const isPlainEdit = ({ path }: Leaf): boolean =>
    byPath
      .get(path)
      ?.every(({ kind, identity }) => kind === 'variable' && !holdsTemplate(identity)) === true;
  return leaves
    .filter(
      (leaf) => leaf.kind === 'variable' && !sharedTexts.has(leaf.identity) && !isPlainEdit(leaf),
    )
    .map(({ identity }) => identity)
    .filter((text) => !holdsTemplate(text));
}

function readLeaves(side: PlaySide, path: string, use: FileUse['kind']): readonly Leaf[] {
  if (path === '' || !(use === 'variables' || use === 'tasks' || use === 'playbook')) return [];
  const source = side.files.read(path);
  if (!source.ok) return [];
  const root = parseOn(side, path);
  if (root !== undefined) return listLeaves(root, '', use === 'variables');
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
