/** Code actions over the protocol. Every fix must give a valid inventory and keep the line ends of its file. */
import { expect } from 'chai';
import type { CodeAction } from 'vscode-languageserver-protocol';
import { errorsIn, useEditors, type Files } from '../support/editor/protocol-editor.js';

const range = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } };
const network = 'types:\n  VpcId: {type: string}\nhosts: []\n';
const consumer = 'upstreams: {net: {source: network}}\nhosts: [{name: a}]\n';
const service = 'hosts: []\nservices:\n  app:\n    order: 1\n    ';

/** [inventory, title of a fix, text that the files must contain afterwards] */
const fixes: readonly (readonly [string, string, string])[] = [
  ['upstreams: {net: {source: netwrok}}\nhosts: []', 'Replace with `network`', '{source: network}'],
  [
    `${consumer}variables: {a: list<net.VpcId>}\nvars: {a: "\${net.id}"}`,
    'Add the export `id`',
    'exports:\n  id: {type: list<VpcId>}\n',
  ],
  [
    `${consumer}types: {Env: {enum: [dev]}}\nvariables: {a: Env}\nvars: {a: "\${net.id}"}`,
    'Add the export `id`',
    '  Env: {enum: [dev]}\nhosts',
  ],
  [
    `${consumer}host_defaults: {transport: {type: ssh, port: "\${net.id.ssh}"}}`,
    'Add the export `id`',
    'id: {type: {ssh: port}}',
  ],
  [
    `${consumer}vars: {a: "to \${net.id[0].host}"}`,
    'Add the export `id`',
    'id: {type: list<id_item>}',
  ],
  [
    'tags:\n  a: {}\nhosts: [{name: x, tags: [web]}]',
    'Add the tag `web`',
    'tags:\n  a: {}\n  web: {}\n',
  ],
  [
    'vars: &v {a: 1}\ntags:\n  a:\n    vars: *v # same\n\n# all\nhosts: [{name: x, tags: [web]}]',
    'Add the tag `web`',
    '# same\n  web: {}\n\n# all',
  ],
  [
    'tags:\n  a:\n    description: |\n      text\nhosts: [{name: x, tags: [web]}]',
    'Add the tag `web`',
    'text\n  web: {}\nhosts',
  ],
  [
    'hosts: []\nvariables: {a: Region}',
    'Add the type `Region`',
    'types:\n  Region: {type: string}',
  ],
  ['hosts: []\nvariables: {a: list}', 'Replace with `list<string>`', '{a: list<string>}'],
  ['hosts: []\nvariables: {vars.a: ip}', 'Replace with `a`', '{a: ip}'],
  ['hosts: []\ntypes: {A: {}}', 'Replace with `map<any>`', '{A: map<any>}'],
  ['plugin: other\nhosts: []', 'Replace with `inventory-script`', 'plugin: inventory-script\n'],
  ['tags: {a: {}}', 'Add `hosts: []`', '}}\nhosts: []\n'],
  ['# new', 'Add `hosts: []`', '# new\nhosts: []\n'],
  [
    'hosts: []\ntags:\n- web # front\n- db',
    'Write the list as a map',
    '  web: {} # front\n  db: {}\n',
  ],
  ['hosts: []\nansible: {groups: {a: "{{ 1 > 0 }}"}}', 'Remove the `{{ }}`', '{a: "1 > 0"}'],
  [
    'hosts: [{name: x, vars: {b: 1}}]\nansible: {groups: {a: b}}',
    'Append `is truthy`',
    '{a: "b is truthy"}',
  ],
  ['vars: {b: 1}\nhosts: [{name: x, vars: {b: !append [2]}}]', 'Remove `!append`', '{b: [2]}'],
  [
    'compose:\n  a: "1"\nhosts: []',
    'Move `compose` below `ansible`',
    'ansible:\n  compose:\n    a: "1"\nhosts',
  ],
  [
    'hosts: [{name: x, colour: red}]',
    'Move `colour` below `vars`',
    '{name: x, vars: {colour: red}}',
  ],
  [
    'hosts:\n  - name: x\n    colours:\n      - red # dark\n    vars:\n      a: 1',
    'Move `colours` below `vars`',
    'x\n    vars:\n      colours:\n        - red # dark\n      a: 1\n',
  ],
  ['hosts: [{name: "x:22"}]', 'Write `name: x, vars: {ansible_port: 22}`', '[{name: x, vars'],
  [
    'hosts: [{name: x, transport: {type: ssh, host: "ssh://ops@web:2"}}]',
    'Write `user: ops, host: web, port: 2`',
    'ssh, user: ops, host: web, port: 2}',
  ],
  ['hosts: [{name: x, transport: {type: telnet}}]', 'Replace with `ssh`', '{type: ssh}'],
  [
    'hosts: [{name: x, transport: {connection: winrm}}]',
    'Add `type: plugin`',
    '{type: plugin, connection: winrm}',
  ],
  [`${service}processes: {a: {unit: a.service}}`, 'Add `type: systemd`', '{type: systemd, unit'],
  [
    `${service}binaries:\n      a:\n        type: deb\n        package: app=1.2`,
    'Write `package: app, version: "1.2"`',
    'app\n        version: "1.2"\n',
  ],
  [
    `${service}configs: {a: {path: /a, owner: "root:adm", template: {inline: a}}}`,
    'Write `owner: root, group: adm`',
    'owner: root, group: adm, ',
  ],
  [
    'hosts: []\nservices:\n  app:\n    binaries: {a: {type: deb, package: app}}',
    'Add `order: 10`',
    'order: 10\n    binaries',
  ],
];

