/**
 * Finds the *causes* of one task: the changed variables, groups, files and tasks that may affect it.
 *
 *     - include_tasks: tls.yml
 *       when: use_tls                  # the tasks in `tls.yml` inherit the causes of `use_tls`
 *     - command: "curl {{ url }}"      # has the causes of `url`, which include those of what `url` reads
 *
 * A *word* is something that a task can read, mostly the name of a variable, and `spread` knows the causes of each
 * word. A `Step` is a task or the start of a play, role or file. A `Stop` is a place at which modules are called,
 * mostly a step.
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
import { type Causes, type Spread, noCauses } from './causes.js';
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
  /** The causes of its step, and of what only its own calls read, such as the settings of the connection. */
  readonly ofStop: (catalog: Catalog, stop: Stop | undefined) => Causes;
}

/**
 * Gives the causes as far as they have spread so far. It keeps its answers, so each round of `findReach` needs a new
 * one. `filter` drops the causes that reach a task and leave its outcome as it is.
 */
export function createCauseFinder(
  { edits: { origins }, spread, inPlays }: ReachSearch,
  pair: PlaybookPair,
  filter: CauseFilter,
  editedSteps: ReadonlySet<Step>,
): CauseFinder {
  const causesOfWords = oncePerObject(spread.causesOf);
  /**
   * The causes of a word as a step reads it. Many tasks register the same name, such as `result`, so a registered name
   * has only the causes of the task that registered it last.
   */
  const causesOfWordAt = (step: Step, word: string): Causes => {
    if (!spread.words.has(word)) return noCauses;
    const registering = spread.variables.has(word) ? undefined : findRegistering(step, word);
    return registering ? filter(registering, ofStep(registering)) : spread.causesOf([word]);
  };
  const ofStep: (step: Step) => Causes = oncePerObject((step: Step) => {
    let causes = (editedSteps.has(step) ? origins.ofEdit : 0n) | inheritedCauses(step);
    // `seenAt` drops the changed variables of other plays and roles. Testing each whole list first only saves time.
    for (const words of listReads(step))
      if (inPlays.seenAt(step, causesOfWords(words)) !== 0n)
        for (const word of words) causes |= causesOfWordAt(step, word);
    return inPlays.seenAt(step, causes);
  });
  const inheritedCauses = ({ parent }: Step): Causes => (parent ? handedDownBy(parent) : 0n);
  /**
   * The causes that an include, a role or a play gives to the steps inside it. Those of an include's `vars` bypass
   * `filter`, because only the included tasks evaluate these.
   */
  const handedDownBy: (step: Step) => Causes = oncePerObject((step: Step) =>
    (step.task?.vars ?? []).reduce(
      (sum, vars) => sum | causesOfWords(wordsIn(step.run.project).ofValue(vars)),
      filter(step, ofStep(step)) | inheritedCauses(step),
    ),
  );
  // The settings of the connection, such as `ansible_port`, are compared once, at the start of each play.
  const connectionCauses = spread.causesOf([...spread.variables].filter(isReadByAnsible));
  // A setting reaches every task only if it may change in the middle of a play, which it can in two ways:
  // - A task or a joined group sets it, or sets something that it reads, as `port` for `ansible_port: "{{ port }}"`.
  // - Its cause lists no hosts, like that of a play's variable.
  const setByPlays = connectionCauses === 0n ? [] : listSetDuringPlays(pair, spread);
  const midPlayConnectionCauses =
    spread.causesOf([...reachableFrom(setByPlays, spread.readersOf)].filter(isReadByAnsible)) |
    (connectionCauses &
      origins.select(({ kind, hosts }) => kind === 'variable' && hosts === undefined));
  const cacheByRoles = new Map<string, Causes>();
  /**
   * The causes that a step must not get. A `near file` is a changed file that fits a computed name such as
   * `{{ item }}.conf`. Ansible looks such a name up only in the role of the step (`use`), and in the roles that lead to
   * it (`parents`).
   */
  const causesOfOtherRoles = ({ use, parents }: Step): Causes => {
    const roles = [use, ...parents].map((outer) => basename(outer?.role.path ?? ''));
    return memo(cacheByRoles, roles.join(), () =>
      origins.select(
        ({ kind, role }) =>
          kind === 'near file' && role !== undefined && !roles.includes(basename(role)),
      ),
    );
  };
  const ofStop: CauseFinder['ofStop'] = (catalog, stop) => {
    if (stop === undefined) return 0n;
    const { kind, step } = stop;
    // This stop stands for the services of a typed inventory. `courseOfRun` is the word for which hosts run what.
    if (kind === 'components')
      return spread.causesOf([courseOfRun, ...listOwnReads(catalog, stop)]);
    // The start of a play reads the settings of the connection and its own `hosts`. `listOwnReads` gives the words that
    // only the calls at a stop read.
    const callCauses =
      step.kind === 'play' && kind === 'step'
        ? connectionCauses | spread.causesOf([hostPatterns])
        : spread.causesOf(listOwnReads(catalog, stop));
    // Only a task that acts on the host (`isWork`) uses the connection.
    const causes =
      inPlays.seenAt(step, callCauses | (isWork(step) ? midPlayConnectionCauses : 0n)) |
      ofStep(step);
    return causes === 0n ? causes : causes & ~causesOfOtherRoles(step);
  };
  return { ofStep, ofStop };
}

/** The variables that the steps of a playbook set, and the reached ones that a host may get by joining a group. */
function listSetDuringPlays(pair: PlaybookPair, spread: Spread): readonly string[] {
  return [
    ...concatBoth(pair.stops).flatMap(({ step }) => listWrites(step).variables),
    ...selectJoinable([...spread.variables], pair),
  ];
}
