import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect } from 'chai';
import { usualCapabilities } from '../../support/editor/client-capabilities.js';
import { memorySystem } from '../../support/memory-system.js';
import {
  createDisk,
  ProjectEditor,
  useProjectEditors,
} from '../../support/editor/project-editor.js';
import { defaults, shop, tasks, template } from './shop.js';

/** The hover that the manual quotes. */
const httpPort = readFileSync(new URL('../../../docs/guides/editors.md', import.meta.url), 'utf8')
  .split('\n')
  .flatMap((line) => (line.startsWith('>') ? line.slice(2) : []))
  .join('\n');

const all = 'on 3 hosts: `web[1:3]`';

/** The lines that are neither the heading nor items of a list. */
const rows: readonly (readonly [title: string, file: string, place: string, lines: string[]])[] = [
  ['before a task sets it', template, '{{ w|>orkers', [`\`2\` ${all}`]],
  ['after a task has set it', tasks, '{{ w|>orkers', [`\`8\` ${all}`]],
  ['a key after a dot', template, 'tls.p|>ort', [`\`443\` ${all}`]],
  ['a key in brackets', template, "['e|>nabled", [`\`true\` ${all}`]],
  [
    'the map before a key',
    template,
    '{{ t|>ls.port',
    [`\`{"enabled": true, "port": 443}\` ${all}`],
  ],
  ['a condition', tasks, 'when: tls.e|>nabled', [`\`true\` ${all}`]],
  ['a group', template, 'groups.w|>eb', [`\`["web1", "web2", "web3"]\` ${all}`]],
  ['`vars_files` of the first play', 'site.yml', '}} {{ m|>otd }}"}', [`\`"welcome"\` ${all}`]],
  ['`vars` of the second play', 'site.yml', '"{{ m|>otd', ['`"careful"` on 1 host: `db1`']],
  ['an included role', 'roles/backup/tasks/now.yml', 'b|>ackup', ['`3` on 1 host: `db1`']],
  [
    'a fact',
    'site.yml',
    '{{ a|>nsible',
    ['not known (`ansible_distribution` is a fact) on 1 host: `db1`'],
  ],
  [
    'a name that nothing sets',
    'site.yml',
    '{{ n|>owhere',
    ['not set on 1 host: `db1`', 'No file of the project that could be read sets it.'],
  ],
  [
    'a template, in a handler',
    'roles/nginx/handlers/main.yml',
    '{{ u|>rl',
    [
      '`"http://web1:8080"` on 1 host: `web1`',
      '`"http://web2:8080"` on 1 host: `web2`, from the same place',
      '`"http://web3:9090"` on 1 host: `web3`, from the same place',
    ],
  ],
  [
    '`hostvars`, which lacks the defaults of roles',
    template,
    '].h|>ttp_port',
    [
      '`8080` on 2 hosts: `web[1:2]`',
      '`9090` on 1 host: `web3`',
      'not set by the inventory on 1 host: `db1`',
    ],
  ],
  [
    'a role that no play uses',
    'roles/unused/tasks/main.yml',
    '{{ h|>ttp',
    [
      'No play is known to run this file, so these values are from the inventory alone.',
      '`8080` on 2 hosts: `web[1:2]`',
      '`9090` on 1 host: `web3`',
      'not set by the inventory on 1 host: `db1`',
      'Roles and plays set it in these places:',
    ],
  ],
  ['a default that always loses', defaults, 'h|>ttp_port: ', [`**Loses** ${all}`]],
  [
    'a definition that partly wins',
    'group_vars/web.yml',
    'h|>ttp',
    ['**Wins** on 2 hosts: `web[1:2]`', '**Loses** on 1 host: `web3`'],
  ],
  ['a key of a definition', 'group_vars/web.yml', ' p|>ort', [`**Wins** ${all}`]],
  ['`set_fact`', tasks, '{w|>orkers: 8', [`**Wins** ${all}`]],
  ['a file of `include_vars`', 'roles/nginx/vars/late.yml', 'i|>s_late', [`**Wins** ${all}`]],
  [
    'a default of a role that no play uses',
    'roles/unused/defaults/main.yml',
    'u|>nused',
    ['No host is known to get this value.', 'The project sets it in these places:'],
  ],
];

