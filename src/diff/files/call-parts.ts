/**
 * Decides which arguments and keywords of a task are compared, and finds the values in which its old and new call
 * differ. A *call* is one use of a module on one host; the start of a play is one too, with the module `play`. The name
 * of a task, its place and the spelling of its values are ignored: `command: ls` equals `command: {cmd: ls}`, and
 * `become: yes` equals `become: "yes"`.
 *
 * An `Argument` is a map, a list or a *leaf*. A leaf is a scalar as a list of *segments*: known texts and values, and
 * parts that only a run knows. `Digests` turns a leaf into a text that is equal for equal leaves.
 */
import { gathersOnlyIfAsked } from '../../analysis/catalog/implicit-calls.js';
import type { Call } from '../../analysis/catalog/model.js';
import type { Digests } from '../../analysis/host-files/digests.js';
import type { Argument, Inputs } from '../../analysis/host-files/model.js';
import { asMode } from '../../analysis/host-files/task-files.js';
import { spellingOf } from '../../analysis/host-files/trace-writers.js';
import { takesCommand, findModule } from '../../analysis/playbooks/written-call.js';
import { oncePerObject } from '../../base/data/memo.js';
import { inputsOf, type Segment } from '../../formats/jinja/template-files.js';
import { segmentsOf, isOn, textArgument, listLeaves } from '../../analysis/host-files/arguments.js';
import { mapBoth, type Both } from '../model/both.js';
import { pairBy } from '../plays/pair-plays.js';
import { isBooleanKeyword, isBooleanOption } from '../model/boolean-options.js';
import { respellFacts } from '../../analysis/templates/fact-keys.js';
import { pairByKey } from '../inventory/pair-lists.js';

/**
 * The arguments and keywords that are compared, each in one spelling. For example, `command: ls` has the argument
 * `cmd`.
 */
export const partsOfCall = oncePerObject(
  (call: Call): Readonly<Record<'args' | 'keywords', ReadonlyMap<string, Argument>>> => {
    const { module, files } = call;
    const args = new Map<string, Argument>();
    // With the setting `gathering = explicit`, a play without `gather_facts` gathers none.
    if (module === 'play' && !call.args.has('gather_facts') && gathersOnlyIfAsked(call.step))
      args.set('gather_facts', textArgument('false'));
    for (const [key, value] of call.args) {
      // If the call writes a file, the content of that file is compared instead, wherever it comes from.
      if (files.length > 0 && (key === 'src' || key === 'content')) continue;
      // The `become` of a play is compared in its tasks, and to gather facts is the default.
      if (
        module === 'play' &&
        (key === 'become' || (key === 'gather_facts' && isOn(value) === 'yes'))
      )
        continue;
      const segments = segmentsOf(value);
      // `_raw_params` is the free form of a command.
      if (takesCommand(module) && /^(?:_raw_params|cmd)$/.test(key))
        args.set(
          'cmd',
          segments ? { kind: 'leaf', segments: withoutLastNewline(segments) } : value,
        );
      else if (segments && /^(?:directory_)?mode$/.test(key))
        args.set(key, { kind: 'leaf', segments: asMode(segments) });
      else args.set(key, value);
    }
    return { args, keywords: new Map([...call.keywords].filter(countsAsKeyword)) };
  },
);

/**
 * Whether a keyword is compared. `ignore_errors`, `no_log` and `run_once` are ignored if they are false, which is their
 * default. `notify` and `listen` are ignored because the handlers that they reach are compared instead.
 */
function countsAsKeyword([key, value]: readonly [string, Argument]): boolean {
  if (/^(?:ignore_errors|no_log|run_once)$/.test(key)) return isOn(value) !== 'no';
  return !/^(?:notify|listen|collections)$/.test(key);
}

function withoutLastNewline(segments: readonly Segment[]): readonly Segment[] {
  const last = segments.at(-1);
  return last?.kind === 'text'
    ? [...segments.slice(0, -1), { ...last, text: last.text.replace(/\n$/, '') }]
    : segments;
}

/**
 * The name of the module without its collection, and with `systemd` for its alias `systemd_service`. A call with a
 * `gap` stands for a role or file that was not read, whose name then follows, as in `role nginx`. That name may be a
 * template, so its spaces and the spelling of its facts are ignored.
 */
export function moduleOf({ module, gap }: Call): string {
  return gap
    ? `${module} ${respellFacts(gap.name).replaceAll(/\s/g, '')}`
    : module.replace(/^.*\./, '').replace('systemd_service', 'systemd');
}

