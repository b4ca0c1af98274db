/**
 * Words the arguments and keywords of a task, as in `state  present → latest`. To *publish* a value is to turn it into
 * text without its secrets, by the rules in `hiding`. A *call* is one use of a module on one host. `publishPart` is for
 * a value that differs between the old and the new call, and `publishCall` for a call that only one side makes.
 *
 * A *leaf* is a scalar in an argument, as a list of *segments*: plain `text`, the `value` of a `{{ … }}`, or a `hole`
 * whose value only a run knows. `publish-leaves.ts` compares two leaves like small files. `nameOf` gives the text of a
 * leaf, with the code in place of each hole and secret.
 */
import type { Call } from '../../analysis/catalog/model.js';
import type { Argument } from '../../analysis/host-files/model.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import { findLoop } from '../../analysis/playbooks/tasks.js';
import { pushAll } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { onOneLine, shorten } from '../../base/text/shorten.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Segment } from '../../formats/jinja/template-files.js';
import { listLeaves } from '../../analysis/host-files/arguments.js';
import { callOf } from '../../analysis/catalog/keywords.js';
import { showCode } from '../../query/render/show-content.js';
import { findSecretLeaves, isCommandKey } from '../../query/tasks/show-arguments.js';
import { mapBoth, type Both } from '../model/both.js';
import { contrast, line, type ChangeLine } from '../model/change-line.js';
import { nameOf } from '../../analysis/host-files/contents.js';
import type { HidingRules } from './hiding-rules.js';
import { publishLines } from './publish-lines.js';
import { isUndefinedName } from './hide-lines.js';
import { splitLines } from './file-lines.js';
import { actionOf, type SideKey } from '../model/model.js';
import { listChain } from '../../analysis/traces/steps.js';
import { publishChecks, publishCondition } from './publish-conditions.js';
import {
  listLabelledSecrets,
  listRenderedSecrets,
  listSecretsOfSecretFile,
} from './rendered-secrets.js';
import type { SecretPath } from '../model/secret-paths.js';
import { partsOfCall, type PartChange } from '../files/call-parts.js';
import { asYaml, publishLeaves } from './publish-leaves.js';

/** The leaves that are secrets because of their keys, such as `password`. */
const secretLeavesOf = oncePerObject(
  (call: Call) =>
    new Set(
      Object.values(partsOfCall(call)).flatMap((entries) => [
        ...findSecretLeaves({ kind: 'map', entries }),
      ]),
    ),
);

/**
 * The variables that a call uses as secrets: those in an argument such as `password`, and those after a label inside
 * any argument, as in `mysql --password={{ pw }}`.
 */
export function listSecretsOfCall(call: Call): readonly SecretPath[] {
  const { args, keywords } = partsOfCall(call);
  // A secret `line` or `block` is treated like the text of a secret file: only the last value of each line counts.
  const lineArguments = new Set([args.get('line'), args.get('block')]);
  return [
    ...[...secretLeavesOf(call)].flatMap((secret) =>
      listLeaves(secret).flatMap(
        lineArguments.has(secret) ? listSecretsOfSecretFile : listLabelledSecrets,
      ),
    ),
    ...[...args, ...keywords].flatMap(([key, value]) =>
      listLeaves(value).flatMap((leaf) => listRenderedSecrets(leaf, holdsCommand(key, value))),
    ),
  ];
}

function holdsCommand(key: string, value: Argument): boolean {
  return value.kind === 'leaf' && isCommandKey(key);
}

/** Gives the rules for one argument. They say whether it is shell code, in which a secret ends with its word. */
function forArgument(hiding: HidingRules, key: string, value: Argument): HidingRules {
  return { ...hiding, isCommand: holdsCommand(key, value) };
}

/** The lines for one changed argument or keyword. Empty if the change is nothing that a line could show. */
export function publishPart(
  calls: Both<Call>,
  change: PartChange,
  hiding: HidingRules,
): readonly ChangeLine[] {
  const { old, new: current, keys } = change;
  const label = keys.join('.').replace('_raw_params', '');
  // *Checks* are the conditions of `that` in `assert`, and of keywords such as `failed_when`. They are compared as
  // code.
  const checks = mapBoth(calls, (call) => call.checks?.get(label) ?? []);
  const linesOfChecks = publishChecks(label, checks, hiding);
  if (linesOfChecks.length > 0) return linesOfChecks;
  const isSecret =
    (old !== undefined && secretLeavesOf(calls.old).has(old)) ||
    (current !== undefined && secretLeavesOf(calls.new).has(current));
  if (isSecret)
    return isSameCode(old, current)
      ? []
      : [line(' ', [label, `${actionOf(old, current)} (not shown)`])];
  // Changed items come one by one, so a pair of whole lists means that only their order differs.
  if (old?.kind === 'list' && current?.kind === 'list')
    return [line(' ', [label, 'its items change their order'])];
  if (old?.kind === 'leaf' && current?.kind === 'leaf')
    return publishLeaves(
      label,
      { old: old.segments, new: current.segments },
      forArgument(hiding, keys.join(), old),
    );
  return layOutValues(
    label,
    mapBoth(
      change,
      (part, key) =>
        part && publishOnOneLine(calls[key], part, key, forArgument(hiding, keys.join(), part)),
    ),
  );
}

