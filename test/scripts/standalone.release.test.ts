/**
 * The standalone binaries and the packages made from them: built once, then installed and run as
 * users and Ansible do.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { expect } from 'chai';
import manifest from '../../package.json' with { type: 'json' };
import { findEmulator, findRpm } from '../../scripts/tools/package-tools.mjs';
import { version } from '../../src/base/platform/version.js';
import { ansibleVersions, projectRoot, temporaryFolder, toolPath } from '../support/ansible.js';
import { startClient } from '../support/editor/language-client.js';
import { writeInventory } from '../support/tool.js';

const script = join(projectRoot, 'scripts/release/package.mjs');
const out = temporaryFolder('build');
const release = join(out, 'release');
const wrapper = join(out, 'inventory-script');
const binary = `${wrapper}-linux-${process.arch}`;
const unavailable =
  /^package: (?:cannot build the binary for linux-\w+: the package node-linux-\w+@\S+ is not available: .+|expected Linux on x64 or arm64, got .+)\n$/;

function build(arch: string, formats: readonly string[]): void {
  output(process.execPath, [script, ...formats, '--arch', arch, '--out', out, '--uncompressed']);
}

/** The standard output of a program that must succeed. dpkg expects the administrator's programs on the PATH. */
function output(program: string, args: readonly string[], env: object = {}): string {
  return execFileSync(program, args, {
    cwd: release,
    encoding: 'utf8',
    stdio: 'pipe',
    env: { ...process.env, PATH: `${process.env.PATH ?? ''}:/usr/sbin:/sbin`, ...env },
  });
}

function artefact(suffix: string): string {
  return join(release, readdirSync(release).find((file) => file.endsWith(suffix)) ?? suffix);
}

/** The files and links below a folder, sorted. */
function filesIn(folder: string): string[] {
  return output('find', [folder, '!', '-type', 'd', '-printf', '%P\\n'])
    .split('\n')
    .filter(Boolean)
    .sort();
}

function installedFiles(zshFolder: string): string[] {
  return [
    'usr/bin/inventory-script',
    'usr/lib/inventory-script/inventory-script',
    `usr/lib/inventory-script/inventory-script-linux-${process.arch}`,
    'usr/share/bash-completion/completions/inventory-script',
    'usr/share/doc/inventory-script/changelog.gz',
    'usr/share/doc/inventory-script/copyright',
    'usr/share/fish/vendor_completions.d/inventory-script.fish',
    'usr/share/man/man1/inventory-script.1.gz',
    `usr/share/zsh/${zshFolder}/_inventory-script`,
  ];
}

