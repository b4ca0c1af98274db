/** Compares the quick reader with the full parser. */
import { expect } from 'chai';
import { readText } from '../../src/formats/yaml/read/full-parse.js';
import type { Node } from '../../src/formats/yaml/node.js';
import { readBraces, readSections } from '../../src/formats/yaml/read/quick-read.js';

/** The tree from the full parser alone; undefined if it reports any diagnostic. */
export function fullTree(text: string): unknown {
  const source = { path: '/t.yaml', name: 't.yaml', text };
  const { value, diagnostics } = readText(source, text);
  return diagnostics.length > 0 || value.root === undefined ? undefined : bare(value.root);
}

/** A tree without its sources, for comparing. It looks at copies, as a getter would not survive one. */
export function bare({ ...node }: Node): unknown {
  const span = [node.start, node.end];
  switch (node.kind) {
    case 'map':
      return {
        kind: node.kind,
        span,
        marker: node.marker,
        entries: node.entries.map((entry) => [
          entry.key,
          entry.start,
          entry.end,
          bare(entry.value),
        ]),
      };
    case 'list':
      return { kind: node.kind, span, marker: node.marker, items: node.items.map(bare) };
    case 'null':
    case 'unset':
    case 'unknown':
      return { kind: node.kind, span };
    default:
      return { kind: node.kind, span, value: node.value };
  }
}

/** Runs only the quick reader. Returns a tree for each section, or undefined if it gives up. */
function quickSections(text: string): readonly (readonly [string, unknown])[] | undefined {
  const source = { path: '/t.yaml', name: 't.yaml', text };
  const map = readBraces(source);
  if (map?.kind === 'map') {
    expect(fullTree(text), JSON.stringify(text)).to.deep.equal(bare(map));
    return map.entries.map((entry) => [
      entry.key,
      [entry.key, entry.start, entry.end, bare(entry.value)],
    ]);
  }
  const sections = readSections(source);
  return sections?.map(({ key, entry }) => [
    key,
    entry && [entry.key, entry.start, entry.end, bare(entry.value)],
  ]);
}

export function agrees(text: string): 'quick' | 'full' {
  const quick = quickSections(text);
  if (quick?.every(([, entry]) => entry !== undefined) !== true) return 'full';
  const full = fullTree(text) as { entries: unknown } | undefined;
  expect(full?.entries, JSON.stringify(text)).to.deep.equal(quick.map(([, entry]) => entry));
  return 'quick';
}

export const values = [
  'x',
  '10-x.conf',
  '1e3x',
  '12',
  '1.5',
  'a b',
  'a:b',
  'http://x/y?z',
  '-5',
  '- 5',
  '-',
  'yes',
  'No',
  '0644',
  '08',
  '1.0',
  '1e3',
  '1.5e+3',
  '22:22',
  '~',
  'null',
  '.5',
  '.inf',
  '<<',
  '=',
  '2001-12-14',
  '2001-02-30',
  '"q"',
  '"q" # c',
  "'it''s'",
  "'a' 'b'",
  '"a\\n"',
  '"\\"a\\\\\\t"',
  '"\\u00e9"',
  '"\\/"',
  '"\\"',
  '"a',
  "'a",
  'a # c',
  'a #',
  'a#b',
  '# c',
  '#c',
  '[a, b]',
  '[a, [b, c]]',
  '[a, ]',
  '[ ]',
  '[]',
  '[a,b]',
  '[a b, c:d]',
  '[a: b]',
  '["x", \'y\']',
  '[a',
  'a]',
  '{a: 1, b: [x]}',
  '{a: 1, a: 2}',
  '{}',
  '{ }',
  '{a: }',
  '{a}',
  '{a:1}',
  '{"a": 1}',
  '{a: {b: c}}',
  '{{ x }}',
  'x {{ y }}',
  '&a x',
  '*a',
  '!vault x',
  '!unset',
  '|',
  '>',
  '| x',
  '@x',
  '`x`',
  '%x',
  '?x',
  ': x',
  ':x',
  'x:',
  'x: y',
  ',x',
  'a, b',
  'ä',
  'é: f',
  '日本',
  '\u00a0x',
  'x\u00a0',
  'x\u2028y',
  'tab\there',
  'x ',
  '(a)',
  '$x',
  '<x',
  '+1',
  '1_000',
  '12345678901234567890123',
  '"\u0085"',
  '[a#b]',
  '[a #b]',
  '[x, "y": z]',
  "[it's]",
  '[-1, - 2]',
  '[-, a]',
  '{a: -1}',
  '[a ]',
  '{a: b }',
  '{a: b, }',
];
