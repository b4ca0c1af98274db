/** Chooses variables of a project that differ in how they are written. The choice is repeatable. */
import { readFileSync } from 'node:fs';
import { memo } from '../../src/base/data/memo.js';
import { parsePath } from '../../src/base/text/path-text.js';
import { probePrefix } from './probes.js';

export type Variables = Readonly<Record<string, unknown>>;

/** A part of the JSON of `explain`. */
export interface Leaf {
  readonly path: string;
  readonly value?: unknown;
  readonly winners: readonly { readonly place?: { readonly file: string } | null }[];
  readonly evaluations?: readonly { readonly value?: unknown }[];
}

export interface Question {
  readonly host: string;
  readonly name: string;
  /** Such as "flow list, template". */
  readonly kind: string;
}

const ownCount = 20;

/** Takes turns among the kinds, on the first, middle and last host. The probes follow, on the first. */
export async function chooseVariables(
  hosts: ReadonlyMap<string, Variables>,
  listLeaves: (host: string) => Promise<readonly Leaf[]>,
): Promise<readonly Question[]> {
  const names = [...hosts.keys()];
  const byKind = new Map<string, Question[]>();
  const probes: Question[] = [];
  const seen = new Set<string>();
  const texts = new Map<string, string>();
  for (const host of new Set([0, names.length >> 1, -1].flatMap((index) => names.at(index) ?? [])))
    for (const { path, winners } of await listLeaves(host)) {
      const [name] = parsePath(path) ?? [];
      const file = winners.at(-1)?.place?.file;
      if (name === undefined || file === undefined || seen.has(name)) continue;
      seen.add(name);
      const text = memo(texts, file, () => readFileSync(file, 'utf8'));
      const value = hosts.get(host)?.[name];
      const kind = [findNotation(text, name), ...describeTemplates(value)].join(', ');
      if (name.startsWith(probePrefix)) probes.push({ host, name, kind: 'probe' });
      else if (value !== undefined) memo(byKind, kind, () => []).push({ host, name, kind });
    }
  const own = [...byKind]
    .sort(([a], [b]) => Number(b.includes('hostvars')) - Number(a.includes('hostvars')))
    .flatMap(([, questions]) => questions.map((question, turn) => ({ question, turn })))
    .sort((a, b) => a.turn - b.turn);
  return [...own.slice(0, ownCount).map(({ question }) => question), ...probes];
}

/** What follows the colon of a key, in the order in which they are tried. */
const notations: readonly (readonly [RegExp, string])[] = [
  [/^ *\[/, 'flow list'],
  [/^ *\{/, 'flow map'],
  [/^ *"/, 'double quotes'],
  [/^ *'/, 'single quotes'],
  [/^ *[|>]/, 'block text'],
  [/^ *[&*]/, 'anchor or alias'],
  [/^ *!/, 'tagged'],
  [/^\s*(?:#.*\s+)*-\s/, 'block list'],
  [/^ *(?:#.*)?\r?\n(?: *(?:#.*)?\r?\n)* +\S/, 'block map'],
];

function findNotation(text: string, name: string): string {
  const key = new RegExp(`(?:^|[\\s{,])${name.replace(/\W/g, '\\$&')} *([:=])`).exec(text);
  if (key?.[1] === '=') return 'INI';
  const rest = key === null ? '' : text.slice(key.index + key[0].length);
  return notations.find(([pattern]) => pattern.test(rest))?.[1] ?? 'plain';
}

function describeTemplates(value: unknown): readonly string[] {
  const text = JSON.stringify(value ?? null);
  if (!/\{[{%]/.test(text)) return [];
  return [text.includes('hostvars') ? 'hostvars' : 'template'];
}
