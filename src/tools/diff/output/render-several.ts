/**
 * Formats the diffs of several inventories as a single text, JSON document or review comment. The
 * output lists the changed inventories and the files responsible, and includes each inventory's
 * diff.
 */
import { jsonList, jsonObject, type JsonStyle } from '../../../inventory/model/json.js';
import { counted } from '../../../base/text/counted.js';
import { escapeControls } from '../../../base/text/terminal.js';
import { listClosingLines, listFileSections } from './account-lines.js';
import type { Rest } from '../account/other-files.js';
import { sectionsOf } from './lines.js';
import { hasNews, mayChangeMore, summaryOf } from './summary.js';
import { hasDifferences, type Diff, type UncomparedFile } from '../model.js';
import { createAllowance } from '../derived/allowance.js';
import { listDiffFields, otherFilesJson, renderDiffJson, uncomparedJson } from './render-json.js';
import {
  closingMarkdown,
  listUnreadSections,
  maxMarkdownLength,
  quote,
  renderDiffMarkdown,
  sectionMarkdown,
  sharesOf,
} from './render-markdown.js';
import { renderDiffText, sectionText, type DiffPaint, type SideNames } from './render-text.js';

export interface InventoryDiff {
  /** The display name of the inventory. */
  readonly file: string;
  /** The changed files that the inventory depends on, with their roles. */
  readonly causes: readonly { readonly file: string; readonly role: string }[];
  /** True if a changed file reaches it only through its plays, or through a variable that names the file. */
  readonly isReached: boolean;
  /** Undefined if the change cannot affect it. */
  readonly result: Compared | NotCompared | undefined;
  /** The sources without which it was compared. */
  readonly leftOut: readonly LeftOut[];
  /** True if JSON has the fields of its diff at the top level too. */
  readonly isMain: boolean;
}

export interface LeftOut {
  readonly file: string;
  readonly reason: string;
}

export interface NotCompared {
  /** Why it cannot be read; undefined if a side has errors. */
  readonly reason: string | undefined;
  /** True if the command fails because of that. */
  readonly isFailure: boolean;
}

/** Ends a review comment that lacks an inventory which the change affects, so that the action posts it. */
const incompleteMarker = '<!-- inventory-script: incomplete -->\n';

/** Marks a comment that has no difference but more to say, such as a file that is not compared. */
const noticeMarker = '<!-- inventory-script: notices -->\n';

export interface Compared {
  readonly diff: Diff;
  readonly names: SideNames;
  /** The warnings on what could not be read. */
  readonly unread: readonly string[];
  /** The hosts of the new side. */
  readonly hosts: readonly string[];
}

const maxShownCauses = 3;
/**
 * The minimum length of a truncated diff in a review comment. With less room, the diff is omitted.
 */
const minDiffLength = 2000;

/** Formats the non-empty diffs, followed by one line per inventory and a total. */
export function renderSeveralText(
  inventories: readonly InventoryDiff[],
  rest: Rest,
  paint: DiffPaint,
): string {
  const diffs = withNews(inventories).map(({ diff, names }) => renderDiffText(diff, names, paint));
  const lines = inventories.map((inventory) =>
    escapeControls(summaryLine(inventory, (name) => name)),
  );
  const files = listFileSections(rest).map((section) => `${sectionText(section, paint)}\n`);
  const end = [totalOf(inventories, rest), ...listClosingLines(rest)];
  return `${[...diffs, ...files, ...lines, ...end].join('\n')}\n`;
}

