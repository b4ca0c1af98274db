/** The cache between real processes, the built program's parts, and `cache show|clear`. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, temporaryFolder, tool } from '../../support/ansible.js';

/** About 300 kB of output, which is more than a pipe buffers. */
const large = `hosts: [${Array.from({ length: 1500 }, (_, index) => `{name: "host${index}"}`).join(', ')}]\nvars: {text: "${'x'.repeat(100)}"}\n`;

interface Sandbox {
  readonly folder: string;
  readonly home: string;
  readonly cache: string;
}

function createSandbox(inventory: string): Sandbox {
  const folder = temporaryFolder('inventory');
  writeFileSync(join(folder, 'inventory.yaml'), inventory);
  const home = temporaryFolder('home');
  return { folder, home, cache: join(home, '.cache/inventory-script') };
}

function environment(
  { home }: Sandbox,
  extraEnv: Readonly<Record<string, string>>,
): Record<string, string> {
  return { PATH: process.env.PATH ?? '', HOME: home, ...extraEnv };
}

interface Run {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const on = { INVENTORY_SCRIPT_CACHE: '1' };

function start(
  sandbox: Sandbox,
  args: readonly string[],
  env: Readonly<Record<string, string>> = on,
): Run {
  const { status, stdout, stderr } = spawnSync(process.execPath, [tool, ...args], {
    cwd: sandbox.folder,
    env: environment(sandbox, env),
    encoding: 'utf8',
    maxBuffer: 1e8,
  });
  return { status, stdout, stderr };
}

/** Everything below a folder. */
function filesIn(folder: string): string[] {
  return existsSync(folder)
    ? readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()
    : [];
}

function entriesIn({ cache }: Sandbox): string[] {
  return filesIn(cache).filter((name) => !name.startsWith('v8'));
}

describe('the cache between processes', () => {
  it('writes nothing to the disk of a user who never enabled it', () => {
    const sandbox = createSandbox('hosts: [{name: gena}]\n');
    for (const args of [
      ['--list'],
      ['--host', 'gena'],
      ['validate'],
      ['show'],
      ['cache', 'show'],
      ['cache', 'clear'],
    ]) {
      expect(start(sandbox, args, {}).status, args.join(' ')).to.equal(0);
    }
    expect(filesIn(sandbox.home)).to.deep.equal([]);
  });

  it('prints the same from the cache with every command', () => {
    const sandbox = createSandbox(large);
    const cold = start(sandbox, ['--list', '--no-cache']);
    expect(cold.status).to.equal(0);
    for (const args of [
      ['--list'],
      ['--list'],
      ['--list', '--no-color'],
      ['--list', '--refresh-cache'],
      ['inventory.yaml', '--list'],
    ]) {
      expect(start(sandbox, args), args.join(' ')).to.deep.equal(cold);
    }
    expect(entriesIn(sandbox)).to.have.length(1);
    expect(start(sandbox, ['--host', 'host7'])).to.deep.equal(
      start(sandbox, ['--host', 'host7', '--no-cache']),
    );
  });

  it('serves many runs at once, and leaves one complete entry', async () => {
    const sandbox = createSandbox(large);
    const expected = start(sandbox, ['--list', '--no-cache']).stdout;
    const runs = Array.from({ length: 6 }, async (_, run) => {
      const args = run % 2 === 0 ? ['--list'] : ['--list', '--refresh-cache'];
      const child = spawn(process.execPath, [tool, ...args], {
        cwd: sandbox.folder,
        env: environment(sandbox, on),
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      const pieces: Buffer[] = [];
      for await (const piece of child.stdout) pieces.push(piece as Buffer);
      if (child.exitCode === null) await once(child, 'exit');
      return { code: child.exitCode, text: Buffer.concat(pieces).toString() };
    });
    for (const { code, text } of await Promise.all(runs)) {
      expect(code).to.equal(0);
      expect(text === expected).to.equal(true);
    }
    expect(entriesIn(sandbox)).to.have.length(1);
    expect(start(sandbox, ['--list']).stdout).to.equal(expected);
    expect(start(sandbox, ['cache', 'show']).stdout).to.match(/current\n1 entry, /);
  });

  it('caches nothing if the reader disconnects, which is not an error', () => {
    const sandbox = createSandbox(large);
    const script = '{ "$NODE" "$TOOL" --list; echo "exit $?" >&2; } | head -n 1';
    const run = spawnSync('/bin/sh', ['-c', script], {
      cwd: sandbox.folder,
      env: environment(sandbox, { ...on, NODE: process.execPath, TOOL: tool }),
      encoding: 'utf8',
    });
    expect(run).to.include({ stdout: '{\n', stderr: 'exit 0\n' });
    expect(entriesIn(sandbox)).to.deep.equal([]);
  });

  it('caches nothing if the entry does not fit on the disk, but prints all of the output', () => {
    const sandbox = createSandbox(large);
    const run = spawnSync('/bin/sh', ['-c', 'ulimit -f 100; exec "$NODE" "$TOOL" --list'], {
      cwd: sandbox.folder,
      env: environment(sandbox, { ...on, NODE: process.execPath, TOOL: tool }),
      encoding: 'utf8',
      maxBuffer: 1e8,
    });
    expect(run).to.include(start(sandbox, ['--list', '--no-cache']));
    expect(entriesIn(sandbox)).to.deep.equal([]);
  });

  it('caches nothing if the run fails', () => {
    const sandbox = createSandbox('hosts: [{name: gena, tags: [none]}]\n');
    for (let round = 0; round < 2; round++)
      expect(start(sandbox, ['--list'])).to.include({ status: 1, stdout: '' });
    expect(entriesIn(sandbox)).to.deep.equal([]);
  });

  it('continues if the compile cache of Node.js is damaged', () => {
    const sandbox = createSandbox('hosts: [{name: gena}]\n');
    const args = ['--list', '--refresh-cache'];
    const first = start(sandbox, args);
    expect(first.stdout, first.stderr).to.include('"gena"');
    const files = filesIn(sandbox.cache)
      .filter((name) => name.startsWith('v8'))
      .map((name) => join(sandbox.cache, name))
      .filter((path) => !isFolder(path));
    expect(files.length > 0).to.equal('enableCompileCache' in process.getBuiltinModule('module'));
    for (const damage of [
      (bytes: Buffer) => bytes.fill(7, bytes.length >> 1),
      (bytes: Buffer) => bytes.subarray(0, 40),
      () => Buffer.alloc(0),
      (bytes: Buffer) => bytes.fill(255, 0, 12),
    ]) {
      for (const path of files) writeFileSync(path, damage(readFileSync(path)));
      expect(start(sandbox, args)).to.deep.equal(first);
      expect(start(sandbox, args)).to.deep.equal(first);
    }
  });
});

describe('the parts of the program', () => {
  it('are small if an answer comes from the cache', () => {
    const entry = readFileSync(join(projectRoot, 'dist/cli.cjs'), 'utf8');
    expect(entry.length).to.be.lessThan(40_000);
    for (const name of ['yargs', 'js-yaml', 'picomatch', 'ajv', 'levenshtein'])
      expect(entry, name).to.not.include(name);
    const required = [...entry.matchAll(/\brequire\("([^"]+)"\)/g)].map((match) => match[1]);
    // These are separate parts. The next test checks that they are not loaded.
    expect([...new Set(required)].map(String).sort()).to.deep.equal([
      './configured-sources.cjs',
      './fetch-environment.cjs',
      './limit-process.cjs',
      './machine.cjs',
      './stop-ansible.cjs',
      'node:fs',
      'node:path',
      'node:util',
    ]);
  });

  it('are not loaded if an answer comes from the cache', () => {
    const sandbox = createSandbox('hosts: [{name: gena}]\n');
    start(sandbox, ['--list']);
    const spy = join(sandbox.folder, 'spy.cjs');
    writeFileSync(
      spy,
      'process.on("exit", () => console.error(Object.keys(require.cache).filter((path) => /\\/dist\\//.test(path)).join(" ")));\n',
    );
    const loaded = (args: readonly string[]): string =>
      spawnSync(process.execPath, ['-r', spy, tool, ...args], {
        cwd: sandbox.folder,
        env: environment(sandbox, on),
        encoding: 'utf8',
      }).stderr.trim();
    // The one run at which the time stamp of the inventory has become reliable also rewrites the entry.
    for (const args of [['--list'], ['--host', 'gena']])
      expect([loaded(args), loaded(args)]).to.include(join(projectRoot, 'dist/cli.cjs'));
  });

  const examples = [
    ['inventory/richt.yaml', 6, ['findMismatches', 'openUpstreams']],
    ['upstream/web/inventory.yaml', 35, []],
  ] as const;
  for (const [example, maxFiles, unneeded] of examples)
    it(`are few for --list of ${example}, and lack what it does not need`, () => {
      const script = `process.on('exit', () => console.error(JSON.stringify(Object.keys(require.cache))));`;
      const spy = join(temporaryFolder('spy'), 'spy.cjs');
      writeFileSync(spy, script);
      const args = [
        '-r',
        spy,
        tool,
        join(projectRoot, 'examples', example),
        '--list',
        '--no-cache',
      ];
      const { stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
      const files = (JSON.parse(stderr) as string[]).filter((path) => path.includes('/dist/'));
      expect(files.length).to.be.at.most(maxFiles);
      const code = files.map((path) => readFileSync(path, 'utf8')).join('');
      const defines = (name: string): boolean => code.includes(`function ${name}(`);
      expect(defines('checkInventory')).to.equal(true);
      const rare = [
        'pickFields',
        'describeErrors',
        'renderText',
        'findSimilarVariables',
        'construct',
      ];
      expect([...rare, ...unneeded].filter(defines)).to.deep.equal([]);
    });
});

describe('inventory-script cache', () => {
  it('shows the entries and whether they are valid, and clears the cache', () => {
    const sandbox = createSandbox('hosts: [{name: gena}]\nansible: {cache: {timeout: 300}}\n');
    start(sandbox, ['--list'], {});
    start(sandbox, ['--list', '--compact', '--tag', 'none']);
    const otherSandbox = { ...sandbox, folder: temporaryFolder('other') };
    writeFileSync(join(otherSandbox.folder, 'inventory.yaml'), 'hosts: []\n');
    start(otherSandbox, ['--list', '--compact']);
    writeFileSync(join(otherSandbox.folder, 'inventory.yaml'), 'hosts: [{name: lanst}]\n');
    writeFileSync(join(sandbox.cache, 'x.entry'), 'damaged', { mode: 0o600 });
    const text = start(sandbox, ['cache', 'show'])
      .stdout.replaceAll(/[\d.]+ (?:B|KiB|s old)/g, 'N')
      .split('\n')
      .sort();
    expect(text).to.deep.equal(
      [
        '',
        `  ${sandbox.folder}/inventory.yaml: 1 host, N, N, enabled by the inventory, for 300 s, current`,
        `  ${otherSandbox.folder}/inventory.yaml --compact: 0 hosts, N, N, enabled by the environment, outdated`,
        '  x.entry: N, damaged',
        sandbox.cache,
        '3 entries, N of at most 1 GiB',
      ].sort(),
    );
    const json = JSON.parse(
      start(sandbox, ['cache', 'show', '--format', 'json', '-i', 'inventory.yaml']).stdout,
    ) as { entries: object[] };
    expect(json).to.include({ folder: sandbox.cache, state: 'usable' });
    expect(json.entries).to.have.length(1);
    expect(json.entries[0]).to.include({
      inventory: join(sandbox.folder, 'inventory.yaml'),
      hosts: 1,
      timeout: 300,
      enabled_by: 'inventory',
      state: 'current',
    });
    expect(start(sandbox, ['cache', 'clear', '-i', 'inventory.yaml']).stdout).to.match(
      /^removed 1 entry, /,
    );
    expect(entriesIn(sandbox)).to.have.length(2);
    expect(start(sandbox, ['cache', 'clear']).status).to.equal(0);
    expect(filesIn(sandbox.cache)).to.deep.equal([]);
  });

  it('reports why a folder is not used', () => {
    const sandbox = createSandbox('hosts: []\n');
    mkdirSync(sandbox.cache, { recursive: true, mode: 0o755 });
    expect(start(sandbox, ['cache', 'show']).stdout).to.equal(
      `${sandbox.cache} (not used: other users can access it; run \`chmod 700\` on it, or remove it)\n0 entries, 0 B of at most 1 GiB\n`,
    );
  });

  it('requires an action', () => {
    const sandbox = createSandbox('hosts: []\n');
    expect(start(sandbox, ['cache', 'shw'])).to.deep.include({ status: 2, stdout: '' });
    expect(start(sandbox, ['cache'])).to.deep.include({ status: 2, stdout: '' });
  });
});

function isFolder(path: string): boolean {
  return statSync(path).isDirectory();
}
