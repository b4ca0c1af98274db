/**
 * Describes the work that Ansible does although no task names it: the start of a play, with its gathering of facts, and
 * the check of a role's `argument_specs`. Each becomes a `Call`, the record of one module that runs on one host, so
 * that it can be listed and compared like a task. `{hosts: web, serial: 2}` gives a call with the argument `serial`.
 *
 * The `inputs` of a call or condition are what it depends on. `diff` reports a change if they differ.
 */
import { nodeAt } from '../../formats/yaml/look-up.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import { anything, decisive, type Inputs } from '../../formats/jinja/template-files.js';
import { keyOfValue } from '../playbooks/nodes.js';
import { findDoubts } from '../plays/conditions.js';
import { describeDoubts } from '../plays/open-conditions.js';
import { findRefusal, listTags } from '../plays/tags.js';
import type { Step, JoinWrite } from '../plays/trace.js';
import { findFirstHosts } from '../plays/writes.js';
import { openArguments, isOn, textArgument } from '../host-files/arguments.js';
import { definedEntries } from '../host-files/model.js';
import { beforeTasks, readAnsibleVariables } from './ansible-variables.js';
import { placeFault } from './faults/before-skip.js';
import { madeUpCall } from './make-call.js';
import { playKeywords, readKeyOfStep } from './keywords.js';
import type { Call } from './model.js';
import { entryPointOf, findSpec, traceArguments, findRefusedOption } from './role-arguments.js';
import { type StepJob, nameStep } from './job.js';
import { indexAt } from '../plays/list-steps.js';

/**
 * The call for the start of a play. Its `args` are the keywords of the play, such as `serial`. For `diff`
 * (`isCompared`), its `keywords` are the variables that Ansible itself reads, such as `ansible_port`.
 */
export function makePlayStartCall(job: StepJob): Call {
  const { engine, scopes, step, host } = job;
  const args = definedEntries(playKeywords.map((key) => [key, readKeyOfStep(job, key)]));
  // The call has a condition if only a run decides whether the play has this host. `describeDoubts` always lists the
  // conditions of the play, so it needs no further ones as its second argument.
  const conditions = describeDoubts(job, [])
    .filter(({ kind }) => kind === 'play')
    .map((doubt) => ({ ...doubt, inputs: tracePattern(job) }));
  // The start of a play normally sees all that its tasks may set. `beforeTasks` gives a copy that sees none of that.
  const start = { step: beforeTasks(step), host };
  const variables = engine.isCompared
    ? engine.evaluate(() =>
        readAnsibleVariables(start, openArguments(job, scopes.open(start)).read),
      )
    : undefined;
  const name = readKeyOfStep(job, 'name');
  return madeUpCall(nameStep(step, 'play'), {
    name,
    args,
    keywords: new Map(variables),
    conditions,
  });
}

/** What decides whether a play runs on a host: its pattern, and the earlier tasks that may add the host to a group. */
function tracePattern({ engine, scopes, step, openScope }: StepJob): Inputs {
  const pattern = nodeAt(step.node, 'hosts');
  if (!engine.isCompared || pattern === undefined) return [];
  const { state, interpreter } = step.run;
  const earlierAddHosts = state.joins.filter(
    (join) => join.step.time < step.time && join.step.task?.action === 'add_host',
  );
  /** What an `add_host` depends on. One host runs it for all, so only the first candidate is asked. */
  const traceJoin = (join: JoinWrite): Inputs =>
    findFirstHosts(join.step)
      .hosts.slice(0, 1)
      .map((host) => scopes.traceTask({ step: join.step, host }));
  // If the evaluation exceeds its limits, the pattern may depend on anything.
  return (
    engine.evaluate(() => [
      scopes.traceValue(openScope(), 'hosts', pattern),
      // `apart` keeps what is read of other hosts from counting as read of this one.
      interpreter.sharing.apart(() => earlierAddHosts.map(traceJoin)),
    ]) ?? [anything]
  );
}

const gathering = {
  type: 'string',
  env: ['ANSIBLE_GATHERING'],
  ini: ['defaults.gathering'],
} as const;

/**
 * Whether a play gathers no facts unless it has `gather_facts: true`. With `gathering = explicit`, removing that line
 * changes the play.
 */
export function gathersOnlyIfAsked({ run }: Step): boolean {
  return run.project.files.all.config().get(gathering)?.value === 'explicit';
}

/**
 * Whether the start of a play gathers facts, or else what keeps it from that. Gathering has the tags of the play, or
 * `always` if the play has none.
 */
export function findGathering({
  step,
  args,
  tags,
}: Call): 'gathers' | 'off' | '--tags' | '--skip-tags' {
  const { flags } = step.run.interpreter;
  const isOff = args.has('gather_facts')
    ? isOn(args.get('gather_facts')) === 'no'
    : gathersOnlyIfAsked(step);
  if (isOff) return 'off';
  return (flags && findRefusal(flags, tags.length === 0 ? ['always'] : tags)) ?? 'gathers';
}

/** The call that checks the `argument_specs` at the start of a role. It has the tag `always`. */
export function checkArguments(job: StepJob): readonly Call[] {
  const { step, host } = job;
  const { use, run } = step;
  const { flags } = run.interpreter;
  const spec = findSpec(step);
  const tags = [...listTags(step), 'always'];
  if (use === undefined || spec === undefined || (flags && findRefusal(flags, tags))) return [];
  // `step` is the start of the role. The next step is its first file of tasks, whose conditions also say whether the
  // role has run before. The `time` of a step is its number in the playbook.
  const next = run.steps[indexAt(run, step.time + 1)];
  const firstFile = next?.parent === step ? next : step;
  // The doubts are the conditions that only a run decides. They are undefined if the host skips the role.
  const doubts = findDoubts(firstFile, host);
  if (doubts === undefined) return [];
  // `decisive(label, text)` makes an input that counts by its text. These conditions are thus compared as written.
  const conditions = describeDoubts({ step: firstFile, host }, doubts).map((doubt) => ({
    ...doubt,
    inputs: [decisive('', doubt.written)],
  }));
  // The check fails if the specification refuses an argument. `placeFault` adds whether that failure depends on the
  // conditions, and whether `ignore_errors` or a `rescue` catches it.
  const fault = placeFault(findRefusedOption({ step, host }), step, conditions);
  // Each key and value of the specification is an input of the call, so that `diff` sees an edit. Descriptions are not.
  const specInputs = collectFromNodes([spec], (node, entry) =>
    entry && !entry.key.includes('description')
      ? decisive('its specification', entry.key + (node.kind === 'map' ? '' : keyOfValue(node)))
      : undefined,
  );
  return [
    madeUpCall(nameStep(step, 'validate_argument_spec'), {
      span: spec,
      name: textArgument(`Validating arguments against arg spec '${entryPointOf(use)}'`),
      tags,
      conditions,
      fault,
      unset: new Set(fault?.missingNames),
      inputs: [specInputs, traceArguments(job)],
    }),
  ];
}

/** Whether a play gathers facts in any run without options. */
export function certainlyGathers(step: Step): boolean {
  const written = nodeAt(step.node, 'gather_facts');
  return written ? written.kind === 'bool' && written.value : !gathersOnlyIfAsked(step);
}
