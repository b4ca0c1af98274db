/**
 * Inventories that are reached through a link: relative paths are looked up next to the link first, and then
 * next to its target.
 */
import {
  chmodSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { loadNames } from '../../../src/cli/completion/load-names.js';
import { definitionsAt, linksIn } from '../../../src/lsp/navigate/navigate.js';
import { createSession, type Session } from '../../../src/lsp/session/session.js';
import type { System } from '../../../src/base/platform/system.js';
import { ansibleVersions, quietly, temporaryFolder, tool } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { systemIn } from '../../support/golden.js';
import { memorySystem, type MemoryEntry } from '../../support/memory-system.js';
import { runTool } from '../../support/tool.js';
import { inventory, files } from '../../support/inventory/linked-inventory.js';

/**
 * Creates `real/` with an inventory and its files, and `links/` with a link to it and the files in
 * `beside`.
 */
function linked(beside: Readonly<Record<string, string>> = {}): string {
  const root = temporaryFolder('linked');
  write(join(root, 'real'), files);
  chmodSync(join(root, 'real/inventory.yaml'), 0o755);
  mkdirSync(join(root, 'links'));
  write(join(root, 'links'), beside);
  symlinkSync('../real/inventory.yaml', join(root, 'links/inventory.yaml'));
  return root;
}

function write(folder: string, texts: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

interface Shown {
  readonly hosts: readonly {
    readonly vars: Readonly<Record<string, unknown>>;
    readonly transport: { readonly identity_file: string };
    readonly services: readonly {
      readonly name: string;
      readonly source: string;
      readonly configs: { readonly c: { readonly template: { readonly file: string } } };
    }[];
  }[];
  readonly secret_sources: { readonly default: { readonly file: string } };
}

/** Returns the output of `show`, run in `links/`. */
async function show(root: string, ...args: readonly string[]): Promise<Shown> {
  const { exitCode, stdout, stderr } = await runCommandLine(systemIn(join(root, 'links')), [
    ...(args.length === 0 ? ['inventory.yaml'] : args),
    'show',
  ]);
  expect(stderr).to.equal('');
  expect(exitCode).to.equal(0);
  return JSON.parse(stdout) as Shown;
}

async function validate(root: string, file = 'inventory.yaml'): Promise<string> {
  const { stderr } = await runCommandLine(systemIn(join(root, 'links')), [file, 'validate']);
  return stderr.replaceAll(root, '');
}

describe('an inventory that is a link', () => {
  it('finds the files that it names next to its target', async () => {
    const root = linked();
    const { hosts, secret_sources: secretSources } = await show(root);
    const real = (name: string): string => join(root, 'real', name);
    const [web] = hosts;
    expect(web?.vars).to.deep.equal({ id: 'net-1' });
    expect(web?.transport.identity_file).to.equal(real('keys/id'));
    expect(secretSources.default.file).to.equal(real('secrets.yaml'));
    expect(
      web?.services.map((service) => [
        service.name,
        service.source,
        service.configs.c.template.file,
      ]),
    ).to.deep.equal([
      ['app', real('app.yaml'), real('templates/app.j2')],
      ['inline', join(root, 'links/inventory.yaml'), real('templates/inline.j2')],
    ]);
    expect(await validate(root)).to.equal('');
  });

  it('prefers the file next to the link, separately for each path', async () => {
    const root = linked({
      'common.yaml': 'tags: {base: {order: 1, vars: {id: here}}}\n',
      'tags/mine.yaml': 'tags: {web: {order: 2, includes: [base], services: {inline: {}}}}\n',
      'templates/inline.j2': '',
    });
    const { hosts, secret_sources: secretSources } = await show(root);
    expect(hosts[0]?.vars).to.deep.equal({ id: 'here' });
    expect(hosts[0]?.services.map((service) => service.configs.c.template.file)).to.deep.equal([
      join(root, 'links/templates/inline.j2'),
    ]);
    expect(secretSources.default.file).to.equal(join(root, 'real/secrets.yaml'));
  });

  it('is found through several links, and in a linked folder', async () => {
    const root = linked();
    symlinkSync('inventory.yaml', join(root, 'links/again.yaml'));
    expect((await show(root, 'again.yaml')).hosts[0]?.vars).to.deep.equal({ id: 'net-1' });
    // In a linked folder, `..` is the parent of the target, not of the link.
    write(join(root, 'deep/env/prod'), {
      'inventory.yaml': 'include: [../shared.yaml]\nhosts: [{name: a, tags: [t]}]\n',
    });
    write(join(root, 'deep/env'), { 'shared.yaml': 'tags: {t: {order: 1, vars: {v: shared}}}\n' });
    symlinkSync('../deep/env/prod', join(root, 'links/prod'));
    expect((await show(root, 'prod')).hosts[0]?.vars).to.deep.equal({ v: 'shared' });
  });

  it('resolves paths in linked includes and service files next to their own targets', async () => {
    const root = temporaryFolder('included');
    write(root, {
      'links/inventory.yaml':
        'include: [sub/common.yaml]\nservices: {s: {order: 1, file: sub/app.yaml}}\nhosts: [{name: a, tags: [t]}]\n',
      'real/common.yaml': 'include: [more.yaml]\n',
      'real/more.yaml': 'tags: {t: {order: 1, services: {s: {}}}}\n',
      'real/app.yaml': 'configs: {c: {path: /etc/a, template: {file: a.j2}}}\n',
      'real/a.j2': '',
    });
    mkdirSync(join(root, 'links/sub'));
    for (const name of ['common.yaml', 'app.yaml'])
      symlinkSync(`../../real/${name}`, join(root, 'links/sub', name));
    const [service] = (await show(root)).hosts[0]?.services ?? [];
    expect([service?.source, service?.configs.c.template.file]).to.deep.equal([
      join(root, 'links/sub/app.yaml'),
      join(root, 'real/a.j2'),
    ]);
  });

  it('names the link and its target if a file is in neither folder', async () => {
    const root = linked();
    for (const name of ['common.yaml', 'tags', 'app.yaml', 'net'])
      rmSync(join(root, 'real', name), { recursive: true });
    const link = '`inventory.yaml` is a link to `/real/inventory.yaml`';
    expect((await validate(root)).split('\n').filter((line) => line.includes(link))).to.deep.equal([
      `inventory.yaml:3:11: error: cannot read \`common.yaml\`: no such file (${link}, and \`/real/common.yaml\` does not exist either) [load/not-found]`,
      `inventory.yaml:3:24: warning: \`tags/*.yaml\` does not match any file (${link}, and \`/real/tags/*.yaml\` does not exist either) [load/include-no-match]`,
      `inventory.yaml:5:27: error: directory \`net\` does not exist (${link}, and \`/real/net\` does not exist either) [upstream/source]`,
      `inventory.yaml:11:25: error: cannot read \`app.yaml\`: no such file (${link}, and \`/real/app.yaml\` does not exist either) [load/not-found]`,
    ]);
  });

  it('does not mention links if a path is absolute or both folders are the same', async () => {
    const root = linked();
    write(join(root, 'real'), { 'inventory.yaml': 'include: ["/nowhere/x.yaml"]\nhosts: []\n' });
    expect(await validate(root)).to.not.include('is a link');
    write(join(root, 'real'), { 'inventory.yaml': 'include: [x.yaml]\nhosts: []\n' });
    symlinkSync('../real', join(root, 'links/folder'));
    expect(await validate(root, 'folder'))
      .to.include('cannot read')
      .and.not.include('is a link');
  });

  it('shares the state of the real file, wherever that is kept', async () => {
    for (const state of ['', 'state: {type: file, file: states/own.json}\n']) {
      const root = linked();
      write(join(root, 'real'), {
        'inventory.yaml': `exports: {id: {type: string}}\n${state}hosts: []\n`,
      });
      mkdirSync(join(root, 'real/states'));
      // The link and its target have different names.
      renameSync(join(root, 'links/inventory.yaml'), join(root, 'links/prod.yaml'));
      const apply = await runCommandLine(systemIn(join(root, 'real')), [
        'apply',
        '-i',
        'inventory.yaml',
        '--set',
        'id=x1',
      ]);
      expect(apply.stderr).to.equal('');
      const result = await runCommandLine(systemIn(join(root, 'links')), [
        'exports',
        '-i',
        'prod.yaml',
      ]);
      expect(result.stdout).to.include('x1');
      const again = await runCommandLine(systemIn(join(root, 'links')), [
        'apply',
        '-i',
        'prod.yaml',
        '--set',
        'id=x2',
      ]);
      expect(again.exitCode).to.equal(0);
      const path = join(root, 'real', state === '' ? '.inventory.state.json' : 'states/own.json');
      expect(readFileSync(path, 'utf8')).to.include('x2');
    }
  });

  it('provides its names for completion', () => {
    const root = linked();
    const names = loadNames(systemIn(root), join(root, 'links/inventory.yaml'));
    expect(names.tags).to.have.members(['base', 'web']);
  });

  it('is compared with its Git history', async () => {
    const root = linked();
    const system = systemIn(join(root, 'links'));
    const git = async (...args: readonly string[]): Promise<void> => {
      const done = await system.run('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...args], {
        cwd: root,
      });
      expect('exitCode' in done ? done.exitCode : done.detail).to.equal(0);
    };
    await git('init', '-q');
    await git('add', '-A');
    await git('commit', '-qm', 'first');
    write(join(root, 'real'), {
      'net/inventory.yaml': 'hosts: []\nexports: {id: {value: net-2}}\n',
    });
    const { stdout, exitCode } = await runCommandLine({ ...system, env: process.env }, [
      'diff',
      '-i',
      'inventory.yaml',
      'HEAD',
    ]);
    expect(stdout).to.include('net-1').and.include('net-2').and.not.include('template');
    expect(exitCode).to.equal(1);
  });
});

describe('the editor, in an inventory that is a link', () => {
  function opened(): { readonly session: Session; readonly system: System } {
    const entries: Record<string, MemoryEntry> = {
      '/links/inventory.yaml': { linkTo: '/real/inventory.yaml' },
    };
    for (const [name, text] of Object.entries(files)) entries[`/real/${name}`] = text;
    const system = memorySystem(entries, { cwd: '/links' });
    const session = createSession(system, { folders: ['/links'] });
    session.put('/links/inventory.yaml', inventory);
    session.update();
    return { session, system };
  }

  it('reports no errors, and finds the target of each path', () => {
    const { session, system } = opened();
    const [analysis] = session.analyses();
    expect(analysis?.resolution.diagnostics).to.deep.equal([]);
    const [located] = session.locate('/links/inventory.yaml');
    if (located === undefined) throw new Error('no inventory');
    const targetsAt = (word: string): string[] =>
      definitionsAt(system, located, inventory.indexOf(word) + 1, session.analyses()).map(
        ({ source }) => source.path,
      );
    expect(targetsAt('common.yaml')).to.deep.equal(['/real/common.yaml']);
    expect(targetsAt('app.yaml')).to.deep.equal(['/real/app.yaml']);
    expect(linksIn(system, located).map((link) => link.target)).to.deep.equal([
      '/real/common.yaml',
      '/real/tags/web.yaml',
      '/real/secrets.yaml',
      '/real/net/inventory.yaml',
      '/real/keys/id',
      '/real/app.yaml',
      '/real/templates/inline.j2',
    ]);
  });

  it('finds the targets even while the document is broken', () => {
    const { session } = opened();
    session.put('/links/inventory.yaml', `${inventory}tags: {`);
    session.update();
    const [analysis] = session.analyses();
    expect(analysis?.drafts.map(({ source }) => source.path)).to.include.members([
      '/real/common.yaml',
      '/real/app.yaml',
    ]);
  });
});

for (const ansible of await ansibleVersions()) {
  it(`${ansible.label} runs a link, with the paths of the real file`, async () => {
    const root = linked();
    const text = await quietly(ansible, 'ansible-inventory', [
      '-i',
      join(root, 'links/inventory.yaml'),
      '--list',
    ]);
    expect(text).to.include(join(root, 'real/templates/app.j2'));
    const direct = await runTool([join(root, 'links/inventory.yaml'), '--list']);
    expect([direct.code, direct.stderr, tool === '']).to.deep.equal([0, '', false]);
  });
}
