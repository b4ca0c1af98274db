/**
 * Secrets stay secret when they are merged with other layers. No query prints a key or value of a
 * sensitive export unless the user's own files contain it, but Ansible receives everything.
 */
import { expect } from 'chai';
import type { MemorySystem } from '../../support/memory-system.js';
import {
  declared,
  network,
  printed,
  secretFleet,
  secrets,
} from '../../support/inventory/secret-fleet.js';

const web = `upstreams: {network: {source: ../network}}
ansible: {compose: {made: "inside.plain"}}
vars:
  creds: "\${network.creds}"
  tree: "\${network.tree}"
  inside: {tree: "\${network.tree}", plain: 1}
  items: "\${network.items}"
  text: "a \${network.token} b"
  field: "\${network.spelled.port}"
  spelled: "\${network.spelled}"
  unset: "\${network.creds}"
  gone: "\${network.creds}"
tags:
  a:
    order: 10
    vars:
      creds: {shown: 1}
      tree: {shown: {deep: true}}
      inside: {tree: {shown: 2}}
      items: !append [shown]
      spelled: {port: 8080}
      unset: {shown: !unset}
      lifted: {shown: 3}
      both: {shown: 4}
      gone: !replace {shown: 5}
  b:
    order: 10
    vars:
      creds: {token: "\${network.token}"}
      both: "\${network.creds}"
  c:
    order: 20
    vars:
      lifted: "\${network.tree}"
hosts:
  - {name: web1, tags: [a, b, c]}
  - {name: web2, tags: [a], vars: {creds: {other: 6}, items: !append [other], token: "\${network.token}"}}
  - {name: web3}
`;

const columns = [
  ...['creds', 'creds.hidden_one', 'creds.nosuch', 'creds.shown', 'tree.hidden_top.hidden_deep'],
  ...['items', 'text', 'field', 'spelled.port', 'gone.hidden_one'],
].map((path) => `vars.${path}`);

const unknownPaths = ['items[0]', 'gone.hidden_on'];

const questions: readonly (readonly string[])[] = [
  ['validate'],
  ['show'],
  ['show', '--format', 'yaml'],
  ['show', '--format', 'text'],
  ...['web1', 'web2'].flatMap((host) =>
    [
      [],
      ['creds'],
      ['creds.nosuch'],
      ['creds.hidden_on'],
      ['tree', '--json'],
      ['inside'],
      ['items'],
      ['items[0]'],
      ['unset', '--json'],
      ['gone'],
      ['gone.hidden_on'],
      ['lifted'],
      ['both'],
      ['spelled', '--json'],
      ['made'],
      ['--json'],
    ].map((path) => ['explain', host, ...path]),
  ),
  ...['web2', 'web3'].flatMap((other) =>
    [[], ['-v'], ['--json'], ['creds.nosuch'], ['inside', '--json']].map((path) => [
      'explain',
      'web1',
      ...path,
      '--against',
      other,
    ]),
  ),
  ...[4, 6, 7, 11, 17, 18, 29, 33].map((line) => ['explain', '--at', `web/inventory.yaml:${line}`]),
  ['explain', '--at', 'web/inventory.yaml:4', '--json'],
  ['graph', '--vars'],
  ['graph', '--format', 'mermaid'],
  ['hosts', '--format', 'json', '--vars'],
  ['hosts', '--format', 'table', '--columns', columns.join(',')],
  ['hosts', '--format', 'prometheus'],
  ['hosts', '--format', 'ssh-config'],
  ['hosts', '--format', 'hosts-file'],
  ['lint'],
  ['lint', '--format', 'json'],
  ['doctor'],
  ['report', '-o', '-'],
];

for (const [origin, upstream] of [
  ['applied', network],
  ['declared', declared],
] as const) {
  describe(`sensitive values that are ${origin} and merged with others`, () => {
    let system: MemorySystem;

    before(async () => {
      system = await secretFleet(upstream, web);
    });

    for (const question of questions) {
      it(`do not appear in the output of \`${question.join(' ')}\``, async () => {
        const { exitCode, text } = await printed(
          system,
          question[0] ?? '',
          '-i',
          'web',
          ...question.slice(1),
        );
        const isUnknown = question.some((word) => unknownPaths.includes(word));
        expect(exitCode, text).to.equal(isUnknown ? 1 : 0);
        expect(text).to.match(isUnknown ? /has no variable/ : /<redacted>|web|"errors": 0/);
        expect(text).to.not.match(/topsecret/);
        const queriedPaths = question
          .flatMap((word) => word.split(','))
          .filter((word) => word.includes('.hidden_'));
        const remainder = queriedPaths.reduce(
          (left, path) => left.replaceAll(path.replace('vars.', ''), ''),
          text,
        );
        expect(remainder).to.not.match(/hidden_/);
      });
    }

    it('reach Ansible intact', async () => {
      const { text } = await printed(system, '-i', 'web', '--host', 'web1');
      const values = JSON.parse(text) as Record<string, unknown>;
      expect(values.creds).to.deep.equal({ ...secrets.creds, shown: 1, token: secrets.token });
      expect(values.items).to.deep.equal([...secrets.items, 'shown']);
      expect(values.unset).to.deep.equal(secrets.creds);
      expect(values.spelled).to.deep.equal({ port: 8080 });
      expect(values.gone).to.deep.equal({ shown: 5 });
    });

    it("do not hide the inventory's own values from `explain`", async () => {
      const { text } = await printed(system, 'explain', '-i', 'web', 'web1', 'creds', '-v');
      const withoutOrigins = text
        .replace(/^creds = a map\n/, '')
        .replaceAll(/^ {13}network\..*\n/gm, '');
      expect(withoutOrigins.replaceAll(/web\/\S+/g, '@')).to.equal(
        [
          'creds = "<redacted>"',
          `  base       "<redacted>"  @  the inventory's vars`,
          '  merged     {"shown": 1}  @  tag a (order 10)',
          '  merged     {"token": "<redacted>"}  @  tag b (order 10)',
          'creds.shown = 1',
          '  wins       1  @  tag a (order 10)',
          'creds.token = "<redacted>"',
          '  wins       "<redacted>"  @  tag b (order 10)',
          '',
        ].join('\n'),
      );
    });

    it('give the same answer for every nested path, whether or not the key exists', async () => {
      const [existing, missing] = [
        await printed(system, 'explain', '-i', 'web', 'web1', 'creds.hidden_one'),
        await printed(system, 'explain', '-i', 'web', 'web1', 'creds.nosuch'),
      ];
      expect(existing).to.deep.equal(missing);
      expect(existing.text).to.match(/^creds = "<redacted>"\n/);
    });
  });
}
