/** Prints the result of a value's templates, and the variables that they read, as text or JSON. */
import { toPublicCause } from '../../analysis/templates/causes.js';
import { withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';
import { isOldCoreNote, type ResultNote } from '../../analysis/templates/notes.js';
import type { Read } from '../../analysis/templates/reads.js';
import { passwordHelp } from '../../inventory/vars-files/read-vars-file.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { pathText } from '../../base/text/path-text.js';
import { shorten } from '../../base/text/shorten.js';
import {
  dataOf,
  nodeText,
  originText,
  rawJson,
  locationText,
  locationData,
  type BriefResult,
  type LeafAddition,
  rowText,
  nodeJson,
} from './explain-text.js';
import { describePlay } from '../../analysis/playbooks/model.js';
import type { EvaluationJson, PlayJson, TemplateReadJson } from './explain-json.js';
import type {
  ExplainedRead,
  ExplainedResult,
  TaskResult,
} from '../../analysis/answers/explain-templates.js';
import type { PlayPlace } from '../../analysis/answer-model/model.js';

/** A template may read a variable of thousands of hosts. JSON lists them all. */
const maxOtherHosts = 10;
const maxValueLength = 120;

/**
 * Words the results of each leaf's templates. A leaf has several if the named plays disagree.
 * The note about an old version of ansible-core is printed once, below the first result that it concerns.
 */
export function describeLeaves<Leaf>(
  results: ReadonlyMap<Leaf, readonly TaskResult[]>,
): ReadonlyMap<Leaf, LeafAddition> {
  const additions = new Map<Leaf, LeafAddition>();
  let isNoted = false;
  for (const [leaf, ofPlays] of results) {
    const lines = ofPlays.flatMap(resultLines);
    const note = ofPlays.flatMap(({ notes }) => notes).find(isOldCoreNote);
    if (note !== undefined && !isNoted) {
      lines.push(rowText('note', note.text));
      isNoted = true;
    }
    const evaluations = ofPlays.map((result) => ({
      play: result.place ? playData(result.place) : null,
      ...resultData(result),
    }));
    additions.set(leaf, {
      lines,
      data: { evaluations },
      results: ofPlays.map((result) => ({ ...toBrief(result), place: result.place })),
    });
  }
  return additions;
}

export function toBrief(result: ExplainedResult): BriefResult {
  const describe = (explained: ExplainedRead): readonly [string, string] => {
    const { read, result: own, origins } = explained;
    if (read.kind !== 'variable') return [`${nameOf(explained)} ${describeRead(explained)}`, ''];
    const value = own ? resultText(own) : nodeText(read.node, true);
    return [`${nameOf(explained)} = ${value}`, origins.map(locationText).join(' and ')];
  };
  const { obstacles, reads = [] } = result;
  // The advice would be cut off with the end of a long line, and repeated for each value of a map.
  const text = resultText(result).replaceAll(`; ${passwordHelp}`, '');
  const advice = { kind: 'run-time', text: `to evaluate it, ${passwordHelp}` } as const;
  const notes = text === resultText(result) ? result.notes : [advice, ...result.notes];
  return {
    text,
    value: result.value,
    isKnown: obstacles.length === 0,
    notes,
    reads: reads.map(describe),
  };
}

export function playData({ play }: Pick<PlayPlace, 'play'>): PlayJson {
  return { name: play.name ?? null, place: locationData(play.node) };
}

function resultLines(result: TaskResult): readonly string[] {
  const { place, reads = [], notes } = result;
  const basis =
    place === undefined ? "with the inventory's values" : `in ${describePlay(place.play)}`;
  const head = rowText('evaluated', resultText(result), basis);
  // What plays could not read is listed below the explanation.
  const remarks = notes.flatMap(({ kind, text }) =>
    kind === 'gap' || kind === 'old-core' ? [] : text,
  );
  if (place === undefined && lacksPlayVariable(reads, notes))
    remarks.push('add --playbook FILE to evaluate it with the values of a play');
  return [head, ...readLines(reads, '    '), ...remarks.map((note) => rowText('note', note))];
}

/** Whether a play or role sets a variable that is read, at any depth, and is not defined. */
function lacksPlayVariable(reads: readonly ExplainedRead[], notes: readonly ResultNote[]): boolean {
  return reads.some(({ read, host, result }) => {
    if (host !== undefined) return false;
    return read.kind === 'missing'
      ? notes.some((note) => note.kind === 'setter' && note.subject === String(read.path[0]))
      : lacksPlayVariable(result?.reads ?? [], notes);
  });
}

export function resultText({ value }: ExplainedResult): string {
  return value === undefined ? '(omitted)' : nodeText(withoutUnsafeMarks(value), true);
}

function readLines(reads: readonly ExplainedRead[], indent: string): readonly string[] {
  let others = 0;
  const shown = reads.filter(({ host }) => host === undefined || ++others <= maxOtherHosts);
  const lines = shown.flatMap((explained) => {
    const { result } = explained;
    const head = `${indent}${nameOf(explained)} ${describeRead(explained)}`;
    if (result === undefined) return [head];
    const isRepeated = result.reads === undefined;
    return [
      head,
      `${indent}  evaluated  ${shorten(resultText(result), maxValueLength)}${isRepeated ? '  (not explained again)' : ''}`,
      ...readLines(result.reads ?? [], `${indent}  `),
    ];
  });
  const rest = reads.length - shown.length;
  return rest === 0 ? lines : [...lines, `${indent}and ${rest} more from hostvars`];
}

function nameOf({ host, read }: ExplainedRead): string {
  return pathText(host === undefined ? read.path : ['hostvars', host, ...read.path]);
}

function describeRead({ read, origins }: ExplainedRead): string {
  switch (read.kind) {
    case 'variable':
      return `= ${shorten(nodeText(read.node, true), maxValueLength)}  ${originText(origins)}`.trimEnd();
    case 'magic':
      return `= ${shorten(magicJson(read.value), maxValueLength)}  set by Ansible`;
    case 'whole':
      return 'is set by Ansible';
    case 'missing':
      return read.obstacle?.message.replace(/^`.*?` /, '') ?? 'is not defined';
  }
}

function magicJson(value: string | readonly string[]): string {
  return typeof value === 'string'
    ? JSON.stringify(value)
    : `[${value.map((item) => JSON.stringify(item)).join(', ')}]`;
}

export function resultData({ value, obstacles, notes, reads }: ExplainedResult): EvaluationJson {
  const isWhole = value !== undefined && value.kind !== 'unknown';
  return {
    status: statusOf(value, obstacles.length > 0),
    value: isWhole ? nodeJson(withoutUnsafeMarks(value)) : undefined,
    ...(obstacles.length > 0 && {
      obstacles: obstacles.map(({ kind, message }) => ({ kind: toPublicCause(kind), message })),
    }),
    notes: notes.map(({ text }) => text),
    reads: reads?.map(readData),
  };
}

function statusOf(
  value: ExplainedResult['value'],
  hasObstacles: boolean,
): EvaluationJson['status'] {
  if (value === undefined) return 'omitted';
  if (hasObstacles) return 'unknown';
  return isSensitive(value) ? 'secret' : 'known';
}

function readData({ read, host, origins, result }: ExplainedRead): TemplateReadJson {
  return {
    path: pathText(read.path),
    host,
    ...valueData(read),
    ...(origins.length > 0 && { winners: origins.map((origin) => dataOf(origin)) }),
    evaluation: result && resultData(result),
  };
}

function valueData(read: Read): Pick<TemplateReadJson, 'kind' | 'value'> {
  switch (read.kind) {
    case 'variable':
      return { kind: 'variable', value: nodeJson(read.node) };
    case 'magic':
      return { kind: 'ansible', value: rawJson(magicJson(read.value)) };
    case 'whole':
      return { kind: 'ansible' };
    case 'missing':
      return { kind: toPublicCause(read.obstacle?.kind ?? 'undefined') };
  }
}
