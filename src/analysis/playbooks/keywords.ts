/** The keys that any supported ansible-core accepts in each part of a playbook, and the versions that reject a key. */
import { newestCore, oldestCore, sharedKeywords } from './core-keywords.js';

/** A part of a playbook with keywords of its own, such as `play`, `block` or `task`. */
export type KeywordList = keyof typeof sharedKeywords;

/** A range of minor versions of ansible-core, such as 14 for 2.14. Both ends belong to it. */
export interface Cores {
  readonly first: number;
  readonly last: number;
}

export const allCores: Cores = { first: oldestCore.minor, last: newestCore.minor };

/**
 * Keys that the generated lists lack, because Ansible rewrites them before it checks the keywords. It does so with
 * `with_*` too.
 */
const otherForms: Partial<Record<KeywordList, readonly string[]>> = {
  play: ['user'],
  task: ['local_action'],
  handler: ['local_action'],
};

/** For each part of a playbook, the keys that any of these versions accepts. */
function listKeywords(
  ...cores: readonly { readonly lists: Partial<typeof sharedKeywords> }[]
): Readonly<Record<KeywordList, ReadonlySet<string>>> {
  const entries = (Object.keys(sharedKeywords) as KeywordList[]).map((list) => {
    const texts = [sharedKeywords[list], ...cores.flatMap(({ lists }) => lists[list] ?? [])];
    return [list, new Set([...texts.join(' ').split(/\s+/), ...(otherForms[list] ?? [])])];
  });
  return Object.fromEntries(entries) as Record<KeywordList, ReadonlySet<string>>;
}

const ofOldest = listKeywords(oldestCore);
const ofNewest = listKeywords(newestCore);
export const keywordsOf = listKeywords(newestCore, oldestCore);

/**
 * The versions that certainly reject a key, or undefined if all accept it. We have lists only for the oldest and the
 * newest version, so if just one of them lacks the key, only that version is returned.
 */
export function findCoresWithout(list: KeywordList, key: string): Cores | undefined {
  const { first, last } = allCores;
  if (ofNewest[list].has(key)) return ofOldest[list].has(key) ? undefined : { first, last: first };
  return ofOldest[list].has(key) ? { first: last, last } : allCores;
}

/** Whether a key of a task or handler is something other than its module. */
export function isTaskKeyword(key: string): boolean {
  return keywordsOf.handler.has(key) || key.startsWith('with_');
}
