/**
 * Writes the YAML files of a random project in a random notation, with the same meaning: flow and
 * block, plain and quoted, aliases and merge keys. The project's text seeds these choices, so they
 * take no numbers from the stream that generates projects.
 */
import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { isCollection, isMap, isScalar, Pair, parseDocument, Scalar, visit, YAMLMap } from 'yaml';
import type { Document, Node, YAMLSeq } from 'yaml';
import type { Files } from './repository.js';

type Chance = (percent: number) => boolean;
type Value = Scalar | YAMLMap | YAMLSeq;

export function varyNotation<T extends Files>(
  files: T,
  isYaml: (path: string, text: string) => boolean = (path) => /\.ya?ml$/.test(path),
): T {
  const seed = createHash('sha256').update(JSON.stringify(files)).digest().readInt32BE();
  const [numbers] = fc.sample(fc.infiniteStream(fc.noBias(fc.nat(99))), { seed, numRuns: 1 });
  const chance: Chance = (percent) => Number(numbers?.next().value) < percent;
  const entries = Object.entries(files).map(([path, text]) => [
    path,
    typeof text === 'string' && isYaml(path, text) && chance(90) ? rewrite(text, chance) : text,
  ]);
  return Object.fromEntries(entries) as T;
}

/** Without this, the marker would be printed with an empty string as its value. */
const unset = { tag: '!unset', resolve: () => null, stringify: () => '' };

function rewrite(text: string, chance: Chance): string {
  const document: Document = parseDocument(text, { uniqueKeys: false, customTags: [unset] });
  if (document.errors.length > 0) throw new Error(`the generator wrote invalid YAML:\n${text}`);
  // The first lines of an executable inventory have a fixed form.
  const isFixed = (node: unknown): boolean => text.startsWith('#!') && node === document.contents;
  if (chance(50)) addAliases(document, chance, isFixed);
  const quoted = chance(50) ? 10 : 60;
  visit(document, (key, node, path) => {
    if (isCollection(node) && !isFixed(node)) node.flow = node.items.length === 0 || chance(35);
    if (!isScalar(node) || node.tag !== undefined || isFixed(path.at(-2))) return;
    if (typeof node.value !== 'string' || node.value === '<<') return;
    if (isWord(node.value) && !chance(quoted)) node.type = 'PLAIN';
    else if (key !== 'key' && chance(15)) node.type = chance(50) ? 'BLOCK_LITERAL' : 'BLOCK_FOLDED';
    else node.type = chance(50) ? 'QUOTE_SINGLE' : 'QUOTE_DOUBLE';
  });
  return document.toString({
    flowCollectionPadding: chance(25),
    indent: chance(75) ? 2 : 4,
    indentSeq: chance(50),
    lineWidth: chance(75) ? 0 : 60,
  });
}

/** Whether PyYAML reads the text as a string without quotes, also in a flow collection. */
function isWord(text: string): boolean {
  return /^[a-z_][\w./#-]*$/i.test(text) && !/^(?:yes|no|on|off|true|false|null)$/i.test(text);
}

/**
 * A repeated value may become an alias. Few values repeat, so the first entry of a map may also move
 * to a merge key, as `<<: {a: 1}`, or be repeated from there, as `<<: {a: &v1 1}, a: *v1`.
 */
function addAliases(document: Document, chance: Chance, isFixed: (node: unknown) => boolean): void {
  const earlier = new Map<string, Value>();
  const maps: YAMLMap[] = [];
  const aliasOf = (node: Value): Node => document.createAlias(node);
  visit(document, {
    Value(key, node, path) {
      if (key === 'key' || node.tag !== undefined || isFixed(path.at(-2))) return undefined;
      const text = JSON.stringify(node) + listTags(node);
      const same = earlier.get(text);
      if (same !== undefined && chance(50)) return aliasOf(same);
      earlier.set(text, node);
      if (isMap(node) && !isFixed(node)) maps.push(node);
      return undefined;
    },
  });
  for (const map of maps.filter(() => chance(20))) {
    const [first] = map.items;
    if (first === undefined) continue;
    const { key, value } = first;
    const merged = new YAMLMap();
    merged.items = [first];
    const canRepeat = (isScalar(value) || isCollection(value)) && isScalar(key);
    const repeat = canRepeat && chance(50) ? [new Pair(key.clone(), aliasOf(value))] : [];
    map.items.splice(0, 1, new Pair(new Scalar('<<'), merged), ...repeat);
  }
}

function listTags(root: Node): string {
  const tags: (string | undefined)[] = [];
  visit(root, { Value: (_key, { tag }) => void tags.push(tag) });
  return tags.join();
}
