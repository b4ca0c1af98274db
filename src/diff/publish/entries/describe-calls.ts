/** What changes between two calls, in words that may be published. */
import { listOpenInputs } from '../../../analysis/catalog/compared-calls.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { listUnrendered } from '../../../analysis/catalog/unknown.js';
import { certainlyDiffer, type Digests } from '../../../analysis/host-files/digests.js';
import { knownText, type Argument } from '../../../analysis/host-files/model.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { listInputs } from '../../../formats/jinja/template-files.js';
import { showCondition, showCode } from '../../../query/render/show-content.js';
import { mapBoth, type Both } from '../../model/both.js';
import { listExposedSides } from '../replaced-lines.js';
import type { Publicity } from '../publicity.js';
import { pairBy } from '../../plays/pair-plays.js';
import { openTemplates } from '../looked-up-templates.js';
import { publishPath } from '../rendered-secrets.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import {
  areRefusedAlike,
  listChangedParts,
  hasNeverTag,
  withEditedAssertion,
  inputsOfArguments,
  type PartChange,
} from '../../files/call-parts.js';
import { conditionLine, line, listSome, remarkLine } from '../../model/change-line.js';
import { isPrivate } from '../../../analysis/catalog/make-call.js';
import { listNotified } from '../../../analysis/catalog/stops.js';
import { textOfArgument } from '../../../analysis/host-files/arguments.js';
import { compareContents, type Description } from './describe-change.js';
import {
  mayChange,
  type CallDescription,
  type Finding,
  type Subject,
  type UnreadPart,
} from '../../model/task-changes.js';
import { publishPart } from '../publish-arguments.js';
import { publishGuards } from '../publish-conditions.js';
import { otherHost } from '../../../analysis/traces/steps.js';
import { describeMove } from './describe-order.js';
import type { Difference, Move } from '../../tasks/differences.js';
import { compareConditions } from './describe-conditions.js';
import { listOtherChanges } from './other-changes.js';
import { withRefusal } from './describe-refusal.js';
import { mayRenameFile } from '../../tasks/pair/renamed-sources.js';
import { hasUnread } from '../../../analysis/host-files/unread.js';
import { describeReason } from './changed-inputs.js';
import { signLines, describeLone } from './describe-lone.js';
import { wordMissingName, wordReason } from '../word-reasons.js';

/**
 * Words one difference. `isInFiles` says that the review shows the files of the call elsewhere, so they are left out
 * here. Undefined if nothing else is left to say.
 */
export function describeDifference(
  difference: Difference,
  isInFiles: boolean,
  publicity: Publicity,
): CallDescription | undefined {
  const { old, new: current } = difference.calls;
  const call = current ?? old;
  const finding =
    old && current
      ? comparePair(difference, { old, new: current }, isInFiles, publicity)
      : call && describeLone(difference, call, isInFiles, publicity);

  const whole = withFailure(difference, finding && withRefusal(difference, finding, publicity));
  return call && whole && toDescription(difference, call, withSwitches(difference, call, whole));
}

/** A call that fails keeps its lines. The reason for a condition that gives no boolean is among those, or worded already. */
function withFailure(
  { failure, calls }: Difference,
  finding: Finding | undefined,
): Finding | undefined {
  if (failure?.isShown !== true) return finding;
  const { isNewFailure } = failure;
  const [reason, missingName] = [wordReason(failure.reason), wordMissingName(failure)];
  const isWorded = calls.new?.fault?.kind === 'no boolean' && finding?.status === 'fails';
  if (isWorded) return finding;
  return { status: 'fails', missingName, isNewFailure, lines: finding?.lines ?? [], reason };
}

/** Whatever happens to a task that only a run can switch on, it only may change. */
function withSwitches(difference: Difference, call: Call, finding: Finding): Finding {
  const remark = describeSwitches(difference, call);
  const isOfItems = !difference.comparer.isEdited(call.step, difference.calls.new ? 'new' : 'old');
  return remark === undefined
    ? finding
    : {
        ...mayChange,
        lines: [
          ...(isOfItems ? signLines(difference, finding.lines) : finding.lines),
          remarkLine(remark),
        ],
      };
}

export function describeSwitches(
  { switches, calls, host, comparer }: Difference,
  { step }: Call,
): string | undefined {
  if (switches === undefined) return undefined;
  const ofOld = calls.new ? 'edited' : 'removed';
  const ofEdited = calls.old ? ofOld : 'new';
  const state = comparer.isEdited(step, calls.new ? 'new' : 'old') ? `${ofEdited}; ` : '';
  const names = listSome(switches.map((name) => `\`${name}\``));
  return hasUnread(step, host)
    ? `${state}${names} may come from a missing role, an unread file or -e`
    : `${state}nothing in the project sets ${names}, but a run can, as with -e`;
}

