/**
 * Finds the files in which an edit of tags decides whether a task runs. With `skip = slow` under `[tags]` in
 * `ansible.cfg`, a task that gains `tags: slow` stops running. The comparison of tasks misses that, since it compares
 * each task whatever its tags are. The review therefore lists these files as not compared.
 */
import { describeSelection, readTagFlags } from '../../analysis/catalog/configured-tags.js';
import type { Step } from '../../analysis/traces/steps.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { mapBoth, type Both } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import type { PlaySide } from '../plays/play-side.js';
import type { CatalogDiff } from '../tasks/differences.js';
import { keyOfTask } from '../tasks/context/edited-tasks.js';
import type { Edits } from '../tasks/reach/edits.js';
import { unite } from '../model/lists.js';
import { pairEqualGroups } from '../inventory/pair-lists.js';

export function listRetaggedFiles(
  sides: Both<PlaySide>,
  edits: Edits,
  compared: CatalogDiff,
): readonly UncomparedFile[] {
  const flags = readTagFlags(sides.new.files.config());
  if (flags.skipTags.length === 0 && flags.tags.join() === 'all') return [];
  // A *step* is a task at one place in a play. `describeSelection` says whether the settings select or skip it.
  const retaggedSteps = pairSteps(sides, compared)
    .filter((pair) => !pair.new.isHandler)
    .filter((pair) => describeSelection(flags, pair.old) !== describeSelection(flags, pair.new))
    .map((pair) => pair.new);
  const editedPaths = new Set(edits.files.map(({ paths }) => paths.new));
  // A task inherits tags from its blocks, imports, role entry and play (`scope.keywords`). The file to list is the
  // first edited one among its own and theirs, or else its own.
  const findFile = ({ node, scope }: Step): string =>
    ([node, ...scope.keywords].find(({ source }) => editedPaths.has(source.path)) ?? node).source
      .name;
  return Array.from(groupedBy(retaggedSteps, findFile), ([file, ofFile]) => ({
    file,
    action: 'changed',
    kind: 'tasks',
    hosts: sides.new.inventory.listHosts(),
    reason: { kind: 'retagged', tasks: unite(ofFile, ({ node }) => lineOf(node)) },
  }));
}

/** Pairs the old and the new step of the tasks and includes that differ at most in their names, tags or spelling. */
function pairSteps(
  sides: Both<PlaySide>,
  { playbooks, rewritten }: CatalogDiff,
): readonly Both<Step>[] {
  // The `stops` of a playbook are its steps in order. Equal tasks in one file are paired in that order, if both sides
  // have equally many.
  const alike = playbooks.flatMap(({ stops }) => {
    const tasks = mapBoth(stops, (ofSide) =>
      ofSide.flatMap(({ step }) => (step.task === undefined ? [] : step)),
    );
    return pairEqualGroups(
      tasks,
      (step, key) => `${sides[key].identify(step.node.source.path)} ${keyOfTask(step)}`,
    ).flat();
  });
  // `rewritten` has the tasks that are written differently, but do the same.
  return [...alike, ...[...rewritten.values()].map((calls) => mapBoth(calls, ({ step }) => step))];
}
