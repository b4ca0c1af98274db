/**
 * Evaluates the loop of a task into *passes*, one for each item. Each item stays lazy, so that one secret does not hide
 * the whole list. If only a run knows the items, one pass with an unknown item stands for them, and has a `doubt`.
 */
import { once } from '../../base/data/memo.js';
import { dictOf, list, type Raw, type Value } from '../../formats/jinja/expressions.js';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import {
  anyPlainFile,
  anything,
  decisive,
  inputsOf,
  type FileFailure,
  type Inputs,
} from '../../formats/jinja/template-files.js';
import { textOf } from '../playbooks/fields.js';
import { findLoop, listLoopVariables } from '../playbooks/tasks.js';
import { listPasses, type Pass } from '../plays/loops.js';
import { variablesAt } from '../plays/read.js';
import type { TaskStep } from '../plays/trace.js';
import { deferred, unknownFor } from '../templates/convert-value.js';
import type { TemplateScope } from '../templates/scopes.js';
import { type Engine, givenTemplate } from './engine.js';
import type { Tracer } from './trace-writers.js';

export interface LoopReader {
  readonly engine: Engine;
  readonly scopes: Pick<Tracer, 'open' | 'traceValue'>;
}

export interface Items {
  readonly passes: readonly Pass<Raw>[];
  /** What the passes with a doubt depend on. */
  readonly inputs: Inputs;
  /** Set if Ansible fails on the loop, or if it exceeds our limits. */
  readonly failure?: FileFailure | undefined;
  /** The template of a loop that fails. */
  readonly failingCode?: string | undefined;
}

export function readItems({ engine, scopes }: LoopReader, step: TaskStep, host: string): Items {
  const loop = findLoop(step.task);
  if (loop === undefined) return { passes: [{ index: 0, locals: new Map() }], inputs: [] };
  const scope = scopes.open({ step, host, ignoresKeywords: true });
  /** Reading an item counts as reading what the loop has read. */
  const withInputs = (raw: Raw, inputs: Inputs): Raw =>
    deferred(() => {
      engine.note(inputs);
      // The engine resolves a placeholder that a placeholder returns.
      return raw as Value;
    });
  // What an unknown item depends on, and why it is unknown. `listItems` may find more precise answers.
  let trace = once(() => scopes.traceValue(scope, 'the loop', loop.value));
  let unknown = unknownFor('run-time', 'only a run knows the items of the loop');
  let failure: FileFailure | undefined;
  const passes = listPasses<Raw>(step, variablesAt({ step, host }), loop, {
    listItems(plugin) {
      const result = engine.listItems(
        scope,
        plugin,
        engine.convert(loop.value, listLoopVariables(step.task).slice(0, 1), scope),
      );
      // There are three outcomes: a failure, which has a `kind`, the known items, or an unknown list. Only the second
      // returns items. For the others, `listPasses` makes a pass with a doubt.
      if ('kind' in result) failure = result.kind === 'unsupported' ? undefined : result;
      else if (result.unknown === undefined)
        return result.value.map(({ raw, mayBeList }) => ({
          item: withInputs(raw, result.inputs),
          mayBeList,
        }));
      else {
        unknown = result.unknown;
        trace = () => [
          result.inputs,
          listHiddenInputs(plugin?.replace('community.general.', '') ?? 'list'),
          // `with_items` and `loop` count as the same.
          decisive('', plugin?.replace('items', 'list') ?? 'list'),
        ];
      }
      return undefined;
    },
    maxItems: 2000,
    anyItem: () => withInputs(unknown, trace()),
    scalar: (value) => value,
    list,
    map: dictOf,
  });
  const failingCode = failure && !isRedacted(loop.value) ? textOf(loop.value) : undefined;
  // Without a place, the message would say that the failing template is the value of the loop variable.
  if (failure && failingCode !== undefined)
    failure = { ...failure, place: failure.place ?? { name: '', text: failingCode, offset: 0 } };
  const doubtful = passes.filter(({ doubt }) => doubt);
  // The doubtful passes depend on their own items if there are certain ones beside them, and otherwise on the whole loop.
  const traced =
    doubtful.length === passes.length ? undefined : traceItems(engine, scope, doubtful);
  return { passes, failure, failingCode, inputs: traced ?? (doubtful.length > 0 ? trace() : []) };
}

/**
 * What the unknown items of a loop depend on, if each has a pass of its own. In `with_items: [git, "{{ found }}"]`, an
 * edit of `git` does not change the second pass. Undefined if only the whole loop can tell.
 */
function traceItems(
  engine: Engine,
  scope: TemplateScope,
  passes: readonly Pass<Raw>[],
): Inputs | undefined {
  const inputs: Inputs[] = [];
  for (const { doubt, locals } of passes) {
    // `any` marks an unknown item. The other doubt marks a candidate of `with_first_found`.
    if (doubt !== 'any') return undefined;
    const [item] = locals.values();
    const result = engine.leniently(() => engine.renderText(scope, givenTemplate, item));
    if ('kind' in result) return undefined;
    inputs.push(inputsOf(result));
  }
  return inputs;
}

const readsOnlyTerms =
  /^(?:items|list|dict|nested|subelements|flattened|together|sequence|indexed_items)$/;

/** What the lookup behind `with_PLUGIN` may read beside its terms. */
function listHiddenInputs(plugin: string): Inputs {
  if (readsOnlyTerms.test(plugin)) return [];
  return [plugin === 'file' || plugin === 'fileglob' ? anyPlainFile : anything];
}
