/** `diff` of two folders whose inventories, playbooks and settings lie in unusual places. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { withoutSides } from '../../support/diff/diff-edits.js';
import { memorySystem } from '../../support/memory-system.js';
import type { Entries } from '../../support/analysis/small-projects.js';

const inventory = 'hosts: [{name: h, vars: {key: keys/a.pub}}]';
const local = '- {hosts: localhost, tasks: [command: "go {{ x }}"]}';

function repository(root: string, entries: Entries): Entries {
  const all = Object.entries({ '.git': { folder: true } as const, ...entries });
  return Object.fromEntries(all.map(([path, entry]) => [`${root}/${path}`, entry]));
}

async function diff(line: string, ...parts: readonly Entries[]): Promise<string> {
  const system = memorySystem(Object.assign({}, ...parts) as Entries, { cwd: '/new' });
  const { stdout, stderr } = await runCommandLine(system, ['diff', ...line.split(' ')]);
  return withoutSides(stdout) + stderr;
}

describe('two copies of a project', () => {
  const withKey = (root: string, text: string, more: Entries = {}): Entries =>
    repository(root, { 'prod/inventory.yaml': inventory, 'keys/a.pub': text, ...more });

  it('have their other files compared as soon as one has a play', async () => {
    const run = (more: Entries) =>
      diff('/old/prod /new/prod', withKey('/old', '1'), withKey('/new', '2', more));
    expect(await run({})).to.equal('no differences\n');
    expect(await run({ 'site.yml': '- {hosts: all}' })).to.include(
      'keys/a.pub  cannot tell what this changes on h  ',
    );
  });

  it('each have the named playbook, unless it lies outside both', async () => {
    const site = (value: number) => ({
      'site.yml': `- {hosts: all, tasks: [ping: {data: ${value}}]}`,
    });
    const run = (playbook: string) =>
      diff(
        `/a/old/prod /new/prod --playbook ${playbook}`,
        withKey('/a/old', '', site(1)),
        withKey('/new', '', site(2)),
        repository('/shared', site(3)),
      );
    expect(await run('/new/site.yml')).to.include('data  1 → 2');
    expect(await run('/shared/site.yml'))
      .to.include('? site.yml  cannot tell')
      .and.not.match(/Variables|Plays|warning|error|^\? (?!site\.yml )/m);
  });

  it('have the same files beside their playbooks after the inventory has moved', async () => {
    const plays = { 'plays/site.yml': local, 'plays/group_vars/all.yml': 'x: 1' };
    const old = repository('/old', { 'inventory.yaml': inventory, 'keys/a.pub': '', ...plays });
    expect(await diff('/old /new/prod', old, withKey('/new', '', plays))).to.equal(
      'no differences\n',
    );
  });

  it('name a file that a role links to by its own path', async () => {
    const copy = (root: string): Entries =>
      withKey(root, '', {
        'site.yml': '- {hosts: all, roles: [app]}',
        'roles/app/files': { linkTo: `${root}/shared` },
        'shared/a': root,
        'shared/b': root,
      });
    expect(await diff('/old/prod /new/prod', copy('/old'), copy('/new'))).to.match(
      /^\? shared\/a .* on h\n\? shared\/b .* on h$/m,
    );
  });
});

describe('the variables beside an inventory are compared for localhost', () => {
  it('if the inventory lies outside the project', async () => {
    const own = (root: string): Entries => ({
      [`${root}/inventory.yaml`]: inventory,
      [`${root}/host_vars/localhost.yml`]: `x: ${root}`,
    });
    expect(await diff('/a /b', own('/a'), own('/b'), { '/new/site.yml': local })).to.include(
      'go /a → go /b',
    );
  });

  it('if the settings list another source too', async () => {
    const own = (root: string): Entries => ({
      [`${root}/inventory.yaml`]: inventory,
      [`${root}/host_vars/localhost.yml`]: `x: ${root}`,
    });
    const project = {
      '/new/site.yml': local,
      '/new/ansible.cfg': '[defaults]\ninventory = /b/inventory.yaml,/c\n',
      '/c': { folder: true } as const,
    };
    expect(
      await diff('/a/inventory.yaml /b/inventory.yaml', own('/a'), own('/b'), project),
    ).to.include('go /a → go /b');
  });
});
