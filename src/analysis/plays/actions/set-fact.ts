/**
 * Records which variables `set_fact` and `register` set for each host, so that later tasks see them:
 *
 *     - set_fact: {url: "http://{{ inventory_hostname }}"}    # `url` is `http://web1` on `web1`
 *     - {command: date, register: now}                        # `now` is set, and only a run knows its value
 *
 * Each task appends a `Write` to the facts of the run. A write is evaluated only when a later step (a task in the run)
 * reads it. It gives a *layer*, a map of variables, for each name that the task sets, together with its *doubts*: the
 * conditions for setting it that only a run decides. `ownDoubt` stands for those of the task itself, such as its
 * `when`.
 */
import { isSelected } from '../tags.js';
import { spanOf } from '../../../base/source/source.js';
import type { Entry, Node } from '../../../formats/yaml/node.js';
import { keyOfOrigin } from '../../playbooks/describe-read.js';
import { textOf } from '../../playbooks/fields.js';
import { isTemplated, mayBe } from '../../jinja/name-pattern.js';
import { mapAt, undecidedAt } from '../../playbooks/nodes.js';
import { resolveOne } from '../../playbooks/resolve-name.js';
import { listAssigned, listRegistered, findLoop } from '../../playbooks/tasks.js';
import {
  keyOf,
  knownValue,
  nodeOf,
  oneOf,
  unknownValue,
  type Value,
} from '../../playbooks/value.js';
import type { Variables } from '../../playbooks/variables.js';
import { containsTemplate } from '../../templates/convert-value.js';
import { distinctNotes } from '../../templates/notes.js';
import { asUnlogged, originOfResult, withOwnOrigin } from '../../templates/origin.js';
import { noteComputedArguments } from '../computed-names.js';
import { findEntryDoubts, ownDoubt, withDoubt, hasFlag } from '../conditions.js';
import { findDoubtsIn, listIterations, overlayOf, type Iteration } from '../loops.js';
import { listPossibleIterations } from '../map-loops.js';
import { variablesAt } from '../read.js';
import { withRecipe } from '../recipes.js';
import type { Condition, Effect, TaskStep } from '../trace.js';
import { toWrite } from '../writes.js';
import { type PlayLayer, plainLayer, mayApply } from '../written-layers.js';

export function setFact(step: TaskStep): void {
  noteComputedArguments(step);
  // `keep(owner, key, compute)` is a cache. A function such as `setFact` only serves as a unique key.
  setFacts(
    step,
    step.run.interpreter.keep(step.task, setFact, () => listAssigned(step.task)),
  );
}

/** Sets each key to the result of its value. The keys and the values may be templates. */
function setFacts(step: TaskStep, entries: readonly Entry[]): void {
  // An earlier step may see this write too, as in the next iteration of a looped include. Evaluating the task for that
  // step could need the step's own result, so it gets these layers, which are guessed from the text alone.
  const guesses = step.run.interpreter.keep(step.node, setFacts, () =>
    entries.map((entry) => guessLayer(step, 'set_fact', entry)),
  );
  const write = toWrite(step, (host) => assignAll(step, host, entries), guesses);
  step.run.state.facts.append(
    write,
    entries.map(({ key }) => key),
  );
}

/** A registered result is always unknown. Even a task that `when` skips has one, but not a task that the tags leave out. */
export function register(step: TaskStep): void {
  for (const { name, span } of listRegistered(step.task.node)) {
    if (isSelected(step) === 'no') return;
    const change = step.run.interpreter.keep(span, register, () => {
      const entry = { ...spanOf(span), key: name, value: undecidedAt(span) };
      return toLayer(step, 'register', { entry, name, value: unknownValue('result', span) });
    });
    const listEffects = (host: string): Effect<PlayLayer>[] => [
      { change, doubts: findEntryDoubts(step, host) ?? [] },
    ];
    // `false`: `delegate_facts` does not apply to a registered result.
    step.run.state.facts.append(toWrite(step, listEffects, [change], false), [name]);
  }
}

/** One argument of `set_fact` or `add_host`, evaluated for a host. */
interface Assignment {
  readonly entry: Entry;
  /** The name of the variable. It is still a template if only a run knows it. */
  readonly name: string;
  readonly value: Value;
}

/** An assignment, with the conditions for it that only a run decides. */
type Fact = Assignment & { readonly doubts: readonly Condition[] };

