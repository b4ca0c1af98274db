/**
 * Reports the keys that an import turns into strings. Ansible prints `{10: users}` as `{"10": "users"}`, so the
 * proof finds both equal, but `vlans[10]` then finds nothing. Only the text of the sources has the types.
 */
import { ownersOf, variablesOf } from '../../ansible/ask/ansible-document.js';
import { printed } from '../../ansible/ask/exact-json.js';
import type { Owner } from '../../ansible/ask/outline/outline.js';
import type { AnsibleSession } from '../../ansible/ask/session.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Source, Span } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { listIniKeys } from '../../formats/inventory-text/ini-key-types.js';
import { subtreeOf } from '../../formats/inventory-text/item.js';
import { scanIni } from '../../formats/inventory-text/scan-ini.js';
import { findKey, type KeyType, type Node } from '../../formats/yaml/node.js';
import { parseAnsibleYaml } from '../../formats/yaml/read/ansible-yaml.js';
import { plainType } from '../../formats/yaml/read/plain-scalars.js';
import { collectFromNodes, listParts } from '../../formats/yaml/walk.js';
import { isBrokenLookup } from './broken-lookups.js';
import { listValueReaders } from './play-caveats.js';
import type { Sources } from './read-sources.js';
import { spanIn } from './source-spans.js';

/** A variable with a key that is no string in the sources. */
export interface RetypedVariable {
  readonly name: string;
  readonly keyType: KeyType;
  /** The first group or host that sets it. */
  readonly owner: Owner;
}

/** The imported variables that have a key such as `"10"`, each with the first group or host that sets one. */
type Candidates = ReadonlyMap<string, Owner>;

export async function findRetypedVariables(
  session: AnsibleSession,
  sources: Sources,
): Promise<readonly RetypedVariable[]> {
  const candidates = listCandidates(sources);
  if (candidates.size === 0) return [];
  const vaults = sources.encrypted.map(({ vaultText }) => vaultText);
  const decrypted = vaults.length === 0 ? [] : ((await session.decrypt(vaults)).result ?? []);
  const written = [
    ...sources.outline.files.flatMap(({ root: { source }, content }) =>
      content === 'ini' ? readIni(source, candidates) : readYaml(source),
    ),
    ...decrypted.flatMap((text) => {
      const source = printed(text ?? '');
      return [...readYaml(source), ...readIni(source, candidates)];
    }),
  ];
  const typesByName = new Map(written);
  return [...candidates].flatMap(([name, owner]) => {
    const keyType = typesByName.get(name);
    return keyType ? { name, keyType, owner } : [];
  });
}

function listCandidates({ inventory }: Sources): Candidates {
  const settings = ownersOf(inventory).flatMap((owner) =>
    [...variablesOf(inventory, owner)]
      .filter(([, value]) => findKey(value, (key) => plainType(key) !== 'string') !== undefined)
      .map(([name]) => ({ name, owner })),
  );
  return new Map(
    Array.from(
      groupedBy(settings, ({ name }) => name),
      ([name, [{ owner }]]) => [name, owner],
    ),
  );
}

/** The type of the first key in a value that is no string. */
const findKeyType: (node: Node) => KeyType | undefined = oncePerObject(
  (node: Node) =>
    (node.kind === 'map' ? node.entries.find(({ keyType }) => keyType)?.keyType : undefined) ??
    listParts(node).map(findKeyType).find(Boolean),
);

type WrittenType = readonly [name: string, KeyType];

/** Any key of the file may be a variable, wherever its section or anchor is. */
function readYaml(source: Source): readonly WrittenType[] {
  const root = parseAnsibleYaml(source);
  return collectFromNodes(root.ok ? [root.value] : [], (value, entry) => {
    const keyType = findKeyType(value);
    return entry && keyType && ([entry.key, keyType] as const);
  });
}

function readIni(source: Source, candidates: Candidates): readonly WrittenType[] {
  return subtreeOf(scanIni(source).root).flatMap(({ key = '', valueStart, valueEnd }) => {
    const keyType = candidates.has(key)
      ? listIniKeys(source.text.slice(valueStart, valueEnd)).find((each) => each.keyType)?.keyType
      : undefined;
    return keyType ? [[key, keyType] as const] : [];
  });
}

/** One finding for each variable: an error if a lookup would break. `listUses` gives its names in the files outside the inventory. */
export function reportRetypedVariables(
  sources: Sources,
  variables: readonly RetypedVariable[],
  listUses: (name: string) => readonly Span[],
): readonly Diagnostic[] {
  const { inventory } = sources;
  return variables.map(({ name, keyType, owner }) => {
    const values = ownersOf(inventory).flatMap(
      (each) => variablesOf(inventory, each).get(name) ?? [],
    );
    const uses = [
      ...listUses(name).map(({ source, start }) => ({
        reader: source.name,
        following: source.text.slice(start + name.length),
      })),
      ...listValueReaders(sources, name).flatMap(({ name: reader, text }) =>
        Array.from(text.matchAll(/\w+/g))
          .filter(([word]) => word === name)
          .map(({ index }) => ({ reader, following: text.slice(index + name.length) })),
      ),
    ];
    const broken = uses.filter(({ following }) =>
      values.some((value) => isBrokenLookup(value, following)),
    );
    const readers = [...new Set((broken.length > 0 ? broken : uses).map(({ reader }) => reader))];
    const where =
      readers.length === 0
        ? ''
        : `; ${someNames(readers)} ${agreeing(readers, 'reads', 'read')} it${broken.length > 0 ? ' in that way' : ''}`;
    const [noun, filter] = wordings[keyType];
    const help = `look them up with a string, as in \`[key | ${filter}]\``;
    return diagnostic(
      broken.length > 0 ? 'import/mismatch' : 'import/printed-differently',
      spanIn(sources, owner, name),
      `the keys in \`${name}\` become strings, so a lookup with ${noun} finds nothing${where}`,
      {
        help:
          broken.length > 0
            ? `${help}, and quote the keys; or keep the variable in \`group_vars\` or \`host_vars\``
            : help,
      },
    );
  });
}

/** What a key was, and the filters that give its new spelling. */
const wordings: Readonly<Record<KeyType, readonly [noun: string, filter: string]>> = {
  int: ['a number', 'string'],
  float: ['a number', 'string'],
  bool: ['a boolean', 'string | lower'],
  null: ['null', 'to_json'],
  date: ['a date', 'string'],
};
