/** The calls that no task writes down: the start of a play, and the check of a role's arguments. */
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
import type { Renderer } from '../host-files/renderer.js';
import type { Argument } from '../host-files/model.js';
import { beforeTasks, readAnsibleVariables } from './ansible-variables.js';
import { mayGoOn } from './faults/before-skip.js';
import { madeUpCall } from './make-call.js';
import { playKeywords } from './keywords.js';
import type { Call } from './model.js';
import { entryPointOf, findSpec, traceArguments, findRefusedOption } from './role-arguments.js';

/** Its arguments are the keywords of the play, such as `serial`. */
export function makePlayStartCall(renderer: Renderer, step: Step, host: string): Call {
  const { read } = openArguments(renderer, renderer.scopes.open({ step, host }));
  const evaluate = (key: string): Argument | undefined => {
    const node = nodeAt(step.node, key);
    return node && renderer.engine.evaluate(() => read(node, [key]));
  };
  const args = playKeywords.flatMap((key) => {
    const value = evaluate(key);
    return value ? [[key, value] as const] : [];
  });
  const conditions = describeDoubts({ step, host }, [])
    .filter(({ kind }) => kind === 'play')
    .map((doubt) => ({ ...doubt, inputs: tracePattern(renderer, step, host) }));
  const start = { step: beforeTasks(step), host };
  const readVariables = (): ReturnType<typeof readAnsibleVariables> =>
    readAnsibleVariables(start, openArguments(renderer, renderer.scopes.open(start)).read);
  const keywords = new Map(
    renderer.engine.isCompared ? renderer.engine.evaluate(readVariables) : [],
  );
  const named = {
    step,
    span: step.node,
    role: undefined,
    name: evaluate('name'),
    module: 'play',
    tags: listTags(step),
  };
  return madeUpCall(named, { args: new Map(args), keywords, conditions });
}

/** What decides whether a play runs on a host: its pattern, and the earlier tasks that may add the host to a group. */
function tracePattern({ engine, scopes }: Renderer, step: Step, host: string): Inputs {
  const pattern = nodeAt(step.node, 'hosts');
  if (!engine.isCompared || pattern === undefined) return [];
  const { state, interpreter } = step.run;
  const joins = state.joins.filter(
    (join) => join.step.time < step.time && join.step.task?.action === 'add_host',
  );
  const traceJoin = (join: JoinWrite): Inputs =>
    findFirstHosts(join.step)
      .hosts.slice(0, 1)
      .map((one) => scopes.traceTask({ step: join.step, host: one }));
  return (
    engine.evaluate(() => [
      scopes.traceValue(scopes.open({ step, host }), 'hosts', pattern),
      interpreter.sharing.apart(() => joins.map(traceJoin)),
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
  return run.interpreter.project.files.all.config().get(gathering)?.value === 'explicit';
}

/** Gathering has the tag `always` only in a play without tags. Otherwise it has those of the play. */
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

/** `step` is the start of a role. The check has the tag `always`. */
export function checkArguments(open: () => Renderer, step: Step, host: string): readonly Call[] {
  const { use } = step;
  const { flags } = step.run.interpreter;
  const spec = findSpec(step);
  if (use === undefined || spec === undefined) return [];
  const tags = [...listTags(step), 'always'];
  // The first file of the role knows whether the role has run before.
  const next = step.run.steps[step.time + 1 - (step.run.steps[0]?.time ?? 0)];
  const inner = next?.parent === step ? next : step;
  const doubts = flags && findRefusal(flags, tags) ? undefined : findDoubts(inner, host);
  if (doubts === undefined) return [];
  const conditions = describeDoubts({ step: inner, host }, doubts).map((doubt) => ({
    ...doubt,
    inputs: [decisive('', doubt.written)],
  }));
  const fault = findRefusedOption({ step, host });
  const name = textArgument(`Validating arguments against arg spec '${entryPointOf(use)}'`);
  return [
    madeUpCall(
      { step, span: spec, role: use.role.name, name, module: 'validate_argument_spec', tags },
      {
        conditions,
        fault: fault && { ...fault, isConditional: conditions.length > 0, isCaught: mayGoOn(step) },
        unset: new Set(fault?.missingNames),
        inputs: [
          collectFromNodes([spec], (node, entry) =>
            entry && !entry.key.includes('description')
              ? decisive(
                  'its specification',
                  entry.key + (node.kind === 'map' ? '' : keyOfValue(node)),
                )
              : undefined,
          ),
          traceArguments(open(), { step, host }),
        ],
      },
    ),
  ];
}

/** Whether a play gathers facts in any run without options. */
export function certainlyGathers(step: Step): boolean {
  const written = nodeAt(step.node, 'gather_facts');
  return written ? written.kind === 'bool' && written.value : !gathersOnlyIfAsked(step);
}
