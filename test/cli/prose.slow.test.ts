/** The text of `tasks`, `explain`, `diff`, `lint` and `render` in terminals, in a pipe, and from a subfolder. */
import { join } from 'node:path';
import { expect } from 'chai';
import { overlay, type System } from '../../src/base/platform/system.js';
import { withScreen } from '../../src/cli/terminal/screen.js';
import { runCommandLine } from '../support/command-line.js';
import { expectGolden, fixtureFolder } from '../support/golden.js';
import { memorySystem } from '../support/memory-system.js';
import { testRepository } from '../support/repository.js';

const comment =
  '# This line of the file is longer than either terminal is wide, and it has many spaces at which it could be broken:';

const inventory = (port: number): string => `hosts:
  - name: web1
    vars:
      shop_port: ${port}
      db_password: Tangerine77
      shop_header: "${comment}\\n"
      shop_banner: Welcome to the shop, which is open on every day of the year except for the first of January
`;

const files = {
  'inventory.yaml': inventory(8080),
  'site.yml':
    '- {name: Web servers, hosts: web1, become: true, roles: [shop, vendor.firewall_with_a_long_name]}\n',
  'roles/shop/templates/shop.conf.j2': `${comment} {{ shop_port }}\n`,
  'roles/shop/handlers/main.yml':
    '- {name: Restart shop, service: {name: shop, state: restarted}}\n',
  'roles/shop/tasks/more checks.yml': '- {name: Warm up, command: warm, loop: [1, 2]}\n',
  'release.yml': `- hosts: web1
  tasks:
    - name: Check
      command: check {{ shop_release_candidate | regex_replace('^v', '') | regex_replace('-rc[0-9]+$', '') | trim }}
    - {name: Warm up, command: warm, when: shop_port > 1024 and cache.is_enabled}
    - {name: Add admins, user: {name: "{{ item.key }}"}, loop: "{{ admins | dict2items }}"}
    - {name: Log in, command: login, when: typo and db_password == 'Tangerine77'}
    - {name: Read keys, command: "read {{ shop[item] }}", loop: [a, d, e, r], vars: {shop: {}}}
`,
  'roles/shop/tasks/main.yml': `- name: Check out the application
  git: {repo: "https://git.example.org/shop/storefront.git", dest: /opt/shop/src, version: v2.4.0}
- name: Write the configuration, and restart the shop if that has changed it
  template: {src: shop.conf.j2, dest: /etc/shop.conf}
  notify: Restart shop
- name: Prepare folders
  file: {path: "{{ item.path }}", state: "{{ item.state }}", owner: shop}
  loop: [{path: /srv/shop, state: directory}, {path: /srv/old, state: absent}]
- name: Open ports
  ufw: {rule: allow, port: "{{ item }}"}
  loop: "{{ range(shop_port, shop_port + 22) | list }}"
- import_tasks: more checks.yml
- {command: mkswap /dev/sdb, when: ansible_memtotal_mb < 2048}
- {name: Debug, apt: {name: gdb}, when: shop_port == 1}
`,
};

const commands = [
  'tasks web1 --playbook site.yml',
  'tasks web1 --playbook release.yml',
  'explain web1',
  'explain web1 -v',
  'explain web1 shop_banner',
  'explain check/unknown-tag',
  'diff --tasks',
  'lint',
  'render web1 /etc/shop.conf',
];

async function outputOf(system: System, command: string, width?: number): Promise<string> {
  const { stdout, stderr } = await runCommandLine(
    withScreen(system, () => width),
    command.split(' '),
  );
  return stdout + stderr;
}

describe('the text for people, with Git', () => {
  let system: System;
  before(() => {
    const repository = testRepository(files);
    repository.write({ 'inventory.yaml': inventory(8081) });
    system = repository.system();
  });

  for (const width of [80, 120, undefined])
    it(`has its layout in ${width ? `a terminal of ${width} columns` : 'a pipe'}`, async () => {
      let text = '';
      for (const command of commands)
        text += `$ ${command}\n${await outputOf(system, command, width)}\n`;
      expectGolden(fixtureFolder('layout', `${width ?? 'pipe'}.txt`), text, system.cwd);
      const overlong = text.split('\n').filter(({ length }) => length > (width ?? Infinity));
      expect(overlong.filter((line) => !line.includes(comment.slice(-40)))).to.deep.equal([]);
    });

  for (const command of ['explain web1 shop_banner', 'diff --tasks', 'render web1'])
    it(`keeps all words of \`${command}\` at any width`, async () => {
      const words = (await outputOf(system, command)).split(/\s+/);
      for (const width of [20, 47, 80])
        expect((await outputOf(system, command, width)).split(/\s+/)).to.deep.equal(words);
    });

  for (const command of [
    'tasks web1 --json',
    'explain web1 --json',
    'diff --tasks --markdown',
    'lint --json',
  ])
    it(`does not wrap \`${command}\``, async () => {
      expect(await outputOf(system, command, 40)).to.equal(await outputOf(system, command));
    });

  it('does not break a value of several lines, such as the content of a file', async () => {
    expect(await outputOf(system, 'explain web1 shop_header', 80)).to.include(
      `shop_header = "${comment}\\n"`,
    );
  });

  it('quotes a failing condition only in the text, and without its secret', async () => {
    expect(await outputOf(system, 'tasks web1')).to.include(
      'in `typo and db_password == <redacted>`',
    );
    expect(await outputOf(system, 'tasks web1 --json'))
      .to.include('`typo` is not')
      .and.not.include('typo and');
  });

  for (const command of ['tasks web1', 'explain web1', 'diff --tasks', 'lint', 'render web1'])
    it(`has relative paths in \`${command}\` from a subfolder`, async () => {
      const below = overlay(system, { cwd: join(system.cwd, 'roles/shop/tasks') });
      const text = await outputOf(below, `${command} -i ../../../inventory.yaml`);
      expect(text).to.include('../').and.not.include(system.cwd);
    });
});

describe('paths from a subfolder without Git', () => {
  const project = {
    '/fleet/ansible.cfg': '',
    '/fleet/inventory.yaml': inventory(80),
    '/fleet/notes/a.txt': '',
  };
  const system = memorySystem(project, { cwd: '/fleet/notes' });
  const command = 'explain web1 shop_port -i /fleet/inventory.yaml';

  it('are relative below the folder of `ansible.cfg`', async () => {
    expect(await outputOf(system, command)).to.include(' ../inventory.yaml:4:');
  });

  it('are absolute in JSON', async () => {
    expect(await outputOf(system, `${command} --json`)).to.include('"/fleet/inventory.yaml');
  });
});
