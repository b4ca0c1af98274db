/** What is cached although nobody has asked for it, and that such an output is never outdated. */
import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeDisk } from '../../../src/ansible/cache/disk.js';
import { runProgram } from '../../../src/cli/program.js';
import { createSandbox, filesOf, list, run, systemOf } from '../../support/cache/cached.js';
import { testRepository, type Files } from '../../support/repository.js';

const day = 24 * 60 * 60 * 1000;
const ofPlugin = { ...list, plugin: true as const };
/** Few hosts are printed much sooner than all. */
const few = { ...list, tags: ['few'] };

function inventory(more = '', hosts = 5000): string {
  return `tags: {few: {}}\n${more}\nhosts: [{name: gena, tags: [few]}, {name: "h[2:${hosts}]"}]\n`;
}

/** A committed project, in an environment that says nothing about the cache. */
function project(files: Files = {}) {
  const repository = testRepository({ 'inventory.yaml': inventory(), ...files });
  const { cache } = createSandbox({});
  const env: Record<string, string | undefined> = {
    PATH: process.env.PATH,
    INVENTORY_SCRIPT_CACHE_DIR: cache,
  };
  const pathOf = (name: string): string => join(repository.root, name);
  return { ...repository, folder: repository.root, cache, env, pathOf };
}

type Project = ReturnType<typeof project>;

const withInclude = {
  'inventory.yaml': inventory('include: [a/b.yaml]'),
  'a/b.yaml': 'vars: {a: 1}',
};
const withVarsFile = {
  'inventory.yaml': inventory('ansible: {compose: {seen: zone}}'),
  'group_vars/all.yml': 'zone: old',
};
const withUpstream = (options: string): Files => ({
  'inventory.yaml': inventory('upstreams: {net: {source: net}}\nvars: {a: "${net.id}"}'),
  'net/inventory.yaml': `exports: {id: {${options}}}\nhosts: []\n`,
});
const withSource = (options: string): Files => ({
  'inventory.yaml': inventory(
    `host_sources: {more: {${options}, fields: {name: hostname}}}`,
  ).replace('hosts: [', () => 'hosts: [{each: more, name: "${more.name}"}, '),
  'hosts.csv': 'name\nold\n',
});

async function command(sandbox: Project, line: string): Promise<void> {
  const result = await runProgram(systemOf(sandbox), line.split(' '), sandbox.pathOf('script'));
  expect(result.exitCode, result.stderr).to.equal(0);
}

