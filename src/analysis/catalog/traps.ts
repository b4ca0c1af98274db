/**
 * Finds the *traps* of one command line: the ways in which its `--tags`, `--skip-tags` or `--limit` are likely to do
 * something unintended on a host. With `--tags deploy`, for example:
 *
 *     - {command: id, register: probe}                # is skipped
 *     - {debug: {msg: "{{ probe }}"}, tags: deploy}   # runs, and needs `probe`
 *
 * These are no rules of `lint`, since for all possible flags they would be too noisy.
 *
 * A `Step` is a task at one place in the run of a playbook, and its `time` is its position there. An `Entry` says what
 * the host does at a step: it makes a `Call` of a module, it skips the task, or that is unknown.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { readsOfTemplate } from '../../formats/jinja/read-variables.js';
import { inputsOf, listInputs } from '../../formats/jinja/template-files.js';
import { stringsIn } from '../playbooks/fields.js';
import { findLoop, listRegistered } from '../playbooks/tasks.js';
import { hasFlag, mayReach } from '../plays/conditions.js';
import { noHost } from '../plays/hosts.js';
import { listSteps, type FileTest } from '../plays/list-steps.js';
import { listChain } from '../plays/open-conditions.js';
import { findRefusal, isSelected, listTags, readTags } from '../plays/tags.js';
import type { RunFlags, Step } from '../plays/trace.js';
import { listArriving } from '../plays/writes.js';
import { isFact } from '../templates/run-time-names.js';
import { listLeaves, textOfArgument } from '../host-files/arguments.js';
import { inputsOfContent, type Input } from '../host-files/model.js';
import { listRuns, type Catalog } from './catalog.js';
import { findGathering } from './implicit-calls.js';
import { isCall, type Call, type Entry, type Named, type PlayEntries } from './model.js';
import { listWhens } from './refused-conditions.js';
import { addIfNew } from '../../base/data/arrays.js';

export type Trap =
  /** No task has a tag that the flags name. `tags` are those that exist. */
  | { readonly kind: 'unmatched tag'; readonly tag: string; readonly tags: readonly string[] }
  /** The include is selected, and nothing in it is; or the other way round. */
  | { readonly kind: 'empty include' | 'skipped include'; readonly span: Span }
  /** `reader` needs the variable `name`, and `flag` skips the task at `span` that sets or registers it. */
  | {
      readonly kind: 'skipped setter';
      readonly reader: Named;
      readonly name: string;
      readonly flag: string;
      readonly how: string;
      readonly span: Span;
    }
  /** `reader` needs the fact `name`, and `flag` skips the gathering of the play at `span`. */
  | {
      readonly kind: 'skipped gathering';
      readonly reader: Named;
      readonly name: string;
      readonly flag: string;
      readonly span: Span;
    }
  /** `reader` runs in spite of `never`, because it inherits `tag`. */
  | { readonly kind: 'never'; readonly reader: Named; readonly tag: string }
  /** `reader` needs `name` of a `host` outside `--limit`, for which no task has run. */
  | {
      readonly kind: 'outside limit';
      readonly reader: Named;
      readonly name: string;
      readonly host: string;
    }
  /** `--skip-tags always` may keep the notified handlers from running. */
  | { readonly kind: 'suppressed handlers' };

/** `plays` has the entries of the host in each play. The flags come from the `catalog`. */
export function listTraps(
  catalog: Catalog,
  host: string,
  plays: readonly PlayEntries[],
): readonly Trap[] {
  const { flags } = catalog.interpreter;
  if (flags === undefined) return [];
  const filtersByTags = flags.skipTags.length > 0 || flags.tags.join() !== 'all';
  const steps = filtersByTags
    ? listRuns(catalog, host)
        .flatMap((run) => listSteps(run.steps))
        .filter(({ task, isHandler }) => task && !isHandler)
    : [];
  const entries = plays.flatMap((play) => play.entries);
  const calls = entries.filter(isCall);
  // The plays of one run of a playbook share their `state`.
  const playsByRun = [...groupedBy(plays, ({ start }) => start?.step.run.state).values()];
  const maySuppressHandlers =
    flags.skipTags.includes('always') && calls.some(({ step }) => step.isHandler);
  return [
    ...findUnmatchedTags(flags, steps),
    ...findMistaggedIncludes(flags, steps, host),
    ...(filtersByTags
      ? [...findSkippedSetters(flags, steps, entries), ...playsByRun.flatMap(findSkippedGathering)]
      : []),
    ...calls.flatMap((call) => findRunDespiteNever(flags, call)),
    ...calls.flatMap((call) => findOutsideLimit(catalog, call)),
    ...(maySuppressHandlers ? [{ kind: 'suppressed handlers' } as const] : []),
  ];
}

/** Finds the tags in the flags that no task has, apart from Ansible's special tags. */
function findUnmatchedTags(
  { tags: only, skipTags }: RunFlags,
  steps: readonly Step[],
): readonly Trap[] {
  if (steps.length === 0) return [];
  const tags = [...new Set(steps.flatMap(listTags))];
  return [...new Set([...only, ...skipTags])]
    .filter((tag) => !/^(?:all|always|never|tagged|untagged)$/.test(tag) && !tags.includes(tag))
    .map((tag) => ({ kind: 'unmatched tag', tag, tags }));
}

