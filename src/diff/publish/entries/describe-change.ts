/** What changes between two writes of one destination. */
import { describeSourceFault } from '../../../analysis/catalog/faults/describe-fault.js';
import { oncePerObject, memo } from '../../../base/data/memo.js';
import { listSome } from '../../model/change-line.js';
import { nameOf } from '../../../analysis/host-files/contents.js';
import { certainlyDiffer, type Digests } from '../../../analysis/host-files/digests.js';
import {
  inBrackets,
  knownText,
  type Content,
  type FileWrite,
  type Inputs,
  type Segment,
} from '../../../analysis/host-files/model.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { isSecretFile } from '../../../base/secrecy/secret-files.js';
import { formatLocation } from '../../../base/source/position.js';
import { counted } from '../../../base/text/counted.js';
import { shorten } from '../../../base/text/shorten.js';
import { listInputs } from '../../../formats/jinja/template-files.js';
import { describeConditions } from '../../../query/render/describe-conditions.js';
import { readsSecret, showCode, showCondition } from '../../../query/render/show-content.js';
import { mapBoth, otherOf, type Both } from '../../model/both.js';
import { splitLines } from '../file-lines.js';
import type { FileChange } from '../../model/file-changes.js';
import { openTemplates, type OpenedTemplates } from '../looked-up-templates.js';
import { publishName } from '../rendered-secrets.js';
import type { Publicity } from '../publicity.js';
import { publishLines } from '../publish-lines.js';
import { describeReason, explainOnce } from './changed-inputs.js';

export type Description = Pick<FileChange, 'status' | 'remarks' | 'lines'>;

interface Tools extends Publicity {
  readonly digests: Digests;
}

/** Undefined if there is nothing to say. */
export function describeChange(
  { old, new: current }: Both<FileWrite | undefined>,
  tools: Tools,
): Description | undefined {
  if (current === undefined) return { status: 'no longer written', remarks: [], lines: [] };
  const { content } = current;
  if (!('segments' in content) && (old === undefined || 'segments' in old.content))
    return {
      status: 'fails',
      remarks: [`${formatLocation(content.span ?? current.span)}: ${describeSourceFault(content)}`],
      lines: [],
    };
  // `pairFiles` has left these failing, so the new side lacks a name that the old one does not.
  if ([old?.content, content].every((version) => version?.kind === 'fails' && version.withHoles))
    return {
      status: 'fails',
      remarks: ['it now reads another name that is not defined'],
      lines: [],
    };
  if (old === undefined) return { status: 'added', remarks: describeSize(content), lines: [] };
  const writes = { old, new: current };
  const ofContent = compareContents(writes, tools);
  const all = [
    ofContent,
    ...compareAttributes(writes, tools),
    ...compareConditions(writes, tools.digests),
    ...compareNotes(writes, ofContent !== undefined),
  ].filter((part) => part !== undefined);
  if (all.length === 0) return undefined;
  const isCertain =
    all.some(({ status }) => status === 'changed') && !all.some(({ isOfWriting }) => isOfWriting);
  return {
    status: isCertain ? 'changed' : 'may change',
    remarks: all.flatMap(({ remarks }) => remarks),
    lines: ofContent?.lines ?? [],
  };
}

interface Finding extends Description {
  /** True if it is about whether or where the file is written. */
  readonly isOfWriting?: boolean;
}

function remark(isCertain: boolean, text: string): Finding {
  return { status: isCertain ? 'changed' : 'may change', remarks: [text], lines: [] };
}

/** A note that only one side has may change the file. The others stand only beside a change. */
function compareNotes(writes: Both<FileWrite>, hasChanged: boolean): readonly Finding[] {
  const { old, new: current } = mapBoth(writes, ({ content }) =>
    'segments' in content ? (content.notes ?? []) : [],
  );
  return [...new Set([...current, ...old])]
    .filter((note) => hasChanged || old.includes(note) !== current.includes(note))
    .map((note) => remark(false, current.includes(note) ? note : `before the change: ${note}`));
}

