/**
 * A bar chart of the time until a play starts, grouped by shape, with a bar for each kind of
 * inventory. Supports dark mode.
 */

/** The columns of the table that the chart shows, with their labels and colours. */
const bars = [
  { column: 'json', label: 'static JSON with group variables', colour: '#d98c4a' },
  { column: 'edited', label: 'inventory-script, first run after an edit', colour: '#7fc4a8' },
  { column: 'repeated', label: 'inventory-script, repeated run', colour: '#2f8f6b' },
  { column: 'one', label: 'a static inventory with only one host', colour: '#9aa4b2' },
];
const [width, left, barHeight, gap] = [760, 90, 18, 22];

/** The chart as SVG. `rows` come from `start.mjs`, and are of one size and one ansible-core. */
export function drawPlays(rows) {
  const [{ count, version }] = rows;
  const longest = Math.max(...rows.flatMap((row) => bars.map(({ column }) => row[column].seconds)));
  const scale = (width - left - 90) / longest;
  const top = 44 + bars.length * 20;
  const groupHeight = bars.length * barHeight + gap;
  const title = `Seconds until a play starts: ${count.toLocaleString('en')} hosts, ansible-core ${version}`;
  const legend = bars.map(
    ({ label, colour }, index) =>
      `<rect x="${left}" y="${38 + index * 20}" width="12" height="12" rx="2" fill="${colour}"/><text x="${left + 20}" y="${48 + index * 20}">${escape(label)}</text>`,
  );
  const groups = rows.map(({ shape, ...costs }, group) => {
    const y = top + 10 + group * groupHeight;
    const lines = bars.map(({ column, colour }, index) => {
      const { seconds } = costs[column];
      const length = Math.max(1, seconds * scale);
      const barTop = y + index * barHeight;
      return `<rect x="${left}" y="${barTop}" width="${length.toFixed(1)}" height="${barHeight - 3}" rx="2" fill="${colour}"/><text x="${(left + length + 6).toFixed(1)}" y="${barTop + 12}">${seconds.toFixed(2)} s</text>`;
    });
    const middle = y + (bars.length * barHeight) / 2 + 3;
    return `<text x="${left - 10}" y="${middle}" text-anchor="end" class="shape">${escape(shape)}</text>${lines.join('')}`;
  });
  const height = top + 10 + rows.length * groupHeight;
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img" aria-label="${escape(title)}">
<title>${escape(title)}</title>
<style>text{font:13px system-ui,sans-serif;fill:#1f2630}.title,.shape{font-weight:600}@media (prefers-color-scheme:dark){text{fill:#e6e9ee}}</style>
<text x="${left}" y="20" class="title">${escape(title)}</text>
${[...legend, ...groups].join('\n')}
</svg>
`;
}

function escape(text) {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}
