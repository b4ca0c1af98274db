/**
 * Formats the diffs of several inventories as a single text, JSON document or review comment. The
 * output lists the changed inventories and the files responsible, and includes each inventory's
 * diff.
 */
import { counted } from '../../../base/text/counted.js';
import { joinWithAnd } from '../../../base/text/some-names.js';
import { escapeControls } from '../../../base/text/terminal.js';
import { jsonObject, type JsonStyle } from '../../../inventory/model/json.js';
import type {
  ChangesForPrograms,
  InventoryEntry,
  Review,
  SeveralReviews,
  ShownRemainder,
  UncomparedFile,
} from '../review.js';
import {
  arrange,
  reviewOf,
  withClosingDoubts,
  withNews,
  type Body,
  type Layout,
  type NamedPart,
} from './arrange-reviews.js';
import {
  listClosingLines,
  listDoubtSections,
  listLeftOut,
  listUnreadSections,
  selectDoubts,
} from './doubt-lines.js';
import { sectionsOf } from './lines.js';
import {
  assumptionsField,
  listDiffFields,
  listField,
  listGateFields,
  listSharedFields,
  uncomparedJson,
} from './render-json.js';
import {
  closingMarkdown,
  maxMarkdownLength,
  quote,
  renderDiffMarkdown,
  sectionMarkdown,
  sharesOf,
} from './render-markdown.js';
import { renderDiffText, sectionText, type DiffPaint } from './render-text.js';
import { countOpen, summaryOf } from './summary.js';

type Entry = InventoryEntry<Review>;

/** Ends a review comment that lacks an inventory which the change affects, so that the action posts it. */
const incompleteMarker = '<!-- inventory-script: incomplete -->\n';

/** Marks a comment that has no difference but more to say, such as a file that is not compared. */
const noticeMarker = '<!-- inventory-script: notices -->\n';

const maxShownCauses = 3;
/**
 * The minimum length of a truncated diff in a review comment. With less room, the diff is omitted.
 */
const minDiffLength = 2000;

/** Formats the non-empty diffs, followed by one line per inventory and a total. */
export function renderSeveralText(
  reviews: SeveralReviews,
  paint: DiffPaint,
  layout: Layout,
): string {
  const { inventories, rest } = reviews;
  const { isUnfolded } = layout;
  const { shared, bodies } = arrange(inventories, layout);
  const diffs = [
    ...shared.map(
      ({ files, sections, entries }) =>
        [
          paint('title', escapeControls(`In ${joinWithAnd(files)}`)),
          ...sections.map((section) => sectionText(section, paint)),
          ...listClosingLines(entries),
        ].join('\n\n') + '\n',
    ),
    ...bodies.map(({ review, body }) => renderDiffText(review, paint, isUnfolded, body)),
  ];
  const lines = inventories.map((inventory) =>
    escapeControls(summaryLine(inventory, (name) => name)),
  );
  const files = listDoubtSections(rest, isUnfolded).map(
    (section) => `${sectionText(section, paint)}\n`,
  );
  const end = [totalOf(reviews), ...listClosingLines(withClosingDoubts(reviews))];
  return `${[...diffs, ...files, ...lines, ...end].join('\n')}\n`;
}

/** `{format, equal, inventories: [{file, status, causes, reason?, left_out?, diff?}]}`; `diff` as for one inventory. */
export function renderSeveralJson({
  inventories,
  rest,
  exitCode,
  gate,
}: SeveralReviews<ChangesForPrograms>): string {
  const style: JsonStyle = { unit: '  ', redact: true, markTemplates: false };
  const items = inventories.map((inventory) => {
    const { file, causes, outcome } = inventory;
    const review = reviewOf(inventory);
    const leftOut = review ? listLeftOut(review) : [];
    const fields = Object.entries({
      file,
      status: statusOf(inventory),
      causes,
      ...('reason' in outcome && outcome.reason !== undefined && { reason: outcome.reason }),
      ...(leftOut.length > 0 && { left_out: leftOut }),
    }).map(([key, value]) => [key, JSON.stringify(value)] as const);
    if (review)
      fields.push([
        'diff',
        jsonObject(listDiffFields(review, true), style, '').replaceAll('\n', '\n      '),
      ]);
    return jsonObject(fields, style, '    ');
  });
  const [main] = inventories.flatMap((inventory) =>
    inventory.isMain ? (reviewOf(inventory) ?? []) : [],
  );
  const fields = new Map([
    ...(main ? listDiffFields(main, true) : []),
    ['format', '1'],
    ['equal', String(exitCode === 0)],
    ...listGateFields(
      { gate, exitCode },
      inventories.flatMap((inventory) => reviewOf(inventory) ?? []),
    ),
    ...(inventories.some((inventory) => reviewOf(inventory)?.verdict.areHostsKnown === false)
      ? [['hosts_known', 'false'] as const]
      : []),
    assumptionsField([...inventories.flatMap((inventory) => reviewOf(inventory) ?? []), rest]),
    listField(
      'not_compared',
      listUncompared(inventories, rest).map((file) => uncomparedJson(file)),
    ),
    ...listSharedFields(rest),
    listField('inventories', items),
  ]);
  return `${jsonObject([...fields], style, '')}\n`;
}

