/** `diff` between revisions of real repositories: the inventory, files and state that it uses, and its errors. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder, tool } from '../../support/ansible.js';
import { runCommandLine, type CommandOutput } from '../../support/command-line.js';
import { testRepository, writeFiles, type TestRepository } from '../../support/repository.js';

const base =
  'include: [tags/*.yaml]\nservices: {app: {order: 1, file: services/app.yaml}}\nhosts:\n  - {name: web1, tags: [site-a]}\n  - {name: web2, tags: [site-a]}\n';

const site = (ntp: string): string =>
  `tags:\n  site-a: {order: 20, services: {app: {}}, vars: {ntp: ${ntp}}}\n`;

const app = (mode: string): string =>
  `configs: {main: {path: /etc/app.conf, mode: "${mode}", template: {inline: x}}}\n`;

/** `HEAD~2`, `HEAD~1`, `HEAD` (branch main) and a change that is not committed. */
function history(): TestRepository {
  const repository = testRepository();
  repository.commit(
    {
      'fleet/inventory.yaml': base,
      'fleet/tags/a.yaml': site('a'),
      'fleet/services/app.yaml': app('0600'),
    },
    'one',
  );
  repository.commit({ 'fleet/tags/a.yaml': site('b') });
  repository.commit({ 'fleet/services/app.yaml': app('0644') });
  repository.write({ 'fleet/tags/a.yaml': site('c') });
  return repository;
}

/** The first line of each entry, also of those under "Not known". */
function bodyOf({ stdout }: CommandOutput): string {
  return stdout
    .split('\n')
    .filter((line) => /^[-+~?]/.test(line))
    .join('\n');
}

const ofService =
  '~ service app configs.main.mode  "0600" → "0644"  on 2 hosts: web[1:2]  fleet/services/app.yaml:1:45';

const ntp = (from: string, to: string): string =>
  `~ variable ntp  "${from}" → "${to}"  fleet/tags/a.yaml:2`;

