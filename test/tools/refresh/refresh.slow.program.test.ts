/** `refresh` with real commands: snapshots, guards, and failures that keep the old snapshot. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'chai';
import { tool } from '../../support/ansible.js';
import { sourceProject } from '../../support/sources.js';

const snapshot = '.inventory.hosts/cmdb.json';

function inventory(options = ''): string {
  return `types: {Role: {enum: [web, db]}}
host_sources:
  cmdb: {type: json, command: [./fetch], fields: {name: hostname, role: Role | null}${options}}
tags: {web: {}, db: {}}
hosts: [{each: cmdb, name: "\${cmdb.name}", tags: ["\${cmdb.role}"]}]
`;
}

function fleet(web: number, db: number) {
  const hosts = (role: string, length: number) =>
    Array.from({ length }, (_, index) => ({ name: `${role}${index}`, role, password: 'hunter2' }));
  return [...hosts('web', web), ...hosts('db', db)];
}

/** A project whose snapshot has 20 web servers and 4 databases. */
async function refreshed(options = '') {
  const project = sourceProject({
    'inventory.yaml': inventory(options),
    fetch: '#!/bin/sh\ncat answer.json\n',
    'answer.json': JSON.stringify(fleet(20, 4)),
  });
  expect(await project.run('refresh')).to.include({ exitCode: 0, stderr: '' });
  return {
    ...project,
    stored: project.read(snapshot),
    answer(records: readonly object[]) {
      project.write('answer.json', JSON.stringify(records));
    },
  };
}