/** One comment of at most `maxMarkdownLength` characters. `command` prints everything. */
export function renderSeveralMarkdown(
  reviews: SeveralReviews,
  command: string,
  layout: Layout,
): string {
  const { inventories, rest } = reviews;
  const { isUnfolded } = layout;
  const { shared: parts, bodies } = arrange(inventories, layout);
  const items = (['errors', 'not_compared', 'changed', 'equal'] as const)
    .flatMap((status) => inventories.filter((inventory) => statusOf(inventory) === status))
    .map((inventory) => `- ${summaryLine(inventory, quote)}\n`);
  const listed = leadingWithin(items, maxMarkdownLength / 3);
  const unlisted =
    listed.length < items.length ? `- … and ${items.length - listed.length} more\n` : '';
  const head = `**${totalOf(reviews)}**\n\n${listed.join('')}${unlisted}${sharedMarkdown(parts, command)}`;
  const note = (count: number): string =>
    `\n… and the changes of ${counted(count, 'more inventory', 'more inventories')}. To see all changes, run ${quote(command)}.\n`;
  const changed = withNews(inventories);
  const hasNotices = hasOpenParts(rest) || changed.some(({ verdict }) => verdict.exitCode === 0);
  const markers =
    (hasNotices ? noticeMarker : '') + (inventories.some(isIncomplete) ? incompleteMarker : '');
  const compared = inventories.flatMap((inventory) => reviewOf(inventory) ?? []);
  const shared = [...listDoubtSections(rest, isUnfolded), ...listUnreadSections(compared)].map(
    (section) => `\n${sectionMarkdown(section, maxMarkdownLength / 8).text}`,
  );
  const end =
    shared.join('') +
    closingMarkdown(withClosingDoubts(reviews)) +
    (markers === '' ? '' : `\n${markers}`);
  const room = maxMarkdownLength - head.length - note(inventories.length).length - end.length;
  const section = ({ review, body }: Body, limit: number): string =>
    `\n${renderDiffMarkdown(review, { limit, command, isUnfolded, isPart: true, body })}`;
  const fullTexts = bodies.map((body) => section(body, Infinity));
  const shares = sharesOf(
    fullTexts.map(({ length }) => length),
    room,
  );
  const texts = bodies.map((body, index) => {
    const [fullText = '', share] = [fullTexts[index], Math.max(shares[index] ?? 0, minDiffLength)];
    return fullText.length <= share ? fullText : section(body, share - 1);
  });
  const sections = leadingWithin(texts, room);
  return (
    head +
    sections.join('') +
    (sections.length < texts.length ? note(texts.length - sections.length) : '') +
    end
  );
}

/** The shared parts take at most a third of the comment. */
function sharedMarkdown(parts: readonly NamedPart[], command: string): string {
  const room = maxMarkdownLength / 3;
  const all = parts.flatMap(({ sections }) => sections);
  const shares = sharesOf(
    all.map((section) => sectionMarkdown(section, Infinity).text.length),
    room / 2,
  );
  const texts = parts.map(({ files, sections, entries }) => {
    const shown = sections.map((section) =>
      sectionMarkdown(section, shares[all.indexOf(section)] ?? 0),
    );
    const title = `\n**In ${joinWithAnd(files.map(quote))}**\n`;
    return title + shown.map(({ text }) => `\n${text}`).join('') + closingMarkdown(entries);
  });
  const kept = leadingWithin(texts, room);
  const note = `\n… and more shared changes. To see all changes, run ${quote(command)}.\n`;
  return kept.join('') + (kept.length < texts.length ? note : '');
}

/** Whether the change affects an inventory that was not compared, or a source that was left out. */
function isIncomplete(inventory: Entry): boolean {
  const { causes, isReached } = inventory;
  const review = inventory.outcome.status === 'compared' ? reviewOf(inventory) : undefined;
  if (review === undefined) return causes.length > 0 || isReached;
  return causes.some(({ file, role }) =>
    listLeftOut(review).some((source) => source.file === file || role === 'variables'),
  );
}

