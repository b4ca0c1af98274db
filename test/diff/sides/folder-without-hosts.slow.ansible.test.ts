/** Ansible reads a folder without sources as an inventory with no host, for which any edit would pass. */
import { expect } from 'chai';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { describeMachine } from '../../support/file-law/machine.js';
import { importServers } from '../../support/import.js';
import { testRepository, writeFiles, type Files } from '../../support/repository.js';
import { below, plays, reviewWith, setting } from '../../support/diff/review-project.js';

const [server] = await importServers(1);
const { runIn, project } = reviewWith(server);

describe('an inventory whose folder has only group_vars', () => {
  const size = (value: number): Files => ({
    'inventory/group_vars/all.yml': `site: here\nsize: ${value}\n`,
  });
  const files = { ...setting('inventory'), ...size(1) };
  const rows: readonly (readonly [title: string, more: Files])[] = [
    ['alone', {}],
    ['beside a missing file', setting('hosts.ini,inventory')],
    [
      'beside another such folder',
      { ...setting('common,inventory'), 'common/group_vars/all.yml': 'size: 9\n' },
    ],
  ];
  for (const [title, more] of rows)
    it(`gets stand-ins for an edited variable: ${title}`, async () => {
      const { diff } = project({ ...files, ...more }, size(2));
      for (const flags of ['', '-r', '-r --markdown', '-r --without-hosts']) {
        const { exitCode, stdout } = await diff(flags);
        expect(exitCode, flags).to.equal(
          title.includes('missing') && !flags.endsWith('--without-hosts') ? 2 : 1,
        );
        expect(stdout)
          .to.include('register 1 → register 2')
          .and.match(/a host of `?web/);
        expect(stdout).not.to.match(/no inventory\W+merged/);
      }
    });

  it('gets stand-ins in two folders', async () => {
    const folder = temporaryFolder('copies');
    writeFiles(folder, {
      ...below('old', { ...plays, ...files }),
      ...below('new', { ...plays, ...files, ...size(2) }),
    });
    const { exitCode, stdout } = await runIn(folder, '-r old new --tasks');
    expect(exitCode).to.equal(1);
    expect(stdout).to.include('register 1 → register 2');
  });

  it('gets stand-ins for an edited role with --without-hosts', async () => {
    const { exitCode, stdout } = await project(files).diff('-r --without-hosts --json');
    expect(exitCode).to.equal(1);
    expect(JSON.parse(stdout)).to.include({ hosts_known: false });
  });

  it('does not fail a search if the change leaves it alone', async () => {
    const { diff } = project(files, { 'README.md': 'About\n' });
    for (const flags of ['', '--json', '--without-hosts'])
      expect(await diff(`-r ${flags}`), flags).to.include({ exitCode: 0 });
  });

  it('keeps the hosts of a file that Ansible ignores only by default', async () => {
    const more = {
      ...setting('inventory\ninventory_ignore_extensions = .bak'),
      'inventory/hosts.txt': '[web]\nweb1\n',
    };
    // The server has loaded its settings already, so this starts Ansible anew.
    const [env = {}] = (await ansibleVersions()).slice(-1).map(describeMachine);
    const system = { ...project({ ...files, ...more }, size(2)).system(), env };
    const args = ['diff', 'main~1', 'main', '-r', '--tasks'];
    const { exitCode, stdout } = await runCommandLine(system, args);
    expect(exitCode).to.equal(1);
    expect(stdout).to.include('(web1)');
  });

  it('needs no hosts in a search if all plays are for localhost', async () => {
    const local = { 'site.yml': '- {hosts: localhost, roles: [app]}\n' };
    const { exitCode, stdout } = await project({ ...files, ...local }, size(2)).diff('-r');
    expect(exitCode).to.equal(1);
    expect(stdout)
      .to.include('Changes localhost')
      .and.include('register 1 → register 2')
      .and.not.include('On no host\n');
  });
});

describe('an inventory in a submodule that is not checked out', () => {
  const size = (value: number): Files => ({ 'group_vars/web.yml': `site: here\nsize: ${value}\n` });
  for (const source of ['hosts', 'private', 'private/hosts'])
    it(`gets stand-ins, and the command that fetches it: ${source}`, async () => {
      const { diff, git, commit } = project({
        ...setting(source),
        hosts: { linkTo: 'private/hosts' },
      });
      git(
        'submodule',
        '--quiet',
        'add',
        testRepository({ hosts: '[web]\nweb1\n' }).root,
        'private',
      );
      commit(size(1));
      commit(size(2));
      git('submodule', '--quiet', 'deinit', '--force', 'private');
      for (const flags of ['', '-r']) {
        const { exitCode, stdout } = await diff(flags);
        expect(exitCode, flags).to.equal(2);
        expect(stdout)
          .to.include('enrol 1 → enrol 2')
          .and.include(`${source} is in a submodule that is not checked out`)
          .and.include('to find out: git submodule update --init')
          .and.not.match(/⟦|there is none yet/);
      }
      // A search does not find the link, whose target is missing.
      if (source === 'hosts') return;
      commit({ 'README.md': 'A note.\n' });
      const { exitCode, stdout } = await diff('-r');
      expect(exitCode, stdout).to.equal(0);
    });
});
