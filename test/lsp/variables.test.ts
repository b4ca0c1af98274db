/**
 * Variables, fields and hosts over the protocol: references, rename, definitions, hover, highlights
 * and semantic tokens.
 */
import { expect } from 'chai';
import type {
  DocumentHighlight,
  Hover,
  Location,
  SemanticTokens,
  WorkspaceEdit,
} from 'vscode-languageserver-protocol';
import { errorsIn, useEditors, type Files } from '../support/editor/protocol-editor.js';

/** In each case, exactly the names in «» refer to the same symbol. */
const sameNames: Readonly<Record<string, Files>> = {
  'a variable in all layers, declarations, expressions and templates': {
    'inventory.yaml': `variables: {«port»: port}
vars:
  «port»: 1
  db: {port: 2}
  url: "port\\t\\"{{ «port» | community.general.port(port=db.port) }}{# port #}"
  literal: !unsafe "{{ port }}"
  other: '{{ hostvars[''a''].«port» }} {{ vars[''«port»''] }}'
  text: | # port
    {% for port in [«port»] %}{{ port }}{% endfor %}
    {% raw %}{{ port }}{% endraw %} {{ «port» }}
tags: {web: {vars: {"«port»": 3}}}
hosts: [{name: a, tags: [web], vars: {«port»: 4}, transport: {type: ssh, port: 22}}]
ansible:
  compose: {«port»: «port» + 1}
  groups:
    high: >-
      'port' != 'x' and
      «port» > 2
  keyed_groups: [{key: «port» | string, prefix: port}]
`,
  },
  'a key of a variable': {
    'inventory.yaml': `variables: {db.«db»: string}
vars:
  db: &db {«db»: a}
  copy: *db
  other: {db: b}
  text: "{{ db.«db» }} {{ db.get('«db»') }} {{ copy['«db»'] }} {{ other.db }}"
hosts: [{name: a}]
`,
  },
  'a key of the items of a list': {
    'inventory.yaml': `types: {User: {«uid»: integer}}
variables: {users: list<User>}
vars:
  users: [{«uid»: 1}, {«uid»: 2}]
  text: "{% for user in users %}{{ user.«uid» }}{% endfor %}{{ users | map(attribute='«uid»') }}"
hosts: [{name: a}]
`,
  },
  'a variable that Ansible gets under its safe name': {
    'inventory.yaml': 'vars: {«my-name»: a, b: "{{ «my_name» }}"}\nhosts: [{name: a}]\n',
  },
  'a variable of inventories that share a file': {
    'common.yaml': 'vars: {«ntp»: a}\n',
    'prod/inventory.yaml': 'include: [../common.yaml]\nhosts: [{name: a, vars: {«ntp»: b}}]\n',
    'test/inventory.yaml': 'include: [../common.yaml]\nhosts: [{name: a, vars: {«ntp»: c}}]\n',
    'other/inventory.yaml': 'hosts: [{name: a, vars: {ntp: d}}]\n',
  },
  'a field of an export, through its type and its consumers': {
    'net/inventory.yaml': `types: {Db: {«host»: hostname}}
exports:
  db: {type: Db, value: {«host»: a}}
  dbs: {type: map<Db>, value: {main: {«host»: b}}}
  other: {value: {host: c}}
hosts: []
`,
    'web/inventory.yaml': `upstreams: {net: {source: ../net}}
vars:
  url: "\${net.db.«host»} \${net.dbs.main[\\"«host»\\"]} \${net.other.host}"
  database: "\${net.db}"
hosts: [{name: a}]
ansible: {strict: true, compose: {host: database.«host»}}
`,
  },
  'a host': {
    'inventory.yaml': `hosts:
  - {name: «gate», transport: {type: ssh}, vars: {role: gate}}
  - {name: a, transport: {type: ssh, proxy_jump: {host: «gate»}}}
  - {name: b, transport: {type: ssh, proxy_jump: "gate@«gate»:22,gate2"}}
vars: {address: "{{ hostvars['«gate»'].role }}"}
ansible:
  groups:
    one: inventory_hostname == '«gate»' and role == 'gate'
    two: inventory_hostname in ['a', "«gate»"]
`,
  },
};

function withNames(files: Files, replace: (name: string, index: number) => string): Files {
  let index = 0;
  return Object.fromEntries(
    Object.entries(files).map(([file, text]) => [
      file,
      text.replace(/«(.*?)»/g, (_match, name: string) => replace(name, index++)),
    ]),
  );
}

const layered = `variables:
  size: {type: integer, description: Disk size}
vars: {size: 1, other: 1}
tags:
  high: {order: 20, vars: {size: 3, list: !append [a]}}
  low: {order: 10, vars: {size: 2}}
hosts:
  - {name: "web[1:2]", tags: [low]}
  - {name: db, vars: {size: 4}, transport: {type: ssh, port: 2}}
ansible:
  groups: {big: "size | int > ansible_port or inventory_hostname == 'web2'"}
`;

