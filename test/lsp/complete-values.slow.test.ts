/** Completion over the protocol: references at a value, paths, expressions, YAML tags and snippets. */
import { expect } from 'chai';
import type { CompletionItem, CompletionList, TextEdit } from 'vscode-languageserver-protocol';
import {
  errorsIn,
  uriOf,
  useEditors,
  type EditorOptions,
  type Files,
} from '../support/editor/protocol-editor.js';

const neighbours = {
  'network/inventory.yaml': `types:
  VpcId: {type: string, pattern: "^vpc-", description: ID of a VPC}
  Zone: {type: string}
exports:
  vpc_id: {type: VpcId}
  zone: {type: Zone, value: vpc-lookalike}
  dns: {type: list<ip>, value: [192.0.2.53], description: Resolvers}
  db: {type: {port: {type: port, description: Port of the database}}, value: {port: 5432}}
  ports: {type: map<port>, value: {x.y: 2}}
  size: {value: 443}
  huge: {value: 70000}
  login: {type: {password: {type: string, sensitive: true}}, value: {password: hunter2}}
  later: {type: {password: {type: string, sensitive: true}}}
  token: {type: string, sensitive: true, value: hunter2}
hosts: []
`,
  'web/common.yaml': `upstreams: {network: {source: ../network}}
variables:
  vpc_id: network.VpcId
  resolvers: list<ip>
  listen: map<port>
  mac: mac
  stage: {enum: [dev, prod], description: Stage of the host}
  app: {type: {port?: port, mode?: {enum: [fast, safe], description: How to run}}}
tags: {web-eu: {description: Web servers}}
services: {app: {order: 1, binaries: {app: {type: deb, package: app}}}}
hosts:
  - {name: "db[1:2]", vars: {rack: a3, disks: [{device: sda}]}}
`,
  'data/eu/inventory.yaml': 'hosts: []\n',
  'shared/tags.yaml': 'tags: {db: {}}\n',
  'legacy/inventory.yaml': 'all:\n  hosts:\n',
  'web/compose.yaml': 'services:\n  db: {image: postgres}\n',
  'web/site.yaml': '- hosts: all\n',
};

const ports = ['network.db.port', "network.ports['x.y']", 'network.size'];

/** [document, all completions in order]. Each completion must give a valid inventory. */
const values: readonly (readonly [string, readonly string[]])[] = [
  ['vars:\n  vpc_id: |>', ['network.vpc_id']],
  ['vars:\n  vpc_id:|>', ['network.vpc_id']],
  ['vars:\n  vpc_id: "|>"', ['network.vpc_id']],
  ['vars:\n  vpc_id: "|>', ['network.vpc_id']],
  ['vars: {vpc_id: net|>}', ['network.vpc_id']],
  ['vars:\n  resolvers: |>', ['network.dns']],
  ['vars:\n  resolvers: [|>]', ['network.dns[0]']],
  ['vars:\n  resolvers:\n    - |>', ['network.dns[0]']],
  ['vars:\n  listen: {http: |>}', ports],
  ['vars:\n  app:\n    port: |>', ports],
  ['hosts:\n  - name: a\n    transport:\n      type: ssh\n      port: |>', ports],
  ['exports:\n  vpc:\n    type: network.VpcId\n    value: |>', ['network.vpc_id']],
  ['vars:\n  mac: |>', []],
  ['vars:\n  stage: |>', ['dev', 'prod']],
  ['vars:\n  vpc_id: !unsafe |>', []],
  ['tags: {a: {order: |>}}', []],
  ['upstreams:\n  data:\n    source: |>', ['../data/eu']],
  ['upstreams: {data: {source: ../d|>}}', ['../data/eu']],
  ['  - |>', ['../shared/tags.yaml']],
];

