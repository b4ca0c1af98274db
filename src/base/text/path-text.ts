/** Formats and parses value paths such as `vmango.listen` and `a["b.c"]`. */

/** Joins keys with dots. Writes ambiguous keys as `["key"]` and indexes as `[0]`. */
export function pathText(keys: readonly (string | number)[]): string {
  return keys.reduce<string>((text, key) => {
    if (typeof key === 'number') return `${text}[${key}]`;
    if (!/^[^\s."'[\]]+$/.test(key)) return `${text}[${JSON.stringify(key)}]`;
    return text === '' ? key : `${text}.${key}`;
  }, '');
}

/**
 * Splits a path into keys; undefined if it is malformed. A leading `vars.` gets no special
 * treatment.
 */
export function parsePath(text: string): string[] | undefined {
  const keys: string[] = [];
  const step = /(?:^|\.)([^\s."'[\]]+)|\[("(?:[^"\\]|\\.)*")\]/y;
  while (step.lastIndex < text.length) {
    const match = step.exec(text);
    if (match === null) return undefined;
    const key = match[1] ?? quotedKey(match[2] ?? '');
    if (key === undefined) return undefined;
    keys.push(key);
  }
  return keys;
}

function quotedKey(quoted: string): string | undefined {
  try {
    const key: unknown = JSON.parse(quoted);
    return typeof key === 'string' ? key : undefined;
  } catch {
    return undefined;
  }
}