describe('the standalone binary', function () {
  before(() => {
    mkdirSync(release);
    writeFileSync(join(release, 'inventory-script-0.0.1.tgz'), 'an earlier release');
    build(process.arch, ['archive', 'deb', 'rpm', 'sbom', 'collection']);
  });

  after(() => {
    rmSync(out, { recursive: true });
  });

  /** Runs the wrapper with only the specified environment variables. */
  function run(
    args: readonly string[],
    cwd: string,
    env: Readonly<Record<string, string>> = {},
    program = wrapper,
  ): { readonly status: number | null; readonly stdout: string; readonly stderr: string } {
    const { status, stdout, stderr } = spawnSync(program, args, {
      cwd,
      env: { ...env },
      encoding: 'utf8',
    });
    return { status, stdout, stderr };
  }

  const body =
    'include: ["more/*.yaml"]\ntags: {home: {order: 1, vars: {text: "{{ x }}"}}}\nhosts: [{name: gena, tags: [home], vars: {list: [a\n  ], sum: !append [1]}}]\nansible: {compose: {two: "1 + 1"}}\n';

  function fleet(text = body): string {
    const folder = temporaryFolder('standalone');
    mkdirSync(join(folder, 'more'));
    writeFileSync(join(folder, 'more/hosts.yaml'), 'hosts: [{name: lanst}]\n');
    writeInventory(folder, text);
    return folder;
  }

  it('prints what the installed program prints, without Node and without an environment', () => {
    const folder = fleet();
    for (const args of [
      ['--list'],
      ['show', '--format', 'yaml'],
      ['graph', '--format', 'svg'],
      ['hosts', '~g', '--where', 'two == 2', '--format', 'json'],
      ['doctor', '--format', 'json'],
      ['--help'],
      ['__complete', 'fish', 'inventory-script', 'show', '--host', ''],
      ['valdate'],
    ]) {
      const standalone = run(args, folder);
      const installed = spawnSync(
        process.execPath,
        [join(projectRoot, 'bin/inventory-script'), ...args],
        { cwd: folder, env: {}, encoding: 'utf8' },
      );
      const withoutNodeVersion = (text: string): string =>
        text.replaceAll(/Node \d+\.\d+\.\d+/g, 'Node');
      expect(withoutNodeVersion(standalone.stdout), args.join(' ')).to.equal(
        withoutNodeVersion(installed.stdout),
      );
      expect(
        { status: standalone.status, stderr: standalone.stderr },
        args.join(' '),
      ).to.deep.equal({
        status: installed.status,
        stderr: installed.stderr,
      });
    }
    expect(run(['--version'], folder).stdout).to.match(
      /^inventory-script \d+\.\d+\.\d+ \(Node 24\.\d+\.\d+, linux-/,
    );
  });

  it('contains the collection, as does the archive for ansible-galaxy', () => {
    const folder = temporaryFolder('collections');
    expect(run(['collection', 'install', '.'], folder).status).to.equal(0);
    const name = 'plugins/inventory/inventory.py';
    const source = readFileSync(join(projectRoot, 'packages/collection', name), 'utf8');
    const installed = join(folder, 'ansible_collections/inventory_script/core', name);
    expect(readFileSync(installed, 'utf8')).to.equal(source);
    const archive = filesIn(release).find((file) => file.startsWith('inventory_script-core')) ?? '';
    expect(output('tar', ['-xzOf', archive, name])).to.equal(source);
  });

  it('ignores NODE_OPTIONS, valid or not', () => {
    const folder = fleet();
    const plain = run(['--list'], folder);
    expect(plain).to.include({ status: 0, stderr: '' });
    for (const options of ['--inspect', '--require /nowhere.cjs', '"'])
      expect(run(['--list'], folder, { NODE_OPTIONS: options }), options).to.deep.equal(plain);
  });

  it('serves an editor', async () => {
    const folder = fleet();
    const client = await startClient(folder, ['lsp'], [wrapper]);
    const text = `upstreams: {net: {source: net}}\n${body.replace('[home]', '[hom]')}`;
    await client.open(join(folder, 'inventory.yaml'), text);
    const diagnostics = await client.diagnostics(
      join(folder, 'inventory.yaml'),
      (each) => each.length > 0,
    );
    expect(diagnostics.map((each) => each.code)).to.include.members([
      'upstream/source',
      'check/unknown-tag',
    ]);
    expect(await client.end()).to.deep.equal({ code: 0, stderr: '' });
  });

  it('reports the errors of an invalid inventory', () => {
    const folder = fleet('hosts: [\n');
    const { status, stdout, stderr } = run(['--list'], folder);
    expect({ status, stdout }).to.deep.equal({ status: 1, stdout: '' });
    expect(stderr).to.match(/^inventory\.yaml:3:8: error: .*\[syntax\/invalid\]\n$/);
  });

  it('finds an inventory next to the link that it was called by', () => {
    const folder = fleet();
    symlinkSync(wrapper, join(folder, 'hosts'));
    const { status, stdout } = run(['--list'], '/', {}, join(folder, 'hosts'));
    expect(status).to.equal(0);
    expect(JSON.parse(stdout))
      .to.have.nested.property('all.hosts')
      .that.deep.equals(['gena', 'lanst']);
  });

  it('keeps and uses its cache', () => {
    const folder = fleet();
    const env = { INVENTORY_SCRIPT_CACHE: '1', INVENTORY_SCRIPT_CACHE_DIR: join(folder, 'cache') };
    const first = run(['--list'], folder, env);
    expect(run(['--list'], folder, env)).to.deep.equal(first);
    expect(run(['cache', 'show'], folder, env).stdout).to.include('current');
  });

  it('works as an inventory source for Ansible, directly or by a shebang, and adds no hosts if it fails', async () => {
    const versions = await ansibleVersions();
    expect(versions).to.not.be.empty;
    const [linked, broken] = ['hosts: [{name: linked}]\n', 'hosts: [\n'].map((text) => {
      const link = join(fleet(text), 'hosts');
      symlinkSync(wrapper, link);
      return link;
    });
    const copy = join(temporaryFolder('copy'), 'inventory-script');
    copyFileSync(wrapper, copy);
    const sources = [join(fleet(), 'inventory.yaml'), linked, broken, copy].flatMap(
      (source = '') => ['-i', source],
    );
    for (const ansible of versions) {
      const { stdout, stderr } = await ansible.run('ansible-inventory', [...sources, '--graph'], {
        env: { PATH: `${out}:${toolPath()}` },
      });
      expect(stdout.match(/(?<=\|--)[^@].*/g), ansible.label).to.have.members([
        'gena',
        'lanst',
        'linked',
      ]);
      for (const message of ['is never closed', 'create a symbolic link instead of a copy'])
        expect(stderr.replaceAll(/\s/g, ''), ansible.label).to.include(message.replaceAll(' ', ''));
    }
  });

  it('runs on the other architecture', async () => {
    const { arch, command, args, env } = await findEmulator();
    build(arch, ['binary']);
    const folder = fleet('hosts: [{name: gena}]\n');
    const emulated = run([...args, `${wrapper}-linux-${arch}`, '--list'], folder, env, command);
    expect(emulated).to.deep.equal({
      status: 0,
      stdout: run(['--list'], folder).stdout,
      stderr: '',
    });
  });

  function expectRuns(program: string): void {
    expect(run(['--host', 'gena'], fleet(), {}, program).stdout).to.match(/"two": ?2/);
  }

  it('runs from the archive', () => {
    output('tar', ['-xf', artefact('.tar'), '-C', out, '--one-top-level=opt']);
    expectRuns(join(out, 'opt/inventory-script/inventory-script'));
  });

  it('is installed and removed by dpkg', () => {
    const root = temporaryFolder('debian');
    const dpkg = (...args: string[]): string =>
      output('dpkg', [
        `--root=${root}`,
        '--log=/dev/null',
        '--force-not-root,depends,unsafe-io',
        '--path-include=*',
        ...args,
      ]);
    const files = (): string[] => filesIn(root).filter((path) => !path.startsWith('var/lib/dpkg/'));
    mkdirSync(join(root, 'var/lib/dpkg'), { recursive: true });
    dpkg('--install', artefact('.deb'));
    expect(dpkg('--status', 'inventory-script')).to.include(`Version: ${version}-1\n`);
    expect(files()).to.deep.equal(installedFiles('vendor-completions'));
    expectRuns(join(root, 'usr/bin/inventory-script'));
    dpkg('--remove', 'inventory-script');
    expect(files()).to.deep.equal([]);
  });

  it('is installed and removed by rpm', async () => {
    const root = temporaryFolder('fedora');
    const database = temporaryFolder('rpm');
    const { command, env } = await findRpm('rpm');
    const rpm = (...args: string[]): string =>
      output(command, ['--dbpath', database, ...args], env);
    // Unlike --root, relocating needs no privileges.
    rpm(
      '--install',
      '--nodeps',
      '--noplugins',
      '--badreloc',
      `--relocate=/usr=${root}/usr`,
      artefact('.rpm'),
    );
    expect(rpm('--query', 'inventory-script')).to.include(`inventory-script-${version}-1.`);
    expect(filesIn(root)).to.deep.equal(installedFiles('site-functions'));
    expectRuns(join(root, 'usr/bin/inventory-script'));
    rpm('--erase', '--noplugins', 'inventory-script');
    expect(filesIn(root)).to.deep.equal([]);
  });

  it('has checksums for the files of this version only', () => {
    const lines = readFileSync(join(release, 'SHA256SUMS'), 'utf8').split(/^/m);
    const files = filesIn(release).filter((file) => file !== 'SHA256SUMS');
    expect(files).to.have.length(5);
    expect(lines.map((line) => line.slice(66, -1))).to.deep.equal(files);
    expect(lines).to.include(output('sha256sum', [basename(artefact('.cdx.json'))]));
  });

  it('has a bill of materials, and a licence for each component', () => {
    const text = readFileSync(artefact('.cdx.json'), 'utf8');
    const { components } = JSON.parse(text) as { components: { name: string; version: string }[] };
    expect(text).to.include(createHash('sha256').update(readFileSync(binary)).digest('hex'));
    expect(components.map(({ name }) => name))
      .to.include.members([...Object.keys(manifest.dependencies), 'preact', 'Graphviz', 'Node.js'])
      .and.not.include('mocha');
    const licences = readFileSync(join(out, 'LICENSES.txt'), 'utf8');
    for (const component of components)
      expect(licences).to.include(`\n${component.name} ${component.version} (`);
  });
});

describe('npm run package', () => {
  it('fails and creates nothing if the Node for the binary is not available', () => {
    const cache = temporaryFolder('no-node');
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [script, '--out', cache, '--cache', join(cache, 'node')],
      {
        cwd: projectRoot,
        encoding: 'utf8',
        env: {
          ...process.env,
          npm_config_registry: 'http://127.0.0.1:9',
          npm_config_cache: join(cache, 'npm'),
          npm_config_fetch_retries: '0',
        },
      },
    );
    expect({ status, stdout }).to.deep.equal({ status: 3, stdout: '' });
    expect(stderr).to.match(unavailable);
    expect(existsSync(join(cache, 'node', `node-v24.22.3-linux-${process.arch}`))).to.equal(false);
  });
});
