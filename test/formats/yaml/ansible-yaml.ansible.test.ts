/** `parseAnsibleYaml` accepts what Ansible's loader accepts, with the same values, and refuses the rest. */
import { expect } from 'chai';
import type { Node } from '../../../src/formats/yaml/node.js';
import { parseAnsibleYaml } from '../../../src/formats/yaml/read/ansible-yaml.js';
import { textAt } from '../../../src/base/source/source.js';
import { ansibleVersions } from '../../support/ansible.js';
import { sourceOf } from '../../support/formats/syntax.js';

const accepted: readonly (readonly [text: string, value: unknown])[] = [
  ['', null],
  ['---\n# nothing\n', null],
  ['- hosts: all\n  tasks: []\n', [{ hosts: 'all', tasks: [] }]],
  ['a: "one\ntwo"\nb: 1\n', { a: 'one two', b: 1 }],
  ["- when: 'x and\n\ny'\n", [{ when: 'x and\ny' }]],
  ['a:\n  b: "one \\\ntwo\n"\n', { a: { b: 'one two ' } }],
  ['a: ["one\r\ntwo",\r\n3]\r\n', { a: ['one two', 3] }],
  ['a: .inf\nb: -.INF\nc: .nan\nd: 1.0e+999\n', { a: 'inf', b: '-inf', c: 'nan', d: 'inf' }],
  ['a: 1\nb: 2\na: 3\n', { a: 3, b: 2 }],
  ['x: &x {a: 1, a: 2}\ny: {<<: *x}\n', { x: { a: 2 }, y: { a: 2 } }],
  ['x: {<<: {a: 1}, <<: {a: 2}, b: 1}\n', { x: { a: 2, b: 1 } }],
  ['443: a\nyes: b\n~: c\n0x10: d\n', { 443: 'a', true: 'b', null: 'c', 16: 'd' }],
  ['a: &key b\n*key: 2\nc: {*key: 3}\n', { a: 'b', b: 2, c: { b: 3 } }],
  ['a: !!binary |\n  aGk=\nb: !!set {x}\n', { a: 'hi', b: ['x'] }],
  ['a: !!omap [x: 1]\nb: !!pairs [x: 2]\n', { a: [['x', 1]], b: [['x', 2]] }],
  ['a: !!python/unicode 1\nb: !!python/dict {}\n', { a: '1', b: {} }],
  ['a: 1 # pasted\u2028\nb: x\x85c: "y\u2028z"\n', { a: 1, b: 'x', c: 'y\u2028z' }],
  ['{"a": 1, "a": 1e3, "b": Infinity}', { a: 1000, b: 'inf' }],
  ['[1e3,\n\t2]', [1000, 2]],
];

const refused = [
  'a: 1\nb\n  : 2\n',
  "a: 'x''",
  'a: "x\\"',
  'a: 1\r\n"b" # c\r\n  :\r\n  - x\r\n',
  'a:\n  x: 1\n  b\n    : 2\n',
  'a: {{ b }}\n',
  'a: [1\n',
  'a: "open\nb: 1\n',
  'a: "one\n---\ntwo"\n',
  'a: !replace {b: 1}\n',
  'a: !unset\n',
  '? [a]\n: 1\n',
  'a: 1\n---\nb: 2\n',
  'a: *b\n',
  'a: 2024-13-01\n',
  'a: \x07\n',
];

const loadAll = `
import json, math, sys
from ansible.parsing.utils.yaml import from_yaml

def plain(value):
    if isinstance(value, dict):
        return {key: plain(item) for key, item in value.items()}
    if isinstance(value, (list, tuple, set)):
        return [plain(item) for item in value]
    if isinstance(value, float) and not math.isfinite(value):
        return str(value)
    return value.decode() if isinstance(value, bytes) else value

def load(text):
    try:
        return plain(from_yaml(text))
    except Exception:
        return 'refused'

print(json.dumps([load(text) for text in json.load(sys.stdin)]))
`;

function plain(node: Node): unknown {
  if (node.kind === 'list') return node.items.map(plain);
  if (node.kind === 'map')
    return Object.fromEntries(node.entries.map(({ key, value }) => [key, plain(value)]));
  if (node.kind === 'float' && !Number.isFinite(node.value))
    return String(node.value).replace('Infinity', 'inf').toLowerCase();
  return 'value' in node ? node.value : null;
}

describe('the YAML files that Ansible loads', () => {
  const rows = [...accepted, ...refused.map((text) => [text, 'refused'] as const)];

  for (const [text, value] of rows)
    it(`reads ${JSON.stringify(text)}`, () => {
      const root = parseAnsibleYaml(sourceOf(text));
      expect(root.ok ? plain(root.value) : 'refused').to.deep.equal(value);
    });

  it('keeps the places of keys and values', () => {
    const text = 'a: 1\nb: "one\ntwo"\na: .inf\n';
    const root = parseAnsibleYaml(sourceOf(text));
    const entries = root.ok && root.value.kind === 'map' ? root.value.entries : [];
    expect(entries.map(({ start, value }) => [start, textAt(value)])).to.deep.equal([
      [text.lastIndexOf('a:'), '.inf'],
      [text.indexOf('b:'), '"one\ntwo"'],
    ]);
  });

  it('agrees with each version of Ansible', async () => {
    const versions = await ansibleVersions();
    expect(versions).not.to.have.length(0);
    for (const ansible of versions) {
      const input = JSON.stringify(rows.map(([text]) => text));
      const { stdout } = await ansible.run('python', ['-c', loadAll], { input });
      expect(JSON.parse(stdout), ansible.label).to.deep.equal(rows.map(([, value]) => value));
    }
  });
});
