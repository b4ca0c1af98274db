/**
 * Finds the *causes* of one task: the changed variables, groups, files and tasks that may affect it.
 *
 *     - include_tasks: tls.yml
 *       when: use_tls                  # the tasks in `tls.yml` inherit the causes of `use_tls`
 *     - command: "curl {{ url }}"      # has the causes of `url`, which include those of what `url` reads
 *
 * A *word* is something that a task can read, mostly the name of a variable, and `spread` knows the causes of each
 * word. A `Step` is a task or the start of a play, role or file.
 *
 * `Causes` is a bit mask: `|` joins two sets, `&` keeps what both have, and `0n` is the empty set. `origins.select`
 * gives the set of all causes that pass a test.
 */
import type { Catalog } from '../../../analysis/catalog/catalog.js';
import { oncePerObject, memo } from '../../../base/data/memo.js';
import type { Stop } from '../../../analysis/catalog/stops.js';
import { isWork, type Step } from '../../../analysis/traces/steps.js';
import { concatBoth } from '../../model/both.js';
import { hostPatterns, type ReachSearch } from './compare-row.js';
import { selectJoinable } from './joinable-variables.js';
import { wordsIn } from '../../../analysis/catalog/words.js';
import { type Causes, type Origins, type Spread } from './causes.js';
import { courseOfRun, listOwnReads, listReads } from '../../../analysis/catalog/step-reads.js';
import { listWrites, findRegistering } from '../../../analysis/catalog/step-writes.js';
import { isReadByAnsible } from '../../../analysis/catalog/ansible-variables.js';
import { basename } from 'node:path';
import type { PlaybookPair } from './pair-playbooks.js';
import type { CauseFilter } from './passed-causes.js';
import { reachableFrom } from '../../../base/data/reachable.js';

interface CauseFinder {
  /** The causes of what a step reads, or inherits from the includes around it. */
  readonly ofStep: (step: Step) => Causes;
  /**
   * A `Stop` is a place at which modules are called, mostly a step. It has the causes of its step, and of what only the
   * calls read, such as the settings of the connection.
   */
  readonly ofStop: (catalog: Catalog, stop: Stop | undefined) => Causes;
}

/**
 * Gives the causes as far as they have spread so far. It keeps its answers, so each round of `findReach` needs a new
 * one. `filter` drops the causes that reach a task and leave its outcome as it is.
 */
export function createCauseFinder(
  search: ReachSearch,
  pair: PlaybookPair,
  filter: CauseFilter,
  editedSteps: ReadonlySet<Step>,
): CauseFinder {
  const {
    edits: { origins },
    spread,
    inPlays,
  } = search;
  const { causesOf } = spread;
  const ofStep = createStepFinder(search, filter, editedSteps);
  // The settings of the connection, such as `ansible_port`, are compared once, at the start of each play. Their causes
  // reach the tasks too only if a task may see another value than the start of its play does.
  const connectionCauses = causesOfSettings(spread, spread.variables);
  const midPlayCauses = findMidPlayCauses(origins, spread, pair, connectionCauses);
  const cacheByRoles = new Map<string, Causes>();
  return {
    ofStep,
    ofStop(catalog, stop) {
      if (!stop) return 0n;
      const { kind, step } = stop;
      // This stop stands for the services of a typed inventory. `courseOfRun` is the word for which hosts run what, and
      // `listOwnReads` gives the words that only the calls at a stop read.
      if (kind === 'components') return causesOf([courseOfRun, ...listOwnReads(catalog, stop)]);
      // The start of a play reads the settings of the connection and its own `hosts`.
      const callCauses =
        step.kind === 'play' && kind === 'step'
          ? connectionCauses | causesOf([hostPatterns])
          : causesOf(listOwnReads(catalog, stop));
      // Only a task that acts on the host (`isWork`) uses the connection. `seenAt` drops the changed variables of other
      // plays and roles.
      const causes =
        inPlays.seenAt(step, callCauses | (isWork(step) ? midPlayCauses : 0n)) | ofStep(step);
      return causes === 0n ? causes : causes & ~findFilesOfOtherRoles(origins, step, cacheByRoles);
    },
  };
}

