/** Completions at a cursor (`|>`), including in documents that do not parse. */
import { expect } from 'chai';
import { complete } from '../../src/lsp/complete/complete.js';
import { hoverAt } from '../../src/lsp/navigate/hover.js';
import { hintsIn } from '../../src/lsp/navigate/outline.js';
import { edit, type Editing } from '../support/editor/editing.js';
import { files, editing } from '../support/editor/editor-fleet.js';
import { hostsLens } from '../../src/lsp/navigate/lenses.js';

function labels({ system, session, located, text, offset }: Editing): string[] {
  const offered = complete(
    { system, located: located(), analyses: session.analyses() },
    text,
    offset,
  );
  return [...offered]
    .sort((a, b) => a.rank - b.rank || (a.label < b.label ? -1 : 1))
    .map((each) => each.label);
}

/** [file, old text, new text, some expected completions, forbidden completions] */
const completions: readonly (readonly [
  keyof typeof files,
  string,
  string,
  readonly string[],
  readonly string[],
])[] = [
  [
    'inventory.yaml',
    'hosts:\n',
    '|>\nhosts:\n',
    ['ansible', 'plugin', 'secret_sources'],
    ['tags', 'binaries'],
  ],
  ['inventory.yaml', 'tags: [home]', 'tags: [ho|>]', ['base', 'home'], ['app']],
  ['inventory.yaml', 'tags: [home]', 'tags: [|>', ['base', 'home'], ['app']],
  ['inventory.yaml', 'includes: [base]', 'includes: [|>]', ['base'], ['home']],
  ['inventory.yaml', 'hosts:\n', 'host_defaults: {|>}\nhosts:\n', ['tags', 'transport'], ['name']],
  [
    'inventory.yaml',
    'hosts:\n',
    'host_defaults: {tags: [|>]}\nhosts:\n',
    ['base', 'home'],
    ['app'],
  ],
  [
    'inventory.yaml',
    'hosts:\n',
    'host_defaults: {transport: {type: ssh, |>}}\nhosts:\n',
    ['port', 'proxy_jump', 'user'],
    ['host'],
  ],
  [
    'inventory.yaml',
    'hosts:\n',
    'host_defaults: {transport: {type: ssh, proxy_jump: {host: |>}}}\nhosts:\n',
    ['gena', 'web1'],
    ['home'],
  ],
  ['inventory.yaml', 'services: {app: {}}', 'services: {|>}', ['app'], ['home']],
  [
    'inventory.yaml',
    '{order: 20, includes',
    '{|>, includes',
    ['description', 'order'],
    ['name', 'vars'],
  ],
  [
    'inventory.yaml',
    '  - {name: gena, tags: [base]}',
    '  - name: gena\n    |>',
    ['tags', 'transport', 'vars'],
    ['name'],
  ],
  ['inventory.yaml', '  - {name: gena, tags: [base]}', '  - |>', ['name', 'tags'], ['home']],
  [
    'inventory.yaml',
    '  - {name: gena, tags: [base]}',
    '  - name: gena\n    transport:\n      type: |>',
    ['local', 'plugin', 'ssh'],
    [],
  ],
  [
    'inventory.yaml',
    '  - {name: gena, tags: [base]}',
    '  - name: gena\n    transport:\n      type: ssh\n      |>',
    ['host', 'port', 'user'],
    ['connection', 'type'],
  ],
  ['inventory.yaml', 'env: dev}', 'env: |>}', ['dev', 'prod'], []],
  ['inventory.yaml', 'vars: {env: dev}', 'vars: {|>}', ['env', 'ntp', 'vmango'], ['home']],
  ['inventory.yaml', 'vmango: {name: Home, port', 'vmango: {|>, port', ['name'], ['port']],
  ['inventory.yaml', '"${network.port}"', '"${|>"', ['network'], ['port']],
  [
    'inventory.yaml',
    '"${network.port}"',
    '"${network.|>"',
    ['port', 'db', 'dns', 'token', 'vpc_id'],
    [],
  ],
  ['inventory.yaml', '"${network.port}"', '"${network.db.|>}"', ['port', 'host'], []],
  ['inventory.yaml', 'env: Env', 'env: |>', ['Env', 'network.VpcId', 'list<', 'string'], []],
  [
    'inventory.yaml',
    'include: [common.yaml]',
    'include: [|>]',
    ['common.yaml'],
    ['inventory.yaml'],
  ],
  ['inventory.yaml', 'source: network', 'source: |>', ['network'], ['common.yaml', 'services']],
  ['inventory.yaml', 'file: services/app.yaml', 'file: services/|>', ['app.yaml', 'templates'], []],
  [
    'services/app.yaml',
    'binary.tool, config.main',
    'bi|>',
    ['binary.tool', 'config.main'],
    ['web'],
  ],
  [
    'services/app.yaml',
    'restart_on: [binary.tool, config.main]',
    'state: |>',
    ['running', 'stopped'],
    [],
  ],
  ['services/app.yaml', 'file: templates/app.j2', 'file: templates/|>', ['app.j2'], []],
  ['common.yaml', 'description: every host', 'in|>', ['includes'], ['order']],
  // No name twice.
  ['inventory.yaml', 'tags: [home]', 'tags: [home, |>]', ['base'], ['home']],
  [
    'inventory.yaml',
    '  - {name: gena, tags: [base]}',
    '  - name: gena\n    tags:\n      - home\n      - |>',
    ['base'],
    ['home'],
  ],
  // Values of a matching type come first: nested, in lists and maps, in strings, and after a
  // declared export.
  ['inventory.yaml', '"${network.port}"', '"${network.|>"', ['port', 'db', 'dns'], []],
  [
    'inventory.yaml',
    'vars: {env: dev}',
    'vars: {a: "text ${network.|>"}',
    ['port', 'token', 'vpc_id', 'db', 'dns'],
    [],
  ],
  [
    'inventory.yaml',
    'region: {value: eu}',
    'region: {type: integer, value: "${network.|>"}',
    ['port', 'db', 'dns'],
    [],
  ],
  ['inventory.yaml', '"${network.port}"', '"${network.dns[|>"', ['0'], []],
  ['inventory.yaml', '"${network.port}"', '\'${network.ports["|>', ['a', 'x.y'], []],
  ['inventory.yaml', '"${network.port}"', '!unsafe "${network.|>"', [], ['port']],
  ['inventory.yaml', 'order: 20', 'description: "${network.|>"', [], ['port']],
  // Expressions, groups, hosts.
  [
    'inventory.yaml',
    'hosts:\n',
    'ansible: {groups: {x: "\'|>\' in inventory_tags"}}\nhosts:\n',
    ['base', 'home'],
    ['true'],
  ],
  [
    'inventory.yaml',
    'hosts:\n',
    'ansible: {groups: {x: "\'|>\' in inventory_services"}}\nhosts:\n',
    ['app'],
    ['home'],
  ],
  [
    'inventory.yaml',
    'hosts:\n',
    'ansible: {compose: {x: "e|>"}}\nhosts:\n',
    ['env', 'ntp', 'vmango', 'inventory_tags'],
    ['home'],
  ],
  [
    'inventory.yaml',
    'hosts:\n',
    'ansible: {keyed_groups: [{key: env, parent_group: |>}]}\nhosts:\n',
    ['base', 'home'],
    [],
  ],
  [
    'inventory.yaml',
    '  - {name: gena, tags: [base]}',
    '  - {name: gena, transport: {type: ssh, proxy_jump: ops@|>}}',
    ['gena', 'web1', 'web2'],
    [],
  ],
  // Types and declarations.
  ['inventory.yaml', '{enum: [dev, prod]}', '{|>}', ['type', 'enum', 'pattern'], ['required']],
  [
    'inventory.yaml',
    '{type: port, required: true}',
    '{type: port, |>}',
    ['description', 'minimum', 'required'],
    ['type'],
  ],
  ['inventory.yaml', 'required: true', 'required: |>', ['false', 'true'], []],
  ['inventory.yaml', '  env: Env', '  |>', ['ntp', 'vmango', 'vmango.name'], ['vmango.port']],
  [
    'inventory.yaml',
    'include: [common.yaml]',
    'include: [common.yaml]\nplugin: |>',
    ['inventory-script'],
    [],
  ],
];