/** What a call is about: its destination, name or command, or else the item of its loop. */
export function subjectOf(call: Call): Argument | undefined {
  const { args } = partsOfCall(call);
  return ['dest', 'path', 'name', 'cmd'].map((key) => args.get(key)).find(Boolean) ?? call.item;
}

/** A short name fits a module of any collection, but two full names must be equal. */
export function haveSameModule({ old, new: current }: Both<Call>): boolean {
  return (
    moduleOf(old) === moduleOf(current) &&
    (old.module === current.module || !old.module.includes('.') || !current.module.includes('.'))
  );
}

/** Equal for values that are spelled alike, whatever their types. */
export function digestArgument(digests: Digests, argument: Argument): string {
  if (argument.kind === 'leaf')
    return JSON.stringify(spellingOf(digests.ofSegments(argument.segments)));
  if (argument.kind === 'list')
    return `[${argument.items.map((item) => digestArgument(digests, item)).join()}]`;
  return `{${Array.from(
    argument.entries,
    ([key, value]) => JSON.stringify(key) + digestArgument(digests, value),
  )
    .sort()
    .join()}}`;
}

/** One difference between two calls, at the deepest key at which they differ. */
export interface PartChange extends Both<Argument | undefined> {
  readonly keys: readonly string[];
  readonly isKeyword: boolean;
}

/**
 * The differences in the arguments, and then those in the keywords. A list that only changes its order is one
 * difference.
 */
export function listChangedParts(digests: Digests, calls: Both<Call>): readonly PartChange[] {
  const isSameLeaf = createLeafTest(digests, calls);
  const compareAll = (part: 'args' | 'keywords', isKeyword: boolean): readonly PartChange[] =>
    narrowDown(digests, isSameLeaf, {
      ...mapBoth(calls, (call): Argument => ({ kind: 'map', entries: partsOfCall(call)[part] })),
      keys: [],
      isKeyword,
    });
  return [...compareAll('args', false), ...compareAll('keywords', true)];
}

/** Narrows a pair of values down to the deepest parts that differ. The result is empty if the values are equal. */
function narrowDown(
  digests: Digests,
  isSameLeaf: LeafTest,
  change: PartChange,
): readonly PartChange[] {
  const { old, new: current, keys } = change;
  if (old?.kind === 'map' && current?.kind === 'map')
    return pairByKey({ old: old.entries, new: current.entries }).flatMap(([key, parts]) =>
      narrowDown(digests, isSameLeaf, { ...change, ...parts, keys: [...keys, key] }),
    );
  if (old?.kind === 'list' && current?.kind === 'list') {
    // Equal items are paired first, and the rest in their order with items of the same kind.
    const pairs = pairBy({ old: old.items, new: current.items }, [
      (item) => digestArgument(digests, item),
      ({ kind }) => kind,
    ]);
    const changes = pairs.flatMap((pair) =>
      narrowDown(digests, isSameLeaf, { ...change, ...pair }),
    );
    // The pairs have the order of the new list, so their old items are out of place if the order has changed.
    const isOnlyReordered =
      changes.length === 0 && pairs.some((pair, index) => pair.old !== old.items[index]);
    return isOnlyReordered ? [change] : changes;
  }
  const isSame =
    old?.kind === 'leaf' &&
    current?.kind === 'leaf' &&
    isSameLeaf({ old: old.segments, new: current.segments }, change);
  return isSame ? [] : [change];
}

/** Whether two scalars mean the same to Ansible. `place` says under which argument or keyword they stand. */
type LeafTest = (leaves: Both<readonly Segment[]>, place: PartChange) => boolean;

function createLeafTest(digests: Digests, calls: Both<Call>): LeafTest {
  // A task such as `user: name=ann uid=1000` has no map below the name of its module.
  const usesKeyValueSyntax = [calls.old, calls.new].some(
    ({ step: { task } }) => task && findModule(task.node)?.value.kind !== 'map',
  );
  return (leaves, place) => {
    const texts = mapBoth(leaves, digests.ofSegments);
    const types = [leaves.old, leaves.new].map(typeOfLeaf);
    if (types[0] === types[1]) return texts.old === texts.new;
    // Leaves of different types are equal only if one is a text that Ansible converts, and both are spelled alike:
    // - `"yes"` equals `true` in an option that takes booleans;
    // - `"5"` equals `5` in a keyword, and if either task is written as `key=value`, where every value is a text.
    const isTextConverted = types.includes('boolean')
      ? takesBoolean(calls.new, place)
      : usesKeyValueSyntax || place.isKeyword;
    return (
      isTextConverted && types.includes('text') && spellingOf(texts.old) === spellingOf(texts.new)
    );
  };
}

