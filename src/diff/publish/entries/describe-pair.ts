/**
 * Describes what differs between the old and the new *call* of a task on one host. A call is one use of a module with
 * its arguments. The result is a `Finding`, which has a status and lines:
 *
 *     state: present → latest        "changed", with a line for `state`
 *     dest: "{{ a }}" → "{{ b }}"    "may change", if only a run knows `a` and `b`
 *
 * Calls that look the same still "may change" if a part that we could not evaluate reads something that has changed.
 */
import { listOpenInputs } from '../../../analysis/catalog/compared-calls.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { listUnrendered } from '../../../analysis/catalog/unknown.js';
import { certainlyDiffer, type Digests } from '../../../analysis/host-files/digests.js';
import { knownText, type Argument } from '../../../analysis/host-files/model.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { listInputs } from '../../../formats/jinja/template-files.js';
import { mapBoth, type Both } from '../../model/both.js';
import { listExposedSides } from '../replaced-lines.js';
import type { HidingRules } from '../hiding-rules.js';
import { pairBy } from '../../plays/pair-plays.js';
import { openTemplates } from '../looked-up-templates.js';
import { publishPath } from '../rendered-secrets.js';
import {
  areRefusedAlike,
  listChangedParts,
  withEditedAssertion,
  inputsOfArguments,
  type PartChange,
} from '../../files/call-parts.js';
import { conditionLine, line, remarkLine, type ChangeLine } from '../../model/change-line.js';
import { isPrivate } from '../../../analysis/catalog/make-call.js';
import { textOfArgument } from '../../../analysis/host-files/arguments.js';
import { compareContents, type Description } from './describe-change.js';
import {
  mayChange,
  type Finding,
  type UnreadPart,
  mayChangeBecause,
} from '../../model/task-changes.js';
import { publishPart } from '../publish-arguments.js';
import type { Difference } from '../../tasks/differences.js';
import { compareConditions } from './describe-conditions.js';
import { listOtherChanges } from './other-changes.js';
import { mayRenameFile } from '../../tasks/pair/renamed-sources.js';
import { describeReason } from './changed-inputs.js';
import { someNames } from '../../../base/text/some-names.js';

/**
 * Undefined if there is nothing to say. `hasFileEntry` is true if the review shows the files of the call elsewhere.
 *
 * `isOfRole` in the result lets the page fold the entry with those of other tasks. It is set for the tasks of a role
 * that have only moved, and for tasks that only inherit a changed keyword.
 */
export function comparePair(
  difference: Difference,
  calls: Both<Call>,
  hasFileEntry: boolean,
  hiding: HidingRules,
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
  // Equal calls that have not moved are a difference only because they fail, which `withFailure` words.
  if (comparer.isSame(calls))
    return difference.hasMoved === 'no'
      ? undefined
      : { status: 'moved', lines: [], isOfRole: calls.new.role !== undefined };
  // If one side reads a secret that the other lacks, any argument of the other side may be its plain text.
  const redactedSides = new Set(listExposedSides(mapBoth(calls, inputsOfArguments)));
  return describeUnequal(difference, calls, hasFileEntry, { ...hiding, redactedSides });
}

/**
 * Why a call that looks the same may change. `suspects` are the changed variables and files that an unread part of
 * it may read.
 */
function describeSuspects(call: Call, suspects: readonly string[]): string {
  // The unread part is a missing role or file, or else a template that could not be rendered.
  const cause =
    call.gap?.message ??
    listUnrendered(call)[0]?.gap.message.replace(/^the content of `.*?` is unknown: /, '') ??
    'only Ansible can evaluate a part';

  return `${cause}, and ${call.gap?.isRole ? '' : 'that '}may read ${someNames(suspects)}`;
}

/**
 * For a task whose `src` only a run decides. Gives `be` if all `suspects` are paths, so that the source could be one of
 * them, and else `read`, since the source could read one of them.
 */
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

/** The arguments that the entry of a file shows, so that the entry of its task does not repeat them. */
const shownInFileEntry = /^(?:dest|path|mode|owner|group)$/;

/**
 * Lists what differs between two calls: their arguments and keywords (the *parts*), the contents of their files, other
 * traits such as the module, and their conditions.
 */
function describeUnequal(
  difference: Difference,
  calls: Both<Call>,
  hasFileEntry: boolean,
  hiding: HidingRules,
): Finding | undefined {
  const { comparer, hasMoved } = difference;
  const { digests } = comparer;
  // `withEditedAssertion` adds the `that` of an `assert` whose conditions are edited, even if their results are equal.
  const parts = withEditedAssertion(calls, listChangedParts(digests, calls)).filter(
    ({ keys: [key = ''] }) => !hasFileEntry || !shownInFileEntry.test(key),
  );
  const partLines = describeParts(calls, parts, hiding);
  // The remarks on what certainly changes beside the arguments, such as the module or the handlers.
  const certainRemarks = [
    ...listOtherChanges(difference, calls),
    ...(hasMoved === 'yes' ? ['it also runs in another order'] : []),
  ];
  const fileChanges = hasFileEntry ? [] : describeContents(calls, { ...hiding, digests });
  const lines = [
    ...partLines,
    ...fileChanges.flatMap((file) => file.lines),
    ...certainRemarks.map(remarkLine),
    ...(hasMoved === 'may' ? [remarkLine('it may also run in another order')] : []),
    ...(hasFileEntry ? [] : compareConditions(digests, calls, hiding).map(conditionLine)),
    ...(!hasFileEntry && mayRenameFile(calls)
      ? [remarkLine('its `src` has another name, which the file gets if `dest` is a folder')]
      : []),
  ];
  // A condition that gives no boolean fails from ansible-core 2.19 on. If only one side has such a condition
  // (`areRefusedAlike` is false), the caller needs a finding for a remark, even if the file's entry shows the rest.
  const isAllInFileEntry = hasFileEntry && parts.length + lines.length === 0;
  if (isAllInFileEntry && areRefusedAlike(calls)) return undefined;
  if (lines.length === 0) return describeChangedInputs(calls);
  const isCertain =
    certainRemarks.length > 0 ||
    fileChanges.some(({ status }) => status === 'changed') ||
    parts.some((part) => isCertainChange(digests, part, hiding));
  return {
    ...(isCertain ? { status: 'changed' } : mayChange),
    lines,
    // The task only inherits a changed keyword.
    isOfRole:
      fileChanges.length === 0 &&
      parts.every(({ isKeyword }) => isKeyword) &&
      !comparer.isEdited(calls.new.step, 'new'),
  };
}

