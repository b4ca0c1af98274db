/** Draws terminal output as SVG. The result depends only on the text, so that it can be compared byte by byte. */
import { stripVTControlCharacters } from 'node:util';

/** The size of a character cell and of the margin, in pixels. */
const cell = { width: 7.9, height: 19 };
const margin = 16;

const foreground = '#e5e8ec';
/** The attributes that each parameter of an SGR escape sequence sets. */
const styles: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  1: { 'font-weight': 'bold' },
  2: { 'fill-opacity': '0.7' },
  22: { 'font-weight': '', 'fill-opacity': '' },
  31: { fill: '#ff9d94' },
  32: { fill: '#7edba4' },
  33: { fill: '#f5bf66' },
  34: { fill: '#82b8ff' },
  36: { fill: '#76d6e3' },
  39: { fill: '' },
};

/** Lines longer than `columns` wrap between words. Throws for escape sequences that it cannot draw. */
export function terminalPicture(output: string, columns: number): string {
  const rowPattern = new RegExp(`.{1,${columns}}(?: |$)|.{${columns}}`, 'g');
  const rows: string[] = [];
  for (const line of output.trimEnd().split('\n')) {
    const runs = runsOf(line);
    for (const { 0: row, index: start } of (stripVTControlCharacters(line) || ' ').matchAll(
      rowPattern,
    )) {
      const spans = runs.map(({ text, column, attributes }) => {
        const part = text.slice(
          Math.max(0, start - column),
          Math.max(0, start + row.length - column),
        );
        return part === ''
          ? ''
          : `<tspan${attributes}>${part.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</tspan>`;
      });
      rows.push(
        `<text x="${margin}" y="${margin + 14 + rows.length * cell.height}" xml:space="preserve">${spans.join('')}</text>`,
      );
    }
  }
  const width = Math.ceil(columns * cell.width) + 2 * margin;
  const height = rows.length * cell.height + 2 * margin;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">
<rect width="100%" height="100%" rx="8" fill="#14171b"/>
<g fill="${foreground}" font-family="Menlo, Consolas, 'DejaVu Sans Mono', monospace" font-size="13" text-rendering="geometricPrecision">
${rows.join('\n')}
</g>
</svg>
`;
}

/** The parts of a line that have one style each. */
function runsOf(line: string): { text: string; column: number; attributes: string }[] {
  const style: Record<string, string> = {};
  let end = 0;
  return `39m${line}`.split('\u001b[').map((part) => {
    const [, code = '', text = ''] = /^(\d+)m(.*)/.exec(part) ?? [];
    if (!(code in styles)) throw new Error(`cannot draw the escape sequence ${part}`);
    const attributes = Object.entries(Object.assign(style, styles[code])).map(([name, value]) =>
      value === '' ? '' : ` ${name}="${value}"`,
    );
    end += text.length;
    return { text, column: end - text.length, attributes: attributes.join('') };
  });
}