/**
 * What the task sets for a host after all iterations of its loop. Each iteration sees what the earlier ones have set,
 * even if a parameter outranks facts. With `all: []` before it, this task sets `all` to `[a]`, and then to `[a, b]`:
 *
 *     - {set_fact: {all: "{{ all + [item] }}"}, loop: [a, b]}
 */
function assignAll(
  step: TaskStep,
  host: string,
  entries: readonly Entry[],
): readonly Effect<PlayLayer>[] {
  const variablesBefore = variablesAt({ step, host });
  // What the iterations so far have set, by name.
  const facts = new Map<string, Fact>();
  const iterations = listIterations(step, variablesBefore);
  // `anyItem` marks a loop whose items are not known. If it is over a map, its possible entries can often be listed.
  const possibleIterations = iterations[0]?.anyItem && listPossibleIterations(step, host);
  for (const iteration of possibleIterations ?? iterations) {
    const readItem = overlayOf(iteration);
    // The variables that beat all others in this iteration: its item, and what the earlier iterations have set.
    const overlay = (name: string): Value | undefined => {
      // An unknown number of iterations may have set any key. Otherwise only the names that stay templates are unsure.
      const unsureNames = iteration.anyItem
        ? entries.map(({ key }) => key)
        : [...facts.keys()].filter(isTemplated);
      const mayHaveChanged = unsureNames.some((key) => mayBe(key, name));
      return (
        readItem?.(name) ??
        (mayHaveChanged
          ? unknownValue('order', step.node)
          : readFact(facts.get(name), variablesBefore))
      );
    };
    const doubts = findDoubtsIn(step, host, iteration, overlay);
    // The host certainly skips this iteration.
    if (doubts === undefined) continue;
    const variables = variablesBefore.overlay(overlay);
    for (const assignment of entries.map((entry) => assign(step, variables, entry)))
      facts.set(
        assignment.name,
        reassign(facts.get(assignment.name), withOrderNotes(iteration, assignment), doubts),
      );
  }
  return Array.from(facts.values(), (fact) => ({
    change: toLayer(step, 'set_fact', fact),
    doubts: fact.doubts,
  }));
}

/** The value that an earlier iteration has set. If that may have been skipped, the former value is possible too. */
function readFact(fact: Fact | undefined, variablesBefore: Variables): Value | undefined {
  if (fact?.doubts.includes(ownDoubt) !== true) return fact?.value;
  return oneOf([fact.value, variablesBefore.read(fact.name)], fact.entry);
}

/**
 * If the order of the items differs between runs, so may the value that a loop builds from them. This passes on the notes
 * that say so.
 */
function withOrderNotes({ orderNotes = [] }: Iteration, assignment: Assignment): Assignment {
  const node =
    orderNotes.length > 0 && !isTemplated(assignment.entry.key)
      ? nodeOf(assignment.value)
      : undefined;
  const origin = node && originOfResult(node);
  if (node === undefined || origin === undefined) return assignment;
  const notes = distinctNotes([...origin.notes, ...orderNotes]);
  return { ...assignment, value: knownValue(withOwnOrigin(node, { ...origin, notes })) };
}

/**
 * The fact after one more iteration. If the earlier assignment has all the doubts of the new one, the new one runs
 * whenever the earlier has, and replaces it. Otherwise the variable may have either value. With `loop: [1, 2]`,
 * `x: "{{ item }}"` sets `x` to 2. If the task also has a `when` that only a run decides, it may set `x` to 1 or to 2.
 */
function reassign(earlier: Fact | undefined, next: Assignment, doubts: readonly Condition[]): Fact {
  const fact = { ...next, doubts: isTemplated(next.name) ? withDoubt(doubts) : doubts };
  // `ownDoubt` is never shared: it is the same object in all iterations, but `when` may decide differently for each item.
  const isDoubtOfEarlier = (doubt: Condition): boolean =>
    doubt !== ownDoubt && earlier?.doubts.includes(doubt) === true;
  return earlier === undefined || fact.doubts.every(isDoubtOfEarlier)
    ? fact
    : { ...earlier, value: oneOf([next.value, earlier.value], next.entry) };
}