const expressions: readonly (readonly [string, readonly string[]])[] = [
  ["stage == '|>'", ['dev', 'prod']],
  ["stage == '|>", ['dev', 'prod']],
  ['stage != \\"p|>\\"', ['dev', 'prod']],
  ["stage in ['dev', '|>", ['dev', 'prod']],
  ["'web_eu' in group_names and app.mode == '|>'", ['fast', 'safe']],
  ["rack == '|>'", ['a3']],
  ["inventory_hostname == '|>'", ['db1', 'db2']],
  ["'|>' in group_names", ['service_app', 'web_eu']],
  ["'|>", ['web-eu']],
  ["rack | replace('|>", []],
  ['app.|>', ['mode', 'port']],
  ["app['|>']", ['mode', 'port']],
  ['disks[0].|>', ['device']],
  ['stage |>', []],
];

/** [document, an offered item, part of its description, an item that is not offered] */
const described: readonly (readonly [string, string, string, string])[] = [
  [
    'vars:\n  resolvers: |>',
    'network.dns',
    'list<ip> Resolvers\n\nvalue: ["192.0.2.53"]',
    'network.size',
  ],
  ['vars:\n  a: |>', 'network.vpc_id', 'ID of a VPC\n\nknown after apply', 'network.db.port'],
  ['vars:\n  a: |>', 'network.token', 'sensitive', '!unset'],
  ['host_defaults: {transport: {type: ssh, user: |>}}', 'network.zone', 'Zone', 'network.token'],
  [
    'host_defaults: {transport: {type: ssh, user: |>}}',
    'network.vpc_id',
    'VpcId',
    'network.later.password',
  ],
  ['vars: {a: "${network.login.|>"}', 'password', 'sensitive', 'login'],
  ['vars: {a: "${network.|>"}', 'dns', 'Resolvers', 'port'],
  ['vars: {a: "${network.db.|>"}', 'port', 'Port of the database\n\nvalue: 5432', 'dns'],
  ['hosts: [{name: a, vars: {|>}}]', 'rack', '', 'device'],
  ['hosts: [{name: a, vars: {|>}}]', 'ansible_become', 'another user', 'mode'],
  [
    'hosts: [{name: a, transport: {type: plugin, options: {|>}}}]',
    'ansible_user',
    'log in',
    'rack',
  ],
  ['hosts: [{name: a, tags: [|>]}]', 'web-eu', 'Web servers', 'app'],
  ['vars: {ansible_become_method: |>}', 'sudo', '', 'ssh'],
  ['vars: {app: {|>}}', 'mode', 'How to run', 'ansible_user'],
  ['variables: {a: |>}', 'network.VpcId', 'ID of a VPC', 'stage'],
  ['tags:\n  a:\n    vars:\n      resolvers: !|>', '!append', 'Adds these items', '!replace'],
  ['tags: {a: {vars: {b: !r|>}}}', '!replace', 'Replaces the map', 'network.dns'],
  ['exports:\n  a:\n    value: !|>', '!vault', 'decrypts', '!unset'],
  [
    'ansible:\n  compose:\n    a: rack | |>',
    'default',
    'default(default_value?, boolean?)',
    'defined',
  ],
  ['ansible:\n  groups:\n    a: rack is not |>', 'defined', '', 'default'],
  ['vars: {a: "x {{ |> }}"}', 'stage', 'Stage of the host', 'default'],
];