/** `{format, equal, inventories: [{file, status, causes, reason?, left_out?, diff?}]}`; `diff` as for one inventory. */
export function renderSeveralJson(inventories: readonly InventoryDiff[], rest: Rest): string {
  const style: JsonStyle = { unit: '  ', redact: true, markTemplates: false };
  const allowance = createAllowance();
  const items = inventories.map((inventory) => {
    const { file, causes, result, leftOut } = inventory;
    const fields = Object.entries({
      file,
      status: statusOf(inventory),
      causes,
      ...(result && 'reason' in result && result.reason !== undefined && { reason: result.reason }),
      ...(leftOut.length > 0 && { left_out: leftOut }),
    }).map(([key, value]) => [key, JSON.stringify(value)] as const);
    if (isCompared(result))
      fields.push([
        'diff',
        renderDiffJson(result.diff, result.names, allowance).trimEnd().replaceAll('\n', '\n      '),
      ]);
    return jsonObject(fields, style, '    ');
  });
  const main = inventories.find(({ isMain }) => isMain)?.result;
  const fields = {
    ...(isCompared(main) && Object.fromEntries(listDiffFields(main.diff, main.names))),
    format: '1',
    equal: String(exitCodeOf(inventories, rest) === 0),
    not_compared: jsonList(
      listUncompared(inventories, rest).map((file) => uncomparedJson(file)),
      style,
      '  ',
    ),
    other_files: otherFilesJson(rest.otherFiles),
    inventories: jsonList(items, style, '  '),
  };
  return `${jsonObject(Object.entries(fields), style, '')}\n`;
}

/** One comment of at most `maxMarkdownLength` characters. `command` prints everything. */
export function renderSeveralMarkdown(
  inventories: readonly InventoryDiff[],
  rest: Rest,
  command: string,
): string {
  const items = (['errors', 'not_compared', 'changed', 'equal'] as const)
    .flatMap((status) => inventories.filter((inventory) => statusOf(inventory) === status))
    .map((inventory) => `- ${summaryLine(inventory, quote)}\n`);
  const listed = leadingWithin(items, maxMarkdownLength / 3);
  const unlisted =
    listed.length < items.length ? `- … and ${items.length - listed.length} more\n` : '';
  const head = `**${totalOf(inventories, rest)}**\n\n${listed.join('')}${unlisted}`;
  const note = (count: number): string =>
    `\n… and the changes of ${counted(count, 'more inventory', 'more inventories')}. To see all changes, run ${quote(command)}.\n`;
  const changed = withNews(inventories);
  const isIncomplete = inventories.some(({ result, causes, leftOut, isReached }) =>
    isCompared(result)
      ? causes.some(({ file, role }) =>
          leftOut.some((source) => source.file === file || role === 'variables'),
        )
      : causes.length > 0 || isReached,
  );
  const hasNotices =
    rest.notCompared.length > 0 || changed.some(({ diff }) => !hasDifferences(diff));
  const markers = (hasNotices ? noticeMarker : '') + (isIncomplete ? incompleteMarker : '');
  const unread = inventories.flatMap(({ result }) => (isCompared(result) ? result.unread : []));
  const shared = [...listFileSections(rest), ...listUnreadSections([...new Set(unread)])].map(
    (section) => `\n${sectionMarkdown(section, maxMarkdownLength / 8).text}`,
  );
  const end = shared.join('') + closingMarkdown(rest) + (markers === '' ? '' : `\n${markers}`);
  const room = maxMarkdownLength - head.length - note(inventories.length).length - end.length;
  const section = ({ diff, names }: Compared, limit: number): string =>
    `\n${renderDiffMarkdown(diff, names, { limit, command })}`;
  const fullTexts = changed.map((compared) => section(compared, Infinity));
  const shares = sharesOf(
    fullTexts.map(({ length }) => length),
    room,
  );
  const texts = changed.map((compared, index) => {
    const [fullText = '', share] = [fullTexts[index], Math.max(shares[index] ?? 0, minDiffLength)];
    return fullText.length <= share ? fullText : section(compared, share - 1);
  });
  const sections = leadingWithin(texts, room);
  return (
    head +
    sections.join('') +
    (sections.length < texts.length ? note(texts.length - sections.length) : '') +
    end
  );
}

/** 2 if an inventory that has to be read cannot be compared, otherwise 1 if one has changes, or with `--tasks` may have. */
export function exitCodeOf(inventories: readonly InventoryDiff[], rest: Rest): 0 | 1 | 2 {
  if (inventories.some((inventory) => statusOf(inventory) === 'errors')) return 2;
  const isUnknown = (one: InventoryDiff): boolean =>
    statusOf(one) === 'not_compared' && (one.causes.length > 0 || one.isReached);
  if (rest.tasks && (rest.notCompared.length > 0 || inventories.some(isUnknown))) return 1;
  return inventories.some((inventory) => statusOf(inventory) === 'changed') ? 1 : 0;
}

