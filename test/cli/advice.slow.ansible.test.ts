/** After a common slip, the message gives advice. Each test takes it from the message, follows it, and checks the answer. */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'chai';
import { tool } from '../support/ansible.js';
import { runCommandLine, type CommandOutput } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { testRepository, type Files } from '../support/repository.js';

const [server] = await importServers(1);

/** Without `ANSIBLE_CONFIG`, the `ansible.cfg` of the project counts. */
function run(cwd: string, line: string): Promise<CommandOutput> {
  const system = server.systemIn(cwd);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  return runCommandLine({ ...system, env }, line.split(' '), tool);
}

/** What a user writes in place of the placeholders. */
const filledIn: Readonly<Record<string, string>> = {
  HOST: 'web1',
  PATH: 'app_port',
  VARS: 'app_port=9',
};

/** Runs a line that must fail, and then the first command of its message, which must succeed. */
async function follow(cwd: string, line: string): Promise<string> {
  const { exitCode, stderr } = await run(cwd, line);
  expect(exitCode, stderr).to.be.oneOf([1, 2]);
  const [, folder = '.', suggested = ''] =
    /(?:run|with) `(?:cd (\S+) && )?inventory-script ([^`]+)`/.exec(stderr) ?? [];
  expect(suggested, stderr).not.to.equal('');
  const words = suggested.split(' ').map((word) => filledIn[word] ?? word);
  const answer = await run(resolve(cwd, folder), words.join(' '));
  expect(answer.exitCode, `${suggested}\n${answer.stderr}`).to.equal(0);
  return answer.stdout + answer.stderr;
}

const plays: Files = {
  'site.yml': '- {hosts: web, gather_facts: false, vars: {app_port: 81}, roles: [app]}\n',
  'roles/app/tasks/main.yml': [
    '- {name: Configure, copy: {content: "listen {{ app_port }}", dest: /etc/a}, tags: [app]}',
    '- {name: Greet, debug: {msg: hello}}\n',
  ].join('\n'),
};
const typed = 'tags: {web: {}}\nhosts: [{name: web1, tags: [web]}, {name: db1}]\n';
const ordinary: Files = {
  'ansible.cfg': '[defaults]\ninventory = inventories/staging/hosts\n',
  'inventories/production/hosts': '[web]\nprod1\nprod2\nprod3\n',
  'inventories/staging/hosts': 'db1\n[web]\nweb1\n',
};
const create = (files: Files): string => testRepository({ ...plays, ...files }).root;

const slips: readonly (readonly [line: string, answer: RegExp])[] = [
  ['tasks site.yml', /Configure[^]*Greet/],
  ['tasks web1 site.yml', /Configure[^]*Greet/],
  ['tasks site.yml web1', /Configure/],
  ['tasks site.yml -l web1', /Configure/],
  ['tasks web1 -i site.yml', /Configure/],
  ['tasks web1 site.yml --tags app', /^(?![^]*Greet)[^]*Configure/],
  ['tasks web1 --tag app', /^(?![^]*Greet)[^]*Configure/],
  ['render site.yml', /\/etc\/a/],
  ['render web1 site.yml', /\/etc\/a/],
  ['render web1 /etc/a site.yml', /^listen 81/],
  ['explain site.yml', /app_port = 81/],
  ['explain web1 site.yml', /app_port = 81/],
  ['explain web1 app_port site.yml', /app_port = 81/],
  ['get web1 site.yml', /^81\n/],
  ['get web1 app_port site.yml', /^81\n/],
  ['get web1 app_port site.yml -e app_port=secret', /^9\n/],
  ['show site.yml', /app_port = 81/],
  ['show web1 site.yml', /app_port = 81/],
  ['show --host web1 --playbook site.yml', /app_port = 81/],
  ['graph web site.yml', /Configure/],
  ['hosts site.yml', /Configure/],
  ['hosts web site.yml --columns vars.app_port', /81/],
  ['hosts --tags web', /^web1\n$/],
  ['hosts -t web --format csv --columns host', /^host\r?\nweb1\r?\n$/],
];

for (const [kind, files, inventory] of [
  ['a typed', { 'inventory.yaml': typed }, 'inventory.yaml'],
  ['an ordinary', ordinary, 'inventories/staging/hosts'],
] as const)
  describe(`with ${kind} inventory, the advice`, () => {
    const root = create(files);
    for (const [line, answer] of slips)
      it(`for \`${line}\` works`, async () => {
        expect(await follow(root, line)).to.match(answer);
      });

    it('for a playbook works in a subfolder', async () => {
      expect(await follow(join(root, 'roles'), 'tasks ../site.yml')).to.include('Configure');
    });

    for (const line of ['tasks x', 'render x', 'explain x', 'get x a', 'hosts --host x'])
      it(`for \`${line}\` names the inventory that was read`, async () => {
        const { stderr } = await run(root, line);
        expect(stderr).to.include(`unknown host \`x\` in \`${inventory}\``);
      });
  });

