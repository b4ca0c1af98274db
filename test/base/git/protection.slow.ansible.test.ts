/** Text that Git ignores or encrypts reaches no file that Git would commit, and no output, even if Git fails. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { overlay, type System } from '../../../src/base/platform/system.js';
import { tool } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';

const [server] = await importServers(1);

function project(files: Files) {
  const repository = testRepository(files);
  const system = server.systemIn(repository.root);
  const run = (line: string, changed: System = system) =>
    runCommandLine(changed, line.split(' '), tool);
  const exists = (name: string): boolean => existsSync(join(repository.root, name));
  // Git refuses a clone that another user owns.
  const refused = overlay(system, { env: { ...system.env, GIT_TEST_ASSUME_DIFFERENT_OWNER: '1' } });
  return { ...repository, run, exists, refused };
}

const hosts = '[web]\nweb1 licence=ZEBRA\n';
const typed = 'plugin: inventory-script\nhosts: [{name: web1}]\n';

describe('a derived file', () => {
  for (const [rules, ending, message] of [
    ['.gitignore', '', 'Git ignores `hosts.ini`'],
    ['.gitattributes', ' filter=git-crypt', 'git-crypt protects `hosts.ini`'],
    ['.gitattributes', ' filter=crypt', 'a filter of Git protects `hosts.ini`'],
  ] as const)
    it(`of \`import\` is only written once it has "${ending}" in ${rules} too`, async () => {
      const { run, write, exists } = project({
        'hosts.ini': hosts,
        [rules]: `hosts.ini${ending}\n`,
      });
      const line = 'import -i hosts.ini -o inventory.yaml';
      expect((await run(line)).stderr).to.include(message);
      expect(exists('inventory.yaml')).to.equal(false);
      write({ [rules]: `hosts.ini${ending}\ninventory.yaml${ending}\n` });
      expect(await run(line)).to.include({ exitCode: 0 });
    });

  it('of `import` is written beside an ignored file that it keeps', async () => {
    const { run } = project({
      'hosts.ini': hosts,
      'group_vars/web.yml': 'a: 1\n',
      '.gitignore': 'web.yml\n',
    });
    expect(await run('import -i hosts.ini -o inventory.yaml')).to.include({ exitCode: 0 });
  });

  it('of `import` is not written if Git fails', async () => {
    const { run, refused } = project({ 'hosts.ini': hosts });
    const { stderr } = await run('import -i hosts.ini -o inventory.yaml', refused);
    expect(stderr).to.include('Git cannot say whether it protects `hosts.ini`');
  });

  it('of `import --variable` gets no value that a filter protects', async () => {
    const { run } = project({
      'inventory.yaml': typed,
      'group_vars/all.yml': 'door: ZEBRA\n',
      '.gitattributes': 'all.yml filter=crypt\n',
    });
    const { exitCode, stderr } = await run('import --variable door');
    expect(exitCode).to.equal(1);
    expect(stderr).to.include('protects `group_vars/all.yml`');
  });

  for (const command of ['report', 'hosts --columns host,vars.licence'])
    it(`of \`${command}\` is refused for an ignored source, and hides the values of git-crypt`, async () => {
      const files = { 'inventory.yaml': typed, 'host_vars/web1.yml': 'licence: ZEBRA\n' };
      const ignoring = project({ ...files, '.gitignore': 'host_vars\n' });
      const line = `${command} --output out.html`;
      expect((await ignoring.run(line)).stderr).to.include('Git ignores `host_vars/web1.yml`');
      const crypt = project({ ...files, '.gitattributes': 'web1.yml filter=git-crypt\n' });
      expect(await crypt.run(line)).to.include({ exitCode: 0 });
      expect(readFileSync(join(crypt.root, 'out.html'), 'utf8'))
        .to.include('web1')
        .and.not.include('ZEBRA');
    });
});

describe('if Git fails,', () => {
  it('the values of git-crypt stay hidden', async () => {
    const { run, refused } = project({
      'inventory.yaml': typed,
      'host_vars/web1.yml': 'licence: ZEBRA\n',
      '.gitattributes': 'web1.yml filter=git-crypt\n',
    });
    expect((await run('explain web1', refused)).stdout)
      .to.include('licence')
      .and.not.include('ZEBRA');
  });

  it('a template reads no ignored file, and still reads the others', async () => {
    const copy = (name: string): string =>
      `    - copy: {dest: /${name}, content: "{{ lookup('file', '${name}') }}"}\n`;
    const { run, refused } = project({
      'inventory.yaml': typed,
      'site.yml': `- hosts: all\n  tasks:\n${copy('private/key')}${copy('motd')}`,
      'private/key': 'ZEBRA\n',
      motd: 'HERON\n',
      '.gitignore': 'private/\n',
    });
    expect((await run('render web1 /motd', refused)).stdout).to.include('HERON');
    const { stdout, stderr } = await run('render web1 /private/key', refused);
    expect(stdout + stderr)
      .to.include("⟦lookup('file', 'private/key')⟧")
      .and.not.include('ZEBRA');
  });
});
