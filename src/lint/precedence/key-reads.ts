/** Finds where a project needs a key of a map, as in `limits.memory` and `limits['memory']`, and for which hosts. */
import { isPlay, openFileUses } from '../../analysis/questions/file-users.js';
import { findWrittenUses, isCertain } from '../../analysis/questions/uses.js';
import { findSpellings } from '../../ansible/layers/spellings.js';
import { openPlays } from '../../analysis/questions/plays/open-plays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';

type Keys = readonly string[];

export interface KeyRead {
  readonly span: Span;
  readonly keys: Keys;
  readonly hosts: readonly string[];
}

interface WrittenRead extends Pick<KeyRead, 'span' | 'keys'> {
  readonly isOfAnyHost: boolean;
  readonly isGuarded: boolean;
}

/** Returns a function that finds the first read of one of `paths` for some of `hosts`. */
export function keyReadFinder(
  files: LintedFiles,
  linted: LintedHosts,
): (variable: string, paths: readonly Keys[], hosts: readonly string[]) => KeyRead | undefined {
  const { nameInAnsible } = findSpellings(linted.resolved.inventory);
  const reaches = reachTester(files, linted);
  const reads = new Map<string, ReadonlyMap<string, readonly WrittenRead[]>>();
  const index = (variable: string): ReadonlyMap<string, readonly WrittenRead[]> =>
    groupedBy(listNeeded(files, nameInAnsible(variable)), ({ keys }) => keys[0]);
  return (variable, paths, candidates) => {
    for (const keys of paths)
      for (const read of memo(reads, variable, index).get(keys[0] ?? '') ?? []) {
        if (keys.some((key, depth) => read.keys[depth] !== key)) continue;
        const hosts = candidates.filter((host) => read.isOfAnyHost || reaches(read.span, host));
        if (hosts.length > 0) return { span: read.span, keys, hosts };
      }
    return undefined;
  };
}

const step = /\.(\w+)|\[\s*(?:\\?["']|'')([^"'\\\]]+)(?:\\?["']|'')\s*\]|\[(\d+)\]/gy;
const guard = /^\s*(?:\|\s*(?:default|d)\b|is\s+(?:not\s+)?(?:un)?defined)/;
const membership = /["'](\w+)\\?["']+\s+(?:not\s+)?in\s+$/;
const maxReadLength = 300;

/** A file that has a default for a key, or tests whether it is defined, does not need it. */
function listNeeded({ use, sources }: LintedFiles, name: string): readonly WrittenRead[] {
  const reads = findWrittenUses(use.project, name, sources)
    .filter(isCertain)
    .flatMap(({ how, span }): readonly WrittenRead[] => {
      const rest = span.source.text.slice(span.end, span.end + maxReadLength);
      const text = rest.replace(/^["']\]/, '');
      const steps = [...text.matchAll(step)];
      const keys = steps.map((match) => match[1] ?? match[2] ?? match[3] ?? '');
      const after = text.slice(steps.map(([written]) => written).join('').length);
      const before = span.source.text.slice(Math.max(0, span.start - maxReadLength), span.start);
      const tested = membership.exec(before)?.[1];
      const isOfAnyHost = how === 'hostvars';
      const read = { span, keys, isOfAnyHost, isGuarded: guard.test(after) };
      return tested === undefined
        ? [read]
        : [read, { ...read, keys: [...keys, tested], isGuarded: true }];
    });
  const identify = ({ span, keys }: WrittenRead): string => [span.source.path, ...keys].join('\n');
  const guarded = new Set(reads.filter(({ isGuarded }) => isGuarded).map(identify));
  const isOptional = (read: WrittenRead): boolean =>
    read.keys.some((_key, depth) =>
      guarded.has(identify({ ...read, keys: read.keys.slice(0, depth + 1) })),
    );
  return reads.filter((read) => !isOptional(read));
}

/** Returns a function that tells whether a host gets the values of a file, or may be in a play that uses it. */
function reachTester(
  { use: { project }, sources }: LintedFiles,
  { inventory, resolved }: LintedHosts,
): (place: Span, host: string) => boolean {
  const findUse = once(() =>
    openFileUses(
      project,
      sources.map(({ path }) => path),
    ),
  );
  const listUsers = oncePerObject(
    ({ path }: Source) => findUse()(project.files.system.realPath(path))?.users ?? [],
  );
  const plays = once(() => openPlays(project, inventory, resolved));
  return ({ source }, host) =>
    listUsers(source).some((user) => {
      if (user === 'all') return true;
      if (isPlay(user)) return plays().appliesTo(user, host) !== 'no';
      const owners = user.kind === 'host_vars' ? [host] : ['all', ...plays().listGroups(host)];
      return owners.includes(user.owner);
    });
}
