/** Distributes tags and hosts over the files of `--split`. Paths are relative to the inventory. */
import type { PlannedTag } from '../plan.js';
import type { HostEntry } from './host-entries.js';
import { memo } from '../../../base/data/memo.js';
import { byCodePoint } from '../../../base/data/order.js';
import { fitsAll } from '../order-to-fit.js';

/** The names of the folders that `--split` creates next to the inventory. */
export interface SplitFolders {
  readonly tags: string;
  readonly hosts: string;
}

export const usualFolders: SplitFolders = { tags: 'tags', hosts: 'hosts' };

/** Adds `.d` to a name that is taken, since the source itself is often called `hosts`. */
export function chooseFolders(isTaken: (name: string) => boolean): SplitFolders {
  const choose = (name: string): string => (isTaken(name) ? `${name}.d` : name);
  return { tags: choose(usualFolders.tags), hosts: choose(usualFolders.hosts) };
}

interface TagFiles {
  readonly pathsByTag: ReadonlyMap<PlannedTag, string>;
  /** The items of `include` for them. */
  readonly includes: readonly string[];
}

/**
 * Assigns a file to each tag that has variables, much as `group_vars` does. If a glob would change
 * the order of some group's children, every child gets a file, and the files are listed in order.
 */
export function tagFiles(tags: readonly PlannedTag[], folder: string): TagFiles {
  const assign = (chosen: readonly PlannedTag[]): ReadonlyMap<PlannedTag, string> => {
    const pathOf = uniquePaths(folder);
    return new Map(chosen.map((tag) => [tag, pathOf(tag.name)]));
  };
  const pathsByTag = assign(tags.filter(({ vars }) => vars.length > 0));
  const inReadingOrder = tags.toSorted((left, right) =>
    byCodePoint(pathsByTag.get(left) ?? '', pathsByTag.get(right) ?? ''),
  );
  const children = new Map<string, string[]>();
  for (const { name, includes } of tags)
    for (const parent of includes) memo(children, parent, () => []).push(name);
  if (
    fitsAll(
      inReadingOrder.map(({ name }) => name),
      [...children.values()],
    )
  )
    return { pathsByTag, includes: pathsByTag.size > 0 ? [`${folder}/*.yaml`] : [] };
  const listed = assign(tags.filter(({ vars, includes }) => vars.length + includes.length > 0));
  return { pathsByTag: listed, includes: [...listed.values()] };
}

/**
 * Assigns a file to each run of consecutive hosts with the same first tag, not counting those of all hosts.
 * Falls back to a single file if the tags alternate so often that most would need several files.
 */
export function hostFiles(
  entries: readonly HostEntry[],
  folder: string,
): ReadonlyMap<string, readonly HostEntry[]> {
  const common = new Set(
    entries[0]?.tags.filter((tag) => entries.every(({ tags }) => tags.includes(tag))),
  );
  const runs: { readonly name: string; readonly entries: HostEntry[] }[] = [];
  for (const entry of entries) {
    const name = entry.tags.find((tag) => !common.has(tag)) ?? entry.tags[0] ?? 'ungrouped';
    const run = runs.at(-1);
    if (run?.name === name) run.entries.push(entry);
    else runs.push({ name, entries: [entry] });
  }
  const pathOf = uniquePaths(folder);
  const tagCount = new Set(runs.map(({ name }) => name)).size;
  if (runs.length > 2 * tagCount || tagCount === 1) return new Map([[pathOf('all'), entries]]);
  return new Map(runs.map((run) => [pathOf(run.name), run.entries]));
}

/**
 * Returns a function that makes paths unique by numbering repeated names. It ignores case, as some
 * file systems do.
 */
function uniquePaths(folder: string): (name: string) => string {
  const stems = new Set<string>();
  return (name) => {
    let stem = name;
    for (let count = 2; stems.has(stem.toLowerCase()); count++) stem = `${name}-${count}`;
    stems.add(stem.toLowerCase());
    return `${folder}/${stem}.yaml`;
  };
}
