/**
 * Formats a diff as JSON, as documented in `docs/json.md`. Numbers keep all digits. Secrets are `"<redacted>"` and
 * marked with `redacted`. Each list of hosts is written once, and changes refer to it by index.
 */
import { jsonList, jsonObject, type JsonStyle } from '../../../inventory/model/json.js';
import { positionAt, formatLocation } from '../../../base/source/position.js';
import type { Span } from '../../../base/source/source.js';
import { originData } from '../../query/explain/explain-text.js';
import { listAssumptions } from './account-lines.js';
import { createAllowance } from '../derived/allowance.js';
import { derivedJson } from './derived-json.js';
import { hostSets } from './host-groups.js';
import { listFileFields } from './file-sections.js';
import {
  hasDifferences,
  listPossibleHosts,
  type Aspect,
  type Cause,
  type Change,
  type Diff,
  type OtherFile,
  type UncomparedFile,
  type SideName,
} from '../model.js';
import type { SideNames } from './render-text.js';
import { isCertain } from './task-sections.js';
import type { TaskNotice } from '../task-changes.js';

const style: JsonStyle = { unit: '  ', redact: true, markTemplates: false };
type Pairs = readonly (readonly [string, string])[];

/** The JSON text with a final newline. Diffs in one document share their `allowance`. */
export function renderDiffJson(
  diff: Diff,
  names: SideNames,
  allowance = createAllowance(),
  leftOut: readonly object[] = [],
): string {
  const unread = leftOut.length === 0 ? [] : [['left_out', JSON.stringify(leftOut)] as const];
  return `${jsonObject([...listDiffFields(diff, names, allowance), ...unread], style, '')}\n`;
}

/** The fields of the document, each with its JSON. */
export function listDiffFields(
  diff: Diff,
  { old, new: current }: SideNames,
  allowance = createAllowance(),
): Pairs {
  const { changes, hosts, notices = [], notCompared, otherFiles, ownLookups = [] } = diff;
  const setOf = hostSets();
  const sets: (readonly string[])[] = [];
  const numberOf = (names: readonly string[]): number => {
    const number = setOf(names);
    sets[number] ??= names;
    return number;
  };
  // The sets of the changes themselves keep their numbers, whatever their templates add.
  for (const change of changes) if (change.hosts !== undefined) numberOf(change.hosts);
  const texts = changes.map((change) => changeJson(change, numberOf, allowance));
  const noticeTexts = [
    ...notices.map((notice) => changeJson(notice, numberOf, allowance)),
    ...(diff.taskNotices ?? []).map(taskNoticeJson),
  ];
  const fileTexts = notCompared?.map((file) => uncomparedJson(file, numberOf));
  const onHosts = [...listFileFields(diff, numberOf), ...listTaskFields(diff, numberOf)].map(
    ([key, items]) =>
      [
        key,
        jsonList(
          items.map((item) => JSON.stringify(item)),
          style,
          '  ',
        ),
      ] as const,
  );
  return [
    ['format', '1'],
    ['equal', String(!hasDifferences(diff))],
    ['old', sideJson(old)],
    ['new', sideJson(current)],
    [
      'hosts',
      object([
        ['old', String(hosts.old)],
        ['new', String(hosts.new)],
        ['touched', String(hosts.touched)],
      ]),
    ],
    ['changes', jsonList(texts, style, '  ')],
    ...(noticeTexts.length === 0 ? [] : [['notices', jsonList(noticeTexts, style, '  ')] as const]),
    ...onHosts,
    ...optional('not_compared', fileTexts, (items) => jsonList(items, style, '  ')),
    ...optional('other_files', otherFiles, otherFilesJson),
    ...(ownLookups.length === 0 ? [] : [['own_lookups', JSON.stringify(ownLookups)] as const]),
    [
      'host_sets',
      jsonList(
        sets.map((names) => JSON.stringify(names)),
        style,
        '  ',
      ),
    ],
  ];
}

function taskNoticeJson({ name, span, reason }: TaskNotice): string {
  return JSON.stringify({
    subject: 'task',
    action: 'changed',
    name,
    task: formatLocation(span),
    reason,
  });
}