/** The lines for a value that only one side has, or for two values of different kinds, such as a list and a text. */
function layOutValues(
  label: string,
  { old, new: current }: Both<string | undefined>,
): readonly ChangeLine[] {
  if (old === undefined || current === undefined)
    return [line(old === undefined ? '+' : '-', [label, shorten(old ?? current ?? '', 160)])];
  const [before, after] = contrast(old, current);
  return [line('-', [label, before]), line('+', [label, after])];
}

/** Whether both leaves are the same code, whose value only a run knows. */
function isSameCode(...leaves: readonly (Argument | undefined)[]): boolean {
  const [old, current] = leaves.map((leaf) =>
    leaf?.kind === 'leaf' && leaf.segments.every(({ kind }) => kind === 'hole')
      ? nameOf(leaf.segments)
      : undefined,
  );
  return old !== undefined && old === current;
}

/** The lines of a leaf that only the side `key` has. */
function publishOneSide(
  segments: readonly Segment[],
  key: SideKey,
  hiding: HidingRules,
): readonly ChangeLine[] {
  return publishLines({ old: [], new: [], [key]: segments }, hiding).lines;
}

/** A value that only one side has, on one line. */
function publishOnOneLine(
  call: Call,
  argument: Argument,
  key: SideKey,
  hiding: HidingRules,
): string {
  const inner = (part: Argument): string => publishOnOneLine(call, part, key, hiding);
  if (argument.kind === 'list') return `[${argument.items.map(inner).join(', ')}]`;
  if (argument.kind === 'map')
    return `{${Array.from(argument.entries, ([name, part]) => `${name}: ${inner(part)}`).join(', ')}}`;
  // An undefined name has no value to hide.
  const isUndefined = argument.segments.length === 1 && argument.segments.every(isUndefinedName);
  if (secretLeavesOf(call).has(argument) && !isUndefined) return redacted;
  const lines = publishOneSide(asYaml(argument.segments), key, hiding);
  return onOneLine(lines.map(({ text }) => text).join('\n'));
}

/**
 * The arguments of a call that only one side makes, as `name=value` on one line. A script with several lines follows
 * below.
 *
 * `key` names the side that makes the call. If the task `isEdited`, all arguments that it has written are shown.
 * Otherwise only the arguments that tell the items of its loop apart are shown. If a loop gains the user `bob`, that
 * gives `name=bob`, but not `state=present`. `fellow` is the call for another item, on the other side.
 */
export function publishCall(
  call: Call,
  key: SideKey,
  { isEdited, fellow }: { readonly isEdited: boolean; readonly fellow: Call | undefined },
  hiding: HidingRules,
): readonly ChangeLine[] {
  const { task } = call.step;
  // The arguments as the task has written them, without those that `module_defaults` adds.
  const written = new Map(
    (task ? [...entriesOf(nodeAt(task.node, 'args')), ...callOf(task).entries] : []).map(
      (entry) => [entry.key, entry.value],
    ),
  );
  const isInLoop = listChain(call.step).some((step) => step.task && findLoop(step.task));
  const scriptLines: ChangeLine[] = [];
  const texts: string[] = [];
  for (const [name, value] of partsOfCall(call).args) {
    const isFreeForm = name === 'cmd' || name === '_raw_params';
    const isWritten = task === undefined || isFreeForm || written.has(name);
    const isShown = isEdited ? isWritten : isInLoop && tellsItemsApart(name, value, fellow);
    if (!isShown) continue;
    // The conditions in `that` of an `assert` are shown as code.
    const checks = call.checks
      ?.get(name)
      ?.map((check) => publishCondition(check.written, key, hiding));
    const hidingOfArgument = forArgument(hiding, name, value);
    if (checks) texts.push(shorten(`${name}=[${checks.join(', ')}]`, 400));
    else if (isFreeForm && value.kind === 'leaf' && isPublicScript(call, value))
      pushAll(scriptLines, publishOneSide(value.segments, key, hidingOfArgument));
    else {
      const text = publishOnOneLine(call, value, key, hidingOfArgument);
      const code = textOf(written.get(name));
      // `name: "{{ packages }}"` gives a whole list. If `text` has code in place of some items, that template is
      // shown instead.
      const isPartlyCode = value.kind !== 'leaf' && code !== undefined && text.includes('{{');
      const shown = isPartlyCode ? showCode(code, true) : text;
      texts.push(shorten(isFreeForm ? shown : `${name}=${shown}`, 160));
    }
  }
  return texts.length === 0
    ? scriptLines
    : [line(' ', [shorten(texts.join(' '), 400)]), ...scriptLines];
}

/** Whether an argument has a `{{ … }}`, and differs from the same argument in the call for another item. */
function tellsItemsApart(name: string, value: Argument, otherCall: Call | undefined): boolean {
  const otherValue = otherCall && partsOfCall(otherCall).args.get(name);
  const segments = listLeaves(value).flat();
  return (
    segments.some(({ kind }) => kind === 'value') &&
    (otherValue === undefined || nameOf(segments) !== nameOf(listLeaves(otherValue).flat()))
  );
}

/** Whether a command is no secret, and has several lines. `true` makes `splitLines` read it as shell code. */
function isPublicScript(call: Call, command: Extract<Argument, { kind: 'leaf' }>): boolean {
  return !secretLeavesOf(call).has(command) && splitLines(command.segments, true).length > 1;
}