/** Whether a file or an edit that no inventory accounts for has a section. */
function hasOpenParts({ verdict }: ShownRemainder): boolean {
  return verdict.outcome !== 'equal';
}

/** Returns the longest prefix of `texts` whose total length is at most `maxLength`. */
function leadingWithin(texts: readonly string[], maxLength: number): readonly string[] {
  let length = 0;
  return texts.filter((text) => (length += text.length) <= maxLength);
}

type Status = 'unaffected' | 'errors' | 'not_compared' | 'equal' | 'changed';

function statusOf({ outcome }: InventoryEntry<ShownRemainder>): Status {
  if (outcome.status !== 'compared') return outcome.status;
  return outcome.result.verdict.exitCode === 0 ? 'equal' : 'changed';
}

/** The files that any inventory lists, and those that none is known to use, each once. */
function listUncompared(
  inventories: readonly InventoryEntry<ShownRemainder>[],
  rest: ShownRemainder,
): readonly UncomparedFile[] {
  const doubts = [...withNews(inventories), rest].flatMap((review) =>
    selectDoubts(review, 'uncompared-file'),
  );
  return [...new Map(doubts.map(({ uncompared }) => [uncompared.file, uncompared])).values()];
}

function summaryLine(inventory: Entry, mark: (name: string) => string): string {
  const { file, causes } = inventory;
  const review = reviewOf(inventory);
  const leftOut = review ? listLeftOut(review) : [];
  const causeNames = causes
    .slice(0, maxShownCauses)
    .map((cause) =>
      cause.file === file ? 'the file itself' : `${mark(cause.file)} (${cause.role})`,
    );
  const rest =
    causes.length > causeNames.length ? ` and ${causes.length - causeNames.length} more` : '';
  const without = leftOut.map((source) => `; ${mark(source.file)} is not compared`);
  const isPrivate = review !== undefined && selectDoubts(review, 'private-source').length > 0;
  const ofPrivate = isPrivate ? '; it is not in Git, so its own changes are not compared' : '';
  return `${mark(file)}: ${resultText(inventory, mark)}${without.join('')}${ofPrivate}${causeNames.length === 0 ? '' : `; affected by ${causeNames.join(', ')}${rest}`}`;
}

function resultText({ outcome }: Entry, mark: (text: string) => string): string {
  if (outcome.status === 'unaffected') return 'not affected';
  if (outcome.result?.verdict.areHostsKnown === false)
    return summaryOf(outcome.result, sectionsOf(outcome.result));
  if (outcome.status !== 'compared')
    return outcome.reason === undefined
      ? 'has errors, not compared'
      : `not compared: ${mark(outcome.reason.replaceAll('`', ''))}`;
  const { names, hosts } = outcome.result;
  if (!names.old.exists) return `added with ${counted(hosts.new, 'host')}`;
  if (!names.new.exists) return `removed with ${counted(hosts.old, 'host')}`;
  return summaryOf(outcome.result, sectionsOf(outcome.result));
}

/** Whether the change reaches an inventory without differences, and not all of its effect is known. */
function mayChange(inventory: Entry): boolean {
  const verdict = reviewOf(inventory)?.verdict;
  if (verdict === undefined) return false;
  const isAffected =
    inventory.causes.length > 0 || inventory.isReached || verdict.outcome !== 'equal';
  return isAffected && !verdict.isExhaustive;
}

function totalOf({ inventories, rest }: SeveralReviews): string {
  const count = (status: Status): number =>
    inventories.filter((inventory) => statusOf(inventory) === status).length;
  const others = inventories.filter((inventory) =>
    ['equal', 'unaffected'].includes(statusOf(inventory)),
  );
  // A file that no inventory is known to use may be meant for any of them.
  const open = (hasOpenParts(rest) ? others : others.filter(mayChange)).length;
  const unchanged = others.length - open;
  const withStandIns = inventories.filter(
    (inventory) => statusOf(inventory) === 'errors' && reviewOf(inventory),
  ).length;
  const counts = [
    `${count('changed')} changed`,
    ...(open === 0 ? [] : [`${open} may change`]),
    ...(open > 0 && unchanged === 0 ? [] : [`${unchanged} unchanged`]),
    ...(withStandIns === 0 ? [] : [`${withStandIns} without hosts`]),
    ...(count('errors') === withStandIns ? [] : [`${count('errors') - withStandIns} with errors`]),
    ...(count('not_compared') === 0 ? [] : [`${count('not_compared')} not compared`]),
  ];
  const total = `${counted(inventories.length, 'inventory', 'inventories')}: ${counts.join(', ')}`;
  return [total, ...countOpen(rest, [...withNews(inventories), rest])].join('; ');
}