function listTaskFields(
  diff: Diff,
  numberOf: (hosts: readonly string[]) => number,
): readonly (readonly [string, readonly unknown[]])[] {
  const tasks = diff.tasks?.map((change) => {
    const {
      status,
      module,
      name = null,
      role,
      span,
      playbooks,
      hosts,
      standIn,
      conditions,
      onlyWith,
      notifies,
      reason,
      readers,
      lines,
    } = change;
    return {
      status: status.replaceAll(' ', '_'),
      certain: isCertain(change),
      module,
      name,
      role,
      task: formatLocation(span),
      playbooks,
      host_count: hosts.length,
      host_set: numberOf(hosts),
      stand_in: standIn,
      conditions,
      only_with_tags: onlyWith,
      notifies,
      reason,
      readers,
      lines: lines.map(({ sign, text }) => (sign === ' ' ? text : sign + text)),
    };
  });
  return tasks
    ? [
        ['tasks', tasks],
        ['assumptions', listAssumptions(diff, String)],
      ]
    : [];
}

/** Without `numberOf`, the hosts are left out. */
export function uncomparedJson(
  { file, action, kind, role, hosts, isUncertain, reason }: UncomparedFile,
  numberOf?: (names: readonly string[]) => number,
): string {
  return object([
    ['file', string(file)],
    ['action', string(action)],
    ['kind', string(kind)],
    ...optional('role', role, string),
    ...optional('uncertain', isUncertain, String),
    ...optional('reason', reason, string),
    ...optional('host_count', numberOf, () => String(hosts.length)),
    ...optional('host_set', numberOf, (find) => String(find(hosts))),
  ]);
}

export function otherFilesJson(files: readonly OtherFile[]): string {
  const items = files.map(({ file, action }) =>
    object([
      ['file', string(file)],
      ['action', string(action)],
    ]),
  );
  return jsonList(items, style, '  ');
}

function sideJson({ kind, name, commit, path, exists }: SideName): string {
  return object([
    ['kind', string(kind.replace(' ', '_'))],
    ['name', string(name)],
    ...(commit === undefined ? [] : [['commit', string(commit)] as const]),
    ['path', string(path)],
    ['exists', String(exists)],
  ]);
}

/** One change on one line. `numberOf` returns the index of a set of hosts; changes of exports have none. */
export function changeJson(
  change: Change,
  numberOf: (names: readonly string[]) => number = () => 0,
  allowance = createAllowance(),
): string {
  const { subject, action, name, keys, old, new: current, hosts, cause } = change;
  const { tags, effects, origins, consumers, derived, isUncertain } = change;
  const possible = listPossibleHosts(change);
  return object([
    ['subject', string(subject)],
    ['action', string(action)],
    ['name', string(name)],
    ...(keys.length === 0 ? [] : [['keys', JSON.stringify(keys)] as const]),
    ...optional('old', old, aspectJson),
    ...optional('new', current, aspectJson),
    ...(isUncertain === true ? [['uncertain', 'true'] as const] : []),
    ...optional('cause', cause, causeJson),
    ...optional('tags', tags, JSON.stringify),
    ...optional('restarts', effects?.restarts, JSON.stringify),
    ...optional('reloads', effects?.reloads, JSON.stringify),
    ...optional('upstreams', origins, (items) => JSON.stringify(items.map(originData))),
    ...optional(
      'consumers',
      consumers,
      (references) =>
        `[${references
          .map(({ reference, span }) =>
            object([
              ['reference', string(reference)],
              ['place', positionJson(span)],
            ]),
          )
          .join(', ')}]`,
    ),
    ...optional('host_count', hosts, (names) => String(names.length)),
    ...optional('host_set', hosts, (names) => String(numberOf(names))),
    ...(possible.length === 0 ? [] : [['possible_host_set', String(numberOf(possible))] as const]),
    ...optional('derived', derived, (values) => derivedJson(values, numberOf, allowance)),
  ]);
}

function aspectJson({ name, type, value, span }: Aspect): string {
  return object([
    ...optional('name', name, string),
    ...optional('type', type, ({ json }) => json),
    ...optional('value', value, ({ json }) => json),
    ...(value?.isSecret === true ? [['redacted', 'true'] as const] : []),
    ...optional('place', span, positionJson),
  ]);
}

function causeJson({ kind, name, order, reason, over, where, plays }: Cause): string {
  return object([
    ['kind', string(kind)],
    ...optional('name', name, string),
    ...optional('order', order, String),
    ['how', string(reason)],
    ...optional('over', over, string),
    ...optional('where', where, string),
    ...optional('plays', plays, JSON.stringify),
  ]);
}

function positionJson({ source, start }: Span): string {
  const { line, column } = positionAt(source, start);
  return object([
    ['file', string(source.path)],
    ['line', String(line)],
    ['column', String(column)],
  ]);
}

function optional<T>(key: string, value: T | undefined, text: (value: T) => string): Pairs {
  return value === undefined ? [] : [[key, text(value)]];
}

function object(pairs: Pairs): string {
  return jsonObject(pairs, { ...style, unit: '' }, '');
}

function string(text: string): string {
  return JSON.stringify(text);
}
