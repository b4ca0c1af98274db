/**
 * Finds the tasks whose own text a change has edited, as opposed to those that it only affects. A new value of `port`
 * affects `command: serve {{ port }}`, but does not edit it. A task that only moves, within its file or to another one,
 * is not edited either. A `Step` is a task, or the start of a play, role or file, at one place of a playbook.
 */
import { callOf } from '../../../analysis/catalog/keywords.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { needsTags } from '../../../analysis/playbooks/tasks.js';
import { findModule } from '../../../analysis/playbooks/written-call.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { once, oncePerObject } from '../../../base/data/memo.js';
import { positionAt } from '../../../base/source/position.js';
import type { Node } from '../../../formats/yaml/node.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { type Both, mapBoth, otherOf, listPresent } from '../../model/both.js';
import { type PlaySide, realPathOn, parseOn } from '../../plays/play-side.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import type { CatalogDiff } from '../differences.js';
import type { Edits } from '../reach/edits.js';
import type { CallComparer } from '../pair/call-comparer.js';
import { pairEqualGroups } from '../../inventory/pair-lists.js';

/**
 * Returns a test for whether a step of one side is edited. It is if that side has its text more often than the other
 * side, both in the step's own file and in all edited files together. The second count rules out a move between files.
 */
export function createEditTest(sides: Both<PlaySide>, { files }: Edits): CallComparer['isEdited'] {
  const countInAllFiles = createCounter(sides, files);
  const counters = files.map((file) => ({
    paths: file.paths,
    count: createCounter(sides, [file]),
  }));
  const testsBySide = mapBoth(sides, (side, key) => {
    const countersByPath = new Map(counters.map(({ paths, count }) => [paths[key], count]));
    const hasSurplus = (counts: Both<number>): boolean => counts[key] > counts[otherOf(key)];
    return oncePerObject((node: Node): boolean => {
      // A file without a counter is not edited.
      const countInFile = countersByPath.get(realPathOn(side, node.source.path));
      return (
        countInFile !== undefined &&
        hasSurplus(countInAllFiles(node)) &&
        hasSurplus(countInFile(node))
      );
    });
  });
  return ({ node }, key) => testsBySide[key](node);
}

/** Returns a function that counts how often each side has the text of a task, block or play in these files. */
function createCounter(sides: Both<PlaySide>, files: Edits['files']): (node: Node) => Both<number> {
  const mapsByText = once(() =>
    mapBoth(sides, (side, key) => {
      const roots = files
        .filter(
          ({ paths, kind }) =>
            kind === 'tasks' || (kind !== 'variables' && /\.ya?ml$/.test(paths[key])),
        )
        .flatMap(({ paths }) => parseOn(side, paths[key]) ?? []);
      // A task, block or play is a map that is not the value of a key, and so has no `entry`.
      const maps = collectFromNodes(roots, (node, entry) =>
        node.kind === 'map' && !entry ? node : undefined,
      );
      return groupedBy(maps, keyOfValue);
    }),
  );
  return (node) => mapBoth(mapsByText(), (byText) => byText.get(keyOfValue(node))?.length ?? 0);
}

/** A key that is mostly equal for the old and the new version of a task: its file, and its name or else its line. */
export function identifyTask(side: PlaySide, step: Step): string {
  const { source, start } = step.node;
  return `${side.identify(source.path)} ${writtenName(step) || positionAt(source, start).line}`;
}

/** The steps of the edited tasks, each with the calls of the hosts that the edit reaches. */
export const findEdited = oncePerObject(
  ({ reached, isEdited }: CatalogDiff): CatalogDiff['reached'] =>
    mapBoth(
      reached,
      (byStep, key) => new Map([...byStep].filter(([step]) => step.task && isEdited(step, key))),
    ),
);

/** The edited steps that are only spelled differently: both sides have equally many with the same `keyOfTask`. */
export const findRespelled = oncePerObject((compared: CatalogDiff): ReadonlySet<Step> => {
  const steps = mapBoth(findEdited(compared), (byStep) => [...byStep.keys()]);
  return new Set(pairEqualGroups(steps, keyOfTask).flat().flatMap(listPresent));
});

/**
 * Equal for tasks that differ only in names and tags, in the spelling of the module, or in `key=value` against YAML.
 */
export function keyOfTask({ task }: Step): string {
  if (task === undefined) return '';
  const { module, entries, freeForm } = callOf(task);
  const moduleEntry = findModule(task.node);
  const keywords = task.node.entries.filter(
    (entry) => entry !== moduleEntry && !/^(?:name|tags)$/.test(entry.key),
  );
  const parts = [entries, keywords].map((list) =>
    list.map(({ key, value }) => `${key} ${keyOfValue(value)}`).sort(),
  );
  // Tags count only in whether they may keep the task from running, as `never` does.
  return JSON.stringify([module, needsTags(task.node), freeForm && keyOfValue(freeForm), parts]);
}