function describeSize(content: Content): readonly string[] {
  const segments = 'segments' in content ? content.segments : [];
  return segments.every(({ kind }) => kind === 'hole')
    ? []
    : [counted(splitLines(segments).length, 'line')];
}

const findings = oncePerObject((_tools: Tools) =>
  oncePerObject((_old: Content) => new Map<Content, Finding | undefined>()),
);

/** Many hosts may have the same pair of contents. */
export function compareContents(writes: Both<FileWrite>, tools: Tools): Finding | undefined {
  const { old, new: current } = writes;
  if (hidesContent(old) || hidesContent(current)) return describeContents(writes, tools);
  return memo(findings(tools)(old.content), current.content, () => describeContents(writes, tools));
}

function hidesContent({ isPrivate, path }: FileWrite): boolean {
  return isPrivate || isSecretFile(path);
}

/** A copied file is shown only if it is a small text that any reader of the repository can read. */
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

function describeContents(writes: Both<FileWrite>, tools: Tools): Finding | undefined {
  const { digests } = tools;
  const { old, new: current } = mapBoth(writes, ({ content }) => content);
  const texts = mapBoth(writes, ({ content }) => digests.ofContent(content));
  // No revision has a file that Git ignores.
  if (texts.old === texts.new || (old.kind === 'missing' && current.kind === 'not rendered'))
    return undefined;
  if (!('segments' in current))
    return remark(false, `not compared, since it fails on both sides: ${current.message}`);
  if (!('segments' in old)) {
    // A condition often tests whether the source is there.
    const wasGuarded = old.kind === 'missing' && writes.old.conditions.length > 0;
    return remark(false, wasGuarded ? 'its source now exists' : 'it no longer fails');
  }
  const unrendered = [current, old].find(({ kind }) => kind === 'not rendered');
  if (unrendered !== undefined)
    return remark(false, `not compared: ${nameOf(unrendered.segments, String)}`);
  const whole = { old: old.segments, new: current.segments };
  const opened = openTemplates(whole, tools);
  const { exact } = opened;
  const isCertain =
    certainlyDiffer(texts.old, texts.new) ||
    areOtherBytes(old, current) ||
    (exact !== whole &&
      certainlyDiffer(digests.ofSegments(exact.old), digests.ofSegments(exact.new)));
  if ([writes.old, writes.new].some((write) => hidesContent(write) || hidesCopy(write, tools)))
    return remark(isCertain, `${isCertain ? 'changed' : 'may change'} (not shown)`);
  const shown = mapBoth({ old, new: current }, ({ kind, segments }, key) =>
    kind === 'copy' ? [{ kind: 'text', text: nameOf(segments) } as const] : opened.shown[key],
  );
  return describeLines({ ...opened, shown }, isCertain, tools);
}

function describeLines(opened: OpenedTemplates, isCertain: boolean, tools: Tools): Finding {
  const { lines, hiddenChanges } = publishLines(opened.shown, tools);
  const remarks = [
    ...(hiddenChanges.length === 0 ? [] : [`${listSome(hiddenChanges, 4)} changed (not shown)`]),

    ...compareHoles(opened.shown, tools.digests),
  ];
  const status = isCertain ? 'changed' : 'may change';
  if (lines.length > 0) return { status, remarks: [...remarks, ...opened.remarks], lines };
  const otherwise = isCertain ? 'its last newline changes' : 'its holes change their order';
  return { status, remarks: remarks.length > 0 ? remarks : [otherwise], lines };
}

/** Two binary files are holes, but their bytes are known. */
function areOtherBytes(...contents: readonly Content[]): boolean {
  const bytes = contents.map((content) => {
    const [hole] = content.kind === 'copy' ? content.segments : [];
    const inputs = hole?.kind === 'hole' ? listInputs(hole.inputs) : [];
    return inputs.some(({ kind }) => kind === 'secret') ? undefined : inputs[0]?.text;
  });
  return !bytes.includes(undefined) && bytes[0] !== bytes[1];
}

