/** A rename changes nothing but the name, or is refused with the reason. */
import { expect } from 'chai';
import { rename, renameableAt } from '../../src/lsp/actions/rename.js';
import { edit } from '../support/editor/editing.js';

const host = 'hosts: [{name: h, tags: [web]}]\n';
const tag = `tags: {w|>eb: {}}\n${host}`;
const plain = 'hosts: [{name: h}]\n';

/** The text with the cursor, the new name, and the refusal or what the rename does. */
const cases: readonly (readonly [string, string, string])[] = [
  [tag, 'all', 'there would be a new error'],
  [
    `tags: {w|>eb-eu: {}}\nvars: {a: "{{ groups['web-eu'] }} {{ groups.web_eu }}"}\n${plain}`,
    'web-west',
    '3 edits;',
  ],
  [`vars: {a: &d {po|>rt: 1}, b: {<<: *d, port: 2}}\n${plain}`, 'p', '`b` of `h` would change'],
  [
    `vars: {po|>rt: 1, a: "{% for x in l %}{{ x }}{{ port }}{% endfor %}"}\n${plain}`,
    'x',
    'has its own variable `x`',
  ],
  [`vars: {po|>rt: 1, a: "{{ port }}"}\n${plain}`, 'x', '2 edits;'],
  [
    `${tag}vars: {a: "{{ groups.web }} {{ groups.get('web') }} {{ groups['web'] }} {{ x.groups.web }}"}\n`,
    'front',
    '5 edits;',
  ],
  ...[
    "l | map('extract', hostvars, 'port') | join(',')",
    "l | map('ansible.builtin.extract', hostvars, ['port', 'x'])",
    "l | map('extract', hostvars, morekeys='port')",
    "'h' | extract(hostvars, 'port')",
    "l | map('extract', hostvars) | selectattr('x', 'defined') | list | map(attribute='port')",
    "hostvars.values() | map(attribute='port')",
    "lookup('ansible.builtin.vars', 'port', default=1)",
  ].map((code) => [`vars: {po|>rt: 1, a: "{{ ${code} }}"}\n${plain}`, 'p', '2 edits;'] as const),
  ...[
    "l | map('extract', hostvars, ['db', 'port'])",
    "l | map('extract', hostvars, 'db') | map(attribute='port')",
  ].flatMap((code) => [
    [`vars: {db: {po|>rt: 1}, a: "{{ ${code} }}"}\n${plain}`, 'p', '2 edits;'] as const,
    [`vars: {po|>rt: 1, a: "{{ ${code} }}"}\n${plain}`, 'p', '1 edits; inventory.yaml:1:'] as const,
  ]),
  ...["l | map('extract', other, 'port')", "l | map('extract', hostvars, 'port' ~ x)"].map(
    (code) =>
      [
        `vars: {po|>rt: 1, a: "{{ ${code} }}"}\n${plain}`,
        'p',
        '1 edits; inventory.yaml:1:',
      ] as const,
  ),
  ['hosts: [{name: d|>b}]\nvars: {a: "{{ hostvars.db.x }}"}\n', 'db-1', 'cannot follow the dot'],
  ['hosts: [{name: d|>b}]\nvars: {a: "{{ hostvars.db.x }}"}\n', 'db1', '2 edits;'],
  [
    `hosts: [{name: d|>b}]\nansible: {compose: {n: "inventory_hostname | length"}}\n`,
    'db1',
    '`n` of `db` would change',
  ],
  [
    `${tag}vars: {a: "{{ query('inventory_hostnames', 'web:!x') }}"}\n`,
    'front',
    '2 edits; inventory.yaml:3:',
  ],
];

describe('a rename', () => {
  for (const [text, name, expected] of cases)
    it(`to ${name} in ${JSON.stringify(text)}`, () => {
      const { session, located, offset } = edit({ 'inventory.yaml': text });
      const mention = renameableAt(located(), offset) ?? expect.fail('no name there');
      const result = rename(mention, name, session.analyses(), session.withOpenTexts());
      expect(
        result.ok
          ? `${result.value.edits.length} edits; ${result.value.remainingUses.join()}`
          : result.error,
      ).to.include(expected);
    });
});