describe('completion', () => {
  for (const [name, from, to, expected, forbidden] of completions) {
    it(`${name}: ${JSON.stringify(to)} offers ${expected.join(', ')}`, () => {
      const offered = labels(editing(name, from, to));
      expect(offered).to.include.members([...expected]);
      expect(offered.filter((each) => expected.includes(each))).to.deep.equal(expected);
      for (const label of forbidden) expect(offered).not.to.include(label);
    });
  }

  for (const [fields, expected] of [
    ['roles: [one, |>]', ['role', 'two', 'vars']],
    ['roles: [{role: t|>}]', ['one', 'two']],
    ['pre_tasks: tasks/|>', ['a.yml']],
    ['configs: {a: {copy: {file: tasks/|>}}}', ['a.yml', 'b.txt']],
  ] as const)
    it(`offers the project's files for ${fields}`, () => {
      const project = {
        'inventory.yaml': `hosts: []\nservices:\n  app: {order: 1, ${fields}}\n`,
        'roles/one/tasks/main.yml': '',
        'roles/two/tasks/main.yml': '',
        'tasks/a.yml': '',
        'tasks/b.txt': '',
      };
      expect(labels(edit(project))).to.deep.equal(expected);
    });

  it('writes a key with its colon, closes a reference, and replaces the word under the cursor', () => {
    const insert = (where: Editing, label: string): string => {
      const result = complete(
        { system: where.system, located: where.located(), analyses: where.session.analyses() },
        where.text,
        where.offset,
      ).find((each) => each.label === label);
      return result === undefined
        ? '(nothing)'
        : [
            where.text.slice(0, result.start).split('\n').at(-1),
            result.insert,
            where.text.slice(result.end).split('\n')[0],
          ].join('');
    };
    expect(
      insert(
        editing('inventory.yaml', '  - {name: gena, tags: [base]}', '  - name: gena\n    tr|>'),
        'transport',
      ),
    ).to.equal('    transport: ');
    expect(
      insert(editing('inventory.yaml', 'vars: {env: dev}', 'vars:\n  env: ${net|>work'), 'network'),
    ).to.equal('  env: ${network.');
    expect(
      insert(
        editing('inventory.yaml', 'vars: {env: dev}', 'vars: {env: "a ${network.p|>"}'),
        'port',
      ),
    ).to.equal('vars: {env: "a ${network.port}"}');
    expect(insert(editing('inventory.yaml', 'tags: [home]', 'tags: [ho|>me]'), 'base')).to.equal(
      '  - {name: "web[1:2]", tags: [base]}',
    );
    expect(
      insert(editing('inventory.yaml', '  home: {order', '  home: {ord|>er'), 'order'),
    ).to.match(/^ {2}home: \{order: 20/);
    const editWith = (to: string): Editing =>
      editing('inventory.yaml', 'vars: {env: dev}', `vars:\n  a: ${to}`);
    expect(insert(editWith('"${network.|>-${network.port}"'), 'port')).to.equal(
      '  a: "${network.port}-${network.port}"',
    );
    expect(insert(editWith('"${network.ports.|>"'), 'x.y')).to.equal(
      `  a: "\${network.ports['x.y']}"`,
    );
    expect(insert(editWith('${network.ports[|>'), 'x.y')).to.equal('  a: ${network.ports["x.y"]}');
    expect(insert(editWith('"😀 ${network.dns[|>]}"'), '0')).to.equal(
      '  a: "😀 ${network.dns[0]}"',
    );
    expect(insert(editWith('"text ${network.d|>"'), 'db')).to.equal('  a: "text ${network.db."');
    expect(
      insert(
        editing(
          'inventory.yaml',
          'hosts:\n',
          'ansible: {groups: {x: "\'ho|>\' in inventory_tags"}}\nhosts:\n',
        ),
        'home',
      ),
    ).to.equal(`ansible: {groups: {x: "'home' in inventory_tags"}}`);
  });
});

describe('a document that does not parse', () => {
  /** Edits that each leave a construct unclosed. */
  const broken: readonly (readonly [string, string])[] = [
    ['port: "${network.port}"', 'port: "${network.|>'],
    ['vars: {env: dev}', 'vars:\n  env: "|>'],
    ['exports:\n', 'exports: {a: [|>\n'],
    ['  - {name: gena, tags: [base]}', '  - {name: gena, tags: [base|>'],
    ['vars: {env: dev}', 'vars:\n\tenv: dev|>'],
  ];
  for (const [from, to] of broken) {
    it(`still has values, counts, hints and types after typing ${JSON.stringify(to)}`, () => {
      const { system, session, located, text, offset } = editing('inventory.yaml', from, to);
      const document = located();
      expect(document.draft.isBroken).to.equal(true);
      const hover = (word: string): string | undefined =>
        hoverAt(document, text.indexOf(word) + 1, session.analyses())?.text;
      expect(hover('name: Home')).to.match(/`vmango\.name` = `"Home"`[^]*2 hosts: web1, web2/);
      expect(hover('base], services')).to.match(
        /\*\*tag\*\* `base`, order 0[^]*[23] hosts: web1, web2/,
      );
      expect(hostsLens([document], () => text.indexOf('home:')).title).to.match(
        /^2 of [23] hosts$/,
      );
      expect(hintsIn(document, 0, text.length).map((hint) => hint.text)).to.include(' 20');
      if (to.includes('network'))
        expect(
          labels({ system, session, path: '', located, text, offset }).slice(0, 1),
        ).to.deep.equal(['port']);
    });
  }

  it('never reveals secrets', () => {
    const secret =
      'vars:\n  a: !vault |\n    $ANSIBLE_VAULT;1.1;AES256\n    6162\n  b: {c: !vault hidden}\nexports:\n  token: {sensitive: true, value: hidden}\nhosts: [{name: x}]\ntags: {y: [|>\n';
    const { session, located, text } = edit({ 'inventory.yaml': secret });
    for (let offset = 0; offset < text.length; offset++)
      expect(hoverAt(located(), offset, session.analyses())?.text ?? '').not.to.match(
        /hidden|6162/,
      );
  });
});
