import { expect } from 'chai';
import type { ShowMessageParams, SymbolInformation } from 'vscode-languageserver/node';
import { useProjectEditors } from '../../support/editor/project-editor.js';
import { defaults, shop, tasks, template } from './shop.js';

const definitions: readonly (readonly [
  title: string,
  file: string,
  place: string,
  expected: string[],
])[] = [
  [
    'a variable, the winner first',
    template,
    '{{ |>http',
    [
      'group_vars/web.yml:1',
      'host_vars/web3.yml:1',
      `${defaults}:1`,
      'roles/unused/defaults/main.yml:1',
    ],
  ],
  ['a variable before a task sets it', template, '{{ w|>orkers', [`${defaults}:2`, `${tasks}:8`]],
  ['a variable after a task has set it', tasks, '{{ w|>orkers', [`${tasks}:8`, `${defaults}:2`]],
  ['a key', template, 'tls.p|>ort', ['group_vars/web.yml:2']],
  ['a role', 'site.yml', '- n|>ginx', [`${tasks}:1`]],
  ['a dependency', 'roles/nginx/meta/main.yml', 'b|>ase', ['roles/base/tasks/main.yml:1']],
  ['an included role', 'other.yml', 'b|>ackup', ['roles/backup/tasks/now.yml:1']],
  ['included tasks', 'site.yml', 'tasks/r|>eport', ['tasks/report.yml:1']],
  ['an imported playbook', 'site.yml', 'o|>ther.yml', ['other.yml:1']],
  ['`vars_files`', 'site.yml', 'vars/c|>ommon', ['vars/common.yml:1']],
  ['`include_vars`', tasks, 'l|>ate.yml', ['roles/nginx/vars/late.yml:1']],
  ['`src` of a template', tasks, 'src: n|>ginx', [`${template}:1`]],
  ['an included template', template, "'e|>xtra", ['roles/nginx/templates/extra.j2:1']],
  ['a handler of the role', tasks, '[R|>eload', ['roles/nginx/handlers/main.yml:1']],
  ['a handler of the play', 'tasks/report.yml', 'notify: R|>eport', ['site.yml:10']],
  ['a group in `hosts`', 'site.yml', 'hosts: d|>b', ['inventory.yaml:3']],
  ['a host in `hosts`', 'other.yml', 'hosts: d|>b1', ['inventory.yaml:6']],
  ['a group in brackets', 'tasks/report.yml', "['w|>eb", ['inventory.yaml:2']],
  ['a group after a dot', template, 'groups.w|>eb', ['inventory.yaml:2']],
  ['nothing for `dest`', tasks, '/e|>tc', []],
  ['nothing for the name of a task', tasks, 'C|>onfigure', []],
];

describe('navigation in a project', () => {
  const start = useProjectEditors();

  for (const [title, file, place, expected] of definitions)
    it(`finds ${title}`, async () => {
      expect(await (await start(shop)).places('definition', file, place)).to.deep.equal(expected);
    });

  it('offers each file that a templated name can mean, and each handler that listens', async () => {
    const editor = await start({
      ...shop,
      [tasks]: '- include_vars: "os-{{ ansible_os_family }}.yml"\n  notify: web changed\n',
      'roles/nginx/vars/os-Debian.yml': '',
      'roles/nginx/vars/os-RedHat.yml': '',
      'roles/nginx/handlers/main.yml':
        '- {name: a, listen: web changed, debug: {}}\n- {name: b, listen: [other], debug: {}}\n',
      'roles/base/handlers/main.yml': '- {name: c, listen: [web changed], debug: {}}\n',
    });
    expect(await editor.places('definition', tasks, '"o|>s-')).to.deep.equal([
      'roles/nginx/vars/os-Debian.yml:1',
      'roles/nginx/vars/os-RedHat.yml:1',
    ]);
    expect(await editor.places('definition', tasks, 'web c|>h')).to.deep.equal([
      'roles/nginx/handlers/main.yml:1',
      'roles/base/handlers/main.yml:1',
    ]);
  });

  it('lists the reads of a variable, and its definitions on request', async () => {
    const editor = await start(shop);
    expect(await editor.places('references', defaults, 'w|>orkers')).to.have.members([
      `${tasks}:9`,
      `${template}:2`,
    ]);
    expect(await editor.places('references', template, '{{ w|>orkers', true)).to.have.members([
      `${tasks}:9`,
      `${template}:2`,
      `${defaults}:2`,
      `${tasks}:8`,
    ]);
  });

  it('lists the plays and templates that use a tag of a typed inventory', async () => {
    expect(
      await (await start(shop)).places('references', 'inventory.yaml', '  w|>eb:'),
    ).to.have.members(['inventory.yaml:5', 'site.yml:2', 'tasks/report.yml:1', `${template}:4`]);
  });

  it('has each variable once among the workspace symbols', async () => {
    const editor = await start(shop);
    const search = async (query: string) =>
      (await editor.request<SymbolInformation[]>('workspace/symbol', { query })).map(
        ({ name, containerName = '' }) => `${name}: ${containerName}`,
      );
    expect(await search('motd')).to.have.members([
      'motd: variable in site.yml',
      'motd: variable in vars/common.yml',
    ]);
    expect(await search('pool')).to.have.length(1);
  });

  describe('a rename', () => {
    const files = {
      ...shop,
      'inventory.yaml': `vars: {workers: 4, lonely: 1}\n${shop['inventory.yaml']}`,
    };
    const rows = [
      ['a variable', '{w|>orkers', [`${defaults}:2:1`, `${tasks}:8:14`, `${template}:2:12`]],
      ['a tag', '  d|>b:', ['site.yml:13:10']],
      ['a host', 'name: d|>b1', ['other.yml:1:10']],
      ['nothing for a variable that no role has', 'l|>onely', []],
    ] as const;
    for (const [title, place, expected] of rows)
      it(`names the roles and playbooks that still use the old name: ${title}`, async () => {
        const editor = await start(files);
        await editor.at('rename', 'inventory.yaml', place, { newName: 'renamed' });
        const messages = editor.received<ShowMessageParams>('window/showMessage');
        expect(messages.flatMap(({ message }) => message.match(/\S+:\d+:\d+/g))).to.have.members([
          ...expected,
        ]);
      });

    it('is not offered in other files', async () => {
      expect(await (await start(shop)).at('prepareRename', template, '{{ h|>ttp')).to.equal(null);
    });
  });
});