/** For a difference that only says that the order between hosts changes. */
export function describeMoved(difference: Difference, move: Move, call: Call): CallDescription {
  const lines = [describeMove(move, call, nameOfCall)];
  return toDescription(difference, call, { status: 'moved', lines });
}

function toDescription(difference: Difference, call: Call, finding: Finding): CallDescription {
  const { step, span, role, tags, conditions } = call;
  const open = conditions.filter(
    (doubt) => doubt.kind !== 'never' && (doubt.kind !== 'play' || difference.host !== otherHost),
  );
  return {
    ...classifyCall(call),
    name: nameOfCall(call),
    role,
    span: difference.calls.new ? span : (difference.fellow?.span ?? span),
    conditions: open.map(({ written }) => showCondition(written)),
    ...publishGuards(open),

    isHandler: step.isHandler,
    isEdited:
      step.task !== undefined &&
      difference.comparer.isEdited(step, difference.calls.new ? 'new' : 'old'),
    onlyWith: hasNeverTag(call)
      ? tags.filter((tag) => tag !== 'never' || tags.length === 1)
      : undefined,
    notifies: step.task ? listNotified(step) : call.notifies,
    ...finding,
    isOfRole: finding.isOfRole === true,
    ...(finding.status === 'moved' &&
      difference.hasMoved === 'may' &&
      conditions.length === 0 && { conditions: ['a task that it passes runs'] }),
  };
}

function classifyCall({ gap, step, module }: Call): Subject {
  if (gap !== undefined) return { kind: gap.isRole ? 'role' : 'unread' };
  return step.task === undefined && module === 'play' ? { kind: 'play' } : { kind: 'task', module };
}

export function nameOfCall({ step, gap, name, module }: Call): string | undefined {
  const text =
    gap?.name ?? (step.task || module === 'play' ? writtenName(step) : textOfArgument(name));
  return text ? showCode(text, false) : undefined;
}