describe('the code action', () => {
  const open = useEditors();

  async function apply(files: Files, title: string, context = {}): Promise<Files> {
    const editor = await open(files);
    const actions = await editor.ask<CodeAction[]>('textDocument/codeAction', { range, context });
    expect(actions.map((action) => action.title)).to.include(title);
    return editor.edited(actions.find((action) => action.title === title)?.edit);
  }

  for (const [text, title, result] of fixes)
    it(`${title} gives ${JSON.stringify(result)}`, async () => {
      for (const lineEnd of ['\n', '\r\n']) {
        const convert = (lines: string): string => lines.replaceAll('\n', lineEnd);
        const files = await apply(
          { 'inventory.yaml': convert(`${text}\n`), 'network/inventory.yaml': convert(network) },
          title,
        );
        const texts = Object.values(files).join('');
        expect(texts).to.include(convert(result));
        expect(texts.replaceAll(lineEnd, '')).not.to.match(/[\r\n]/);
        expect(errorsIn(files, 'inventory.yaml')).to.deep.equal([]);
      }
    });

  it('for a missing plugin line adds it below the shebang', async () => {
    const shebang = '#!/usr/bin/env inventory-script\n';
    expect(
      await apply({ 'prod.yaml': `${shebang}hosts: []\n` }, 'Add `plugin: inventory-script`'),
    ).to.deep.equal({
      'prod.yaml': `${shebang}plugin: inventory-script\nhosts: []\n`,
    });
  });

  it('source.fixAll applies only the safe fixes in the open file', async () => {
    const files = {
      'inventory.yaml':
        'include: [more.yaml]\r\ntags: {database: {ordre: 1}}\r\nhosts: [{name: a, tags: [databsae, unheard]}]\r\n',
      'more.yaml': 'hosts: [{name: b, tags: [databsae]}]\n',
    };
    expect(
      await apply(files, 'Fix all auto-fixable problems', { only: ['source.fixAll'] }),
    ).to.deep.equal({
      ...files,
      'inventory.yaml': files['inventory.yaml']
        .replace('ordre', 'order')
        .replace('databsae', 'database'),
    });
  });
});
