/**
 * Answers for `explain` what a variable is at each task that reads it, in the plays that can apply to a host:
 *
 *     tasks:
 *       - debug: {var: port}      # 80, from the inventory
 *       - set_fact: {port: 81}
 *       - debug: {var: port}      # 81, from the task above
 *
 * Each result is a `Look`: what the host sees at one *step*. A step is a task, or the start of a play or role, which
 * stands for all its tasks. A look has the certain value in `origin`, and in `uncertainty` the values that a run may
 * put in its place.
 */
import { itemAt, pushAll } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { findReaders, type Reader } from '../traces/find-readers.js';
import { findMissingReaders } from '../traces/missing-roles.js';
import { listInRole, listOutside, listWorkOutside, type Step } from '../traces/steps.js';
import { findThroughAliases } from './aliases.js';
import { keyOfLeaves } from './join-answers.js';
import { type Look, type Looker, toReads } from './look.js';
import type { PossibleValue } from '../answer-model/model.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import { keyOfSpan } from '../playbooks/model.js';

/** Every play reads the settings of the connection. */
export function isReadByAnsible(name: string): boolean {
  return name.startsWith('ansible_');
}

/**
 * The looks of all plays. A play in which nothing reads the variable gives one look at its start. That look has
 * `isUsed: false`, unless the user has named the playbook or Ansible itself reads the variable.
 */
export function lookAtReaders(looker: Looker, host: ResolvedHost): readonly Look[] {
  const { name, plays } = looker;
  const hostName = host.host.name;
  const lookAt = oncePerObject((step: Step) => itemAt(looker.lookAt(step, [host]), 0));
  const showsStart = plays.project.isNamed || isReadByAnsible(name);
  return plays.listStarts(hostName).flatMap((start) => {
    // If nothing reads `port` directly, the readers of an alias such as `url: "host:{{ port }}"` count. The second
    // argument gives the variables among which aliases are searched, which is needless if the start is shown anyway.
    const { readers, through } = findThroughAliases(
      name,
      () => (showsStart ? [] : itemAt(looker.view(start, [host]), 0).layers),
      (readName) => [
        ...findReaders(start.run, hostName, readName),
        // A role that is not installed is assumed to read the variables that it is given.
        ...(readName === name ? findMissingReaders(start.run, hostName, readName) : []),
      ],
    );
    return readers.length > 0 || showsStart
      ? lookInPlay(lookAt, start, { readers, through, showsStart })
      : { ...lookAt(start), isUsed: false };
  });
}

interface PlayReaders {
  readonly readers: readonly Reader[];
  /** Set if the readers read another variable, whose template reads this one. */
  readonly through: string | undefined;
  /** True if what the play sees outside its roles counts even without a reader. */
  readonly showsStart: boolean;
}

/**
 * The looks in one play, in this order:
 * 1. the certain value at its start, if a reader sees that value too, so that the whole play is named as its place;
 * 2. with `showsStart`, the start with its possible values, as `get` shows it;
 * 3. each reader.
 */
function lookInPlay(
  lookAt: (step: Step) => Look,
  start: Step,
  { readers, through, showsStart }: PlayReaders,
): readonly Look[] {
  const readingSteps = readers.flatMap((reader) =>
    splitIntoTasks(lookAt(reader.step), reader.step).map((step) => ({ ...reader, step })),
  );
  // `leaves` are the single values inside the variable, each with the places that win it.
  const valuesOfReaders = readingSteps.map(({ step }) => lookAt(step).origin.leaves);
  const placesWinningAtReaders = new Set(
    valuesOfReaders.flat().flatMap(({ winners }) => winners.map(({ span }) => keyOfSpan(span))),
  );
  // The start of a play or role does not list a value as possible if the look of a reader shows it as certain.
  const lookWithoutRepeats = (step: Step): Look =>
    step.task
      ? lookAt(step)
      : keepPossible(lookAt(step), (value) => !isWrittenAt(placesWinningAtReaders, value));

  const atStart = lookAt(start);
  const looks: Look[] = [];
  const readerSeesStartValue = valuesOfReaders
    .map(keyOfLeaves)
    .includes(keyOfLeaves(atStart.origin.leaves));
  if (readerSeesStartValue) looks.push(keepPossible(atStart, () => false));
  // `use` is the role that a step is in. `isLoading` marks what Ansible evaluates before any task, such as `hosts`.
  const isReadOutsideRoles = readingSteps.some(
    ({ step }) => step.use === undefined && !step.isLoading,
  );
  // A reader outside roles already shows what `get` does, except for the possible values, of which `get` warns.
  const startAddsSomething = !isReadOutsideRoles || atStart.uncertainty.values.length > 0;
  if (showsStart && startAddsSomething)
    pushAll(looks, splitIntoTasks(atStart, start).map(lookWithoutRepeats));
  for (const { step, spans, isAssumed } of readingSteps)
    looks.push({ ...lookWithoutRepeats(step), reads: toReads(spans, through, isAssumed) });
  return looks;
}

/** Whether a possible value, or one of its keys, is written at one of the `places`, which `keyOfSpan` has named. */
function isWrittenAt(places: ReadonlySet<string>, { span, value }: PossibleValue): boolean {
  return [span, ...entriesOf(value).map((entry) => entry.value)].some((place) =>
    places.has(keyOfSpan(place)),
  );
}

/**
 * The start of a play or role stands for many tasks. If these may see different values, this gives the tasks: for a
 * play those outside its roles, and for a role its own. Any other step stays as it is.
 */
function splitIntoTasks(
  { host: { host }, uncertainty: { values } }: Look,
  step: Step,
): readonly Step[] {
  // `values` are the possible values. Without any, all tasks see the same.
  if (step.task || step.isLoading || values.length === 0) return [step];
  const role = step.use?.role.path;
  // A play is split only if a task outside its roles acts on the host. `listOutside` gives those tasks and the end of
  // the play.
  if (role === undefined)
    return listWorkOutside(step.run, host.name).length > 0
      ? listOutside(step.run, host.name)
      : [step];
  // A role is split only if one of its own files sets a possible value.
  const isSetInRole = values.some(({ span }) => isWithin(role, span.source.path));
  const tasks = isSetInRole ? listInRole(step, host.name) : [];
  return tasks.length > 0 ? tasks : [step];
}

/** The look with only some of the values that a run may put in the place of the certain one. */
function keepPossible(look: Look, isKept: (value: PossibleValue) => boolean): Look {
  const { values, gaps } = look.uncertainty;
  return { ...look, uncertainty: { values: values.filter(isKept), gaps } };
}
