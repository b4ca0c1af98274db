/** What only a run decides about whether a task runs, in words that continue "if …". */
import { basename } from 'node:path';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import { itemsOf, stringsIn, textOf } from '../../playbooks/fields.js';
import { isFixed } from '../../plays/actions/include.js';
import { hasFlag, ownDoubt } from '../../plays/conditions.js';
import type { Condition, Step, Viewpoint } from '../../plays/trace.js';
import type { TemplateScope } from '../../templates/scopes.js';
import type { OpenCondition } from './model.js';
import type { Scopes } from './scopes.js';

/** `doubts` are those of the interpreter of plays, which has not seen the items. Undefined if it does not run. */
export function listConditions(
  scopes: Scopes,
  { step, host }: Viewpoint,
  scope: TemplateScope,
  doubts: readonly Condition[],
): readonly OpenCondition[] | undefined {
  const chain = doubts.length === 0 ? [] : listChain(step);
  const around = chain.flatMap((outer, index) => {
    const inner = chain[index + 1];
    const entry = inner?.scope.conditions[outer.scope.conditions.length];
    const isOpen = inner !== undefined && entry?.enters !== undefined && doubts.includes(entry);
    return [
      ...listReasons(outer).map(fromWords),
      ...(isOpen ? decideInclude(scopes, host, outer, inner) : []),
    ];
  });
  const own = doubts.includes(ownDoubt) ? itemsOf(nodeAt(step.node, 'when')) : [];
  const open = [
    ...listDoubtsOfPlay(step, host).map(fromWords),
    ...around,
    ...decideAll(scopes, scope, [...doubts.flatMap(({ when = [] }) => when), ...own]),
  ];
  const byText = new Map(open.map((one) => [one && one.written, one]));
  return byText.has(false) ? undefined : [...byText.values()].filter((one) => one !== false);
}

/** False for a condition that does not hold. */
type Verdicts = readonly (OpenCondition | false)[];

function fromWords(written: string): OpenCondition {
  return { written, inputs: [] };
}

function decideAll(scopes: Scopes, scope: TemplateScope, conditions: readonly Node[]): Verdicts {
  const open: OpenCondition[] = [];
  for (const condition of conditions) {
    const inputs = scopes.decide(scope, condition);
    if (inputs === false) return [false];
    const written = (textOf(condition) ?? '').trim().replaceAll(/\s+/g, ' ');
    if (inputs !== true) open.push({ written, inputs });
  }
  return open;
}

/** `inner` is the start of the file or role that the task `outer` may include. */
function decideInclude(scopes: Scopes, host: string, outer: Step, inner: Step): Verdicts {
  const open = decideAll(
    scopes,
    scopes.open({ step: inner, host }),
    itemsOf(nodeAt(outer.task?.node, 'when')),
  );
  const isGuess = inner.scope.conditions[outer.scope.conditions.length]?.isGuess === true;
  if (!isGuess && (open.length > 0 || !mayVary(outer))) return open;
  const name = inner.kind === 'role' ? inner.use?.role.name : basename(inner.path ?? '');
  return [
    ...open,
    { written: `the run includes ${name ?? ''}`, inputs: scopes.traceTask({ step: outer, host }) },
  ];
}

function listDoubtsOfPlay(
  { scope, hasEnded, mayHaveLeftRole, isHandler }: Step,
  host: string,
): readonly string[] {
  return [
    ...(scope.conditions[0]?.enters?.(host)?.length ? ['the play runs on the host'] : []),
    ...(hasEnded?.(host) === 'may' || mayHaveLeftRole ? ['no `meta` task skips it'] : []),
    ...(isHandler ? ['its handler is notified'] : []),
  ];
}

/** The steps that lead to a step, outermost first, and the step itself. */
function listChain(step: Step): readonly Step[] {
  return step.parent === undefined ? [step] : [...listChain(step.parent), step];
}

/** A task before a `rescue` is taken to run, like any other task that follows one which may fail. */
function listReasons({ task, node, scope }: Step): readonly string[] {
  const isRescue = task?.blocks.some(
    (block, depth) => task.parts[depth] === nodeAt(block, 'rescue'),
  );
  const tags = [...scope.keywords, node].flatMap((one) => stringsIn(itemsOf(nodeAt(one, 'tags'))));
  return [
    ...(isRescue === true ? ['a task of its block fails'] : []),
    ...(tags.some((tag) => /\bnever\b/.test(tag)) ? ['--tags names it'] : []),
  ];
}

function mayVary(step: Step): boolean {
  return step.task !== undefined && (!isFixed(step.task) || hasFlag(step, 'run_once'));
}
