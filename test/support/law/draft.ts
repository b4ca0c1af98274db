/**
 * A random project while it is written, and later edited. Each value is a label such as
 * `set_fact#12`, which names the idiom that sets it and occurs once.
 */
import { createHash } from 'node:crypto';

export type Data = Record<string, unknown>;

/** The variables that tasks print. `m0` is a map, and `t0` a template that reads the others. */
export const variableNames = ['v0', 'v1', 'v2', 'm0', 't0'];
/** The values of everything that selects a file, a role or a group. */
export const sizes = ['small', 'large'];

const templates = [
  "{{ v0 | default('-') }}",
  "{{ lookup('vars', 'v1', default='-') }}",
  "{{ lookup('vars', 'v' ~ (0 if size == 'small' else 1), default='-') }}",
  '{% for key in m0 | default({}) %}{{ key }},{% endfor %}',
  '{% for key, value in (m0 | default({})).items() %}{{ key }}={{ value }},{% endfor %}',
];

/** A map of variables in a file. */
export interface Site {
  readonly path: string;
  readonly idiom: string;
  readonly vars: Data;
}

export interface Draft {
  /** Nothing depends on facts, `when` or a task's result, and the versions of Ansible agree. */
  readonly isDecided: boolean;
  /** Path → the data of a YAML file. */
  readonly documents: Map<string, unknown>;
  readonly sites: Site[];
  readonly taskLists: { readonly path: string; readonly tasks: Data[] }[];
  readonly plays: { readonly path: string; readonly play: Data }[];
  /** The groups that the tasks so far may have filled. */
  readonly filledGroups: string[];
  /** A number from 0 to `count - 1`. */
  readonly below: (count: number) => number;
  readonly chance: (percent: number) => boolean;
  readonly pick: <T>(items: readonly T[]) => T;
  /** The prefix with a new number. */
  readonly unique: (prefix: string) => string;
}

export function startDraft(seed: number, isDecided: boolean): Draft {
  let [drawn, serial] = [0, 0];
  const below = (count: number): number =>
    createHash('sha256').update(`${seed}/${drawn++}`).digest().readUInt32BE() % count;
  return {
    isDecided,
    documents: new Map(),
    sites: [],
    taskLists: [],
    plays: [],
    filledGroups: [],
    below,
    chance: (percent) => below(100) < percent,
    pick: <T>(items: readonly T[]) => items[below(items.length)] as T,
    unique: (prefix) => `${prefix}${serial++}`,
  };
}

export function buildValue({ pick, unique }: Draft, idiom: string, name: string): unknown {
  const label = unique(`${idiom}#`);
  if (name === 'm0') return { last: label, [pick(['a', 'b', 'c'])]: 1 };
  return name === 't0' ? `${label}(${pick(templates)})` : label;
}

/** At least one variable, for the file at `path`. Now and then it also sets `size`. */
export function buildVars(draft: Draft, path: string, idiom: string): Data {
  const first = draft.pick(variableNames);
  const names = variableNames.filter((name) => name === first || draft.chance(10));
  const vars: Data = Object.fromEntries(
    names.map((name) => [name, buildValue(draft, idiom, name)]),
  );
  if (draft.chance(4)) vars.size = draft.pick(sizes);
  draft.sites.push({ path, idiom, vars });
  return vars;
}

export function writeVars(draft: Draft, path: string, idiom: string): void {
  draft.documents.set(path, buildVars(draft, path, idiom));
}

/** The label with which a value starts, if it has one. */
export function labelOf(value: unknown): string | undefined {
  const text = isMap(value) ? value.last : value;
  return typeof text === 'string' ? /^[\w.-]+#\d+/.exec(text)?.[0] : undefined;
}

export function idiomOf(value: unknown): string {
  return labelOf(value)?.split('#')[0] ?? (value === undefined ? 'nothing' : 'register');
}

export function isMap(value: unknown): value is Data {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
