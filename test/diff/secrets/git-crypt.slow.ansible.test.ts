/** A file of git-crypt is a vault. After an unlock, all commands but `diff` read it, and hide its values. */
import { expect } from 'chai';
import { overlay } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, type TestRepository } from '../../support/repository.js';

const [server] = await importServers(1);

const secrets = {
  'group_vars/all/secret.yml': 'of_group: plum-1\n',
  'host_vars/web1/secret.yml': 'of_host: plum-2\n',
  'vars/secret.yml': 'of_play: plum-3\n',
  'roles/app/vars/main.yml': 'of_role: plum-4\n',
  'roles/app/templates/secret.j2': 'plum-5\n',
};
const site = (word: string): string =>
  `- {hosts: all, vars_files: [vars/secret.yml], roles: [app], tasks: [debug: {msg: "${word} {{ of_group }}"}]}\n`;

/** The filter has the header of git-crypt, and only scrambles the text. */
function createProject(): TestRepository {
  const repository = testRepository();
  repository.git('config', 'filter.git-crypt.clean', String.raw`printf '\000GITCRYPT\000'; base64`);
  repository.commit({
    ...secrets,
    '.gitattributes': 'secret.* filter=git-crypt\nroles/app/vars/* filter=git-crypt\n',
    'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
    'hosts.ini': '[web]\nweb1\n',
    'site.yml': site('hello'),
    'roles/app/tasks/main.yml': '- template: {src: secret.j2, dest: /etc/app}\n',
  });
  return repository;
}

async function answer(repository: TestRepository, line: string, code: number): Promise<string> {
  const system = server.systemIn(repository.root);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  const { stdout, stderr, exitCode } = await runCommandLine(
    overlay(system, { env }),
    line.split(' '),
  );
  const text = stdout + stderr;
  expect(exitCode, text).to.equal(code);
  expect(text).to.not.match(/plum|UTF-8|--vault-password-file/);
  return text;
}

