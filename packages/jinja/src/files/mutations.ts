/**
 * `append`, `extend` and `update` in a template. Values are shared between hosts, so a change goes to a copy,
 * which takes the place of the original until the template ends.
 */
import { dictFrom } from '../compare.js';
import { fail, UnknownSignal } from '../error.js';
import { checkItems, spendEntries } from '../limits.js';
import type { Node } from '../nodes.js';
import { deeper } from '../repr.js';
import { rawItems, requireDefined, type Arguments, type Run } from '../run.js';
import {
  isDict,
  isList,
  isObject,
  isSequence,
  list,
  type Callable,
  type Dict,
  type Entry,
  type Key,
  type List,
  type Raw,
  type Unknown,
  type Value,
} from '../values.js';
import type { FileHost, Inputs } from './segments.js';

export interface Mutations {
  readonly changed: NonNullable<Run['changed']>;
  /** Undefined if the callee is no such method. */
  readonly call: (callee: Callable, args: Arguments) => Value | undefined;
  /** Runs code that only may run. What it changes becomes unknown. */
  readonly asPossible: <T>(action: () => T, inputs?: Inputs) => T;
  /** Set inside such code: what decides whether it runs. */
  readonly findDoubts: () => Inputs | undefined;
  /** Makes a list or dict unknown, or adds to the inputs of one that already is. */
  readonly giveUp: (receiver: {
    readonly value?: Value;
    readonly unknown?: Unknown | undefined;
  }) => void;
  /** Counts a change of a namespace, and gives the number of all changes so far. */
  readonly count: (added?: number) => number;
  /** The value with the copies in place of their originals. */
  readonly settle: (raw: Raw) => Raw;
}

interface Change {
  readonly read: () => Value;
  readonly items: Raw[];
  readonly entries: Map<Key, Entry>;
  readonly inputs: Inputs[];
  unknown: Unknown | undefined;
}

/** The methods that `call` lacks make their list or dict unknown. */
const changing =
  /^(?:append|extend|update|insert|remove|pop|popitem|clear|sort|reverse|setdefault)$/;

export function isMutation(node: Node): node is Extract<Node, { type: 'attribute' }> {
  return node.type === 'attribute' && changing.test(node.name);
}

export function createMutations(run: Run, host: FileHost): Mutations {
  const changed = new Map<object, Change>();
  const doubts: Inputs[] = [];
  let count = 0;
  const open = (original: List | Dict): Change => {
    count++;
    const change = changed.get(original) ?? copy(run, host, original, changed);
    change.inputs.push(host.inputs(), [...doubts]);
    return change;
  };
  const giveUp: Mutations['giveUp'] = ({ value = null, unknown }) => {
    if (unknown !== undefined) changed.get(unknown)?.inputs.push(host.inputs(), [...doubts]);
    if (!isList(value) && !isDict(value)) return;
    const change = open(value);
    change.unknown ??= {
      kind: 'unknown',
      reason: 'only a run decides what is added to it',
      isUndecided: true,
    };
    changed.set(change.unknown, change);
  };
  const settle = (raw: Raw): Raw => {
    if (changed.size === 0 || !isObject(raw)) return raw;
    const value = changed.get(raw)?.read() ?? raw;
    const inner = (part: Raw): Raw => deeper(run, () => settle(part));
    if (isSequence(value)) return { ...value, items: value.items.map(inner) };
    if (!isDict(value) || !(value.entries instanceof Map)) return value;
    return dictFrom(
      run,
      Array.from(value.entries.values(), (one: Entry) => [one.key, inner(one.value)]),
    );
  };
  return {
    changed,
    giveUp,
    settle,
    count: (added = 0) => (count += added),
    findDoubts: () => (doubts.length === 0 ? undefined : [...doubts]),
    asPossible(action, inputs = []) {
      doubts.push(inputs);
      try {
        return action();
      } finally {
        doubts.pop();
      }
    },
    call({ name, self = null }, args) {
      if (name === 'copy') return copyOf(run, self);
      const isOwn = isList(self) ? /^(?:append|extend)$/.test(name) : name === 'update';
      if (!isOwn || (!isList(self) && !isDict(self))) return undefined;
      apply(run, open(self), name, args);
      if (doubts.length > 0) giveUp({ value: self });
      return null;
    },
  };
}

/** A value of its own, so that a change of either leaves the other as it is. */
function copyOf(run: Run, value: Value): Value | undefined {
  if (isList(value)) return list([...rawItems(run, value)]);
  if (!isDict(value) || !(value.entries instanceof Map)) return undefined;
  spendEntries(run.budget, value.entries.size);
  return { kind: 'dict', entries: new Map(value.entries as Map<Key, Entry>) };
}

function copy(
  run: Run,
  host: FileHost,
  original: List | Dict,
  changed: Map<object, Change>,
): Change {
  const items = isList(original) ? [...original.items] : [];
  const entries = new Map(isDict(original) ? original.entries : []);
  spendEntries(run.budget, items.length + entries.size);
  const own: Value = isList(original) ? { kind: 'list', items } : { kind: 'dict', entries };
  const read = (): Value => {
    host.inputs().push(change.inputs);
    if (change.unknown !== undefined) throw UnknownSignal.of(change.unknown);
    return own;
  };
  const change: Change = { read, items, entries, inputs: [], unknown: undefined };
  changed.set(original, change).set(own, change);
  return change;
}

function apply(run: Run, { items, entries }: Change, name: string, args: Arguments): void {
  const [first, ...rest] = args.positional;
  if (rest.length > 0 || (first === undefined && name !== 'update'))
    fail('type', `\`${name}\` takes one argument`);
  if (name === 'append') items.push(first ?? null);
  else if (name === 'extend')
    for (const item of [...rawItems(run, requireDefined(first ?? null))]) items.push(item);
  else {
    const source = requireDefined(first ?? dictFrom(run, []));
    if (!isDict(source)) fail('unsupported', '`update` is only supported with a dict');
    for (const added of [source, dictFrom(run, args.named)]) {
      spendEntries(run.budget, added.entries.size);
      for (const [key, entry] of added.entries) entries.set(key, entry);
    }
  }
  checkItems(items.length + entries.size);
}