/**
 * Finds the includes whose tags disagree with those of their tasks. The tasks of an include do not inherit its tags, so
 * `--tags` may select the include and none of its tasks. It may also select tasks but not their include, so that they
 * do not run.
 */
function findMistaggedIncludes(
  flags: RunFlags,
  steps: readonly Step[],
  host: string,
): readonly Trap[] {
  const isDynamic = ({ task }: Step): boolean =>
    /^include_(?:tasks|role)$/.test(task?.action ?? '');
  const isAskedFor = (step: Step): boolean =>
    isSelected(step) === 'yes' && listTags(step).some((tag) => flags.tags.includes(tag));
  const tasks = steps.filter(({ task }) => task?.action.startsWith('import_') === false);
  // Groups the tasks by the innermost `include_tasks` or `include_role` around them, and drops those without one.
  // `listChain` gives the steps that lead to a task, outermost first, and last the task itself.
  return [...groupedBy(tasks, (step) => listChain(step).slice(0, -1).findLast(isDynamic))].flatMap(
    ([include, inner]): Trap | [] => {
      if (!mayReach(include, host)) return [];
      if (isAskedFor(include) && inner.every((step) => isSelected(step) === 'no'))
        return { kind: 'empty include', span: include.node };
      // `findRefusal` gives the flag that leaves out a task with these tags.
      const isLeftOut =
        isSelected(include) === 'no' && findRefusal(flags, listTags(include)) === '--tags';
      return isLeftOut && inner.some(isAskedFor)
        ? { kind: 'skipped include', span: include.node }
        : [];
    },
  );
}

/** All that the arguments, conditions and files of a call have read. A name without a value has the kind `unset`. */
const inputsOfCall = oncePerObject(({ args, conditions, files }: Call): readonly Input[] =>
  listInputs([
    [...args.values()].flatMap(listLeaves).map(inputsOf),
    conditions.map(({ inputs }) => inputs),
    files.map(({ content }) => inputsOfContent(content)),
  ]),
);

/** The variables that a task names, and those that it has read through them. */
function listNamesRead(entry: Exclude<Entry, { kind: 'unknown' }>): readonly string[] {
  const { node, task } = entry.step;
  const loop = task && findLoop(task);
  const templates = [
    ...stringsIn(listWhens(entry.step)).map((code) => `{{ ${code} }}`),
    ...stringsIn(loop ? [loop.value] : []),
  ];
  const inWhenAndLoop = templates.flatMap(readsOfTemplate).map(({ name }) => name);
  // A skipped task has read only its `when` and its loop, and these only if they are why it is skipped.
  if (entry.kind === 'skipped')
    return /^(?:when|empty loop)$/.test(entry.reason.kind) ? inWhenAndLoop : [];
  const inWholeTask = task ? stringsIn([node]).flatMap(readsOfTemplate) : [];
  return [
    ...inWhenAndLoop,
    // An input such as `db.port` counts as its variable.
    ...[...inWholeTask, ...inputsOfCall(entry)].map(({ name }) => name.replace(/\W[^]*/, '')),
  ];
}

/** Names the first reader of each variable whose last setter the tags leave out. */
function findSkippedSetters(
  flags: RunFlags,
  steps: readonly Step[],
  entries: readonly Entry[],
): readonly Trap[] {
  const registeringByName = groupedBy(
    steps.flatMap((step) => listRegistered(step.node).map(({ name }) => ({ name, step }))),
    ({ name }) => name,
  );
  const reported = new Set<string>();
  return entries.flatMap((reader) => {
    if (reader.kind === 'unknown') return [];
    return [...new Set(listNamesRead(reader))].flatMap((name): Trap | [] => {
      const registering = (registeringByName.get(name) ?? []).map(({ step }) => step);
      const setter = findLastSetter(reader.step, name, registering);
      // The tags may leave out the setter itself, or an include around it.
      const skippedStep = setter && listChain(setter).find((step) => isSelected(step) === 'no');
      // An input that is no variable may have an empty name.
      if (name === '' || setter === undefined || skippedStep === undefined) return [];
      // A later reader of the same variable is not named.
      if (!addIfNew(reported, name)) return [];
      const how = registering.includes(setter) ? 'registers' : 'sets';
      return {
        kind: 'skipped setter',
        reader,
        name,
        how,
        flag: findRefusal(flags, listTags(skippedStep)) ?? '--tags',
        span: setter.node,
      };
    });
  });
}

