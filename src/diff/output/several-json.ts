/** Formats the reviews of several inventories as one JSON document. */
import { jsonObject, type JsonStyle } from '../../inventory/model/json.js';
import type {
  ChangesForPrograms,
  InventoryEntry,
  SeveralReviews,
  ShownRemainder,
  UncomparedFile,
} from '../model/review.js';
import { reviewOf, statusOf } from './inventories.js';
import { selectDoubts } from './pool.js';
import {
  assumptionsField,
  listDiffFields,
  listField,
  listGateFields,
  listLeftOut,
  listSharedFields,
  uncomparedJson,
} from './render-json.js';

/** `{format, equal, inventories: [{file, status, causes, reason?, left_out?, diff?}]}`; `diff` as for one inventory. */
export function renderSeveralJson({
  inventories,
  rest,
  exitCode,
  gate,
  failOn,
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
      { gate, failOn, exitCode },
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

/** The files that any inventory lists, and those that none is known to use, each once. */
function listUncompared(
  inventories: readonly InventoryEntry<ShownRemainder>[],
  rest: ShownRemainder,
): readonly UncomparedFile[] {
  const reviews = inventories.flatMap((inventory) => reviewOf(inventory) ?? []);
  const withNews = (['different', 'noteworthy'] as const).flatMap((outcome) =>
    reviews.filter(({ verdict }) => verdict.outcome === outcome),
  );
  const doubts = [...withNews, rest].flatMap((review) => selectDoubts(review, 'uncompared-file'));
  return [...new Map(doubts.map(({ uncompared }) => [uncompared.file, uncompared])).values()];
}