/** Returns the longest prefix of `texts` whose total length is at most `maxLength`. */
function leadingWithin(texts: readonly string[], maxLength: number): readonly string[] {
  let length = 0;
  return texts.filter((text) => (length += text.length) <= maxLength);
}

function isCompared(result: InventoryDiff['result']): result is Compared {
  return result !== undefined && 'diff' in result;
}

type Status = 'unaffected' | 'errors' | 'not_compared' | 'equal' | 'changed';

function statusOf({ result }: InventoryDiff): Status {
  if (result === undefined) return 'unaffected';
  if (!isCompared(result)) return result.isFailure ? 'errors' : 'not_compared';
  return hasDifferences(result.diff) ? 'changed' : 'equal';
}

/** Those with differences come first, so that the others cannot take their room. */
function withNews(inventories: readonly InventoryDiff[]): readonly Compared[] {
  const all = inventories.flatMap(({ result }) =>
    isCompared(result) && hasNews(result.diff) ? [result] : [],
  );
  return [...new Set([...all.filter(({ diff }) => hasDifferences(diff)), ...all])];
}

/** The files that any inventory lists, and those that none is known to use, each once. */
function listUncompared(
  inventories: readonly InventoryDiff[],
  rest: Rest,
): readonly UncomparedFile[] {
  const files = withNews(inventories).flatMap(({ diff }) => diff.notCompared ?? []);
  return [...new Map([...files, ...rest.notCompared].map((each) => [each.file, each])).values()];
}

function summaryLine(
  { file, causes, result, leftOut }: InventoryDiff,
  mark: (name: string) => string,
): string {
  const causeNames = causes
    .slice(0, maxShownCauses)
    .map((cause) =>
      cause.file === file ? 'the file itself' : `${mark(cause.file)} (${cause.role})`,
    );
  const rest =
    causes.length > causeNames.length ? ` and ${causes.length - causeNames.length} more` : '';
  const without = leftOut.map((source) => `; ${mark(source.file)} is not compared`);
  return `${mark(file)}: ${resultText(result, mark)}${without.join('')}${causeNames.length === 0 ? '' : `; affected by ${causeNames.join(', ')}${rest}`}`;
}

function resultText(result: InventoryDiff['result'], mark: (text: string) => string): string {
  if (result === undefined) return 'not affected';
  if (!isCompared(result))
    return result.reason === undefined
      ? 'has errors, not compared'
      : `not compared: ${mark(result.reason.replaceAll('`', ''))}`;
  const { diff, names } = result;
  if (!names.old.exists) return `added with ${counted(diff.hosts.new, 'host')}`;
  if (!names.new.exists) return `removed with ${counted(diff.hosts.old, 'host')}`;
  return summaryOf(diff, sectionsOf(diff));
}

/** Whether the change reaches an inventory without differences, and not all of its effect is known. */
function mayChange({ result, causes, isReached, leftOut }: InventoryDiff): boolean {
  if (!isCompared(result)) return false;
  const isAffected = causes.length > 0 || isReached || hasNews(result.diff);
  return isAffected && (mayChangeMore(result.diff) || leftOut.length > 0);
}

function totalOf(inventories: readonly InventoryDiff[], rest: Rest): string {
  const count = (status: Status): number =>
    inventories.filter((inventory) => statusOf(inventory) === status).length;
  const others = inventories.filter((inventory) =>
    ['equal', 'unaffected'].includes(statusOf(inventory)),
  );
  // A file that no inventory is known to use may be meant for any of them.
  const open = (rest.notCompared.length > 0 ? others : others.filter(mayChange)).length;
  const unchanged = others.length - open;
  const counts = [
    `${count('changed')} changed`,
    ...(open === 0 ? [] : [`${open} may change`]),
    ...(open > 0 && unchanged === 0 ? [] : [`${unchanged} unchanged`]),
    ...(count('errors') === 0 ? [] : [`${count('errors')} with errors`]),
    ...(count('not_compared') === 0 ? [] : [`${count('not_compared')} not compared`]),
  ];
  const { length } = listUncompared(inventories, rest);
  const files = length === 0 ? '' : `; ${counted(length, 'changed file')} not compared`;
  return `${counted(inventories.length, 'inventory', 'inventories')}: ${counts.join(', ')}${files}`;
}
