/**
 * Compares the two sides of a *row*, which is one place of a playbook, as they are written. Both sides of a row have
 * the same text, but they may still differ in what they load or inherit: the `vars` and hosts of a play, the defaults
 * of a role, or a file of `include_vars`. Each such difference becomes a *cause*, which `reach.ts` follows to the tasks
 * that read it.
 *
 * A *step* is a task, or the start of a play, role or file. A *word* is something that a task may read, mostly a
 * variable, and the *spread* records the causes of each word.
 */
import { itemAt } from '../../../base/data/arrays.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { mapBoth, type Both } from '../../model/both.js';
import { findChangedInMaps } from '../../plays/changed-names.js';
import type { PlaySide } from '../../plays/play-side.js';
import type { Edits } from './edits.js';
import { listGivenMaps } from './given-variables.js';
import { type Row, stepsOfRow } from './align-stops.js';
import { playHosts } from '../../../analysis/catalog/words.js';
import { noCauses, type Causes, type Spread } from './causes.js';
import { courseOfRun, roleParameters, wordOfRole } from '../../../analysis/catalog/step-reads.js';
import { listDefinitions, listLoadedPaths } from '../../../analysis/catalog/step-writes.js';
import { patternOf } from '../../../analysis/playbooks/model.js';
import { liesIn } from '../../../ansible/files/path-kind.js';
import type { PlayCauses } from './play-causes.js';
import { hostsOfRuns } from './play-runs.js';
import { isOnBothSides, latestOf } from '../../inventory/pair-lists.js';

/** What the search for the reached rows of one playbook has found so far. */
export interface ReachSearch {
  readonly edits: Edits;
  /** The variables and other words that each cause may change. */
  readonly spread: Spread;
  readonly inPlays: PlayCauses;
}

/** The word for the `hosts` of plays as they are written, which only the start of a play reads. */
export const hostPatterns = 'host patterns';

/** True if the row itself is edited. The variables and hosts in which it differs are added to the spread. */
export function compareRow(sides: Both<PlaySide>, search: ReachSearch, row: Row): boolean {
  const { edits, spread } = search;
  if (!isOnBothSides(row)) {
    const { step } = latestOf(row);
    // All variables of an added or removed play count as changed.
    if (step.kind === 'play')
      addChanged(
        search,
        step,
        mapBoth(row, (stop) => (stop ? listDefinitions(step) : [])),
      );
    return true;
  }
  const steps = stepsOfRow(row);
  // Of the rows that are no step, only the one for the services of a typed inventory (`components`) can be edited.
  if (steps === undefined) return row.new.kind === 'components' && edits.changesServices;
  const { kind, task, use, run } = steps.new;
  // The *given* variables are the `vars` and parameters of the role entries, includes and blocks around the step. They
  // count for the whole play, which starts at `run.steps[0]`, since some versions of Ansible show it a role's `vars`.
  const ofGiven = addChanged(search, itemAt(run.steps, 0), mapBoth(steps, listGivenMaps));
  // They also reach the check of the role's arguments (`roleParameters`), and decide whether two entries of the role
  // are equal, so that it runs only once (`wordOfRole`).
  if (kind === 'role')
    for (const word of [roleParameters, wordOfRole(steps.new)]) spread.addWord(word, ofGiven);
  // Only these three kinds of step load variables.
  if (kind !== 'play' && kind !== 'role' && task?.action !== 'include_vars') return false;
  const maps = mapBoth(steps, listDefinitions);
  const loaded = mapBoth(steps, listLoadedPaths);
  addChanged(search, steps.new, maps);
  if (kind === 'play' && comparePlay(search, steps)) return true;
  const loadedFiles = mapBoth(loaded, ({ all }, key) =>
    all
      .filter((path) => path !== steps[key].play.node.source.path)
      .map(sides[key].identify)
      .join(),
  );
  if (loadedFiles.old !== loadedFiles.new) return true;
  // An edited file makes the row edited if it is in the role's `meta`, or if its variables were not compared by name
  // above. That is so for the files in `holds`, which `include_vars` loads into one variable, and for those not in
  // `maps`.
  const isLoadedAsWhole = (path: string): boolean =>
    loaded.new.holds.includes(path) ||
    (loaded.new.all.includes(path) && !maps.new.some(({ source }) => source.path === path));
  return edits.files.some(
    ({ paths, role }) =>
      isLoadedAsWhole(paths.new) ||
      (kind === 'role' &&
        role === use?.role.path &&
        liesIn(sides.new.inventory, paths.new, 'meta')),
  );
}

/** Adds the variables in which two maps at the same index differ, as set by `owner`. Returns their causes. */
function addChanged(
  { spread, inPlays }: ReachSearch,
  owner: Step,
  maps: Both<readonly MapNode[]>,
): Causes {
  let causes = noCauses;
  for (let index = 0; index < Math.max(maps.old.length, maps.new.length); index++) {
    if (maps.old[index] === maps.new[index]) continue;
    for (const name of findChangedInMaps(
      mapBoth(maps, (ofSide) => ofSide.slice(index, index + 1)),
    )) {
      const cause = inPlays.ofVariable(owner, name);
      spread.addVariable(name, cause);
      causes |= cause;
    }
  }
  return causes;
}

/**
 * Adds the causes for a play with other hosts or another name. True if it uses an edited file that may affect all its
 * tasks.
 */
function comparePlay(
  { edits: { origins, plays }, spread }: ReachSearch,
  { old, new: current }: Both<Step>,
): boolean {
  const addWord = (word: string, name: string): void => {
    spread.addWord(word, origins.add({ kind: 'task', name }));
  };
  const isMoved = (host: string): boolean =>
    old.run.listHosts().has(host) !== current.run.listHosts().has(host) ||
    old.run.appliesTo(host) !== current.run.appliesTo(host);
  const hosts = new Set([...hostsOfRuns([old.run, current.run])].filter(isMoved));
  // Every step reads the word `courseOfRun`, so this cause reaches all tasks of the hosts that join or leave the play.
  if (hosts.size > 0) spread.addWord(courseOfRun, origins.add({ kind: 'host', name: '', hosts }));
  const hasOtherPattern = patternOf(old.play) !== patternOf(current.play);
  if (hosts.size > 0 || hasOtherPattern) addWord(playHosts, playHosts);
  if (hasOtherPattern) addWord(hostPatterns, playHosts);
  if (old.play.name !== current.play.name) addWord('ansible_play_name', 'ansible_play_name');
  return plays.get(old.play) === true || plays.get(current.play) === true;
}