/** The lines for changed arguments and keywords. With `no_log` or `diff: false`, what the module gets is only named. */
function describeParts(
  calls: Both<Call>,
  parts: readonly PartChange[],
  hiding: HidingRules,
): readonly ChangeLine[] {
  const isHidden = isPrivate(calls.old.keywords) || isPrivate(calls.new.keywords);
  return parts.flatMap((part) => {
    const lines = publishPart(calls, part, hiding);
    const [key = ''] = part.keys;
    return isHidden && isForModule(part) && lines.length > 0
      ? line(' ', [key, 'changed (not shown)'])
      : lines.map((shown) => ({ ...shown, key }));
  });
}

/** Whether a part is an argument, or lies in a keyword that is a map, such as `environment` and `module_defaults`. */
function isForModule({ isKeyword, keys, old, new: current }: PartChange): boolean {
  return !isKeyword || keys.length > 1 || old?.kind === 'map' || current?.kind === 'map';
}

/**
 * For calls that look the same, but whose *holes*, the parts that only a run knows, read something that has changed.
 * A call that sends an edited file, as `script` and `synchronize` do, certainly changes.
 */
function describeChangedInputs(calls: Both<Call>): Finding {
  const inputs = mapBoth(calls, listOpenInputs);
  const reason = describeReason(inputs);
  const { gap, module, args } = calls.new;
  // The names and texts of the files that the holes have read. A vault may get a new text without a new content.
  const files = mapBoth(inputs, (ofSide) =>
    listInputs(ofSide).flatMap(({ kind, name, text }) =>
      kind === 'file' && !isVaultText(text) ? name + text : [],
    ),
  );
  const sendsEdit =
    (module === 'script' || textOfArgument(args.get('src')) !== undefined) &&
    files.old.join() !== files.new.join();
  if (sendsEdit) return { status: 'changed', lines: [] };
  if (gap) return mayChangeBecause(`${gap.message}, and ${reason}`);
  return { status: 'may change', why: { kind: 'changed inputs' }, lines: [], reason };
}

/**
 * Describes the changed contents of files that the review does not list among the files of hosts, because a later task
 * replaces them or the play has no host.
 */
function describeContents(
  calls: Both<Call>,
  options: Parameters<typeof compareContents>[1],
): readonly Pick<Description, 'status' | 'lines'>[] {
  return pairBy(
    mapBoth(calls, ({ files }) => files),
    // Files are paired by their destinations, and the remaining ones in their order.
    [({ path }) => path, () => ''],
  ).flatMap(({ old, new: current }) => {
    const change = old && current && compareContents({ old, new: current }, options);
    if (current === undefined || change === undefined) return [];
    return {
      ...change,
      lines: [
        line(' ', [
          current.isPrivate ? 'content' : publishPath(current, options),
          ...change.remarks,
        ]),
        ...change.lines,
      ],
    };
  });
}

/**
 * Whether an argument differs, whatever a run puts into its *holes*, the parts that only the run knows. `a-⟦x⟧` and
 * `b-⟦x⟧` certainly differ, but `⟦x⟧` and `⟦y⟧` need not. An edited condition, such as `failed_when`, always counts.
 */
function isCertainChange(
  digests: Digests,
  { old, new: current, keys }: PartChange,
  hiding: HidingRules,
): boolean {
  if (/(?:_when|^until|^that)$/.test(keys[0] ?? '')) return true;
  if (old?.kind === 'leaf' && current?.kind === 'leaf') {
    // A `leaf` is a scalar. `exact` has the text of each `lookup('template', …)` in place of the lookup, so that a hole
    // in that template covers only its own part. Equal texts with equal holes have equal *digests*.
    const { exact } = openTemplates({ old: old.segments, new: current.segments }, hiding);
    const { old: before, new: after } = mapBoth(exact, digests.ofSegments);
    // If the values are equal only with the templates put in, then just the lookups differ, which proves nothing. If
    // they were equal before that too, the change lies elsewhere, as in the type of the value, and is certain.
    return before === after
      ? digests.ofSegments(old.segments) === digests.ofSegments(current.segments)
      : certainlyDiffer(before, after);
  }
  // A hole as a whole may be any value, or `omit`.
  const isHole = (leaf: Argument | undefined): boolean =>
    leaf?.kind === 'leaf' && leaf.segments.length === 1 && knownText(leaf.segments) === undefined;
  return !isHole(old) && !isHole(current);
}