/** Whether the keys lead to an option or keyword for which Ansible takes `"yes"` as `true`. */
function takesBoolean({ module, gap }: Call, { keys, isKeyword }: PartChange): boolean {
  const [key = '', nestedKey] = keys;
  // A nested key counts only below a keyword such as `module_defaults`, whose map holds options. The maps of
  // `environment` and of `ansible_*` variables hold none.
  if (nestedKey !== undefined)
    return (
      isKeyword &&
      keys.length === 2 &&
      !/^(?:environment$|ansible_)/.test(key) &&
      isBooleanOption(nestedKey)
    );
  if (isKeyword || module === 'play') return isBooleanKeyword(key);
  // The arguments of a missing role and of `add_host` are variables, and no options.
  return gap === undefined && module !== 'add_host' && isBooleanOption(key);
}

/** The type of a leaf that is a single known value, as `{{ port }}` may be. Any other leaf is a text. */
export function typeOfLeaf([only, second]: readonly Segment[]):
  | 'text'
  | 'number'
  | 'boolean'
  | 'null' {
  const value = only?.kind === 'value' && second === undefined ? only.value : '';
  if (value === null) return 'null';
  if (typeof value === 'boolean') return 'boolean';
  return typeof value === 'bigint' || typeof value === 'number' ? 'number' : 'text';
}

/**
 * Matches a string, which it captures, or the name of a variable. In `db.port | int > 0 and mode == 'x'`, it matches
 * `db`, `mode` and `'x'`.
 */
const stringOrVariable =
  /('[^']*'|"[^"]*")|(?<![\w.]|\| ?|\bis (?:not )?)(?!(?:and|or|not|in|is|if|else|[Tt]rue|[Ff]alse|[Nn]one)\b)[A-Za-z_]\w*\b(?!\()/g;

/**
 * Returns a key for the code of those conditions of an `assert` that are decided without a run (`holds` is set). Their
 * values are only `true` or `false`, which would hide an edit. The key ignores the names of variables, the way in which
 * keys are written, spaces, quotes, parentheses, and whether `and` or a list joins the conditions. So `db['port'] > 0`
 * gives `_.port>0`.
 */
export function outlineAssertion({ checks }: Call): string {
  return (checks?.get('that') ?? [])
    .flatMap(({ written, holds }) => (holds === undefined ? [] : written.split(' and ')))
    .map((code) =>
      code
        .replaceAll(stringOrVariable, (_all, text: string | undefined) => text ?? '_')
        .replaceAll(/\[["'](\w+)["']\]/g, '.$1')
        .replaceAll(/[\s()"']|ansible\.builtin\./g, ''),
    )
    .sort()
    .join('\n');
}

/**
 * Adds `that` to the changed parts of an `assert` whose conditions are edited, but give the same result. An example is
 * `port > 0` becoming `port > 10`, where `port` is 80.
 */
export function withEditedAssertion(
  calls: Both<Call>,
  parts: readonly PartChange[],
): readonly PartChange[] {
  if (outlineAssertion(calls.old) === outlineAssertion(calls.new)) return parts;
  if (parts.some(({ keys }) => keys[0] === 'that')) return parts;
  const values = mapBoth(calls, ({ args }) => args.get('that'));
  return [{ ...values, keys: ['that'], isKeyword: false }, ...parts];
}

/** Whether the tag `never` keeps the call out of a run without `--tags`. */
export function hasNeverTag(call: Call): boolean {
  return hasCondition(call, 'never');
}

/** Whether a call depends on a condition of this kind that only a run decides. */
export function hasCondition(
  { conditions }: Call,
  wanted: Call['conditions'][number]['kind'],
): boolean {
  return conditions.some(({ kind }) => kind === wanted);
}

/**
 * Whether both calls have a `refusal`, or neither. A call has one if a condition gives no boolean, as `when: packages`
 * does for a list, which ansible-core refuses from 2.19 on.
 */
export function areRefusedAlike({ old, new: current }: Both<Call | undefined>): boolean {
  return (old?.refusal === undefined) === (current?.refusal === undefined);
}

/** The variables, files and other inputs from which the arguments and keywords of a call were computed. */
export function inputsOfArguments({ args, keywords }: Call): Inputs {
  return [...args.values(), ...keywords.values()].flatMap(listLeaves).map(inputsOf);
}