const headsOf = (hover = '') =>
  hover.split('\n').filter((line) => !/^(?:$|- |\*\*variable)/.test(line));

describe('a hover in a project', () => {
  const start = useProjectEditors();

  it('shows the value on each host, the line that wins and what it replaces', async () => {
    const editor = await start(shop);
    expect(await editor.hover(template, 'listen {{ |>http')).to.equal(httpPort);
    expect(await editor.hover('site.yml', '{{ http_port|> }}')).to.equal(httpPort);
    expect(await editor.hover(defaults, '{{ h|>ttp_port')).to.equal(httpPort);
  });

  for (const [title, file, place, lines] of rows)
    it(`describes ${title}`, async () => {
      expect(headsOf(await (await start(shop)).hover(file, place))).to.deep.equal(lines);
    });

  it('says to what a definition loses on each host', async () => {
    expect(await (await start(shop)).hover(defaults, 'h|>ttp_port: ')).to.include(
      '- to `8080` in `group_vars/web.yml:1` (group_vars of web) on 2 hosts: `web[1:2]`\n- to `9090` in `host_vars/web3.yml:1` (host_vars) on 1 host: `web3`',
    );
  });

  it("leaves modules, keywords, a template's own names and other tools' files alone", async () => {
    const workflow = 'jobs:\n  a: {run: "${{ http_port }}"}\n';
    const editor = await start({ ...shop, '.github/workflows/ci.yml': workflow });
    for (const [file, place] of [
      [tasks, 'd|>est'],
      [tasks, 'w|>hen'],
      [tasks, 't|>emplate'],
      [template, '[p|>eer]'],
      [template, 'l|>isten'],
      ['.github/workflows/ci.yml', 'h|>ttp'],
    ] as const)
      expect(await editor.hover(file, place), place).to.equal(undefined);
  });

  it('follows the index of a list, and takes no method for a key', async () => {
    const editor = await start({
      ...shop,
      'group_vars/all.yml': 'users: [{name: ann}]\n',
      [template]: '{{ users.0.name }} {{ groups.web.1 }} {{ tls.keys() }}',
    });
    expect(headsOf(await editor.hover(template, '.n|>ame'))).to.deep.equal([`\`"ann"\` ${all}`]);
    expect(headsOf(await editor.hover(template, 'web.|>1'))).to.deep.equal([`\`"web2"\` ${all}`]);
    expect(await editor.hover(template, 'k|>eys')).to.equal(undefined);
  });

  it('knows a variables file under the name of a link, and under that of its target', async () => {
    const files = {
      ...shop,
      'shared/zone.yml': 'zone: a\n',
      'group_vars/db.yml': { linkTo: '/fleet/shared/zone.yml' },
    };
    const entries = Object.entries(files).map(([name, own]) => [`/fleet/${name}`, own] as const);
    const system = memorySystem(Object.fromEntries(entries), { cwd: '/fleet' });
    const editor = await start({ system, write: () => undefined });
    for (const file of ['group_vars/db.yml', 'shared/zone.yml']) {
      expect(headsOf(await editor.hover(file, 'z|>one')), file).to.deep.equal([
        '**Wins** on 1 host: `db1`',
      ]);
      expect(await editor.places('definition', file, 'z|>one')).to.deep.equal([`${file}:1`]);
    }
  });

  it('works in a second folder of the workspace that has only a role, outside Git', async () => {
    const editor = new ProjectEditor(
      createDisk({
        'shop/inventory.yaml': shop['inventory.yaml'],
        'role/defaults/main.yml': 'hour: 3\n',
        'role/tasks/main.yml': '- debug: {msg: "{{ hour }}"}\n',
      }),
    );
    const workspaceFolders = ['shop', 'role'].map((name) => ({ name, uri: editor.uri(name) }));
    await editor.request('initialize', {
      processId: null,
      capabilities: usualCapabilities,
      workspaceFolders,
    });
    await editor.notify('initialized', {});
    const hover = await editor.hover('role/tasks/main.yml', 'h|>our');
    await editor.shutDown();
    expect(hover).to.include('- `3` in `');
  });

  it('follows unsaved edits, and the disk again when the file is closed', async () => {
    const editor = await start(shop);
    await editor.type('host_vars/web3.yml', 'http_port: 7\n');
    expect(await editor.hover(template, '{{ |>http')).to.include('`7` on 1 host: `web3`');
    await editor.close('host_vars/web3.yml');
    expect(await editor.hover(template, '{{ |>http')).to.equal(httpPort);
    await editor.type('inventory.yaml', shop['inventory.yaml'].replace('1:3', '1:5'));
    expect(await editor.hover(template, '{{ |>http')).to.include('`8080` on 4 hosts');
  });

  it('says what only a run decides, and what could not be read', async () => {
    const editor = await start({
      ...shop,
      [tasks]:
        '- set_fact: {http_port: 1}\n  when: ansible_os_family == "Debian"\n- debug: {msg: "{{ http_port }}"}\n',
      'host_vars/web1.yml': '$ANSIBLE_VAULT;1.1;AES256\n3031\n',
    });
    const hover = await editor.hover(tasks, '{{ |>http');
    expect(hover).to.include(`- may be \`1\` from \`${tasks}:1\``);
    expect(hover).to.include('It may be set in the encrypted file `host_vars/web1.yml`.');
  });

  it('does not state a value that a loop or `register` replaces', async () => {
    const text = `- debug: {msg: "{{ workers }}"}
  loop: [1]
  loop_control: {loop_var: workers}
  register: url
- debug: {var: url}
`;
    const editor = await start({ ...shop, [tasks]: text });
    for (const place of ['{{ w|>orkers', 'var: u|>rl'])
      expect(await editor.hover(tasks, place))
        .to.include(`decided by a run ${all}\n- may be set in \`${tasks}:`)
        .and.include('- otherwise set in');
  });

  it('follows an index, and the name of a host in `hostvars`', async () => {
    const editor = await start({
      ...shop,
      [defaults]: 'sites: [{port: 1}]\n',
      [template]: "{{ sites[0].port }} {{ hostvars['web3'].http_port }}",
    });
    expect(headsOf(await editor.hover(template, '].p|>ort'))).to.deep.equal([`\`1\` ${all}`]);
    expect(headsOf(await editor.hover(template, '].h|>ttp'))).to.deep.equal([
      '`9090` on 1 host: `web3`',
    ]);
  });

  it('finds the project around a folder that is only a part of it', async () => {
    const editor = new ProjectEditor(
      createDisk({ ...shop, 'ansible.cfg': '[defaults]\ninventory = inventory.yaml\n' }),
    );
    await editor.request('initialize', {
      capabilities: usualCapabilities,
      rootUri: editor.uri('roles/nginx'),
    });
    await editor.notify('initialized', {});
    const hover = await editor.hover(template, '{{ |>http').finally(() => editor.shutDown());
    expect(headsOf(hover)).to.deep.equal(['*In `/fleet/inventory.yaml`*', ...headsOf(httpPort)]);
  });

  it('fits on a screen for 10,000 hosts with a value each', async () => {
    const editor = await start({
      ...shop,
      'inventory.yaml': shop['inventory.yaml'].replace('1:3', '1:10000'),
    });
    const hover = (await editor.hover(template, '{{ u|>rl')) ?? '';
    expect(hover).to.include('and 9995 other results on 9995 hosts: `web[6:10000]`');
    expect(hover.split('\n').length).to.be.below(20);
  });

  it('counts many results first, and puts the hosts without a value last', async () => {
    const values = [1, 2, 3, 4, 5, 6].map((n) => `{name: h${n}, vars: {mask: ${n}}}`);
    const editor = await start({
      'inventory.yaml': `hosts: [{name: "dhcp[1:9]"}, ${values.join(', ')}]\n`,
      'site.yml': '- {hosts: all, tasks: [debug: {msg: "{{ mask }}"}]}\n',
    });
    const heads = headsOf(await editor.hover('site.yml', 'm|>ask'));
    expect([heads[0], heads.at(-1)]).to.deep.equal([
      'It has 6 different results.',
      'not set on 9 hosts: `dhcp[1:9]`',
    ]);
  });

  it('names an encrypted file once, and no flag of the command line', async () => {
    const vault = '$ANSIBLE_VAULT;1.1;AES256';
    const editor = await start({
      'inventory.yaml': 'hosts: [{name: a}]\n',
      'group_vars/all/secret.yml': `${vault}\n6162\n`,
      'group_vars/all/plain.yml': 'path: x\n',
      'host_vars/a.yml': `url: "{{ hostvars.a.path }}"\nlogin: "{{ key }}"\nkey: !vault "${vault}\\n6162"\n`,
      'site.yml': '- {hosts: all, tasks: [debug: {msg: "{{ url }} {{ login }}"}]}\n',
    });
    expect((await editor.hover('site.yml', 'u|>rl'))?.match(/secret\.yml/g)).to.have.length(1);
    expect(await editor.hover('site.yml', 'l|>ogin'))
      .to.include('encrypted with ansible-vault')
      .and.not.include('--vault');
  });

  it("makes no link or image of other people's text", async () => {
    const editor = await start({
      ...shop,
      'host_vars/web3.yml': 'http_port: "` ![a](http://x.invalid/a) `"\n',
    });
    expect(await editor.hover(template, '{{ |>http')).to.include(
      '`` "` ![a](http://x.invalid/a) `" `` on 1 host',
    );
  });

  describe('with several environments', () => {
    const { 'inventory.yaml': inventory, ...rest } = shop;
    const [production, staging] = [
      'inventories/production/inventory.yaml',
      'inventories/staging/inventory.yaml',
    ];
    const files = {
      ...rest,
      '.git/HEAD': '',
      [production]: inventory,
      [staging]:
        'tags: {web: {}, db: {}}\nhosts: [{name: test1, tags: [web], vars: {http_port: 1}}]\n',
    };
    const titlesOf = (hover = '') => hover.match(/^\*In .*/gm);

    it('shows each, and lists them for the picker', async () => {
      const editor = await start(files);
      expect(titlesOf(await editor.hover(template, '{{ |>http'))).to.deep.equal([
        `*In \`${production}\`*`,
        `*In \`${staging}\`*`,
      ]);
      expect(await editor.request('inventoryScript/environments')).to.deep.equal([
        production,
        staging,
      ]);
    });

    it('shows only the one that the setting names, or all if there is none of that name', async () => {
      const editor = await start(files, { environment: staging });
      expect(headsOf(await editor.hover(template, '{{ |>http'))).to.deep.equal([
        `*In \`${staging}\`*`,
        '`1` on 1 host: `test1`',
      ]);
      const choose = (environment: string) =>
        editor.notify('workspace/didChangeConfiguration', {
          settings: { inventoryScript: { environment } },
        });
      await choose('gone');
      expect(titlesOf(await editor.hover(template, '{{ |>http'))).to.have.length(2);
      await choose(dirname(staging));
      expect(titlesOf(await editor.hover(template, '{{ |>http'))).to.have.length(1);
    });
  });
});

describe('the setting extraVars', () => {
  const start = useProjectEditors();

  it('beats what a task has set', async () => {
    const editor = await start(shop, { extraVars: ['{"workers": 5}'] });
    expect(await editor.hover(tasks, '{{ w|>orkers'))
      .to.include(`\`5\` ${all}`)
      .and.include('given with -e');
  });
});