function describeSuspects(call: Call, suspects: readonly string[]): string {
  const cause =
    call.gap?.message ??
    listUnrendered(call)[0]?.gap.message.replace(/^the content of `.*?` is unknown: /, '') ??
    'only Ansible can evaluate a part';
  return `${cause}, and ${call.gap?.isRole ? '' : 'that '}may read ${suspects
    .slice(0, 3)
    .map((name) => `\`${name}\``)
    .join(', ')}${suspects.length > 3 ? ' and more' : ''}`;
}

function comparePair(
  difference: Difference,
  calls: Both<Call>,
  isInFiles: boolean,
  publicity: Publicity,
): Finding | undefined {
  const { comparer, suspects } = difference;
  if (suspects !== undefined)
    return {
      status: 'may change',
      lines: [],
      reason: describeSuspects(calls.new, suspects),
      why: {
        kind: 'unread part',
        mayRead: suspects,

        absence: explainAbsence(calls.new),
        openSource: findOpenSource(calls.new, suspects),
      },
    };
  // Equal calls that have not moved are only there for their fault.
  if (comparer.isSame(calls))
    return difference.hasMoved === 'no'
      ? undefined
      : { status: 'moved', lines: [], isOfRole: calls.new.role !== undefined };
  // A secret may take the place of another argument.
  const redactedSides = new Set(listExposedSides(mapBoth(calls, inputsOfArguments)));
  return describeUnequal(difference, calls, isInFiles, { ...publicity, redactedSides });
}

function findOpenSource(
  { args, files }: Call,
  suspects: readonly string[],
): UnreadPart['openSource'] {
  const src = args.get('src');
  const lacksSource = files.some(({ source }) => source === undefined);
  if (!lacksSource || !src || textOfArgument(src) !== undefined) return undefined;
  return suspects.every((name) => name.includes('/')) ? 'be' : 'read';
}

function explainAbsence({ gap }: Call): UnreadPart['absence'] {
  if (gap?.submodule !== undefined) return 'not checked out';
  return gap?.kind === 'missing-role' ? 'not installed' : undefined;
}

function describeUnequal(
  difference: Difference,
  calls: Both<Call>,
  isInFiles: boolean,
  publicity: Publicity,
): Finding | undefined {
  const { comparer, hasMoved } = difference;
  const { digests } = comparer;
  const parts = withEditedAssertion(calls, listChangedParts(digests, calls)).filter(
    ({ keys: [key = ''] }) => !isInFiles || !/^(?:dest|path|mode|owner|group)$/.test(key),
  );
  const isHidden = isPrivate(calls.old.keywords) || isPrivate(calls.new.keywords);
  const ofParts = parts.flatMap((part) => {
    const [ofPart, [key = '']] = [publishPart(calls, part, publicity), part.keys];
    return isHidden && ofPart.length > 0 && !/^(?:no_log|diff)$/.test(key)
      ? line(' ', [key, 'changed (not shown)'])
      : ofPart.map((shown) => ({ ...shown, key }));
  });
  const certain = [
    ...listOtherChanges(difference, calls),
    ...(hasMoved === 'yes' ? ['it also runs in another order'] : []),
  ];
  const remarks = [...certain, ...(hasMoved === 'may' ? ['it may also run in another order'] : [])];
  const ofFiles = isInFiles ? [] : describeContents(calls, { ...publicity, digests });
  const lines = [
    ...ofParts,
    ...ofFiles.flatMap((file) => file.lines),
    ...remarks.map(remarkLine),
    ...(isInFiles ? [] : compareConditions(digests, calls, publicity).map(conditionLine)),
    ...(!isInFiles && mayRenameFile(calls)
      ? [remarkLine('its `src` has another name, which the file gets if `dest` is a folder')]
      : []),
  ];
  if (isInFiles && parts.length + lines.length === 0 && areRefusedAlike(calls)) return undefined;
  if (lines.length === 0) return describeHoles(calls);
  const isCertain =
    certain.length > 0 ||
    ofFiles.some(({ status }) => status === 'changed') ||
    parts.some((part) => isCertainChange(digests, part, publicity));
  return {
    ...(isCertain ? { status: 'changed' } : mayChange),
    lines,
    isOfRole:
      ofFiles.length === 0 &&
      parts.every(({ isKeyword }) => isKeyword) &&
      !comparer.isEdited(calls.new.step, 'new'),
  };
}

/**
 * For calls that differ only in what their unknown parts depend on. One that stands for something unread names that too.
 * A call that sends an edited file, as `script` and `synchronize` do, certainly changes.
 */
function describeHoles(calls: Both<Call>): Finding {
  const inputs = mapBoth(calls, listOpenInputs);
  const reason = describeReason(inputs);
  const { gap, module, args } = calls.new;
  const files = mapBoth(inputs, (ofSide) =>
    listInputs(ofSide).flatMap(({ kind, name, text }) =>
      kind === 'file' && !isVaultText(text) ? name + text : [],
    ),
  );
  const sendsEdit =
    (module === 'script' || textOfArgument(args.get('src')) !== undefined) &&
    files.old.join() !== files.new.join();
  if (sendsEdit) return { status: 'changed', lines: [] };
  if (gap) return { ...mayChange, lines: [], reason: `${gap.message}, and ${reason}` };
  return { status: 'may change', why: { kind: 'changed inputs' }, lines: [], reason };
}

/**
 * Describes the changed contents of files that the review does not list among the files of hosts, because a later task
 * replaces them or the play has no host.
 */
function describeContents(
  calls: Both<Call>,
  tools: Parameters<typeof compareContents>[1],
): readonly Pick<Description, 'status' | 'lines'>[] {
  return pairBy(
    mapBoth(calls, ({ files }) => files),
    [({ path }) => path, () => ''],
  ).flatMap(({ old, new: current }) => {
    const change = old && current && compareContents({ old, new: current }, tools);
    if (current === undefined || change === undefined) return [];
    return {
      ...change,
      lines: [
        line(' ', [
          current.isPrivate ? 'content' : publishPath(current, tools.isSecretInName),
          ...change.remarks,
        ]),
        ...change.lines,
      ],
    };
  });
}

function isCertainChange(
  digests: Digests,
  { old, new: current, keys }: PartChange,
  publicity: Publicity,
): boolean {
  if (/(?:_when|^until|^that)$/.test(keys[0] ?? '')) return true;
  if (old?.kind === 'leaf' && current?.kind === 'leaf') {
    const { exact } = openTemplates({ old: old.segments, new: current.segments }, publicity);
    const { old: before, new: after } = mapBoth(exact, digests.ofSegments);
    return before === after
      ? digests.ofSegments(old.segments) === digests.ofSegments(current.segments)
      : certainlyDiffer(before, after);
  }
  // A hole as a whole may be any value, or `omit`.
  const isHole = (leaf: Argument | undefined): boolean =>
    leaf?.kind === 'leaf' && leaf.segments.length === 1 && knownText(leaf.segments) === undefined;
  return !isHole(old) && !isHole(current);
}
