/** Definitions, references and renaming, from a cursor (`|>`). */
import { expect } from 'chai';
import { definitionsAt, mentionAt, mentionsOf } from '../../src/lsp/navigate/navigate.js';
import { rename } from '../../src/lsp/actions/rename.js';
import { edit, places } from '../support/editor/editing.js';
import { base, files, editing } from '../support/editor/editor-fleet.js';

/** [file, old text, new text, locations of the definition] */
const definitions: readonly (readonly [keyof typeof files, string, string, readonly string[]])[] = [
  ['inventory.yaml', 'tags: [home]', 'tags: [ho|>me]', ['inventory.yaml:11:3 "home"']],
  ['inventory.yaml', 'tags: [base]', 'tags: [ba|>se]', ['common.yaml:2:3 "base"']],
  [
    'inventory.yaml',
    'hosts:\n',
    'host_defaults: {tags: [ba|>se]}\nhosts:\n',
    ['common.yaml:2:3 "base"'],
  ],
  [
    'inventory.yaml',
    'tags: [base]',
    'transport: {type: ssh, proxy_jump: {host: ge|>na}}',
    ['inventory.yaml:18:12 "gena"'],
  ],
  ['inventory.yaml', 'services: {app', 'services: {a|>pp', ['inventory.yaml:13:3 "app"']],
  ['inventory.yaml', '${network.port}', '${network.po|>rt}', ['network/inventory.yaml:7:3 "port"']],
  ['inventory.yaml', '${network.port}', '${netw|>ork.port}', ['inventory.yaml:3:3 "network"']],
  ['inventory.yaml', 'env: Env', 'env: E|>nv', ['inventory.yaml:5:3 "Env"']],
  [
    'inventory.yaml',
    'vars: {env: dev}',
    'vars: {e|>nv: dev}',
    ['inventory.yaml:7:3 "env"', 'inventory.yaml:9:8 "env"'],
  ],
  [
    'inventory.yaml',
    'file: services/app.yaml',
    'file: services/a|>pp.yaml',
    ['services/app.yaml:1:1 ""'],
  ],
  ['inventory.yaml', '[common.yaml]', '[com|>mon.yaml]', ['common.yaml:1:1 ""']],
  ['inventory.yaml', 'source: network', 'source: net|>work', ['network/inventory.yaml:1:1 ""']],
  ['services/app.yaml', 'config.main', 'config.m|>ain', ['services/app.yaml:4:3 "main"']],
  ['services/app.yaml', 'binary.tool', 'bin|>ary.tool', ['services/app.yaml:2:3 "tool"']],
  [
    'inventory.yaml',
    '${network.port}',
    '${network.db.ho|>st}',
    ['network/inventory.yaml:6:52 "host"'],
  ],
  [
    'inventory.yaml',
    '${network.port}',
    '${network.dns[|>0]}',
    ['network/inventory.yaml:5:33 "192.0.2.53"'],
  ],
  ['services/app.yaml', 'binary.tool', 'binary.to|>ol', ['services/app.yaml:2:3 "tool"']],
  [
    'inventory.yaml',
    'hosts:\n  - {name: "web[1:2]", tags: [home]}',
    'hosts: [\n  - {name: web, tags: [ho|>me]}',
    ['inventory.yaml:11:3 "home"'],
  ],
];

describe('go to definition', () => {
  for (const [name, from, to, expected] of definitions) {
    it(`${name}: ${JSON.stringify(to)}`, () => {
      const { system, session, located, offset } = editing(name, from, to);
      expect(places(definitionsAt(system, located(), offset, session.analyses()))).to.deep.equal(
        expected,
      );
    });
  }

  it('works in a file that never parsed, and in the files that it refers to', () => {
    const { system, session, located, offset } = edit({
      'inventory.yaml':
        'include: [common.yaml]\ntags:\n  home: {order: 1, includes: [ba|>se\nhosts:\n  - name: x\n',
      'common.yaml': base,
    });
    expect(located().draft.isBroken).to.equal(true);
    expect(places(definitionsAt(system, located(), offset, session.analyses()))).to.deep.equal([
      'common.yaml:2:3 "base"',
    ]);
  });
});

