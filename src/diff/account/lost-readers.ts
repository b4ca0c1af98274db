/** Finds the variables that the inventory still sets, and whose last reader a change removes. */
import { findDefinitions } from '../../analysis/questions/definitions.js';
import { listMissing } from '../../analysis/questions/project-gaps.js';
import { findWrittenUses, isCertain, isUsed } from '../../analysis/questions/uses.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { spanOf } from '../../base/source/source.js';
import { mapBoth, type Both } from '../model/both.js';
import type { Change } from '../model/model.js';
import type { PlaySide } from '../plays/play-side.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { sortHosts } from '../plays/side-users.js';

const maxReads = 20;

export function findLostReaders(
  sides: Both<PlaySide>,
  files: readonly ChangedFile[],
): readonly Change[] {
  const rarer = new Set(files.flatMap((file) => listRarerWords(sides, file)));
  const hostsByName = new Map<string, Set<string>>();
  for (const host of rarer.size === 0 ? [] : sides.new.side.resolved.hosts)
    for (const { name } of host.variables())
      if (rarer.has(name)) memo(hostsByName, name, () => new Set()).add(host.host.name);
  return [...hostsByName].flatMap(([name, hosts]): Change | [] => {
    const [old, { project, inventory }] = [sides.old.plays(), sides.new.plays()];
    if (isUsed(project, name, inventory.sourceFiles)) return [];
    const reads = findWrittenUses(old.project, name, old.inventory.sourceFiles).filter(isCertain);
    const set = findDefinitions(project, name, inventory.sourceFiles).definitions.find(({ kind }) =>
      /^(?:inventory|group_vars|host_vars)$/.test(kind),
    );
    if (reads.length === 0 || set === undefined) return [];
    return {
      subject: 'definition',
      action: 'changed',
      name,
      keys: [],
      old: { span: undefined },
      new: { span: spanOf(set.key ?? set.span) },
      hosts: sortHosts(sides.new, hosts),
      cause: undefined,
      consumers: reads.slice(0, maxReads).map(({ span }) => ({ reference: name, span })),
      isUncertain: listMissing(project).length > 0,
    };
  });
}

/** The words that a file has less often than before. Ansible itself reads those that start with `ansible_`. */
function listRarerWords(sides: Both<PlaySide>, file: ChangedFile): readonly string[] {
  const words = mapBoth(sides, ({ inventory }, key) => {
    const source = inventory.files.read(file[key]);
    const text = source.ok ? source.value.text : '';
    return groupedBy(text.match(/\b(?!ansible_)\w+/g) ?? [], (word) => word);
  });
  return [...words.old].flatMap(([word, { length }]) =>
    length > (words.new.get(word)?.length ?? 0) ? word : [],
  );
}