describe('completion of values', () => {
  const open = useEditors();

  async function completions(
    text: string,
    options?: EditorOptions,
  ): Promise<(CompletionItem & { readonly result: Files })[]> {
    const editor = await open(
      { ...neighbours, 'web/inventory.yaml': `include:\n  - common.yaml\n${text}\n` },
      options,
    );
    await editor.diagnostics();
    const items = await editor.ask<CompletionItem[]>('textDocument/completion');
    expect(JSON.stringify(items)).not.to.include('hunter2');
    return items
      .sort((a, b) => ((a.sortText ?? '') < (b.sortText ?? '') ? -1 : 1))
      .map((item) => ({
        ...item,
        result: editor.edited({ changes: { [uriOf(editor.name)]: [item.textEdit as TextEdit] } }),
      }));
  }

  for (const [text, labels] of values)
    it(`offers exactly the matching values in ${JSON.stringify(text)}`, async () => {
      const items = await completions(text);
      expect(items.map(({ label }) => label)).to.deep.equal(labels);
      for (const { result } of items)
        expect(errorsIn(result, 'web/inventory.yaml')).to.deep.equal([]);
    });

  for (const [expression, labels] of expressions)
    it(`offers [${labels.join(', ')}] in the expression ${expression}`, async () => {
      const items = await completions(`ansible:\n  groups:\n    a: "${expression}"`);
      expect(items.map(({ label }) => label)).to.deep.equal(labels);
    });

  for (const [text, label, description, absent] of described)
    it(`offers ${label} but not ${absent} in ${JSON.stringify(text)}`, async () => {
      const items = await completions(text);
      expect(items.map((item) => item.label))
        .to.include(label)
        .and.not.include(absent);
      const { detail, documentation } = items.find((item) => item.label === label) ?? {};
      expect([detail, documentation as string].join(' ')).to.include(description);
    });

  it('opens the menu again after the name of an upstream, if the editor can', async () => {
    const command = 'editor.action.triggerSuggest';
    const [item] = await completions('vars: {a: "${|>"}', {
      initializationOptions: { commands: [command] },
    });
    expect([item?.textEdit?.newText, item?.command?.command]).to.deep.equal(['network.', command]);
    expect((await completions('vars: {a: "${|>"}'))[0]).not.to.have.property('command');
  });

  it('finds a host even if there are too many to list', async () => {
    const ask = async <T>(typed: string): Promise<T> => {
      const text = `hosts: [{name: "h[100:999]"}]\nansible: {groups: {a: "inventory_hostname == '${typed}|>'"}}\n`;
      return await (await open({ 'inventory.yaml': text })).ask<T>('textDocument/completion');
    };
    expect((await ask<CompletionList>('h')).isIncomplete).to.equal(true);
    expect((await ask<CompletionItem[]>('h99')).map(({ label }) => label)).to.include('h999');
  });

  const capabilities = {
    textDocument: { completion: { completionItem: { snippetSupport: true } } },
  };
  const sections = ['hosts', 'tags', 'services', 'exports', 'variables', 'types'].map((section) => [
    `${section}:`,
    '  ',
  ]);
  const kinds = ['binaries', 'configs', 'processes'].map((kind) => [
    `services:\n  a:\n    order: 2\n    ${kind}:`,
    '      ',
  ]);
  for (const [head = '', indent = ''] of [...sections, ...kinds])
    it(`has a valid snippet below ${JSON.stringify(head)}`, async () => {
      const items = await completions(`${head}\n${indent}|>`, { capabilities });
      const snippet =
        items.find(({ insertTextFormat }) => insertTextFormat === 2)?.textEdit?.newText ??
        expect.fail('no snippet');
      const expanded = snippet
        .replace(/\$\{\d[:|]([^,}]*)[^}]*\}|\$\d/g, '$1')
        .replace(/^/gm, indent);
      const text = `include: [common.yaml]\n${head}\n${expanded}\n`;
      expect(
        errorsIn({ ...neighbours, 'web/inventory.yaml': text }, 'web/inventory.yaml'),
      ).to.deep.equal([]);
    });

  it('sends snippets only to editors that support them', async () => {
    const tagsText = async (options?: EditorOptions): Promise<string | undefined> =>
      (await completions('hosts:\n  - name: a\n    |>', options)).find(
        ({ label }) => label === 'tags',
      )?.textEdit?.newText;
    expect([await tagsText({ capabilities }), await tagsText()]).to.deep.equal([
      'tags: [$0]',
      'tags: ',
    ]);
    expect(await completions('hosts:\n  |>')).to.deep.equal([]);
  });
});