/** The last task before a step that sets a variable: a `set_fact`, an `include_vars`, or one of `registering`. */
function findLastSetter(
  reader: Step,
  name: string,
  registering: readonly Step[],
): Step | undefined {
  const { state } = reader.run;
  // The `include_vars` tasks that may load a readable file with the name. `guesses` gives all that such a task may
  // load, judged from its text.
  const loads = state.loaded
    .find([name])
    .filter(({ guesses }) =>
      guesses(noHost).some((readFiles) => readFiles([name]).some(({ isUnread }) => !isUnread)),
    );
  // The `set_fact` tasks that have the name as an argument.
  const facts = state.facts.find([name]).filter(({ step }) => nodeAt(step.task?.args, name));
  return [...registering, ...[...facts, ...loads].map(({ step }) => step)]
    .filter((step) => runsBefore(step, reader))
    .sort((left, right) => left.time - right.time)
    .at(-1);
}

/** Whether a step comes before another in the same run of a playbook. */
function runsBefore(step: Step, later: Step): boolean {
  return step.run.state === later.run.state && step.time < later.time;
}

/**
 * Takes the plays of one run of a playbook. Names the first task that reads a fact after the tags have skipped
 * gathering, and before anything has gathered.
 */
function findSkippedGathering(plays: readonly PlayEntries[]): Trap | [] {
  let skipped: { readonly flag: string; readonly span: Span } | undefined;
  for (const { start, span, entries } of plays) {
    // `gathers`, `off` if the play does not ask for facts, or else the flag that skips its gathering.
    const gathering = start ? findGathering(start) : 'off';
    if (gathering === 'gathers') return [];
    if (gathering !== 'off') skipped ??= { flag: gathering, span };
    for (const reader of entries.filter(isCall)) {
      if (/^(?:setup|gather_facts)$/.test(reader.module)) return [];
      if (skipped === undefined) continue;
      const fact = inputsOfCall(reader).find(({ kind, name }) => kind === 'unset' && isFact(name));
      if (fact) return { kind: 'skipped gathering', reader, name: fact.name, ...skipped };
    }
  }
  return [];
}

/**
 * A task with `never` still runs if another of its tags is selected. That is intended for a tag that is written beside
 * `never`, or further inside. It is a trap for a tag from further out:
 *
 *     - tags: db                                    # `--tags db` runs the task, which is a trap
 *       block:
 *         - {command: wipe, tags: [never, reset]}   # `--tags reset` runs it as intended
 */
function findRunDespiteNever(flags: RunFlags, reader: Call): readonly Trap[] {
  const { step, tags } = reader;
  if (!tags.includes('never') || step.isHandler || step.task === undefined) return [];
  const tagsOutermostFirst = [...step.scope.keywords, step.node].map((owner) =>
    readTags(step, owner),
  );
  const selects = (tag: string): boolean => tag === 'always' || flags.tags.includes(tag);
  // Whether a selected tag stands beside the innermost `never`, or further inside.
  const isMeant = tagsOutermostFirst
    .slice(tagsOutermostFirst.findLastIndex((list) => list.includes('never')))
    .flat()
    .some(selects);
  const tag = tags.find(selects);
  return isMeant || tag === undefined ? [] : [{ kind: 'never', reader, tag }];
}

/**
 * Finds a read of a fact or result in the `hostvars` of a host that `--limit` leaves out, so that nothing has set it.
 */
function findOutsideLimit(catalog: Catalog, reader: Call): readonly Trap[] {
  const limit = catalog.interpreter.flags?.limit;
  if (limit === undefined) return [];
  const isSetOnlyByRun = (name: string): boolean =>
    isFact(name) || reader.step.run.state.facts.find([name]).length > 0;
  /** Whether an earlier task may have given the host facts through `delegate_facts`. */
  const mayHaveDelegatedFacts = (host: string): boolean => {
    const byTarget = indexDelegatedFacts(catalog);
    return [host, anyHost].some((target) =>
      byTarget.get(target)?.some(({ step }) => runsBefore(step, reader.step)),
    );
  };
  // The `text` of an unset input is the host in whose `hostvars` the name was missed.
  const missed = inputsOfCall(reader).find(
    ({ kind, name, text: host }) =>
      kind === 'unset' &&
      host !== '' &&
      !limit.hosts.has(host) &&
      isSetOnlyByRun(name) &&
      !mayHaveDelegatedFacts(host),
  );
  return missed ? [{ kind: 'outside limit', reader, name: missed.name, host: missed.text }] : [];
}

/** The target of a delegation that only a run knows. */
const anyHost = '';

/** The calls with `delegate_facts`, which reach past the limit, by their target. */
const indexDelegatedFacts = oncePerObject(({ planned, callsOf }: Catalog) => {
  // The keyword is inherited, also by the tasks of other files.
  const isWanted: FileTest = ({ text }, step) =>
    text.includes('delegate_facts') || hasFlag(step, 'delegate_facts');
  const calls = planned
    .flatMap((play) => listSteps(play.run().steps, isWanted))
    .filter((step) => step.task !== undefined && hasFlag(step, 'delegate_facts'))
    .flatMap((step) => listArriving(step).flatMap((host) => callsOf(step)(host)))
    .filter(isCall)
    .filter(({ keywords }) => keywords.has('delegate_to'));
  return groupedBy(
    new Set(calls),
    ({ keywords }) => textOfArgument(keywords.get('delegate_to')) ?? anyHost,
  );
});
