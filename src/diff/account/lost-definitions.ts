/** Finds the variables that a play reads, and whose last definition a change removes. */
import { isPlay } from '../../analysis/questions/file-users.js';
import { findReads } from '../../analysis/questions/names/reads.js';
import { listSetters } from '../../analysis/questions/names/setters.js';
import { listGapsInUse } from '../../analysis/questions/names/unseen-setters.js';
import { findComputedSetting } from '../../analysis/questions/plays/computed-setters.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import { spanOf } from '../../base/source/source.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import { mapBoth, type Both } from '../model/both.js';
import type { Change, Diff } from '../model/model.js';
import type { PlaySide } from '../plays/play-side.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { findUse, listReachedHosts, sortHosts, toNameScope } from '../plays/side-users.js';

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
    const remaining = listSetters(toNameScope(plays), name);
    if (remaining.some(({ isComputed }) => isComputed !== true)) return [];
    const reads = findReads(project, name, inventory.sourceFiles).flatMap(({ span }) => {
      const users = findUse(plays, span.source.path)?.users ?? [];
      return users.length === 0 ? [] : { span, users };
    });
    const users = [...new Set(reads.flatMap((read) => read.users))];
    const hosts = new Set(users.flatMap((user) => listReachedHosts(sides.new, plays, user)));
    if (hosts.size === 0) return [];
    const last = listSetters(toNameScope(sides.old.plays()), name).find(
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
        listGapsInUse(toNameScope(plays), name).length > 0 ||
        remaining.length > 0 ||
        isComputed === 'may',
    };
  });
}