/**
 * A step has causes from its own edit, from the include, role or play around it, and from what it reads. The last two
 * need the causes of other steps. Those always come earlier in the play, so the recursion ends.
 */
function createStepFinder(
  { edits, spread, inPlays }: ReachSearch,
  filter: CauseFilter,
  editedSteps: ReadonlySet<Step>,
): CauseFinder['ofStep'] {
  const causesOfList = oncePerObject(spread.causesOf);
  const ofStep = oncePerObject((step: Step): Causes => {
    let causes = editedSteps.has(step) ? edits.origins.ofEdit : 0n;
    if (step.parent) causes |= handedDownBy(step.parent);
    for (const words of listReads(step)) {
      // To save time, a whole list is skipped if the step sees none of its causes.
      if (inPlays.seenAt(step, causesOfList(words)) === 0n) continue;
      for (const word of words) {
        // `spread.words` has every word with a cause.
        if (!spread.words.has(word)) continue;
        // Many tasks register the same name, such as `result`, so only the last of them counts. That does not hold for
        // a name in `spread.variables`, which also gets causes as a variable, from the inventory for example.
        const registering = spread.variables.has(word) ? undefined : findRegistering(step, word);
        causes |= registering ? filter(registering, ofStep(registering)) : spread.causesOf([word]);
      }
    }
    return inPlays.seenAt(step, causes);
  });
  /** The causes that an include, a role or a play gives to the steps inside it. */
  const handedDownBy = oncePerObject((outer: Step): Causes => {
    let causes = filter(outer, ofStep(outer));
    if (outer.parent) causes |= handedDownBy(outer.parent);
    // The `vars` of an include bypass `filter`, because only the included tasks evaluate them.
    for (const vars of outer.task?.vars ?? [])
      causes |= causesOfList(wordsIn(outer.run.project).ofValue(vars));
    return causes;
  });
  return ofStep;
}

/** The causes of those of the variables that are settings of the connection. */
function causesOfSettings(spread: Spread, variables: Iterable<string>): Causes {
  return spread.causesOf([...variables].filter(isReadByAnsible));
}

/** The causes of the settings of the connection that may get another value in the middle of a play. */
function findMidPlayCauses(
  origins: Origins,
  spread: Spread,
  pair: PlaybookPair,
  connectionCauses: Causes,
): Causes {
  if (connectionCauses === 0n) return 0n;
  // The variables that a step sets, or that a host may get by joining a group.
  const setDuringPlays = [
    ...concatBoth(pair.stops).flatMap(({ step }) => listWrites(step).variables),
    ...selectJoinable([...spread.variables], pair),
  ];
  return (
    // With `ansible_port: "{{ port }}"`, a task that sets `port` changes the setting too, so the readers count as well.
    causesOfSettings(spread, reachableFrom(setDuringPlays, spread.readersOf)) |
    // A cause has `hosts` if its variable has changed in the inventory. Without them, the variable comes from a play, a
    // role, a task or a joined group, and so may apply to only some tasks of a play.
    (connectionCauses & origins.select(({ kind, hosts }) => kind === 'variable' && !hosts))
  );
}

/**
 * The changed files that fit a computed name such as `{{ item }}.conf` (`near file`), but that the step cannot find.
 * Ansible looks such a name up only in the role of the step (`use`), and in the roles that lead to it (`parents`).
 */
function findFilesOfOtherRoles(
  origins: Origins,
  { use, parents }: Step,
  cacheByRoles: Map<string, Causes>,
): Causes {
  const roles = [use, ...parents].map((outer) => basename(outer?.role.path ?? ''));
  return memo(cacheByRoles, roles.join(), () =>
    origins.select(
      ({ kind, role }) =>
        kind === 'near file' && role !== undefined && !roles.includes(basename(role)),
    ),
  );
}
