/**
 * Tokenizes and indents JSON for display. It works on the text without parsing it, so that values
 * stay exact.
 */

export type Word = readonly [kind: 'key' | 'string' | 'number' | 'word' | 'mark', text: string];

const words = /("(?:[^"\\]|\\.)*")(\s*:)?|(-?\d[\d.eE+-]*)|(true|false|null)\b|([^"\d\-tfn]+|.)/gs;

export function wordsOf(text: string): Word[] {
  const tokens: Word[] = [];
  for (const [fullMatch, string, colon, number, word] of text.matchAll(words)) {
    if (string !== undefined) {
      tokens.push([colon === undefined ? 'string' : 'key', string]);
      if (colon !== undefined) tokens.push(['mark', colon]);
    } else if (number !== undefined) tokens.push(['number', fullMatch]);
    else tokens.push([word === undefined ? 'mark' : 'word', fullMatch]);
  }
  return tokens;
}

/** Puts each item of maps and lists on its own line. Short nested ones stay on one line. */
export function indented(text: string, indent = ''): string {
  if (text.length + indent.length < 72 || !/^[[{]/.test(text)) return text;
  const items = itemsOf(text.slice(1, -1));
  if (items.length === 0) return text;
  const inner = `${indent}  `;
  const lines = items.map((item) => {
    const key = /^"(?:[^"\\]|\\.)*": /.exec(item)?.[0] ?? '';
    return `${inner}${key}${indented(item.slice(key.length), inner)}`;
  });
  return `${text.charAt(0)}\n${lines.join(',\n')}\n${indent}${text.at(-1) ?? ''}`;
}

/** Splits the content of a map or list at its top-level commas. */
function itemsOf(text: string): string[] {
  const items: string[] = [];
  let depth = 0;
  let start = 0;
  for (let index = 0; index < text.length; index++) {
    const character = text.charAt(index);
    if (character === '"')
      for (index++; index < text.length && text.charAt(index) !== '"'; index++)
        if (text.charAt(index) === '\\') index++;
    if (character === '[' || character === '{') depth++;
    if (character === ']' || character === '}') depth--;
    if (character === ',' && depth === 0) {
      items.push(text.slice(start, index).trim());
      start = index + 1;
    }
  }
  const last = text.slice(start).trim();
  return last === '' ? items : [...items, last];
}