describe('the output cache, if nobody asks for it,', () => {
  it('serves script and plugin from 5,000 hosts, without Git, for a week', async () => {
    const sandbox = project({ 'ansible.cfg': '', '.gitignore': 'ansible.cfg' });
    const withoutGit = { ...sandbox, env: { ...sandbox.env, PATH: '/nonexistent' } };
    for (const request of [list, ofPlugin]) {
      const computed = await run(sandbox, request);
      expect(await run(withoutGit, request)).to.deep.equal({ ...computed, from: 'cache' });
    }
    expect((await run(sandbox, list, { later: 6 * day })).from).to.equal('cache');
    expect((await run(withoutGit, list, { later: 8 * day })).from).to.equal('computed');
    expect(filesOf(sandbox)).to.deep.equal([]);
  });

  const refusals: [title: string, files: Files, act?: (sandbox: Project) => unknown][] = [
    ['4,999 hosts', { 'inventory.yaml': inventory('', 4999) }],
    ['`cache: false`', { 'inventory.yaml': inventory('ansible: {cache: false}') }],
    ['INVENTORY_SCRIPT_CACHE=0', {}, ({ env }) => (env.INVENTORY_SCRIPT_CACHE = '0')],
    [
      'no repository',
      {},
      ({ pathOf }) => {
        rmSync(pathOf('.git'), { recursive: true });
      },
    ],
    [
      'a private file',
      withInclude,
      ({ pathOf }) => {
        chmodSync(pathOf('a/b.yaml'), 0o640);
      },
    ],
    ['a filtered file', { ...withInclude, '.gitattributes': 'a/* filter=git-crypt' }],
    ['an untracked file', { ...withInclude, '.gitignore': 'b.yaml' }],
    ['an untracked variables file', { ...withVarsFile, '.gitignore': 'group_vars' }],
    [
      'an untracked file of hosts',
      { ...withSource('type: csv, file: hosts.csv'), '.gitignore': '*.csv' },
    ],
    [
      'an untracked state',
      withUpstream('type: string'),
      (sandbox) => command(sandbox, 'apply -i net --set id=1'),
    ],
    [
      'a live source',
      withSource('type: json, command: [echo, "[{\\"name\\": \\"new\\"}]"], max_age: 1h'),
    ],
  ];
  for (const [title, files, act] of refusals)
    it(`stores nothing with ${title}`, async () => {
      const sandbox = project(files);
      await act?.(sandbox);
      expect(await run(sandbox, few)).to.include({ exitCode: 0, stderr: '' });
      expect(filesOf(sandbox).filter((name) => name.endsWith('.entry'))).to.deep.equal([]);
    });

  it('creates no folder with --no-cache, or in the home of another user, as under sudo', async () => {
    const sandbox = project();
    await run(sandbox, { ...few, cache: 'avoid' });
    await run(sandbox, few, { disk: { ...nodeDisk, ownsFolder: () => false } });
    expect(existsSync(sandbox.cache)).to.equal(false);
    await run(sandbox, few);
    expect(filesOf(sandbox)).to.have.lengthOf(1);
  });

  const protections: [title: string, act: (sandbox: Project) => void][] = [
    [
      'has become private',
      ({ pathOf }) => {
        chmodSync(pathOf('a/b.yaml'), 0o600);
      },
    ],
    [
      'has got a filter',
      ({ write }) => {
        write({ '.gitattributes': 'a/* filter=git-crypt' });
      },
    ],
    [
      'has been encrypted',
      ({ write }) => {
        write({ 'a/b.yaml': '\0GITCRYPT' });
      },
    ],
  ];
  for (const [title, act] of protections)
    it(`removes the outputs for all options once a file ${title}`, async () => {
      const sandbox = project(withInclude);
      for (const compact of [true, false]) await run(sandbox, { ...few, compact });
      expect(filesOf(sandbox)).to.have.lengthOf(2);
      act(sandbox);
      await run(sandbox, few);
      expect(filesOf(sandbox)).to.deep.equal([]);
    });

  it('is used with services if git-crypt protects only other files', async () => {
    const sandbox = project({
      'inventory.yaml': inventory('services: {app: {order: 1, roles: [app]}}'),
      '.gitattributes': 'secret.* filter=git-crypt',
    });
    await run(sandbox, few);
    expect((await run(sandbox, few)).from).to.equal('cache');
  });

  it('is used with a variables file, a file of hosts and a state that are in Git', async () => {
    const withState = project(withUpstream('type: string'));
    await command(withState, 'apply -i net --set id=1');
    chmodSync(withState.pathOf('net/.inventory.state.json'), 0o644);
    withState.commit({});
    const others = [withVarsFile, withSource('type: csv, file: hosts.csv')].map(project);
    for (const sandbox of [withState, ...others]) {
      await run(sandbox, few);
      expect((await run(sandbox, few)).from).to.equal('cache');
    }
  });

  it('follows a switch of the Git branch, and stores no edit before it is committed', async () => {
    const sandbox = project(withInclude);
    sandbox.git('switch', '--quiet', '--create', 'other');
    sandbox.commit({ 'a/b.yaml': 'vars: {a: 2}' });
    const expectValue = async (value: number): Promise<void> => {
      const computed = await run(sandbox, few);
      expect(computed.text).to.include(`"a": ${value}`);
      expect(await run(sandbox, few)).to.deep.equal({ ...computed, from: 'cache' });
    };
    await expectValue(2);
    sandbox.git('switch', '--quiet', 'main');
    await expectValue(1);
    const path = sandbox.pathOf('a/b.yaml');
    writeFileSync(path, readFileSync(path, 'utf8').replace('1', '3'));
    const uncommitted = [() => '', () => sandbox.git('add', '--all')];
    for (const step of uncommitted) {
      step();
      for (const answer of [await run(sandbox, few), await run(sandbox, few)])
        expect(answer)
          .to.include({ from: 'computed' })
          .and.have.property('text')
          .includes('"a": 3');
    }
    sandbox.commit({});
    await expectValue(3);
  });
});