describe('refresh', function () {
  it('stores only the fields, and writes nothing if the records were only shuffled', async () => {
    const project = await refreshed();
    expect(project.stored).to.include(
      '{"id": "web0", "fields": {"name": "web0", "role": "web"}},\n',
    );
    expect(project.stored).to.not.include('hunter2');
    const { ino } = statSync(join(project.cwd, snapshot));
    project.answer(fleet(20, 4).reverse());
    expect(await project.run('refresh', '--check')).to.include({
      exitCode: 0,
      stdout: 'cmdb: 24 records, unchanged\n',
    });
    await project.run('refresh');
    expect(statSync(join(project.cwd, snapshot)).ino).to.equal(ino);
  });

  it('previews and checks a change without writing it', async () => {
    const project = await refreshed();
    project.answer(fleet(21, 4));
    const preview = await project.run('refresh', '--dry-run');
    expect(preview.exitCode).to.equal(0);
    expect(preview.stdout).to.include('+ web20  tags web');
    const { exitCode, stdout } = await project.run('refresh', '--check', '--json');
    expect(exitCode).to.equal(1);
    expect(JSON.parse(stdout)).to.deep.nested.include({
      written: false,
      sources: [{ name: 'cmdb', type: 'json', status: 'changed', snapshot, records: 25 }],
      'diff.hosts': { old: 24, new: 25, touched: 1 },
    });
    expect(project.read(snapshot)).to.equal(project.stored);
  });

  const refusals: [title: string, script: string, message: RegExp][] = [
    ['an empty answer', 'echo []', /has no usable records.*\[source\/too-few\]/],
    ['no output', 'true', /\[source\/too-few\]/],
    [
      'a failing command',
      'cat answer.json; echo expired >&2; exit 3',
      /exit code 3: expired \[source\/fetch-failed\]/,
    ],
    [
      'an answer that is cut off',
      'head -c 200 answer.json',
      /not valid JSON.*\[source\/unreadable\]/,
    ],
    ['endless output', 'cat /dev/zero', /more than the limit of 256 MiB/],
    [
      'a repeated name',
      `echo '[{"name": "a"}, {"name": "a"}]'`,
      /record 1 of `cmdb` is named `a`, and so is record 0/,
    ],
    [
      'a wrong type',
      `echo '[{"name": 1, "password": "hunter2"}]'`,
      /record 0 of `cmdb`: `name`: expected/,
    ],
    [
      'a shrunken answer',
      `echo '${JSON.stringify(fleet(12, 4))}'`,
      /lost 8 of its 24 hosts.*\[source\/loss\]/,
    ],
    [
      'the loss of one tag',
      `echo '${JSON.stringify(fleet(20, 1))}'`,
      /lost 3 of its 4 hosts with the tag `db`/,
    ],
  ];
  for (const [title, script, message] of refusals)
    it(`keeps the old snapshot after ${title}`, async () => {
      const project = await refreshed();
      project.write('fetch', `#!/bin/sh\n${script}\n`);
      const { exitCode, stdout, stderr } = await project.run('refresh');
      expect(exitCode).to.equal(1);
      expect(stderr).to.match(message);
      expect(stdout + stderr).to.not.include('hunter2');
      expect(project.read(snapshot)).to.equal(project.stored);
      expect(readdirSync(join(project.cwd, '.inventory.hosts'))).to.deep.equal(['cmdb.json']);
    });

  it('notices a loss although the field of the name was renamed', async () => {
    const project = await refreshed();
    const renamed = inventory().replace('name: hostname', 'label: {type: hostname, from: name}');
    project.write('inventory.yaml', renamed.replace('cmdb.name', 'cmdb.label'));
    project.answer(fleet(2, 0));
    expect((await project.run('refresh')).stderr).to.include('lost 22 of its 24 records');
    expect(project.read(snapshot)).to.equal(project.stored);
    project.answer(fleet(18, 4));
    expect(await project.run('refresh')).to.include({ exitCode: 0, stderr: '' });
  });

  for (const flag of ['--dry-run', '--suggest'])
    it(`gives a command absolute paths for Ansible, and no outer inventory, with ${flag}`, async () => {
      const fetch = `#!/bin/sh
echo "$ANSIBLE_VAULT_PASSWORD_FILE $ANSIBLE_COLLECTIONS_PATH <$ANSIBLE_INVENTORY>" >&2; exit 1`;
      const { cwd, run } = sourceProject(
        { 'prod/inventory.yaml': inventory(), 'prod/fetch': fetch },
        {
          ANSIBLE_VAULT_PASSWORD_FILE: '.password',
          ANSIBLE_COLLECTIONS_PATH: 'own:~/shared',
          ANSIBLE_INVENTORY: 'prod',
        },
      );
      const { stderr } = await run('-i', 'prod', 'refresh', flag);
      expect(stderr).to.include(`${cwd}/.password ${cwd}/own:~/shared <>`);
    });

  it('accepts the loss of two hosts, and a larger one on request', async () => {
    const project = await refreshed();
    project.answer(fleet(20, 2));
    expect((await project.run('refresh')).exitCode).to.equal(0);
    project.answer(fleet(1, 0));
    expect((await project.run('refresh', '--accept-loss')).exitCode).to.equal(0);
    expect(await project.hosts()).to.deep.equal(['web0']);
  });

  it('counts skipped records and lost labels as lost', async () => {
    const project = await refreshed(', invalid: skip');
    for (const role of ['unknown', null]) {
      project.answer(fleet(20, 4).map((host) => (host.role === 'db' ? { ...host, role } : host)));
      expect((await project.run('refresh')).stderr).to.include(
        'lost 4 of its 4 hosts with the tag `db`',
      );
    }
  });

  it('outdates a snapshot only by a change that decides its records, and still guards it', async () => {
    const project = await refreshed();
    project.write(
      'inventory.yaml',
      `# note\n${inventory(', expect: {min: 2}, timeout: 9s').replace('[web, db]', '[db, web]')}`,
    );
    expect(await project.hosts()).to.have.length(24);
    project.write('inventory.yaml', inventory(`, where: "role == 'db'"`));
    expect((await project.run('--list')).stderr).to.include('[source/no-snapshot]');
    expect((await project.run('refresh')).stderr).to.include('lost 20 of its 24 hosts');
  });

  it('changes one line of the snapshot for a new record at the front, and keeps the order', async () => {
    const project = await refreshed();
    project.answer([{ name: 'zebra' }, ...fleet(20, 4)]);
    await project.run('refresh');
    const lines = (text: string) => text.split('\n').filter((line) => line.includes('"id"'));
    expect(lines(project.read(snapshot)).slice(1)).to.deep.equal(lines(project.stored));
    expect((await project.hosts()).slice(0, 2)).to.deep.equal(['zebra', 'web0']);
  });

  it('sees no drift in a snapshot whose IDs are positions', async () => {
    const project = await refreshed();
    let position = 0;
    project.write(
      snapshot,
      project.stored.replace(/"id": "\w+"/g, () => `"id": ${position++}`),
    );
    expect(await project.run('refresh', '--check')).to.include({ exitCode: 0 });
  });

  it('warns if a tag loses its only hosts', async () => {
    const project = await refreshed();
    project.answer(fleet(20, 2));
    expect(await project.run('refresh')).to.include({ exitCode: 0, stderr: '' });
    project.answer(fleet(20, 0));
    const { exitCode, stderr } = await project.run('refresh');
    expect(exitCode).to.equal(0);
    expect(stderr)
      .to.include('has lost all its hosts with the tag `db`: `db0`, `db1`')
      .and.include('[source/all-lost]');
    expect(await project.hosts()).to.have.length(20);
  });

  it('guards the hosts on both sides of a merge conflict, and then replaces the snapshot', async () => {
    const project = await refreshed();
    const conflict = project.stored.replace(
      /^.*"db3".*$/m,
      (line) => `<<<<<<< ours\n${line}\n=======\n${line.replaceAll('db3', 'db4')}\n>>>>>>> theirs`,
    );
    project.write(snapshot, conflict);
    project.answer(fleet(20, 2));
    expect((await project.run('refresh')).stderr).to.include('lost 3 of its 5 hosts with the tag');
    expect(project.read(snapshot)).to.equal(conflict);
    project.answer(fleet(20, 5));
    expect(await project.run('refresh')).to.include({ exitCode: 0, stderr: '' });
    expect(await project.hosts()).to.have.length(25);
  });

  it('only warns about a snapshot that is cut off if losses have no limit', async () => {
    const project = await refreshed(', expect: {max_loss: 100%}');
    project.write(snapshot, project.stored.slice(0, 400));
    expect((await project.run('refresh')).stderr).to.include('[source/not-compared]');
    expect(await project.hosts()).to.have.length(24);
  });

  it('replaces a snapshot that is cut off only on request, and never one of a later format', async () => {
    const project = await refreshed();
    project.write(snapshot, project.stored.slice(0, 400));
    expect((await project.run('refresh')).stderr).to.match(/is damaged.*\[source\/loss\]/);
    expect((await project.run('refresh', '--accept-loss')).exitCode).to.equal(0);
    expect(await project.hosts()).to.have.length(24);
    project.write(snapshot, '{"format": 2}');
    expect((await project.run('refresh', '--check')).exitCode).to.equal(2);
    expect((await project.run('refresh')).exitCode).to.equal(1);
    expect(project.read(snapshot)).to.equal('{"format": 2}');
  });

  it('reports a snapshot that cannot be written', async () => {
    const project = sourceProject({
      'inventory.yaml': inventory(),
      fetch: `#!/bin/sh\necho '{"name": "a"}'\n`,
      '.inventory.hosts': 'a file',
    });
    expect((await project.run('refresh')).stderr).to.include('[source/not-written]');
  });

  it('fetches sources at once', async () => {
    const source = (name: string) =>
      `  ${name}: {type: csv, command: [./meet, ${name}], timeout: 20s, fields: {name: hostname}}\n`;
    const project = sourceProject({
      'inventory.yaml': `host_sources:\n${source('a')}${source('b')}hosts: [{each: a, name: "\${a.name}"}, {each: b, name: "\${b.name}"}]\n`,
      meet: '#!/bin/sh\ntouch $1\nuntil [ -e a ] && [ -e b ]; do sleep 0.02; done\necho name; echo $1\n',
    });
    await project.run('refresh');
    expect(await project.hosts()).to.deep.equal(['a', 'b']);
  });

  const hanging = '#!/bin/sh\n(while :; do echo >> beats; sleep 0.02; done) &\nwait\n';
  async function expectStopped(project: ReturnType<typeof sourceProject>): Promise<void> {
    project.write('beats', '');
    await sleep(200);
    expect(project.read('beats')).to.equal('');
  }

  it('ends a command that hangs, with its children', async () => {
    const project = sourceProject({
      'inventory.yaml': inventory(', timeout: 300ms'),
      fetch: hanging,
    });
    expect((await project.run('refresh')).stderr).to.include('within its timeout of 300ms');
    await expectStopped(project);
  });

  it('shows progress, and ends the command and keeps the snapshot if it is killed', async () => {
    const project = await refreshed();
    project.write('fetch', hanging);
    const child = spawn(process.execPath, [tool, 'refresh'], { cwd: project.cwd });
    expect(String(await once(child.stderr, 'data'))).to.equal('cmdb: still fetching after 2 s\n');
    child.kill('SIGTERM');
    expect(await once(child, 'close')).to.deep.equal([null, 'SIGTERM']);
    await expectStopped(project);
    expect(project.read(snapshot)).to.equal(project.stored);
  });

  it('lets diff, affected and doctor work from the snapshots, without running the command', async () => {
    const project = await refreshed();
    const git = (...args: string[]) =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], {
        cwd: project.cwd,
      });
    git('init', '-q', '-b', 'main');
    git('add', '.');
    git('commit', '-qm', 'first');
    git('checkout', '-qb', 'more');
    project.answer(fleet(20, 5));
    await project.run('refresh');
    git('commit', '-qam', 'second');
    project.write('fetch', '#!/bin/sh\ntouch ran\n');
    expect((await project.run('diff', 'main...HEAD')).stdout).to.include('+ db4  tags db');
    expect((await project.run('affected', 'main...HEAD', '--why')).stdout).to.include(snapshot);
    for (const command of ['validate', 'lint', 'graph', 'show'])
      expect((await project.run(command)).exitCode, command).to.equal(0);
    git('rm', '-q', snapshot);
    expect((await project.run('doctor')).stdout).to.include(
      'the source `cmdb` has no snapshot yet',
    );
    expect(existsSync(join(project.cwd, 'ran'))).to.equal(false);
  });

  it('does not let the cache outlive a table or a snapshot', async () => {
    const project = await refreshed();
    const env = {
      PATH: process.env.PATH,
      INVENTORY_SCRIPT_CACHE: '1',
      INVENTORY_SCRIPT_CACHE_DIR: join(project.cwd, 'cache'),
    };
    const list = () =>
      String(execFileSync(process.execPath, [tool, '--list'], { cwd: project.cwd, env }));
    expect(list()).to.not.include('db4');
    expect(readdirSync(join(project.cwd, 'cache'))).to.not.be.empty;
    project.answer(fleet(20, 5));
    await project.run('refresh');
    expect(list()).to.include('db4');
    project.write('inventory.yaml', inventory().replace('command: [./fetch]', 'file: answer.json'));
    expect(list()).to.not.include('db5');
    project.answer(fleet(20, 6));
    expect(list()).to.include('db5');
    const skipping = inventory(', invalid: skip').replace(
      'command: [./fetch]',
      'file: answer.json',
    );
    project.write('inventory.yaml', skipping);
    project.answer([...fleet(1, 0), { name: 'a b' }]);
    for (const run of ['first', 'second']) {
      const { stderr } = spawnSync(process.execPath, [tool, '--list'], { cwd: project.cwd, env });
      expect(String(stderr), run).to.include('[source/skipped-record]');
    }
  });

  for (const input of ['command: [./fetch]', 'file: answer.json'])
    it(`writes no file that is more readable than the records of ${input}`, async () => {
      const project = await refreshed();
      project.write('inventory.yaml', inventory().replace('command: [./fetch]', input));
      chmodSync(join(project.cwd, input.startsWith('file') ? 'answer.json' : snapshot), 0o600);
      for (const command of ['report', 'hosts', 'graph']) {
        await project.run(command, '-o', `${command}.out`);
        expect(statSync(join(project.cwd, `${command}.out`)).mode & 0o077, command).to.equal(0);
      }
    });
});