describe('the editor', () => {
  const open = useEditors();
  const openBefore = (word: string): ReturnType<typeof open> =>
    open({ 'inventory.yaml': layered.replace(word, `|>${word}`) });

  for (const [title, files] of Object.entries(sameNames))
    it(`finds and renames ${title}, from each occurrence`, async () => {
      const count = Object.values(files).join('').split('«').length - 1;
      const expected = withNames(files, () => 'renamed');
      for (let cursor = 0; cursor < count; cursor++) {
        const editor = await open(
          withNames(files, (name, index) => (index === cursor ? `|>${name}` : name)),
        );
        const edit = await editor.ask<WorkspaceEdit>('textDocument/rename', { newName: 'renamed' });
        expect(editor.edited(edit), `place ${cursor}`).to.deep.equal(expected);
        expect(
          await editor.ask('textDocument/references', { context: { includeDeclaration: true } }),
        ).to.have.length(count);
      }
      for (const file of Object.keys(files).filter((name) => name.endsWith('inventory.yaml')))
        expect(errorsIn(expected, file)).to.deep.equal([]);
    });

  for (const [word, newName, reason] of [
    ['size |', 'other', 'the variable `other` already exists'],
    ['size |', 'a-b', 'is not a valid name'],
    ['size |', 'yes', 'is a reserved word'],
    ['size |', 'not', 'is a reserved word'],
    ['ansible_port', 'port', 'the transport at inventory.yaml:9:'],
    ['inventory_hostname', 'name', 'is not set or declared'],
    ['web2', 'web3', 'is a range of hosts'],
    ['db,', 'no', 'YAML would not read `no` as a string'],
    ['db,', 'web1', 'the host `web1` already exists'],
  ] as const)
    it(`refuses to rename ${word} to ${newName}`, async () => {
      const editor = await openBefore(word);
      expect(await editor.ask('textDocument/rename', { newName }).catch(String)).to.include(reason);
    });

  for (const [word, places] of [
    ['size |', ['9 size', '5 size', '6 size', '3 size', '2 size']],
    ['ansible_port', ['9 port']],
    ['web2', ['8 web[1:2]']],
  ] as const)
    it(`lists the definitions of ${word}, strongest first`, async () => {
      const editor = await openBefore(word);
      const locations = await editor.ask<Location[]>('textDocument/definition');
      expect(locations.map((location) => editor.describe(location))).to.deep.equal(
        places.map((line) => `inventory.yaml:${line}`),
      );
    });

  for (const [word, pattern] of [
    [
      'size |',
      /`integer`\n\nDisk size\n\n`size` = `2`.*2 hosts: web1, web2\n\n`size` = `4`.*1 host: db$/s,
    ],
    ['size: 4', /Disk size/],
    ['int >', /^\*\*filter\*\* `int\(/],
    ['ansible_port', /The port to connect to.*`2`/s],
    ['inventory_hostname', /The host's name\.$/],
    ['web2', /tags, by order: `low`/],
    ['!append', /^Adds these items/],
  ] as const)
    it(`describes ${word} on hover`, async () => {
      const { contents } = await (await openBefore(word)).ask<Hover>('textDocument/hover');
      expect(contents).to.have.property('value').that.matches(pattern);
    });

  it('highlights where a variable is written and where it is read', async () => {
    const highlights = await (
      await openBefore('size |')
    ).ask<DocumentHighlight[]>('textDocument/documentHighlight');
    expect(
      highlights.map(
        ({ range, kind }) => `${range.start.line + 1} ${kind === 3 ? 'write' : 'read'}`,
      ),
    ).to.have.members(['2 write', '3 write', '5 write', '6 write', '9 write', '11 read']);
  });

  it('reports each undefined name in expressions once, with a link', async () => {
    const editor = await open({
      'inventory.yaml': `variables: {stage: {enum: [dev, prod]}}
tags: {edge: {}}
hosts: [{name: gate, tags: [edge], vars: {stage: dev}}]
ansible:
  compose:
    a: stage == 'prdo' or inventory_hostname == 'gaet' or 'egde' in group_names
    b: stgae | default(optional) | default('dev')
    c: missing
`,
    });
    const diagnostics = await editor.diagnostics((codes) => codes.includes('lint/unknown-name'));
    expect(diagnostics.map(({ range }) => editor.document().getText(range))).to.deep.equal([
      'prdo',
      'gaet',
      'egde',
      'stgae',
      'missing',
    ]);
  });

  it('has semantic tokens for names, references and expressions', async () => {
    const editor = await open({
      'inventory.yaml': `upstreams: {net: {source: net}}\ntags: {web: {vars: {a: "😀 \${net.db.port}"}}}\nansible: {groups: {b: "a.c | int > 1 or 'web' in inventory_tags"}}\n`,
      'net/inventory.yaml': 'hosts: []\n',
    });
    const types = editor.capabilities.semanticTokensProvider?.legend.tokenTypes ?? [];
    const decode = ({ data }: SemanticTokens): string => {
      const words: string[] = [];
      for (let line = 0, column = 0; data.length > 0;) {
        const [lines = 0, columns = 0, length = 0, type = 0, modifiers] = data.splice(0, 5);
        line += lines;
        column = lines === 0 ? column + columns : columns;
        const range = {
          start: { line, character: column },
          end: { line, character: column + length },
        };
        words.push(
          `${editor.document().getText(range)}:${types[type] ?? ''}${modifiers === 1 ? '*' : ''}`,
        );
      }
      return words.join(' ');
    };
    const secondLine = 'web:enumMember* net:namespace db:variable port:property';
    expect(decode(await editor.ask('textDocument/semanticTokens/full'))).to.equal(
      `net:namespace* ${secondLine} a:variable .:operator c:property |:operator int:function >:operator 1:number ` +
        'or:keyword web:enumMember in:keyword inventory_tags:variable',
    );
    const range = { start: { line: 1, character: 0 }, end: { line: 2, character: 0 } };
    expect(decode(await editor.ask('textDocument/semanticTokens/range', { range }))).to.equal(
      secondLine,
    );
  });
});
