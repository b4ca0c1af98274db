/**
 * Describes what changes in one file on a host. It gets what a task such as `template` writes there on each side (a
 * `FileWrite`), and gives a status, remarks and the changed lines:
 *
 *     { status: 'changed', remarks: ['mode 0644 → 0600'], lines: [the removed and the added lines] }
 *
 * A content is a list of `segments`: text, known values, and *holes*, the parts that only a run knows, such as
 * `{{ ansible_hostname }}`. If only holes may differ, the status is "may change".
 */
import { describeSourceFault } from '../../../analysis/catalog/faults/describe-fault.js';
import { oncePerObject, memo } from '../../../base/data/memo.js';
import { nameOf } from '../../../analysis/host-files/contents.js';
import { certainlyDiffer, type Digests } from '../../../analysis/host-files/digests.js';
import { knownText, type Content, type FileWrite } from '../../../analysis/host-files/model.js';
import { isSecretFile } from '../../../base/secrecy/secret-files.js';
import { formatLocation } from '../../../base/source/position.js';
import { counted } from '../../../base/text/counted.js';
import { listInputs } from '../../../formats/jinja/template-files.js';
import { describeConditions } from '../../../query/render/describe-conditions.js';
import { readsSecret } from '../../../query/render/show-content.js';
import { mapBoth, type Both } from '../../model/both.js';
import { splitLines } from '../file-lines.js';
import type { FileChange } from '../../model/file-changes.js';
import { openTemplates, type OpenedTemplates } from '../looked-up-templates.js';
import { publishName } from '../rendered-secrets.js';
import type { HidingRules } from '../hiding-rules.js';
import { publishLines } from '../publish-lines.js';
import { explainOnce } from './changed-inputs.js';
import { showConditions } from '../publish-conditions.js';
import { compareHoles } from './compare-holes.js';

export type Description = Pick<FileChange, 'status' | 'remarks' | 'lines'>;

/** The rules on hiding, and `digests`, which turns contents, conditions and inputs into texts that can be compared. */
interface Tools extends HidingRules {
  readonly digests: Digests;
}

/** A side is undefined if it does not write the file. The result is undefined if there is nothing to say. */
export function describeChange(
  { old, new: current }: Both<FileWrite | undefined>,
  tools: Tools,
): Description | undefined {
  if (current === undefined) return withoutLines('no longer written', []);
  const { content } = current;
  // A content that cannot be rendered has no `segments`. Only a new failure is reported here.
  const hasFailedBefore = old !== undefined && !('segments' in old.content);
  if (!('segments' in content) && !hasFailedBefore)
    return withoutLines('fails', [
      `${formatLocation(content.span ?? current.span)}: ${describeSourceFault(content)}`,
    ]);
  // A failure has `withHoles` if it is only due to undefined names. If the new side lacks only names that the old side
  // lacked too, `pairFiles` has already turned those names into holes, and neither side fails. So two such failures
  // mean that the new side lacks a further name.
  if ([old?.content, content].every((version) => version?.kind === 'fails' && version.withHoles))
    return withoutLines('fails', ['it now reads another name that is not defined']);
  if (old === undefined) return withoutLines('added', describeSize(content));
  const writes = { old, new: current };
  const contentAspect = compareContents(writes, tools);
  const aspects = [
    contentAspect,
    ...compareAttributes(writes, tools),
    ...compareConditions(writes, tools.digests),
    ...compareNotes(writes, contentAspect !== undefined),
  ].filter((part) => part !== undefined);
  if (aspects.length === 0) return undefined;
  const isCertain =
    aspects.some(({ status }) => status === 'changed') &&
    !aspects.some(({ isOfWriting }) => isOfWriting);
  return {
    status: isCertain ? 'changed' : 'may change',
    remarks: aspects.flatMap(({ remarks }) => remarks),
    lines: contentAspect?.lines ?? [],
  };
}

/** A description that shows no line of the file. */
export function withoutLines(
  status: Description['status'],
  remarks: readonly string[],
): Description {
  return { status, remarks, lines: [] };
}

