/** Writes JSON with one item on each line. The values of variables arrive as text, so that numbers keep all their digits. */
import { jsonObject, jsonList, type JsonStyle } from '../../inventory/model/json.js';

const indented: JsonStyle = { unit: '  ', redact: true, markTemplates: false };

/** Text that is JSON already. */
class Written {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** Marks text that is JSON already, so that `jsonLine` inserts it as it is. */
export function written(text: string | undefined): object | undefined {
  return text === undefined ? undefined : new Written(text);
}

/** Data on one line. A field that is undefined is left out. */
export function jsonLine(data: unknown): string {
  if (data instanceof Written) return data.text;
  if (Array.isArray(data)) return `[${data.map(jsonLine).join(', ')}]`;
  if (typeof data !== 'object' || data === null) return JSON.stringify(data);
  return jsonObject(listFields(data, jsonLine), { ...indented, unit: '' }, '');
}

/** An object with a line for each field, and for each item of a field that is a list. */
export function jsonLines(fields: object, indent = ''): string {
  const write = (data: unknown): string =>
    Array.isArray(data) ? jsonList(data.map(jsonLine), indented, `${indent}  `) : jsonLine(data);
  return jsonObject(listFields(fields, write), indented, indent);
}

function listFields(
  data: object,
  write: (field: unknown) => string,
): readonly (readonly [string, string])[] {
  return Object.entries(data).flatMap(([key, field]) =>
    field === undefined ? [] : [[key, write(field)] as const],
  );
}

/** For a field that is left out if its list is empty. */
export function unlessEmpty<Item>(items: readonly Item[]): readonly Item[] | undefined {
  return items.length === 0 ? undefined : items;
}