describe('diff of revisions', () => {
  const repository = history();
  const run = (...args: string[]): Promise<CommandOutput> =>
    runCommandLine(repository.system(), ['diff', '-i', 'fleet', ...args]);

  const cases: readonly (readonly [string, readonly string[], readonly string[]])[] = [
    ['the working tree against HEAD', [], [ntp('b', 'c')]],
    ['the working tree against a revision', ['HEAD~2'], [ofService, ntp('a', 'c')]],
    ['two revisions, with the files that they include', ['HEAD~2', 'HEAD~1'], [ntp('a', 'b')]],
    ['two revisions, with the files of services', ['HEAD~1', 'main'], [ofService]],
    ['a range', ['HEAD~2..HEAD~1'], [ntp('a', 'b')]],
    ['a range that ends at HEAD', ['HEAD~1..'], [ofService]],
    ['a range back in time', ['HEAD~1...HEAD~2'], []],
    ['a revision of braces and colons', ['HEAD^{/change}~1', 'main'], [ofService]],
    ['a revision that is searched by its message', [':/one', 'HEAD~1'], [ntp('a', 'b')]],
    ['a revision against itself', ['main', 'HEAD'], []],
  ];
  for (const [title, args, lines] of cases) {
    it(`compares ${title}`, async () => {
      const output = await run(...args);
      expect({
        body: bodyOf(output),
        stderr: output.stderr,
        exitCode: output.exitCode,
      }).to.deep.equal({
        body: lines.join('\n'),
        stderr: '',
        exitCode: lines.length === 0 ? 0 : 1,
      });
    });
  }

  it('gives the same result as a separate process', async () => {
    const inProcess = await run('HEAD~2', 'HEAD');
    const { status, stdout, stderr } = spawnSync(
      tool,
      ['fleet/inventory.yaml', 'diff', 'HEAD~2', 'HEAD'],
      { cwd: repository.root, env: repository.system().env, encoding: 'utf8' },
    );
    expect({ exitCode: status, stdout, stderr }).to.deep.equal(inProcess);
  });

  it('names both sides', async () => {
    const id = repository.git('rev-parse', 'HEAD').slice(0, 10);
    expect((await run()).stdout).to.include(
      '\nCompared HEAD with the working tree in fleet/inventory.yaml.\n',
    );
    expect((await run('-v')).stdout).to.include(`\nCompared HEAD (${id}) with the working tree`);
  });

  it('finds the inventory beside the working directory, and shows paths relative to it', async () => {
    expect(bodyOf(await runCommandLine(repository.system('fleet'), ['diff']))).to.equal(
      ['~ variable ntp  "b" → "c"  tags/a.yaml:2'].join('\n'),
    );
    expect(
      bodyOf(await runCommandLine(repository.system('fleet/tags'), ['diff', '..'])),
    ).to.contain('~ variable ntp  "b" → "c"');
  });

  it('treats an existing path as a path, unless --git is set', async () => {
    repository.git('branch', 'fleet', 'HEAD~2');
    expect(bodyOf(await runCommandLine(repository.system(), ['diff', 'fleet']))).to.equal(
      [ntp('b', 'c')].join('\n'),
    );
    expect(
      bodyOf(await runCommandLine(repository.system(), ['diff', '--git', 'fleet', '-i', 'fleet'])),
    ).to.equal([ofService, ntp('a', 'c')].join('\n'));
    repository.git('branch', '-D', 'fleet');
  });

  it('looks in a revision for the path of the other operand', async () => {
    expect(
      bodyOf(await runCommandLine(repository.system(), ['diff', 'HEAD~1', 'fleet/inventory.yaml'])),
    ).to.equal([ofService, ntp('b', 'c')].join('\n'));
    expect(bodyOf(await runCommandLine(repository.system(), ['diff', 'fleet', 'HEAD']))).to.equal(
      [ntp('c', 'b')].join('\n'),
    );
  });

  it('compares REVISION:PATH with the same path if no other inventory is found', async () => {
    expect(bodyOf(await runCommandLine(repository.system(), ['diff', 'HEAD~1:fleet']))).to.equal(
      [ofService, ntp('b', 'c')].join('\n'),
    );
    expect(
      bodyOf(await runCommandLine(repository.system(), ['diff', 'HEAD~1:fleet', 'main'])),
    ).to.equal(ofService);
  });

  it('reports everything as removed if the file no longer exists, and as added if it did not exist yet', async () => {
    const moved = testRepository({
      'old/inventory.yaml': 'hosts: [{name: web1}]\n',
      'notes.txt': 'x\n',
    });
    moved.commit({
      'old/inventory.yaml': undefined,
      'new/inventory.yml': 'hosts: [{name: web1}]\n',
    });
    const gone = await runCommandLine(moved.system(), [
      'diff',
      'HEAD~1',
      'HEAD',
      '-i',
      'old/inventory.yaml',
    ]);
    expect(gone.stdout)
      .to.include('\nHosts\n- web1  no tags')
      .and.include('in HEAD~1 with old/inventory.yaml (does not exist) in HEAD.');
    expect(bodyOf(await runCommandLine(moved.system(), ['diff', 'HEAD~1', '-i', 'new']))).to.equal(
      '+ web1  no tags  new/inventory.yml:1:16',
    );
    expect(
      await runCommandLine(moved.system(), ['diff', 'HEAD~1:old', 'HEAD:new/inventory.yml']),
    ).to.include({ exitCode: 0, stderr: '' });
    expect(
      await runCommandLine(moved.system('new'), ['diff', 'HEAD~1:../old', 'HEAD:./inventory.yml']),
    ).to.include({ exitCode: 0, stderr: '' });
    expect(
      await runCommandLine(moved.system(), ['diff', 'HEAD~1', 'HEAD', '-i', 'none.yaml']),
    ).to.deep.equal({
      exitCode: 2,
      stdout: '',
      stderr: `inventory-script: inventory ${moved.root}/none.yaml does not exist on either side\n`,
    });
  });

  it('accepts both names of the inventory in a folder, and a folder that is a repository', async () => {
    const repo = testRepository({ 'inventory.yml': 'hosts: [{name: web1, vars: {x: 1}}]\n' });
    repo.commit({
      'inventory.yml': undefined,
      'inventory.yaml': 'hosts: [{name: web1, vars: {x: 2}}]\n',
    });
    for (const args of [[], ['-i', '.'], ['-i', repo.root]])
      expect((await runCommandLine(repo.system(), ['diff', 'HEAD~1', ...args])).stdout).to.contain(
        '~ variable x  1 → 2  inventory.yaml:1',
      );
    expect(
      (await runCommandLine(repo.system(), ['diff', 'HEAD~1', '-i', 'inventory.yaml'])).stdout,
    ).to.contain('inventory.yaml (does not exist)');
    const env = { ...repo.system().env, INVENTORY_SCRIPT_FILE: 'inventory.yaml' };
    expect((await runCommandLine({ ...repo.system(), env }, ['diff', 'HEAD~1'])).stdout).to.contain(
      'inventory.yaml (does not exist)',
    );
  });

  it('follows links, and reads submodules at the commit that a revision names', async () => {
    const shared = testRepository({ 'tags.yaml': 'tags: {base: {vars: {x: 1}}}\n' });
    const repo = testRepository({
      'link.yaml': { linkTo: 'lib/tags.yaml' },
      'inventory.yaml': 'include: [link.yaml]\nhosts: [{name: web1, tags: [base]}]\n',
    });
    repo.git('submodule', '--quiet', 'add', shared.root, 'lib');
    repo.commit({});
    shared.commit({ 'tags.yaml': 'tags: {base: {vars: {x: 2}}}\n' });
    repo.git('-C', 'lib', 'pull', '--quiet', shared.root, 'main');
    repo.commit({});
    expect(bodyOf(await runCommandLine(repo.system(), ['diff', 'HEAD~1', 'HEAD']))).to.equal(
      '~ variable x  different value (not shown)  link.yaml:1',
    );
    repo.git('submodule', '--quiet', 'deinit', '--force', 'lib');
    const { exitCode, stderr } = await runCommandLine(repo.system(), ['diff', 'HEAD~1', 'HEAD']);
    expect(exitCode).to.equal(2);
    expect(stderr).to.match(
      /^inventory-script: `inventory\.yaml` in HEAD~1 has errors\nHEAD~1:inventory\.yaml:1:11: error: cannot read `link\.yaml`: it is in the submodule `lib`, which is not checked out; run `git submodule update --init`/,
    );
  });

  it('finds the repository of the target of a link, and an additional work tree', async () => {
    const links = temporaryFolder('links');
    writeFiles(links, {
      folder: { linkTo: join(repository.root, 'fleet') },
      'own.yaml': { linkTo: join(repository.root, 'fleet/inventory.yaml') },
    });
    const system = { ...repository.system(), cwd: links };
    for (const file of ['folder', 'folder/inventory.yaml', 'own.yaml'])
      expect(bodyOf(await runCommandLine(system, ['diff', '-i', file])), file).to.contain(
        '~ variable ntp  "b" → "c"',
      );
    repository.git('worktree', 'add', '--quiet', join(links, 'second'), 'HEAD~1');
    expect(
      bodyOf(
        await runCommandLine({ ...system, cwd: join(links, 'second/fleet') }, ['diff', 'main']),
      ),
    ).to.equal(
      '~ service app configs.main.mode  "0644" → "0600"  on 2 hosts: web[1:2]  services/app.yaml:1:45',
    );
  });

  it('reports that missing history has to be fetched', async () => {
    const clone = temporaryFolder('clone');
    repository.git('clone', '--quiet', '--depth', '1', `file://${repository.root}`, clone);
    const { exitCode, stderr } = await runCommandLine({ ...repository.system(), cwd: clone }, [
      'diff',
      'HEAD~1',
      '-i',
      'fleet',
    ]);
    expect({ exitCode, stderr }).to.deep.equal({
      exitCode: 2,
      stderr: `inventory-script: unknown revision HEAD~1 in ${clone}; the repository is a shallow clone; fetch the commit first, for example with git fetch --unshallow\n`,
    });
  });

  it('reads files with any names, and files outside the repository from the machine', async () => {
    const outside = join(temporaryFolder('outside'), 'more.yaml');
    writeFiles('/', { [outside.slice(1)]: 'tags: {more: {vars: {y: 1}}}\n' });
    const repo = testRepository({
      'ünï/inventory.yaml': `include: ["a b/*.yaml", ${outside}]\nhosts: [{name: web1, tags: [base, more]}]\n`,
      'ünï/a b/"q"\n.yaml': 'tags: {base: {vars: {x: 1}}}\n',
    });
    repo.write({ 'ünï/a b/"q"\n.yaml': 'tags: {base: {vars: {x: 2}}}\n' });
    expect(bodyOf(await runCommandLine(repo.system(), ['diff', 'ünï']))).to.equal(
      '~ variable x  1 → 2  ünï/a b/"q"\\n.yaml:1',
    );
  });

  it('reads upstreams from the revision, and their state if Git tracks it; otherwise the current one', async () => {
    const repo = testRepository({
      'network/inventory.yaml':
        'hosts: []\nexports: {vpc: {type: string}, region: {value: north}}\n',
      'web/inventory.yaml':
        'upstreams: {network: {source: ../network}}\nvars: {vpc: "${network.vpc}", region: "in ${network.region}"}\nhosts: [{name: web1}, {name: web2}]\n',
      '.gitignore': '.*.json\n',
    });
    repo.commit({
      'network/inventory.yaml':
        'hosts: []\nexports: {vpc: {type: string}, region: {value: south}}\n',
    });
    const args = ['diff', 'HEAD~1', 'HEAD', '-i', 'web'];
    const first = await runCommandLine(repo.system(), args);
    const changes = `Upstreams
~ upstream network.region  "north" → "south"  network/inventory.yaml:2:32
    network.region  network/inventory.yaml:2:32  declared

~ variable region  "in north" → "in south"  because of the upstream value network.region  web/inventory.yaml:2
`;
    expect(first.stdout)
      .to.include(changes)
      .and.include('HEAD:web/inventory.yaml: the upstream `network` has not been applied yet');
    await runCommandLine(repo.system(), ['apply', '-i', 'network', '--set', 'vpc=vpc-1']);
    const applied = await runCommandLine(repo.system(), args);
    expect(applied.stdout).to.include(changes).and.not.include('applied');
    for (const output of [first, applied]) expect(output).to.include({ exitCode: 1, stderr: '' });
    repo.git('add', '--force', 'network/.inventory.state.json');
    repo.git('commit', '--quiet', '--amend', '--no-edit');
    await runCommandLine(repo.system(), ['apply', '-i', 'network', '--set', 'vpc=vpc-2']);
    const now = await runCommandLine(repo.system(), ['diff', '-i', 'web']);
    expect(bodyOf(now)).to.contain('~ variable vpc  "vpc-1" → "vpc-2"');
    expect(now.stdout).to.match(
      /\n~ upstream network\.vpc {2}"vpc-1" → "vpc-2" .*\n {4}network\.vpc {2}network\/inventory\.yaml:2:11 {2}state \/\S+\/network\/\.inventory\.state\.json, serial 2, applied \S+, by \S+\n/,
    );
    expect(bodyOf(await runCommandLine(repo.system(), args))).to.contain(
      '~ variable vpc  "vpc-2" → "vpc-1"',
    );
    expect(bodyOf(await runCommandLine(repo.system(), ['diff', '-i', 'network']))).to.match(
      /^~ export vpc value {2}"vpc-1" → "vpc-2" {2}network\/\.inventory\.state\.json:\d+:\d+$/,
    );
  });
});