/** Evaluates the name and the value of one argument. */
export function assign(step: TaskStep, variables: Variables, entry: Entry): Assignment {
  const { text: name, reach } = resolveOne(variables, entry.key, entry);
  // The name has a template that cannot be evaluated, so the value is not evaluated either.
  if (reach !== 'known') return { entry, name, value: unknownValue('input', entry) };
  const value = hideUnlogged(step, variables.compute(entry.value));
  const node = nodeOf(value);
  // Up to 2.18, Ansible turns these words into booleans. Unless a newer version is installed, both are possible.
  const word = /^(?:(true|yes)|false|no)$/i.exec(textOf(node) ?? '');
  const { controller } = step.run.interpreter;
  const isNewCore = controller !== undefined && controller.oldCore === undefined;
  if (node === undefined || word === null || isNewCore) return { entry, name, value };
  // The boolean keeps the place and the marks of the text. The group in the pattern matches only the words for true.
  const flag = { ...node, kind: 'bool', value: word[1] !== undefined } as Node;
  return { entry, name, value: oneOf([value, knownValue(flag)], entry) };
}

/** What a task with `no_log` sets is hidden wherever it is read. */
function hideUnlogged(step: TaskStep, value: Value): Value {
  if (!hasFlag(step, 'no_log')) return value;
  if (value.kind === 'known') return knownValue(value.node && asUnlogged(value.node));
  return value.kind === 'several'
    ? { ...value, options: value.options.map((node) => node && asUnlogged(node)) }
    : { ...value, parts: value.parts && asUnlogged(value.parts) };
}

type Kind = 'set_fact' | 'register' | 'add_host';

/** What an argument sets, without evaluating it: its value if it is a literal, and otherwise an unknown one. */
export function guessLayer(step: TaskStep, kind: Kind, entry: Entry): PlayLayer {
  const isPlain = !isTemplated(entry.key) && !containsTemplate(entry.value);
  const value = isPlain
    ? hideUnlogged(step, knownValue(entry.value))
    : unknownValue('order', entry);
  return toLayer(step, kind, { entry, name: entry.key, value });
}

/** The layer of an assignment. Equal assignments give the same object, so that hosts share all that follows from it. */
export function toLayer(step: TaskStep, kind: Kind, { entry, name, value }: Assignment): PlayLayer {
  const { keep, sharing } = step.run.interpreter;
  // Undefined if the value is not known.
  const node = nodeOf(value);
  // A *recipe* points to the argument behind an unknown value. With it, the renderer of files can evaluate the argument
  // again, and show the parts of it that are known.
  const hasRecipe =
    node === undefined && kind === 'set_fact' && !isTemplated(name) && isRepeatable(step);
  // `keyOfOrigin` tells equal values apart that were computed from other inputs.
  const inputsKey = keyOfOrigin(value.kind === 'unknown' ? value.parts : node);
  const isUnlogged = hasFlag(step, 'no_log');
  // A value that is just as written is identified by `entry` already.
  const valueKey = node === entry.value ? '' : keyOf(value) + inputsKey;
  // The cache key has all that may differ between two layers of one `entry`. That includes the step of a recipe.
  const key = `${name} ${isUnlogged} ${hasRecipe && sharing.numberOf(step)}\n${valueKey}`;
  const result = hasRecipe ? withRecipe(value, { kind: 'fact', step, node: entry.value }) : value;
  return keep(entry, key, () => buildLayer(step, kind, { entry, name, value: result }, isUnlogged));
}

/** A layer with one variable. Its `written` has the argument as it is written, and its `vars` has the evaluated value. */
function buildLayer(
  step: TaskStep,
  kind: Kind,
  { entry, name, value }: Assignment,
  isUnlogged: boolean,
): PlayLayer {
  const toMap = (content: Node): PlayLayer['vars'] => ({
    ...mapAt(entry, []),
    entries: [{ ...entry, key: name, value: content }],
  });
  const argument = isUnlogged ? asUnlogged(entry.value) : entry.value;
  const written = toMap(isTemplated(name) ? undecidedAt(entry.value) : argument);
  const { combines } = step.run.interpreter.layers;
  const layer = { ...plainLayer(kind, written), combines, written };
  const node = nodeOf(value);
  // If the value is not known, `vars` keeps the written text. The layer counts as only possible, but hides lower ones.
  if (node === undefined) return { ...layer, condition: mayApply, result: value, hidesLower: true };
  return { ...layer, vars: node === entry.value ? written : toMap(node) };
}

/**
 * Whether the renderer of files can get the value by evaluating the argument again, once and for the host that reads it.
 * Recipes are needed only with `takesVisible`, the mode of the interpreter in which tasks and files on hosts are
 * listed.
 */
function isRepeatable(step: TaskStep): boolean {
  return (
    step.run.interpreter.takesVisible &&
    findLoop(step.task) === undefined &&
    !hasFlag(step, 'run_once') &&
    !hasFlag(step, 'delegate_facts')
  );
}
