/** The keys that any supported ansible-core accepts in each part of a playbook, and the versions that reject a key. */
import { newestCore, oldestCore } from './core-keywords.js';

export type KeywordList = keyof typeof newestCore.lists;

/** A range of minor versions of ansible-core, such as 14 for 2.14. Both ends belong to it. */
export interface Cores {
  readonly first: number;
  readonly last: number;
}

export const allCores: Cores = { first: oldestCore.minor, last: newestCore.minor };

/** Ansible rewrites these keys before it looks at its attributes. It does so with `with_*` too. */
const otherForms: Partial<Record<KeywordList, readonly string[]>> = {
  play: ['user'],
  task: ['local_action'],
  handler: ['local_action'],
};

function readLists({ lists }: typeof newestCore): Record<KeywordList, ReadonlySet<string>> {
  const entries = Object.entries(lists).map(([list, keys]) => [
    list,
    new Set([...keys.split(/\s+/), ...(otherForms[list as KeywordList] ?? [])]),
  ]);
  return Object.fromEntries(entries) as Record<KeywordList, ReadonlySet<string>>;
}

const ofOldest = readLists(oldestCore);
const ofNewest = readLists(newestCore);

export const keywordsOf = Object.fromEntries(
  Object.entries(ofNewest).map(([list, keys]): [string, ReadonlySet<string>] => [
    list,
    new Set([...keys, ...ofOldest[list as KeywordList]]),
  ]),
) as Readonly<Record<KeywordList, ReadonlySet<string>>>;

/** The versions that certainly lack a key. If only one of the two lists has it, those between them are left open. */
export function findCoresWithout(list: KeywordList, key: string): Cores | undefined {
  const { first, last } = allCores;
  if (ofNewest[list].has(key)) return ofOldest[list].has(key) ? undefined : { first, last: first };
  return ofOldest[list].has(key) ? { first: last, last } : allCores;
}

/** Whether a key of a task or handler is something other than its module. */
export function isTaskKeyword(key: string): boolean {
  return keywordsOf.handler.has(key) || key.startsWith('with_');
}