/** One aspect of the change, such as the content or the mode. */
interface Aspect extends Description {
  /** True if it is about whether or where the file is written. No change of the file is then certain. */
  readonly isOfWriting?: boolean;
}

function remark(status: Description['status'], text: string): Aspect {
  return withoutLines(status, [text]);
}

/**
 * The *notes* of a content are sentences that say why a play may write something else. A note that only one side has
 * makes the file "may change". The other notes are printed only if the content `hasChanged`.
 */
function compareNotes(writes: Both<FileWrite>, hasChanged: boolean): readonly Aspect[] {
  const { old, new: current } = mapBoth(writes, ({ content }) =>
    'segments' in content ? (content.notes ?? []) : [],
  );
  return [...new Set([...current, ...old])]
    .filter((note) => hasChanged || old.includes(note) !== current.includes(note))
    .map((note) =>
      remark('may change', current.includes(note) ? note : `before the change: ${note}`),
    );
}

/** The number of lines of an added file, unless nothing of its content is known. */
function describeSize(content: Content): readonly string[] {
  const segments = 'segments' in content ? content.segments : [];
  return segments.every(({ kind }) => kind === 'hole')
    ? []
    : [counted(splitLines(segments).length, 'line')];
}

/** The cache of `compareContents`: by the tools, then by the old content, then by the new one. */
const aspectsByContents = oncePerObject((_tools: Tools) =>
  oncePerObject((_old: Content) => new Map<Content, Aspect | undefined>()),
);

/**
 * The result is cached by the pair of contents, which many hosts may share. Whether a content is hidden depends on its
 * task and its destination, which are not in that key. So a hidden content bypasses the cache.
 */
export function compareContents(writes: Both<FileWrite>, tools: Tools): Aspect | undefined {
  const { old, new: current } = writes;
  if (hidesContent(old) || hidesContent(current)) return describeContents(writes, tools);
  return memo(aspectsByContents(tools)(old.content), current.content, () =>
    describeContents(writes, tools),
  );
}

function hidesContent({ isPrivate, path }: FileWrite): boolean {
  return isPrivate || isSecretFile(path);
}

/**
 * Whether the lines of a copied file are hidden. They are shown only if it is a small text that any reader of the
 * repository can read.
 */
function hidesCopy({ content }: FileWrite, { isSecret }: Tools): boolean {
  if (content.kind !== 'copy') return false;
  return content.segments.some(
    (segment) =>
      segment.kind !== 'value' ||
      segment.text.length > maxCopied ||
      readsSecret(segment) ||
      listInputs(segment.inputs).some(isSecret),
  );
}

const maxCopied = 100_000;

/** Undefined if the contents are the same. A content without `segments` fails, or lacks its source. */
function describeContents(writes: Both<FileWrite>, tools: Tools): Aspect | undefined {
  const { digests } = tools;
  const contents = mapBoth(writes, ({ content }) => content);
  const { old, new: current } = contents;
  const digestOf = mapBoth(contents, digests.ofContent);
  // A source that Git ignores is missing in every revision, and not rendered in the working tree. That is no change.
  if (digestOf.old === digestOf.new || (old.kind === 'missing' && current.kind === 'not rendered'))
    return undefined;
  if (!('segments' in current))
    return remark('may change', `not compared, since it fails on both sides: ${current.message}`);
  if (!('segments' in old)) {
    // A task with a condition may have tested whether its source is there, and so need not have failed.
    const wasGuarded = old.kind === 'missing' && writes.old.conditions.length > 0;
    return remark('may change', wasGuarded ? 'its source now exists' : 'it no longer fails');
  }
  const unrendered = [current, old].find(({ kind }) => kind === 'not rendered');
  if (unrendered !== undefined)
    return remark('may change', `not compared: ${nameOf(unrendered.segments, String)}`);
  const unopened = { old: old.segments, new: current.segments };
  // If a template has one hole, the whole result of its `lookup('template', …)` is a hole, which hides an edit of its
  // fixed text. `openTemplates` puts the parts of the template in its place, in two versions: `shown` is printed, and
  // `exact` may prove a difference. If nothing is opened, or a filter may undo a difference, `exact` is `unopened`.
  const opened = openTemplates(unopened, tools);
  const { exact } = opened;
  const isCertain =
    certainlyDiffer(digestOf.old, digestOf.new) ||
    areOtherBytes(old, current) ||
    (exact !== unopened &&
      certainlyDiffer(digests.ofSegments(exact.old), digests.ofSegments(exact.new)));
  const status = isCertain ? 'changed' : 'may change';
  if ([writes.old, writes.new].some((write) => hidesContent(write) || hidesCopy(write, tools)))
    return remark(status, `${status} (not shown)`);
  // A copied file is one value. It is turned into plain text, so that its lines are shown one by one.
  const shown = mapBoth({ old, new: current }, ({ kind, segments }, key) =>
    kind === 'copy' ? [{ kind: 'text', text: nameOf(segments) } as const] : opened.shown[key],
  );
  return describeLines({ ...opened, shown }, status, tools);
}