describe('with git-crypt,', () => {
  it('diff compares the other files of an unlocked working tree', async () => {
    const repository = createProject();
    expect(await answer(repository, 'diff --tasks', 0)).to.include('no differences');
    repository.write({ 'site.yml': site('welcome') });
    expect(await answer(repository, 'diff --tasks', 1)).to.include('welcome');
  });

  it('diff names each changed or added file, without its values', async () => {
    const repository = createProject();
    const paths = [...Object.keys(secrets), 'group_vars/web/secret.yml'];
    repository.write(Object.fromEntries(paths.map((path) => [path, 'of_group: plum-9\n'])));
    const texts = [await answer(repository, 'diff --tasks', 1)];
    repository.commit({});
    texts.push(await answer(repository, 'diff --tasks --git HEAD~1..HEAD', 1));
    for (const text of texts) for (const path of paths) expect(text).to.include(path);
  });

  for (const [line, expected] of [
    ['explain web1', 'of_host = "<redacted>"'],
    ['explain of_role', 'of_role = "<redacted>"'],
    ['explain of_play', 'of_play = "<redacted>"'],
    ['tasks web1', 'hello ⟦of_group⟧'],
    ['render web1 /etc/app', 'is a secret'],
    ['report -i hosts.ini -o -', 'of_group'],
  ] as const)
    it(`${line} hides the values of an unlocked working tree`, async () => {
      expect(await answer(createProject(), line, 0)).to.include(expected);
    });

  it('--reveal prints the values of an unlocked working tree', async () => {
    const system = server.systemIn(createProject().root);
    const reveal = async (...args: readonly string[]): Promise<string> =>
      (await runCommandLine(system, [...args, '-i', 'hosts.ini', '--reveal'])).stdout;
    expect(await reveal('get', 'web1', 'of_host')).to.equal('plum-2\n');
    expect(await reveal('render', 'web1', '/etc/app')).to.equal('plum-5\n');
  });

  it('diff finds no change in a file that was committed before it was protected', async () => {
    const repository = testRepository({ ...secrets, 'hosts.ini': 'web1\n' });
    repository.commit({ '.gitattributes': 'secret.* filter=git-crypt-prod\n' });
    expect(await answer(repository, 'diff', 0)).to.include('no differences');
    expect(await answer(repository, 'explain web1', 0)).to.include('of_group = "<redacted>"');
  });

  it('the commands hide the variables in a protected file of a typed inventory', async () => {
    const secret = (word: string): string =>
      `vars: {licence: ${word}, tier: 2}\ntags: {web: {defaults: {deep: {key: [${word}]}}}}\n`;
    const repository = testRepository({
      '.gitattributes': 'secret.* filter=git-crypt\n',
      'inventory.yaml': `plugin: inventory-script
include: [secret.yaml]
hosts: [{name: web1, tags: [web], vars: {port: 80}}]
ansible: {compose: {copy: licence ~ '!', next: port + 1}, groups: {paid: tier > 1}}
`,
      'secret.yaml': secret('plum-1'),
    });
    repository.write({ 'secret.yaml': secret('plum-2') });
    for (const line of ['diff --format markdown', 'diff --json'])
      expect(await answer(repository, line, 1)).to.include('licence');
    for (const line of ['explain web1 licence', 'show', 'graph --vars', 'report -o -'])
      expect(await answer(repository, line, 0)).to.include('licence');
    expect(await answer(repository, 'get web1 next', 0)).to.equal('81\n');
    const run = async (line: string): Promise<string> =>
      (await runCommandLine(server.systemIn(repository.root), line.split(' '))).stdout;
    expect(await run('get web1 copy --reveal')).to.equal('plum-2!\n');
    expect(await run('--list'))
      .to.include('plum-2!')
      .and.include('paid');
    repository.write({ 'secret.yaml': `${secret('plum-2')}variables: {licence: {type: port}}\n` });
    for (const line of ['--list', '--host web1', 'validate'])
      expect(await answer(repository, line, 1)).to.include('[types/value]');
    repository.write({ 'secret.yaml': 'vars: {licence: [plum-3}\n' });
    expect(await answer(repository, 'validate', 1)).to.include('secret.yaml');
  });

  it('the commands hide the templates, role variables and exports in protected files', async () => {
    const secret = (word: string): Record<string, string> => {
      const components = (name: string): string =>
        `configs: {env: {path: /etc/${name}, template: {inline: "k ${word}"}}}, roles: [{role: r, vars: {k: ${word}}}]`;
      return {
        'secret.yaml': `exports: {licence: {value: ${word}}}
services: {app: {order: 1, ${components('app')}}, db: {order: 2, file: secret.db.yaml}}\n`,
        'secret.db.yaml': `{${components('db')},
  processes: {db: {type: systemd, unit: db.service, overrides: {env.conf: {template: {inline: ${word}}}}}}}\n`,
      };
    };
    const repository = testRepository({
      ...secret('plum-1'),
      '.gitattributes': 'secret.* filter=git-crypt\n',
      'roles/r/tasks/main.yml': '- command: echo {{ k }}\n',
      'site.yml': '- {hosts: all, roles: [inventory_script.core.services]}\n',
      'inventory.yaml': `plugin: inventory-script
include: [secret.yaml]
tags: {web: {services: {app: {}, db: {}}}}
hosts: [{name: web1, tags: [web]}]
ansible: {compose: {copy: inventory_service_db.configs.env.template.inline}}
`,
      'user/inventory.yaml':
        'plugin: inventory-script\nupstreams: {up: {source: ..}}\nhosts: [{name: u, vars: {own: "${up.licence}"}}]\n',
    });
    repository.write(secret('plum-2'));
    for (const line of ['diff -r --tasks --format markdown', 'diff --tasks --json'])
      expect(await answer(repository, line, 1), line).to.include('licence');
    for (const line of ['show --format json', 'graph --vars', 'report -o -', 'tasks web1'])
      expect(await answer(repository, line, 0), line).to.include('/etc/db');
    expect(await answer(repository, 'render web1 /etc/app', 0)).to.include('is a secret');
    expect(await answer(repository, 'exports --declared', 0)).to.include('<redacted>');
    expect(await answer(repository, 'explain u own -i user', 0)).to.include('<redacted>');
    expect(await answer(repository, 'apply', 1)).to.include('password');
    const { stdout } = await runCommandLine(server.systemIn(repository.root), ['--list']);
    expect(stdout).to.include('"inline": "k plum-2"').and.include('"k": "plum-2"');
    repository.write({ 'secret.yaml': 'vars: {licence: [plum-3}\n' });
    expect(await answer(repository, '--list', 1)).to.include('secret.yaml');
  });

  it('the commands read a locked clone', async () => {
    const repository = testRepository();
    repository.git('pull', '--quiet', createProject().root, 'main');
    expect(await answer(repository, 'lint --strict', 0)).to.include('git-crypt unlock');
    expect(await answer(repository, 'tasks web1', 0)).to.include('since it is encrypted');
    expect(await answer(repository, 'diff --tasks', 0)).to.include('no differences');
    expect(await answer(repository, 'import --all-variables', 1)).to.include(
      'encrypted with git-crypt',
    );
  });
});