interface Unknown {
  readonly written: string;
  readonly inputs: Inputs;
}

function listUnknown(segments: readonly Segment[]): readonly Unknown[] {
  return segments.flatMap((segment) => {
    if (segment.kind === 'open')
      return segment.branches.flatMap((branch) => [branch, ...listUnknown(branch.segments)]);
    return segment.kind === 'hole' ? segment : [];
  });
}

/** The holes that read alike on both sides, but depend on something else. Those with one reason share a remark. */
function compareHoles(contents: Both<readonly Segment[]>, digests: Digests): readonly string[] {
  const holes = mapBoth(contents, (segments) =>
    groupedBy(listUnknown(segments), ({ written }) => written),
  );
  const reasons = [...holes.new].flatMap(([written, current]) => {
    const lists = mapBoth({ old: holes.old.get(written) ?? [], new: current }, (ofSide) =>
      ofSide.map(({ inputs }) => inputs),
    );
    const keys = mapBoth(lists, (ofSide) => new Set(ofSide.map(digests.ofInputs)));
    const differing = mapBoth(lists, (all, key) =>
      all.filter((inputs) => !keys[otherOf(key)].has(digests.ofInputs(inputs))),
    );
    return differing.old.length > 0 && differing.new.length > 0
      ? { written, reason: describeReason(differing) }
      : [];
  });
  return Array.from(
    groupedBy(reasons, ({ reason }) => reason),
    ([reason, alike]) =>
      `${listSome(alike.map(({ written }) => inBrackets(shorten(showCode(written, true), 60))))} may change, because ${reason}`,
  );
}

/** Without `mode`, a file keeps the one that it has, so only two known values make a certain change. */
function compareAttributes(
  writes: Both<FileWrite>,
  { digests, isSecretInName }: Tools,
): readonly Finding[] {
  return (['mode', 'owner', 'group'] as const).flatMap((key) => {
    const values = mapBoth(writes, ({ attributes }) => attributes.get(key) ?? []);
    if (digests.ofSegments(values.old) === digests.ofSegments(values.new)) return [];
    const { old, new: current } = mapBoth(
      values,
      (segments) => publishName(segments, isSecretInName) || 'not set',
    );
    const isSymbolic = key === 'mode' && !/^\d+$/.test(old + current);
    const isCertain = !isSymbolic && [values.old, values.new].every((value) => knownText(value));
    return remark(
      isCertain,
      old === current ? `${key} ${old} may change` : `${key} ${old} → ${current}`,
    );
  });
}

function compareConditions(writes: Both<FileWrite>, digests: Digests): readonly Finding[] {
  const texts = mapBoth(writes, ({ conditions }) =>
    conditions.map(({ written }) => showCondition(written)),
  );
  const inputs = mapBoth(writes, (write) => write.conditions.map((condition) => condition.inputs));
  const places = mapBoth(writes, (write) => write.inputs);
  const differ = (both: Both<Inputs>): boolean =>
    digests.ofInputs(both.old) !== digests.ofInputs(both.new);
  const explain = (both: Both<Inputs>): string => explainOnce(both, digests);
  const [before = 'in any case'] = describeConditions(texts.old);
  const isSame =
    digests.ofConditions(writes.old.conditions) === digests.ofConditions(writes.new.conditions);
  const isReworded = !isSame && texts.old.join('\n') !== texts.new.join('\n');
  return [
    ...(isReworded ? [`it was written ${before}`] : []),
    ...(!isReworded && !isSame ? [`its condition may change, because ${explain(inputs)}`] : []),
    ...(differ(places) ? [`its destination may change, because ${explain(places)}`] : []),
  ].map((text) => ({ ...remark(false, text), isOfWriting: true }));
}
