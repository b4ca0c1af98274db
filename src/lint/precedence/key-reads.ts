/**
 * Finds where a project needs a key of a map, as in `limits.memory` and `limits['memory']`, and for which hosts.
 * `replaced-maps.ts` asks this about the keys that a host loses when one map replaces another.
 */
import { isPlay, type FileUser } from '../../analysis/file-users/file-users.js';
import { expectsUnset, findReads, type NameRead } from '../../analysis/names/reads.js';
import { findSpellings } from '../../ansible/layers/spellings.js';
import { openPlays } from '../../analysis/traces/open-plays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once, oncePerKey } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listUsers } from '../../analysis/names/scope.js';

type Keys = readonly string[];

export interface KeyRead {
  readonly span: Span;
  readonly keys: Keys;
  readonly hosts: readonly string[];
}

/**
 * Returns a function that finds the first read of one of `paths` in `variable` that applies to some of `hosts`.
 * For `limits.disk.size`, the variable is `limits` and the path is `['disk', 'size']`.
 */
export function keyReadFinder(
  files: LintedFiles,
  linted: LintedHosts,
): (variable: string, paths: readonly Keys[], hosts: readonly string[]) => KeyRead | undefined {
  const { nameInAnsible } = findSpellings(linted.resolved.inventory);
  const selectHostsAt = reachFinder(files, linted);
  const indexReadsByFirstKey = oncePerKey((variable) =>
    groupedBy(listUnguardedReads(files, nameInAnsible(variable)), ({ keys }) => keys[0]?.key),
  );
  return (variable, paths, candidates) => {
    for (const keys of paths)
      for (const read of indexReadsByFirstKey(variable).get(keys[0] ?? '') ?? []) {
        if (!needsPath(read, keys)) continue;
        // Through `hostvars`, a file can read the variables of any host.
        const hosts =
          read.through === 'hostvars' ? candidates : selectHostsAt(read.span, candidates);
        if (hosts.length > 0) return { span: read.span, keys, hosts };
      }
    return undefined;
  };
}

/**
 * Whether a read fails without the key at `path`. `limits.get('disk').size` does not need `disk`, but it needs
 * `disk.size`. The `guard` of a key is what protects its read, such as `get`, `default` or `is defined`.
 */
function needsPath({ keys }: NameRead, path: Keys): boolean {
  const last = keys[path.length - 1];
  const hasPath = path.every((key, depth) => keys[depth]?.key === key);
  return hasPath && last !== undefined && !expectsUnset(last.guard);
}

/**
 * Lists the reads of a variable that rely on their keys. If a file has `limits.disk is defined` or a default for
 * `limits.disk` anywhere, its reads of `limits.disk` and `limits.disk.size` are left out.
 */
function listUnguardedReads({ project, sources }: LintedFiles, name: string): readonly NameRead[] {
  const reads = findReads(project, name, sources);
  // Identifies the file of a read together with its first `length` keys.
  const identifyPath = ({ span, keys }: NameRead, length: number): string =>
    [span.source.path, ...keys.slice(0, length).map(({ key }) => key)].join('\n');
  const guardedPaths = new Set(
    reads.flatMap((read) => {
      const last = read.keys.at(-1);
      return last && expectsUnset(last.guard) ? identifyPath(read, read.keys.length) : [];
    }),
  );
  return reads.filter(
    (read) => !read.keys.some((_key, depth) => guardedPaths.has(identifyPath(read, depth + 1))),
  );
}

/** Returns a function that picks the hosts which get the values of a file, or may be in a play that uses it. */
function reachFinder(
  { project, sources }: LintedFiles,
  { inventory, resolved }: LintedHosts,
): (place: Span, hosts: readonly string[]) => readonly string[] {
  const plays = once(() => openPlays(project, inventory, resolved));
  // The user of a file is a play, the group or host whose variables it has, or `all` for every host.
  const reaches = (user: FileUser, host: string): boolean => {
    if (user === 'all') return true;
    if (isPlay(user)) return plays().appliesTo(user, host) !== 'no';
    const owners = user.kind === 'host_vars' ? [host] : ['all', ...plays().listGroups(host)];
    return owners.includes(user.owner);
  };
  return (place, hosts) => {
    const users = listUsers({ project, sources }, place);
    return hosts.filter((host) => users.some((user) => reaches(user, host)));
  };
}
