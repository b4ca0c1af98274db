/**
 * Compares one place of a playbook (a *row*) on both sides, without evaluating it. The place is a task, or the start of
 * a play, role or file; the code calls each a `Step`. Even with the same text, its two sides may differ in what they
 * load or inherit:
 *
 *     - hosts: web
 *       roles: [nginx]      # the same text, but `port` has changed in the defaults of the role
 *
 * Each such difference is recorded as a *cause*, here "the variable `port`". `reach.ts` then follows the causes to the
 * tasks that read them.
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
  /** Records the causes that may change each *word*: a variable, or something else that a task may read. */
  readonly spread: Spread;
  /** Makes the causes for variables that only one play or role sees. */
  readonly inPlays: PlayCauses;
}

/** The word for the `hosts` of plays as they are written, which only the start of a play reads. */
export const hostPatterns = 'host patterns';

/**
 * True if the row itself counts as edited. The variables and hosts in which it differs are added to `search.spread`.
 */
export function compareRow(sides: Both<PlaySide>, search: ReachSearch, row: Row): boolean {
  if (!isOnBothSides(row)) {
    const { step } = latestOf(row);
    // All variables of an added or removed play count as changed.
    if (step.kind === 'play')
      addChangedVariables(
        search,
        step,
        mapBoth(row, (stop) => (stop ? listDefinitions(step) : [])),
      );
    return true;
  }
  const steps = stepsOfRow(row);
  // A row may also stand for an unread file, a flush of handlers, or the services in an `inventory.yaml` of this tool
  // (`components`). Of these, only the services can be edited.
  if (steps === undefined) return row.new.kind === 'components' && search.edits.changesServices;
  const { kind, task, run } = steps.new;
  // The step is *given* the `vars` and parameters of the role entries, includes and blocks around it. Their changes
  // count for the whole play, which starts at `run.steps[0]`, since some versions of Ansible let the whole play see the
  // `vars` of a role.
  const causesOfGiven = addChangedVariables(
    search,
    itemAt(run.steps, 0),
    mapBoth(steps, listGivenMaps),
  );
  // The given variables also reach the check of the role's arguments (`roleParameters`), and decide whether two entries
  // of the role are equal, so that it runs only once (`wordOfRole`).
  if (kind === 'role')
    for (const word of [roleParameters, wordOfRole(steps.new)])
      search.spread.addWord(word, causesOfGiven);
  const loadsVariables = kind === 'play' || kind === 'role' || task?.action === 'include_vars';
  return loadsVariables && compareLoaded(sides, search, steps);
}

/** Adds the changed variables that a play, a role or an `include_vars` loads. True if the row counts as edited. */
function compareLoaded(sides: Both<PlaySide>, search: ReachSearch, steps: Both<Step>): boolean {
  const { kind, use } = steps.new;
  const loadedMaps = mapBoth(steps, listDefinitions);
  const loadedPaths = mapBoth(steps, listLoadedPaths);
  addChangedVariables(search, steps.new, loadedMaps);
  if (kind === 'play' && comparePlay(search, steps)) return true;
  // The row is edited if it loads other files than before. The playbook itself, which has the `vars` of the play, does
  // not count.
  const fileList = mapBoth(loadedPaths, ({ all }, key) =>
    all
      .filter((path) => path !== steps[key].play.node.source.path)
      .map(sides[key].identify)
      .join(),
  );
  if (fileList.old !== fileList.new) return true;
  // The variables of two kinds of file were not compared by name above: a file that `include_vars` loads into one
  // variable (`holds`), and a file that is not among the `loadedMaps`.
  const isLoadedAsWhole = (path: string): boolean =>
    loadedPaths.new.holds.includes(path) ||
    (loadedPaths.new.all.includes(path) &&
      !loadedMaps.new.some(({ source }) => source.path === path));
  // An edit of such a file makes the row edited, and so does an edit in the `meta` of the row's role.
  return search.edits.files.some(
    ({ paths, role }) =>
      isLoadedAsWhole(paths.new) ||
      (kind === 'role' &&
        role === use?.role.path &&
        liesIn(sides.new.inventory, paths.new, 'meta')),
  );
}

/**
 * Adds the variables in which two maps at the same index differ, as set by `owner`. Returns their causes, which are a
 * set of bits.
 */
function addChangedVariables(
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
  // `origins.add` registers a cause and returns it. Two words with the same `causeName` share one cause.
  const addWord = (word: string, causeName: string): void => {
    spread.addWord(word, origins.add({ kind: 'task', name: causeName }));
  };
  const joinsOrLeaves = (host: string): boolean =>
    old.run.listHosts().has(host) !== current.run.listHosts().has(host) ||
    old.run.appliesTo(host) !== current.run.appliesTo(host);
  const movedHosts = new Set([...hostsOfRuns([old.run, current.run])].filter(joinsOrLeaves));
  // Every step reads the word `courseOfRun`, so this cause reaches all tasks of the hosts that join or leave the play.
  if (movedHosts.size > 0)
    spread.addWord(courseOfRun, origins.add({ kind: 'host', name: '', hosts: movedHosts }));
  const hasOtherPattern = patternOf(old.play) !== patternOf(current.play);
  // A task reads the word `playHosts` if it depends on which hosts the play has.
  if (movedHosts.size > 0 || hasOtherPattern) addWord(playHosts, playHosts);
  if (hasOtherPattern) addWord(hostPatterns, playHosts);
  if (old.play.name !== current.play.name) addWord('ansible_play_name', 'ansible_play_name');
  // `plays` has the plays that use an edited file, with `true` if that file may affect every task, as a setting may.
  return plays.get(old.play) === true || plays.get(current.play) === true;
}
