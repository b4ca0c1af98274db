/** Formats one change as JSON on one line. Numbers keep all digits. Secrets are `"<redacted>"`, and marked with `redacted`. */
import { oncePerObject } from '../../base/data/memo.js';
import { isStandInName } from '../../base/text/stand-in-names.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { jsonObject, type JsonStyle } from '../../inventory/model/json.js';
import type {
  Cause,
  ListedChange,
  ListedDerived,
  ListedResult,
  Place,
  ShownAspect,
} from '../model/review.js';

/** The fields of an object, each with its value as finished JSON text. */
export type Pairs = readonly (readonly [string, string])[];

/** Returns the index of a set of hosts. */
export type SetNumbers = (hosts: readonly string[]) => number;

const style: JsonStyle = { unit: '', redact: true, markTemplates: false };

/** Stand-ins do not count. */
export const countHosts = oncePerObject(
  (hosts: readonly string[]): number => hosts.filter((host) => !isStandInName(host)).length,
);

/** Changes of exports have no hosts, and need no `numberOf`. */
export function changeJson(change: ListedChange, numberOf: SetNumbers = () => 0): string {
  const { subject, action, name, keys, old, new: current, hosts, cause } = change;
  const { tags, effects, origins, consumers, derived, isUncertain } = change;
  return object([
    ['subject', string(subject)],
    ['action', string(action)],
    ['name', string(name)],
    ...optional('disabled', change.switched, ({ to }) => String(to === 'disabled')),
    ...optional('reason', change.switched?.reason, string),
    ...(keys.length === 0 ? [] : [['keys', JSON.stringify(keys)] as const]),
    ...optional('old', old, aspectJson),
    ...optional('new', current, aspectJson),
    ...(isUncertain === true ? [['uncertain', 'true'] as const] : []),
    ...optional('cause', cause, causeJson),
    ...optional('tags', tags, JSON.stringify),
    ...optional('restarts', effects?.restarts, JSON.stringify),
    ...optional('reloads', effects?.reloads, JSON.stringify),
    ...optional('upstreams', origins, JSON.stringify),
    ...optional(
      'consumers',
      consumers,
      (references) =>
        `[${references
          .map(({ reference, place }) =>
            object([
              ['reference', string(reference)],
              ['place', placeJson(place)],
            ]),
          )
          .join(', ')}]`,
    ),
    ...optional('host_count', hosts, (names) => String(countHosts(names))),
    ...optional('host_set', hosts, (names) => String(numberOf(names))),
    ...optional(
      'derived',
      derived,
      (values) => `[${values.map((value) => derivedJson(value, numberOf)).join(', ')}]`,
    ),
  ]);
}

function aspectJson({ name, type, value, isSecret, place }: ShownAspect): string {
  return object([
    ...optional('name', name, string),
    ...optional('type', type, String),
    ...optional('value', value, String),
    ...(isSecret ? [['redacted', 'true'] as const] : []),
    ...optional('place', place, placeJson),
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

function derivedJson(
  { name, keys, isConnection, results, notes }: ListedDerived,
  numberOf: SetNumbers,
): string {
  const texts = results.map(
    ({ old, new: current, hosts }) =>
      `{"old": ${resultJson(old)}, "new": ${resultJson(current)}, "host_count": ${countHosts(hosts)}, "host_set": ${numberOf(hosts)}}`,
  );
  return `{"name": ${string(name)}, "keys": ${JSON.stringify(keys)}, "connection": ${String(isConnection)}, "notes": ${JSON.stringify(notes)}, "results": [${texts.join(', ')}]}`;
}

function resultJson(result: ListedResult): string {
  switch (result.kind) {
    case 'value':
      return `{"value": ${result.json}}`;
    case 'unknown':
      return `{"unknown": ${string(result.reason)}}`;
    case 'too-large':
      // `omitted` stands for Ansible's `omit`.
      return '{"unknown": "omitted, because the results exceed the limit on their size", "too_large": true}';
    case 'omit':
      return '{"omitted": true}';
    case 'secret':
      return `{"value": ${string(redacted)}, "redacted": true}`;
  }
}

export function placeJson({ path, line, column }: Place): string {
  return object([
    ['file', string(path)],
    ['line', String(line)],
    ['column', String(column)],
  ]);
}

/** One field, or none if the value is undefined. */
export function optional<T>(key: string, value: T | undefined, text: (value: T) => string): Pairs {
  return value === undefined ? [] : [[key, text(value)]];
}

export function object(pairs: Pairs): string {
  return jsonObject(pairs, style, '');
}

export function string(text: string): string {
  return JSON.stringify(text);
}