describe('symbol lookup', () => {
  it('finds a tag in all files', () => {
    const { session, located, offset } = editing('common.yaml', '  base:', '  ba|>se:');
    const mention = mentionAt(located(), offset);
    expect(
      mention && places(mentionsOf(mention, session.analyses()).map((mention) => mention.span)),
    ).to.deep.equal([
      'common.yaml:2:3 "base"',
      'inventory.yaml:11:32 "base"',
      'inventory.yaml:18:25 "base"',
    ]);
  });

  /** [file, old text, new text, new name, changed locations or the error] */
  const renames: readonly (readonly [
    keyof typeof files,
    string,
    string,
    string,
    readonly string[] | string,
  ])[] = [
    [
      'inventory.yaml',
      '  app: {order',
      '  a|>pp: {order',
      'shop',
      ['inventory.yaml:11:50 "app"', 'inventory.yaml:13:3 "app"'],
    ],
    [
      'inventory.yaml',
      '${network.port}',
      '${network.p|>ort}',
      'https',
      ['inventory.yaml:11:105 "port"', 'network/inventory.yaml:7:3 "port"'],
    ],
    [
      'inventory.yaml',
      '  network: {',
      '  net|>work: {',
      'net',
      ['inventory.yaml:11:97 "network"', 'inventory.yaml:3:3 "network"'],
    ],
    [
      'services/app.yaml',
      'config.main',
      'config.m|>ain',
      'conf',
      ['services/app.yaml:4:3 "main"', 'services/app.yaml:6:76 "main"'],
    ],
    [
      'inventory.yaml',
      '  Env: ',
      '  E|>nv: ',
      'Stage',
      ['inventory.yaml:5:3 "Env"', 'inventory.yaml:7:8 "Env"'],
    ],
    [
      'inventory.yaml',
      'tags: [home]',
      'transport: {type: ssh, proxy_jump: {host: ge|>na}}',
      'bastion.example.org',
      ['inventory.yaml:17:66 "gena"', 'inventory.yaml:18:12 "gena"'],
    ],
    [
      'inventory.yaml',
      '"web[1:2]"',
      '"we|>b[1:2]"',
      'db',
      '`web[1:2]` is a range of hosts, which cannot be renamed',
    ],
    ['inventory.yaml', 'tags: [home]', 'tags: [h|>ome]', 'base', 'the tag `base` already exists'],
    [
      'inventory.yaml',
      'tags: [home]',
      'tags: [h|>ome]',
      'a b',
      '`a b` is not a valid name: start with a letter or digit and use only letters, digits, `-` and `_`',
    ],
    ['inventory.yaml', 'tags: [home]', 'tags: [n|>ope]', 'x', 'the tag `nope` is not defined'],
  ];
  for (const [name, from, to, newName, expected] of renames) {
    it(`${name}: ${JSON.stringify(to)} to ${newName}`, () => {
      const { session, located, offset } = editing(name, from, to);
      const mention = mentionAt(located(), offset);
      if (mention === undefined) throw new Error('no name there');
      const result = rename(mention, newName, session.analyses(), session.withOpenTexts());
      expect(
        result.ok ? places(result.value.edits.map((each) => each.span)) : result.error,
      ).to.deep.equal(expected);
    });
  }

  it('renames strings in expressions, and the groups of tags', () => {
    const text = `tags: {we|>b-eu: {}}
ansible:
  groups:
    e: "'web-eu' in inventory_tags or 'web_eu' in group_names and 'other' in group_names"
    f: "inventory_tags is contains('web-eu')"
  keyed_groups: [{key: a, parent_group: web_eu}]
hosts: [{name: a, tags: [web-eu], vars: {a: 1}}]
`;
    const { session, located, offset } = edit({ 'inventory.yaml': text });
    const mention = mentionAt(located(), offset);
    const result =
      mention && rename(mention, 'web-us', session.analyses(), session.withOpenTexts());
    const changes =
      result?.ok !== true
        ? []
        : result.value.edits.map(
            (each) => `${each.span.source.text.slice(each.span.start, each.span.end)} ${each.text}`,
          );
    expect(changes).to.deep.equal([
      'web-eu web-us',
      'web-eu web-us',
      'web_eu web_us',
      'web-eu web-us',
      'web_eu web_us',
      'web-eu web-us',
    ]);
  });

  it('treats a tag as one symbol if two inventories include its file', () => {
    const { session, located, offset } = edit({
      'staging.yaml': 'include: [tags.yaml]\nhosts: [{name: a, tags: [home]}]\n',
      'production.yaml': 'include: [tags.yaml]\nhosts: [{name: b, tags: [home]}]\n',
      'tags.yaml': 'tags: {ho|>me: {}}\n',
    });
    const mention = mentionAt(located(), offset);
    expect(
      mention && places(mentionsOf(mention, session.analyses()).map((mention) => mention.span)),
    ).to.deep.equal([
      'production.yaml:2:26 "home"',
      'staging.yaml:2:26 "home"',
      'tags.yaml:1:8 "home"',
    ]);
  });
});
