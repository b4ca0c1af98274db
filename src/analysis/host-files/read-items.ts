/**
 * Evaluates the loop of a task into *passes*, one for each item, with the variables of the loop:
 *
 *     loop: [git, curl]                   two passes
 *     loop: "{{ probe.stdout_lines }}"    one pass with an unknown item, which stands for all and has a `doubt`
 *
 * For an unknown item it also finds the *inputs*, the values that the item depends on, so that two revisions can still
 * be compared. An item is evaluated only when it is read, so that one secret does not hide the whole list.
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
  // Keywords such as `remote_user` have set no variables yet when Ansible evaluates the loop.
  const scope = scopes.open({ step, host, ignoresKeywords: true });
  // `listPasses` asks `listItems` for the items. If that gives none, it makes one pass of `anyItem`, with a doubt.
  // These three variables carry what `listItems` has learned by then: what the unknown item depends on, why it is
  // unknown, and whether the loop fails.
  let listLoopInputs = once(() => scopes.traceValue(scope, 'the loop', loop.value));
  let unknownItem = unknownFor('run-time', 'only a run knows the items of the loop');
  let failure: FileFailure | undefined;
  const passes = listPasses<Raw>(step, variablesAt({ step, host }), loop, {
    // `plugin` is the lookup behind `with_PLUGIN`, and undefined for `loop`.
    listItems(plugin) {
      const result = engine.listItems(
        scope,
        plugin,
        // `convert` takes the path of the value, which here is just the name of the loop variable, such as `item`.
        engine.convert(loop.value, listLoopVariables(step.task).slice(0, 1), scope),
      );
      // Only a failure has a `kind`.
      if ('kind' in result) {
        // What we do not support need not fail in Ansible.
        failure = result.kind === 'unsupported' ? undefined : result;
        return undefined;
      }
      if (result.unknown === undefined)
        return result.value.map(({ raw, mayBeList }) => ({
          item: withInputs(engine, raw, result.inputs),
          mayBeList,
        }));
      // Only a run knows the list.
      unknownItem = result.unknown;
      listLoopInputs = () => [result.inputs, ...listPluginInputs(plugin)];
      return undefined;
    },
    maxItems: 2000,
    anyItem: () => withInputs(engine, unknownItem, listLoopInputs()),
    scalar: (value) => value,
    list,
    map: dictOf,
  });
  const failingCode = failure && !isRedacted(loop.value) ? textOf(loop.value) : undefined;
  // Without a place, the message would take the failing template for the value of the loop variable, as its path says.
  if (failure && failingCode !== undefined)
    failure = { ...failure, place: failure.place ?? { name: '', text: failingCode, offset: 0 } };
  const uncertainPasses = passes.filter(({ doubt }) => doubt);
  // If only some passes are uncertain, they depend on their own items. If all are, they depend on the whole loop.
  const itemInputs =
    uncertainPasses.length === passes.length
      ? undefined
      : traceItems(engine, scope, uncertainPasses);
  return {
    passes,
    failure,
    failingCode,
    inputs: itemInputs ?? (uncertainPasses.length > 0 ? listLoopInputs() : []),
  };
}

/** Wraps an item, so that reading it counts as reading the `inputs` of its loop. */
function withInputs(engine: Engine, item: Raw, inputs: Inputs): Raw {
  return deferred(() => {
    engine.note(inputs);
    // The engine resolves a placeholder that a placeholder returns.
    return item as Value;
  });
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
    // `givenTemplate` just prints the item, and so collects all that the item reads.
    const result = engine.leniently(() => engine.renderText(scope, givenTemplate, item));
    if ('kind' in result) return undefined;
    inputs.push(inputsOf(result));
  }
  return inputs;
}

/** The lookups that read nothing but their arguments. */
const readsOnlyTerms =
  /^(?:items|list|dict|nested|subelements|flattened|together|sequence|indexed_items)$/;

/** The inputs that a lookup adds to an unknown loop: what it may read beside its terms, and its own name. */
function listPluginInputs(plugin = 'list'): Inputs {
  const shortName = plugin.replace('community.general.', '');
  const otherReads = shortName === 'file' || shortName === 'fileglob' ? anyPlainFile : anything;
  return [
    readsOnlyTerms.test(shortName) ? [] : [otherReads],
    // `with_items` and `loop` count as the same.
    decisive('', plugin.replace('items', 'list')),
  ];
}
