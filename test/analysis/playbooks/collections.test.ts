/** Which role a short name means. `collections.slow.ansible.test.ts` checks the same table against real plays. */
import { expect } from 'chai';
import { collectionFiles, collectionRuns } from '../../support/collection-project.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

function run(files: Readonly<Record<string, string>>, line: string) {
  const all = Object.entries({ ...files, 'inventory.yaml': 'hosts: [{name: h}]' });
  const paths = Object.fromEntries(all.map(([path, text]) => [`/p/${path}`, text]));
  return runCommandLine(memorySystem(paths, { cwd: '/p' }), line.split(' '));
}

interface Block {
  readonly seen_by: readonly { readonly name: string }[];
  readonly leaves: readonly { readonly value: string }[];
}

describe('roles in collections', () => {
  for (const [playbook, expected] of Object.entries(collectionRuns))
    it(playbook, async () => {
      const { stdout, stderr } = await run(
        collectionFiles,
        `explain h home --json --playbook ${playbook}`,
      );
      const { plays } = JSON.parse(stdout) as { plays: Block[] };
      const seen = plays.flatMap(({ seen_by: scopes, leaves }) =>
        leaves.flatMap(({ value }) => scopes.map(({ name }) => [name, value])),
      );
      expect(Object.fromEntries(seen), stderr).to.deep.equal(expected);
    });

  it('are found by every command that takes the name of a playbook', async () => {
    for (const [line, output] of [
      ['get h home', 'web'],
      ['hosts --format csv --columns vars.home', 'web'],
      ['lint', ''],
      ['diff inventory.yaml inventory.yaml', 'no differences'],
    ] as const) {
      const { exitCode, stdout, stderr } = await run(
        collectionFiles,
        `${line} --playbook acme.web.parts.one`,
      );
      expect(exitCode, stderr).to.equal(0);
      expect(stdout).to.include(output);
    }
    const { exitCode, stderr } = await run(collectionFiles, 'get h home --playbook acme.web.nope');
    expect([exitCode, stderr.includes('a playbook of an installed collection')]).to.deep.equal([
      2,
      true,
    ]);
  });

  it('are found beside the playbook that is run, also from the playbooks that it imports', async () => {
    const files = {
      ...collectionFiles,
      'ansible.cfg': '',
      'site.yml': '- import_playbook: parts/inner.yml\n- import_playbook: acme.web.parts.one',
      'parts/inner.yml': '- {hosts: all, roles: [acme.web.app]}',
    };
    expect(await run(files, 'get h home --playbook site.yml')).to.include({
      stdout: 'web\n',
      stderr: '',
    });
  });

  it('are found in a repository that is the collection', async () => {
    const files = {
      'src/galaxy.yml': 'namespace: acme\nname: "web"\n',
      'src/roles/app/defaults/main.yml': 'home: sources',
      'src/playbooks/full.yml': '- {hosts: all, roles: [acme.web.app]}',
      'src/playbooks/short.yml': '- {hosts: all, roles: [app]}',
      'src/playbooks/site.yml': '- import_playbook: acme.web.full',
    };
    for (const playbook of ['acme.web.full', 'src/playbooks/short.yml', 'src/playbooks/site.yml'])
      expect(await run(files, `get h home --playbook ${playbook}`)).to.include({
        stdout: 'sources\n',
        stderr: '',
      });
  });
});