describe('the advice', () => {
  for (const line of ['show --tags web', '--list --tags web'])
    it(`for \`${line}\` selects the hosts with the tag`, async () => {
      const answer = await follow(create({ 'inventory.yaml': typed }), line);
      expect(answer).to.include('web1').and.not.include('db1');
    });

  it('for a playbook is not given if a variable has that path', async () => {
    const root = create({ 'inventory.yaml': `vars: {site: {yml: 1}}\n${typed}` });
    expect(await run(root, 'get web1 site.yml')).to.deep.equal({
      exitCode: 0,
      stdout: '1\n',
      stderr: '',
    });
  });

  it('for a name with a dot nests it', async () => {
    const root = create({ 'inventory.yaml': `vars:\n  nginx.workers: 8\n${typed}` });
    const missing = await run(root, 'get web1 nginx.workers');
    const flat = /did you mean `(.*?)`/.exec(missing.stderr)?.[1] ?? '';
    expect((await run(root, `get web1 ${flat}`)).stdout).to.equal('8\n');
    const nested = /nest it, as in `(.*?)`/.exec((await run(root, 'validate')).stderr)?.[1] ?? '';
    writeFileSync(join(root, 'inventory.yaml'), `vars:\n  ${nested.replace('…', '8')}\n${typed}`);
    expect((await run(root, 'get web1 nginx.workers')).stdout).to.equal('8\n');
  });

  for (const line of ['validate', 'lint'])
    it(`for \`${line}\` in a subfolder uses the default of ansible.cfg, and not production`, async () => {
      const cwd = join(create(ordinary), 'roles/app');
      expect((await run(cwd, line)).stderr).not.to.include('production');
      const answer = line === 'lint' ? (await run(cwd, line)).stderr : await follow(cwd, line);
      expect(answer).to.include('inventories/staging');
    });

  it('for a missing inventory names the default first', async () => {
    const root = create(ordinary);
    const flag = /`(-i .*?)`/.exec((await run(root, 'hosts -i missing')).stderr)?.[1] ?? '';
    expect((await run(root, `hosts ${flag}`)).stdout).to.equal('db1\nweb1\n');
  });

  for (const line of ['hosts', 'show'])
    it(`for our own --list, given to \`${line}\`, is not \`import\`, which refuses it`, async () => {
      const { stdout } = await run(create({ 'inventory.yaml': typed }), '--list');
      const { stderr } = await run(create({ 'saved.json': stdout }), `${line} -i saved.json`);
      expect(stderr).to.include('use the inventory that it came from').and.not.include('--json');
    });

  it('in the folder of an environment uses that one', async () => {
    const root = create({ ...ordinary, 'inventories/production/group_vars/all.yml': 'a: 1\n' });
    const answer = await follow(join(root, 'inventories/production/group_vars'), 'validate');
    expect(answer).to.match(/production.*3 hosts/);
  });

  for (const line of ['get web1 a', 'hosts', 'show', 'validate', '--list'])
    it(`for a saved --list leads to an inventory that \`${line}\` reads`, async () => {
      const saved = { _meta: { hostvars: { web1: { a: 7 } } }, web: { hosts: ['web1', 'web2'] } };
      const root = create({ 'saved.json': JSON.stringify(saved) });
      const { stderr } = await run(root, `${line} -i saved.json`);
      await follow(root, `${line} -i saved.json`);
      const file = /use `(.*?)` in its place/.exec(stderr)?.[1] ?? '';
      const answer = await run(root, `${line} -i ${file}`);
      expect(answer.exitCode).to.equal(0);
      expect(answer.stdout + answer.stderr).to.match(/^7\n|web1|2 hosts/);
    });
});