function describeLines(
  opened: OpenedTemplates,
  status: Description['status'],
  tools: Tools,
): Aspect {
  const { lines, hiddenRemark } = publishLines(opened.shown, tools);
  const remarks = [hiddenRemark, ...compareHoles(opened.shown, tools.digests)].filter(Boolean);
  if (lines.length > 0) return { status, remarks: [...remarks, ...opened.remarks], lines };
  // The contents differ although no line does.
  const invisibleChange =
    status === 'changed' ? 'its last newline changes' : 'its holes change their order';
  return { status, remarks: remarks.length > 0 ? remarks : [invisibleChange], lines };
}

/** Whether two copied binary files differ. Such a content is one hole, whose first input stands for its bytes. */
function areOtherBytes(...contents: readonly Content[]): boolean {
  const bytes = contents.map((content) => {
    const [hole] = content.kind === 'copy' ? content.segments : [];
    const inputs = hole?.kind === 'hole' ? listInputs(hole.inputs) : [];
    return inputs.some(({ kind }) => kind === 'secret') ? undefined : inputs[0]?.text;
  });
  return !bytes.includes(undefined) && bytes[0] !== bytes[1];
}

/** Without `mode`, a file keeps the one that it has, so only two known values make a certain change. */
function compareAttributes(
  writes: Both<FileWrite>,
  { digests, isSecretInName }: Tools,
): readonly Aspect[] {
  return (['mode', 'owner', 'group'] as const).flatMap((key) => {
    const values = mapBoth(writes, ({ attributes }) => attributes.get(key) ?? []);
    if (digests.ofSegments(values.old) === digests.ofSegments(values.new)) return [];
    const { old, new: current } = mapBoth(
      values,
      (segments) => publishName(segments, isSecretInName) || 'not set',
    );
    // A mode such as `u+x` may give the same result as another spelling.
    const isSymbolic = key === 'mode' && !/^\d+$/.test(old + current);
    const isCertain = !isSymbolic && [values.old, values.new].every((value) => knownText(value));
    return remark(
      isCertain ? 'changed' : 'may change',
      old === current ? `${key} ${old} may change` : `${key} ${old} → ${current}`,
    );
  });
}

/** Compares what only a run decides about whether and where the file is written. */
function compareConditions(writes: Both<FileWrite>, digests: Digests): readonly Aspect[] {
  const remarks: string[] = [];
  const conditions = mapBoth(writes, (write) => write.conditions);
  if (digests.ofConditions(conditions.old) !== digests.ofConditions(conditions.new)) {
    const texts = mapBoth(conditions, showConditions);
    const inputs = mapBoth(conditions, (list) => list.map((condition) => condition.inputs));
    remarks.push(
      texts.old.join('\n') === texts.new.join('\n')
        ? `its condition may change, because ${explainOnce(inputs, digests)}`
        : `it was written ${describeConditions(texts.old)[0] ?? 'in any case'}`,
    );
  }
  const ofDestination = mapBoth(writes, ({ inputs }) => inputs);
  if (digests.ofInputs(ofDestination.old) !== digests.ofInputs(ofDestination.new))
    remarks.push(`its destination may change, because ${explainOnce(ofDestination, digests)}`);
  return remarks.map((text) => ({ ...remark('may change', text), isOfWriting: true }));
}
