/** Finds the variables that a play reads, and whose last definition a change removes. */
import { findDefinitions, type Definition } from '../../../ansible/analysis/definitions.js';
import { isPlay } from '../../../ansible/analysis/file-users.js';
import { findComputedSetting } from '../../../ansible/analysis/plays/computed-setters.js';
import { findUses, isCertain } from '../../../ansible/analysis/uses.js';
import { textOf } from '../../../ansible/playbooks/fields.js';
import { spanOf } from '../../../base/source/source.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { mapBoth, type Both } from '../both.js';
import type { Change, Diff } from '../model.js';
import type { PlaySide } from '../plays/play-side.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { findUse, isReached, listReachedHosts, sortHosts } from '../plays/side-users.js';

/** The names that no host has any longer, and those that a changed file has lost. It may find too many. */
export function listRemovedNames(
  sides: Both<PlaySide>,
  { changes }: Diff,
  files: readonly ChangedFile[],
): readonly string[] {
  const ofHosts = changes.flatMap(({ subject, action, keys }) =>
    subject === 'variable' && action === 'removed' && keys.length === 1 ? keys : [],
  );
  const inFiles = files.flatMap((file) => {
    if (!/\.(?:ya?ml|json)$/.test(file.old)) return [];
    const names = mapBoth(sides, (side, key) => listWrittenNames(side, file[key]));
    return [...names.old].filter((name) => !names.new.has(name));
  });
  const names = [...new Set([...ofHosts, ...inFiles])];
  if (names.length === 0) return [];
  const removed = new Set(names);
  for (const host of sides.new.side.resolved.hosts) {
    for (const { name } of host.variables()) removed.delete(name);
    if (removed.size === 0) break;
  }
  return [...removed];
}

function listWrittenNames({ inventory: { files } }: PlaySide, path: string): ReadonlySet<string> {
  const source = files.read(path);
  const parsed = source.ok ? files.parse(source.value) : undefined;
  const names = collectFromNodes(parsed?.ok === true ? [parsed.value] : [], (node, entry) => {
    const text = textOf(node) ?? '';
    const isName = /^(?:register|loop_var|name)$/.test(entry?.key ?? '');
    const assigned = entry?.key.endsWith('set_fact') === true ? text.match(/\b\w+(?==)/g) : [];
    return [entry?.key ?? '', isName ? text : '', ...(assigned ?? [])];
  });
  return new Set(names.flat().filter((name) => /^[A-Za-z_]\w*$/.test(name)));
}

const maxReads = 20;

export function findLostDefinitions(
  sides: Both<PlaySide>,
  names: readonly string[],
): readonly Change[] {
  const plays = sides.new.plays();
  const { project, inventory } = plays;
  const before = new Set(sides.old.side.resolved.names);
  return names.flatMap((name): Change | [] => {
    const remaining = listInUse(sides.new, name);
    if (remaining.definitions.some(({ isComputed }) => isComputed !== true)) return [];
    const reads = findUses(project, name, inventory.sourceFiles)
      .uses.filter(isCertain)
      .flatMap(({ span }) => {
        const users = findUse(plays, span.source.path)?.users ?? [];
        return users.length === 0 ? [] : { span, users };
      });
    const users = [...new Set(reads.flatMap((read) => read.users))];
    const hosts = new Set(users.flatMap((user) => listReachedHosts(sides.new, plays, user)));
    if (hosts.size === 0) return [];
    const last = listInUse(sides.old, name).definitions.find(
      ({ isComputed }) => isComputed !== true,
    );
    if (last === undefined && !before.has(name)) return [];
    const isComputed = findComputedSetting(plays, users.filter(isPlay), name);
    if (isComputed === 'yes') return [];
    return {
      subject: 'definition',
      action: 'removed',
      name,
      keys: [],
      old: { span: last && spanOf(last.key ?? last.span) },
      new: undefined,
      hosts: sortHosts(sides.new, hosts),
      cause: undefined,
      consumers: reads.slice(0, maxReads).map(({ span }) => ({ reference: name, span })),
      isUncertain:
        sides.new.inventory.unknownHosts !== undefined ||
        remaining.hasGaps() ||
        remaining.definitions.length > 0 ||
        isComputed === 'may',
    };
  });
}

/** The definitions of a name, without those of other inventories and of roles that no play uses. */
export function listInUse(
  side: PlaySide,
  name: string,
): { readonly definitions: readonly Definition[]; readonly hasGaps: () => boolean } {
  const plays = side.plays();
  const { definitions, gaps } = findDefinitions(plays.project, name, side.inventory.sourceFiles);
  const isInUse = ({ span }: Pick<Definition, 'span'>): boolean =>
    isReached(plays, span.source.path);
  return { definitions: definitions.filter(isInUse), hasGaps: () => gaps.some(isInUse) };
}
