/**
 * Joins the *evidence* of all compared inventories, which is what the comparison of tasks has made of each task, variable and
 * file: skipped, equal or different. The ledger asks it about each edit, and an explanation from one inventory is enough.
 */
import type { Project } from '../../analysis/playbooks/model.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapBoth, type Both } from '../model/both.js';
import { joinFindings, keyOfPlace, type Evidence, type Finding } from '../model/evidence.js';
import type { SideKey } from '../model/model.js';
import type { PlacedUnit } from './find-edits.js';

/**
 * All paths are real paths. A *unit* is a task, block, play, role entry or variable, and a *finding* says how far the
 * comparison got with something: whether it is skipped, equal or different. `Evidence` has the details.
 */
export interface JoinedEvidence {
  readonly projects: Both<readonly Project[]>;
  /** The files of tasks that a playbook runs only on this side. */
  readonly gained: Both<readonly string[]>;
  /** False if any inventory was compared with made-up hosts. */
  readonly areHostsKnown: boolean;
  /** Whether a file was compared as a whole, as a source of the inventory is. */
  readonly isSource: (path: string) => boolean;
  /** How a changed file is used. Undefined if nothing is known to use it. */
  readonly kindOf: (path: string) => ReturnType<Evidence['kinds']['get']>;
  /** Whether a compared play has loaded a changed file, on either side. */
  readonly isLoaded: (path: string) => boolean;
  /** Whether a file fits a computed name of `include_vars`, so that `-e` may choose it. */
  readonly isChoice: (path: string) => boolean;
  /** Whether the variables of a file become the keys of another one, as with `name` in `include_vars`. */
  readonly isNested: (path: string) => boolean;
  /** The finding of a task, block, role entry or play. For a variable, it is that of the task that has it. */
  readonly ofStep: (unit: PlacedUnit) => Finding | undefined;
  /** Whether the review lists the task or the play of a variable as added, or as no longer run. */
  readonly isInLoneStep: (unit: PlacedUnit) => boolean;
  readonly ofVariable: (name: string) => Finding | undefined;
  /** Whether a task is a `set_fact`, and one of its facts is a cause of a difference. */
  readonly feedsDifference: (unit: PlacedUnit) => boolean;
  readonly ofFile: (path: string) => Finding | undefined;
  /** The blocks, role entries and plays whose keywords a task or block inherits. */
  readonly listSurroundings: (unit: PlacedUnit) => readonly Node[];
  /** The known text of all files that were rendered with a template. */
  readonly renderingOf: (side: SideKey, path: string) => string | undefined;
  /** Whether a host skips an include only because of an undefined name, in the role of this file or outside any role. */
  readonly mayBeIncluded: (path: string) => boolean;
  /** Whether the comparison looks at the value of a keyword, wherever a task inherits it from. */
  readonly isCompared: (keyword: string) => boolean;
  /** Whether an entry of the review has a word. */
  readonly isPrinted: (word: string) => boolean;
  /** True if the review says that a task or a play runs in another order. */
  readonly showsMove: boolean;
}

export function openEvidence(
  all: readonly Evidence[],
  printedWords: ReadonlySet<string>,
): JoinedEvidence {
  // Of the findings of several inventories, that of the furthest `stage` wins. `differs` is the furthest.
  const join = (find: (evidence: Evidence) => Finding | undefined): Finding | undefined =>
    all
      .flatMap((evidence) => find(evidence) ?? [])
      .reduce<Finding | undefined>(joinFindings, undefined);
  const ofVariable = (name: string): Finding | undefined =>
    join(({ variables }) => variables.get(name));
  const placeOf = ({ path, span, task = span }: PlacedUnit): string => keyOfPlace(path, task.start);
  const sides = { old: all, new: all };
  return {
    projects: mapBoth(sides, (list, side) => list.map(({ projects }) => projects[side])),
    gained: mapBoth(sides, (list, side) => [
      ...new Set(list.flatMap(({ gained }) => [...gained[side]])),
    ]),
    areHostsKnown: all.every(({ areHostsKnown }) => areHostsKnown),
    isSource: (path) => all.some(({ sources }) => sources.has(path)),
    kindOf: (path) => all.flatMap(({ kinds }) => kinds.get(path) ?? [])[0],
    isLoaded: (path) => all.some(({ loaded }) => loaded.has(path)),
    isChoice: (path) => all.some(({ listChoices }) => listChoices().has(path)),
    isNested: (path) => all.some(({ nested }) => nested.has(path)),
    ofStep: (unit) => join(({ steps }) => steps[unit.side].findings.get(placeOf(unit))),
    isInLoneStep: ({ side, path, span, task, play }) =>
      [span, task, play].some(
        (part) =>
          part && all.some(({ steps }) => steps[side].lone.has(keyOfPlace(path, part.start))),
      ),
    ofVariable,
    feedsDifference: oncePerObject(({ leaves }: PlacedUnit) =>
      leaves.some(
        ({ scope, keys: [name = ''] }) =>
          scope === 'set_fact' && ofVariable(name)?.stage === 'differs',
      ),
    ),
    ofFile: (path) => join(({ files }) => files.get(path)),
    listSurroundings: (unit) =>
      all.flatMap(({ steps }) => [...(steps[unit.side].surroundings.get(placeOf(unit)) ?? [])]),
    renderingOf(side, path) {
      const texts = all.flatMap(({ renderings }) => renderings[side].get(path) ?? []);
      return texts.length === 0 ? undefined : texts.join('\n');
    },
    mayBeIncluded: (path) =>
      all.some(({ assumingRoles }) =>
        [...assumingRoles].some((role) => role === undefined || path.startsWith(`${role}/`)),
      ),
    isCompared: (keyword) => all.every(({ comparedKeywords }) => comparedKeywords.has(keyword)),
    isPrinted: (word) => printedWords.has(word),
    showsMove: all.some(({ showsMove }) => showsMove),
  };
}
