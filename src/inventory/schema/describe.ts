/** Phrases for schema errors: the expected value, and how to quote a scalar. */
import type { Help } from '../../base/diagnostics/suggestion.js';
import { quoteValue } from '../../formats/yaml/advice.js';
import { textAt } from '../../base/source/source.js';
import type { DataLocation, Schema } from './locate.js';

const typeNames: Readonly<Record<string, string>> = {
  object: 'a map',
  array: 'a list',
  string: 'a string',
  integer: 'an integer',
  boolean: 'true or false',
};

/**
 * Describes the expected value, e.g. "a string", "`present` or `absent`", "an integer from 1 to
 * 65535".
 */
export function describeExpected(
  schema: Schema &
    Readonly<{ minimum?: number; maximum?: number; pattern?: string; minLength?: number }>,
  isOutOfRange = false,
): string {
  if (schema.const !== undefined) return `\`${schema.const}\``;
  if (schema.enum !== undefined)
    return schema.enum
      .filter((value) => typeof value === 'string')
      .map((value) => `\`${value}\``)
      .join(', ')
      .replace(/, (?=`[^`]*`$)/, ' or ');
  if (schema.pattern?.includes('0-7') === true) return 'an octal string such as `"0644"`';
  if (schema.pattern?.includes(':') === true)
    return 'an SELinux context such as `system_u:object_r:etc_t:s0`';
  const types = (typeof schema.type === 'string' ? [schema.type] : (schema.type ?? [])).filter(
    (type) => type !== 'null',
  );
  const typeList = types
    .map((type) => typeNames[type] ?? type)
    .join(' or ')
    .replace('true or false or', 'true, false or')
    .replace(' or true or false', ', true or false');
  if (schema.maximum !== undefined && (schema.maximum < Number.MAX_SAFE_INTEGER || isOutOfRange)) {
    return `${typeList} from ${schema.minimum ?? 0} to ${schema.maximum}`;
  }
  return schema.minLength === undefined ? typeList : `a non-empty ${typeList.replace(/^an? /, '')}`;
}

/**
 * Suggests quotes, as in `mode: "0644"`, for a string field that YAML reads as a number or boolean.
 */
export function quoteHelp(located: DataLocation): Help | undefined {
  const { node, schema, key, name } = located;
  if (
    !takesOnlyText(schema) ||
    !(node.kind === 'int' || node.kind === 'float' || node.kind === 'bool')
  )
    return undefined;
  const text = textAt(node);
  if (!isAccepted(text, schema, name)) return undefined;
  // Ansible reads `mode: 420` as "0644", but most people who write `mode: 644` mean "644".
  const isCertain = name !== 'mode' || text.startsWith('0');
  return quoteValue(text, { lead: key === undefined ? '' : `${name ?? ''}: `, isCertain });
}

function takesOnlyText({ type }: Schema): boolean {
  const types = [type ?? []].flat().filter((name) => name !== 'null');
  return types.length === 1 && types[0] === 'string';
}

/**
 * Fields for which quoting a number does not help, because they need a slash, time unit or suffix.
 */
const neverNumbers = ['path', 'timeout', 'unit'];

/** Whether the field would accept this number or boolean as a string. */
function isAccepted(text: string, { enum: allowed, pattern }: Schema, name = ''): boolean {
  if (neverNumbers.includes(name) || allowed?.includes(text) === false) return false;
  return pattern === undefined || new RegExp(pattern, 'u').test(text);
}
