/** What the text of `tasks` says about each task, before it is laid out for a terminal or a pipe. Whatever it leaves out is marked. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { describeConditions, joinConditions } from '../render/describe-conditions.js';
import { mayFailLead, type ListedTask, type TaskStatus } from './describe-entry.js';
import type { ListedPlay } from './list-tasks.js';
import { shownText, subjectKeys, type Shown } from './show-arguments.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { limitLines } from '../../analysis/playbooks/first-few.js';

/** The items of one task that have the same status. */
type Items = readonly [ListedTask, ...ListedTask[]];

export interface Row extends RowArguments {
  /** The first item. It gives the name, the place and the status. */
  readonly task: ListedTask;
  readonly itemCount: number;
  /** The open condition. It is empty if there is none, or if a row above has it for this one too. */
  readonly condition: string;
  /** Why it fails or is skipped. */
  readonly reasons: readonly string[];
  /** Where it is delegated to, and what it notifies. */
  readonly details: readonly string[];
}

/** Each argument is a text such as `state=absent`. Nothing in it is cut yet. */
interface RowArguments {
  /** The arguments that all items have. */
  readonly shared: readonly string[];
  /** The other arguments of each item. Items that read alike are listed once. */
  readonly varying: readonly (readonly string[])[];
  /** The mark for the items of a long loop that `varying` lacks; empty if it has all. */
  readonly more: string;
}

export const signs: Readonly<Record<TaskStatus, string>> = {
  runs: ' ',
  may_run: '?',
  skipped: '-',
  fails: 'x',
  unknown: '!',
};

const maxItems = 20;
const maxReasons = 3;
const maxArgumentLength = 200;
const maxConditionLength = 300;

export function listRows(play: ListedPlay, isVerbose: boolean): readonly Row[] {
  const groups = play.tasks
    .flatMap((items) => [...groupedBy(items, ({ status }) => status).values()])
    .filter(([{ status }]) => isVerbose || status !== 'skipped');
  const conditions = groups.map((items) => describeOpen(items, play));
  return groups.map((items, index) => ({
    task: items[0],
    itemCount: items.length,
    ...splitArguments(items, isVerbose ? Infinity : maxItems),
    condition: conditionAt(conditions, index),
    reasons: listReasons(items),
    details: listDetails(items),
  }));
}

/** Whether the task fails, or would if it ran. Its arguments are then never cut, since one of them may be the cause. */
export function mayFail({ task, reasons }: Row): boolean {
  return task.status !== 'skipped' && reasons.length > 0;
}

export function fitArgument(row: Row, text: string): string {
  return mayFail(row) ? text : shorten(text, maxArgumentLength);
}

/** The module without its collection. */
export function shortModule({ module }: ListedTask): string {
  return module?.replace(/^\w+\.\w+\./, '') ?? '';
}

/** What could not be read, for a row with the status `unknown`. */
export function describeUnknown({ task, itemCount }: Row): string {
  return `${task.reason ?? ''}${itemCount > 1 ? `, and ${itemCount - 1} more` : ''}`;
}

function describeOpen(items: Items, play: ListedPlay): string {
  const ofItems = items
    .map(({ conditions }) =>
      [...new Set(conditions)].filter((text) => !play.conditions.includes(text)),
    )
    .filter((conditions) => conditions.length > 0);
  const fails = items.some(({ reason }) => reason !== null);
  return describeConditions(
    ofItems.length === 0 ? [] : joinConditions(ofItems),
    fails ? Infinity : maxConditionLength,
  ).join('');
}

/** Tasks in a row that have the same condition show it once. */
function conditionAt(conditions: readonly string[], index: number): string {
  const condition = conditions[index] ?? '';
  if (condition === '' || condition === conditions[index - 1]) return '';
  let count = 0;
  while (conditions[index + count + 1] === condition) count++;
  if (count === 0) return condition;
  return `${condition}  (also the next ${count === 1 ? 'task' : `${count} tasks`})`;
}

function splitArguments(items: Items, limit: number): RowArguments {
  const rank = (key: string): number =>
    subjectKeys.includes(key) ? subjectKeys.indexOf(key) : subjectKeys.length;
  const lists = items.map(({ args }) =>
    Object.entries(args)
      .sort(([left], [right]) => rank(left) - rank(right))
      .map(describeArgument),
  );
  const counts = groupedBy(lists.flat(), (text) => text);
  const isShared = (text: string): boolean => counts.get(text)?.length === lists.length;
  const shared = (lists[0] ?? []).filter(isShared);
  if (shared.length > 0 && shared.every((text) => text.endsWith('⟦no_log⟧')))
    return { shared: ['⟦no_log⟧'], varying: [], more: '' };
  const rests = lists.map((list) => list.filter((text) => !isShared(text)));
  const distinct = firstOfEach(rests, (rest) => rest.join('\n')).map((rest) =>
    rest.length === 0 ? ['(nothing more)'] : rest,
  );
  const varying = distinct.length === 1 ? [] : distinct.slice(0, limit);
  const omitted = distinct.length - limit;
  return {
    shared,
    varying,
    more: omitted > 0 ? `… and ${counted(omitted, 'more item')} (-v lists all)` : '',
  };
}

function describeArgument([key, value]: readonly [string, Shown]): string {
  const text =
    key === 'mode' && typeof value === 'number' ? `0${value.toString(8)}` : shownText(value);
  return key === '_raw_params' ? text : `${key}=${text}`;
}

const reasonLeads: Readonly<Partial<Record<TaskStatus, string>>> = {
  skipped: 'skipped: ',
  runs: '',
  fails: 'fails: ',
  may_run: 'fails if it runs: ',
};

function listReasons(items: Items): readonly string[] {
  const lead = reasonLeads[items[0].status];
  if (lead === undefined) return [];
  const reasons = [...new Set(items.flatMap(describeReason))].map(
    (reason) => (reason.startsWith(mayFailLead) ? '' : lead) + reason,
  );
  return limitLines(reasons, maxReasons, (rest) => `… and ${counted(rest, 'more reason')}`);
}

/** The expression that fails is quoted, unless it is only the name that the reason starts with. */
function describeReason({ reason, failingCode }: ListedTask): readonly string[] {
  if (reason === null) return [];
  const code = failingCode?.replace(/^\{\{([^{}]*)\}\}$/, '$1').trim();
  const needsCode =
    code !== undefined && !reason.startsWith(`\`${code}\``) && !reason.startsWith('in `');
  return [needsCode ? `in \`${code}\`, ${reason}` : reason];
}

function listDetails(items: Items): readonly string[] {
  const notified = new Set(items.flatMap(({ notifies }) => notifies.map((name) => `"${name}"`)));
  const targets = new Set(
    items.flatMap(({ keywords: { delegate_to: target } }) => (target ? shownText(target) : [])),
  );
  return [
    ...(targets.size === 0 ? [] : [`delegated to ${shorten([...targets].join(', '), 100)}`]),
    ...(notified.size === 0 ? [] : [`notifies ${[...notified].join(', ')}`]),
  ];
}
