/** Finds the values nested in an export, using its type and, if known, its value. */
import { alternativesOf } from '../../inventory/host-sources/field-values.js';
import { nodeToJson } from '../../inventory/model/json.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { shorten } from '../../base/text/shorten.js';
import { checkValue } from '../../inventory/types/check-value.js';
import { fits } from '../../inventory/types/fits.js';
import { narrow, type TypeStep } from '../../inventory/types/narrow.js';
import { plainType, unionOf, type Type } from '../../inventory/types/type.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import { isPlain } from '../../inventory/upstream/receivers.js';
import { hideSecrets } from './hide-secrets.js';

/** A value or a part of one. */
export interface ValuePart {
  readonly type: Type;
  /** Undefined while it is not known. */
  readonly value: Node | undefined;
  /** True for a sensitive export and its parts. */
  readonly isSensitive?: boolean | undefined;
  /** True for a field of a host source and its parts. */
  readonly isPerRecord?: boolean | undefined;
}

/** An export of an upstream, or a field of a host source. */
export type Member = Omit<OwnExport, 'typeSpan'> & Pick<ValuePart, 'isPerRecord'>;

/** The maximum number of list items. */
const maxItems = 20;

/** The part at a path; undefined if there is none. */
export function partBelow(whole: ValuePart, steps: readonly TypeStep[]): ValuePart | undefined {
  let part = whole;
  for (const step of steps) {
    const narrowed = narrow(part.type, step);
    if (!narrowed.ok) return undefined;
    part = {
      type: narrowed.value,
      value: part.value && valueAt(part.value, step),
      isSensitive: part.isSensitive,
      isPerRecord: part.isPerRecord,
    };
  }
  return part;
}

function valueAt(value: Node, step: TypeStep): Node | undefined {
  if (value.kind === 'map' && step.kind !== 'index')
    return value.entries.find((entry) => entry.key === step.name)?.value;
  return value.kind === 'list' && step.kind === 'index' ? value.items[step.index] : undefined;
}

/**
 * Lists all parts with their keys or indexes. For a sensitive value, lists only the parts that its
 * type declares.
 */
export function partsOf(whole: ValuePart): readonly (readonly [string | number, ValuePart])[] {
  return childrenOf(whole).map(([name, part]) => [
    name,
    { ...part, isSensitive: isHidden(whole) || isHidden(part), isPerRecord: whole.isPerRecord },
  ]);
}

function childrenOf({
  type,
  value: rawValue,
}: ValuePart): readonly (readonly [string | number, ValuePart])[] {
  const plain = plainType(type);
  const value = rawValue !== undefined && isSensitive(rawValue) ? undefined : rawValue;
  if (plain.kind === 'object')
    return plain.fields.map(({ sensitive, ...field }) => [
      field.name,
      {
        type: field.type,
        value: value && valueAt(value, { kind: 'key', name: field.name }),
        isSensitive: sensitive,
      },
    ]);
  if (plain.kind === 'map' && value?.kind === 'map')
    return value.entries.map((entry) => [entry.key, { type: plain.value, value: entry.value }]);
  if (plain.kind !== 'list') return [];
  return (value?.kind === 'list' ? value.items.slice(0, maxItems) : [undefined]).map(
    (item, index) => [index, { type: plain.item, value: item }],
  );
}

/** The whole value of an export. */
export function partOfExport({ type, value, sensitive, isPerRecord }: Member): ValuePart {
  const isSecret = isHidden({ type, value, isSensitive: sensitive });
  return { type, value: isSecret ? undefined : value, isSensitive: isSecret, isPerRecord };
}

function isHidden(part: ValuePart): boolean {
  return part.isSensitive === true || (part.value !== undefined && isSensitive(part.value));
}

/**
 * Whether the part is assignable to `expected`: by its type or, if the type is unnamed, by its
 * declared value. A field of a record may also be null, which leaves a setting out.
 */
export function partFits({ type, value, isPerRecord }: ValuePart, expected: Type): boolean {
  if (fits(type, expected)) return true;
  if (isPerRecord === true)
    return fits(
      unionOf(
        alternativesOf(type).filter((each) => each.kind !== 'built-in' || each.name !== 'null'),
      ),
      expected,
    );
  return (
    isPlain(type) &&
    value !== undefined &&
    value.kind !== 'unknown' &&
    checkValue(value, expected).length === 0
  );
}

/** Longer values are shortened. */
export const maxValueLength = 160;

/** The current value in Markdown, or why it is not shown. `name` is the path that leads to it. */
export function partValueText(part: ValuePart, name: string): string {
  const value = part.value && hideSecrets(part.value, name.match(/[\w-]+/g) ?? []);
  if (isHidden(part)) return 'sensitive: the value is never shown';
  if (part.isPerRecord === true) return 'one value for each record';
  if (value === undefined) return 'known after apply';
  if (value.kind === 'unknown')
    return `not known yet: ${value.references.map(({ name, reason }) => `\`${name}\` (${reason})`).join(', ')}`;
  const json =
    value.kind === 'unset'
      ? '!unset'
      : nodeToJson(value, { unit: '', redact: true, inWords: true, markTemplates: false }, '');
  return `value: \`${shorten(json, maxValueLength).replaceAll('`', '\\u0060')}\``;
}
