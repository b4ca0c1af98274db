import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, type System } from '../../../src/base/platform/system.js';
import { memorySystem } from '../../support/memory-system.js';

/** The same files on disk and in memory: every test must pass for both. */
function worlds(): { name: string; system: System; root: string; close: () => void }[] {
  const root = mkdtempSync(join(tmpdir(), 'system-'));
  writeFileSync(join(root, 'gena.yaml'), 'hosts: []\n');
  symlinkSync('gena.yaml', join(root, 'link.yaml'));
  symlinkSync('loop', join(root, 'loop'));
  symlinkSync('nowhere', join(root, 'dangling'));
  nodeSystem.makeFolder(join(root, 'home/deep'));
  const memory = memorySystem({
    '/w/gena.yaml': 'hosts: []\n',
    '/w/link.yaml': { linkTo: 'gena.yaml' },
    '/w/loop': { failure: 'io-error' },
    '/w/dangling': { linkTo: 'nowhere' },
    '/w/home/deep': { folder: true },
  });
  const close = (): void => {
    rmSync(root, { recursive: true });
  };
  return [
    { name: 'on disk', system: nodeSystem, root, close },
    { name: 'in memory', system: memory, root: '/w', close: () => undefined },
  ];
}

describe('System', () => {
  for (const world of worlds()) {
    describe(world.name, () => {
      const { system } = world;
      const pathOf = (path: string): string => `${world.root}/${path}`;
      after(world.close);

      it('reads a file through a link, or reports why it cannot', () => {
        const read = system.readFile(pathOf('link.yaml'));
        expect('bytes' in read && new TextDecoder().decode(read.bytes)).to.equal('hosts: []\n');
        expect(system.readFile(pathOf('none.yaml'))).to.include({ failure: 'missing' });
        expect(system.readFile(pathOf('home'))).to.include({ failure: 'folder' });
        expect(system.readFile(pathOf('dangling'))).to.include({ failure: 'missing' });
        expect(system.readFile(pathOf('loop'))).to.include({ failure: 'io-error' });
      });

      it('gives a file the same stamp through any path, and fails like a read if it is unreadable', () => {
        const read = system.readFile(pathOf('gena.yaml'));
        const stamp = system.stampOf(pathOf('link.yaml'));
        expect('stamp' in read && read.stamp).to.deep.equal(stamp);
        for (const path of ['none.yaml', 'home', 'dangling', 'loop']) {
          expect(system.stampOf(pathOf(path)), path).to.deep.equal(system.readFile(pathOf(path)));
        }
      });

      it('knows what is at a path and never throws', () => {
        expect(system.kindOf(pathOf('link.yaml'))).to.equal('file');
        expect(system.kindOf(pathOf('home'))).to.equal('folder');
        expect(system.kindOf(pathOf('none'))).to.equal(undefined);
        expect(system.kindOf(pathOf('dangling'))).to.equal(undefined);
        expect(system.kindOf(pathOf('gena.yaml/below'))).to.equal(undefined);
        expect(system.listFolder(pathOf('home'))).to.deep.equal(['deep']);
        expect(system.listFolder(pathOf('gena.yaml'))).to.equal(undefined);
        expect(system.realPath(pathOf('link.yaml')).endsWith('/gena.yaml')).to.equal(true);
        expect(system.realPath(pathOf('none'))).to.equal(pathOf('none'));
      });

      it('creates files and folders only if they do not exist', () => {
        expect(system.makeFolder(pathOf('made/below'))).to.equal(undefined);
        expect(system.makeFolder(pathOf('made'))).to.equal(undefined);
        expect(system.createFile(pathOf('made/a'), 'one', 0o755)).to.equal(undefined);
        expect(system.createFile(pathOf('made/a'), 'two', 0o755)).to.include({ failure: 'exists' });
        expect(system.createFile(pathOf('absent/a'), 'one', 0o755)).to.include({
          failure: 'missing',
        });
        expect(system.makeFolder(pathOf('made/one/two/three'))).to.equal(undefined);
        expect(system.kindOf(pathOf('made/one/two/three'))).to.equal('folder');
        expect(system.makeFolder(pathOf('gena.yaml'))).to.include({ failure: 'exists' });
        const read = system.readFile(pathOf('made/a'));
        expect('bytes' in read && new TextDecoder().decode(read.bytes)).to.equal('one');
      });
    });
  }

  it('changes the stamp of a file with its content, its times, its mode, or the file itself', () => {
    const root = mkdtempSync(join(tmpdir(), 'system-'));
    const path = join(root, 'gena.yaml');
    const idOf = (): string => {
      const stamp = nodeSystem.stampOf(path);
      if ('failure' in stamp) throw new Error(stamp.detail);
      return stamp.id;
    };
    try {
      writeFileSync(path, 'hosts: []\n');
      const ids = [idOf()];
      for (const change of [
        (): void => {
          writeFileSync(path, 'hosts:\n');
        },
        (): void => {
          utimesSync(path, 1000, 1000);
        },
        (): void => {
          chmodSync(path, 0o600);
        },
        (): void => {
          writeFileSync(`${path}.new`, 'hosts:\n');
          renameSync(`${path}.new`, path);
        },
      ]) {
        change();
        ids.push(idOf());
      }
      expect(new Set(ids).size).to.equal(5);
    } finally {
      rmSync(root, { recursive: true });
    }
  });

  it('does not wait for the writer of a named pipe', () => {
    const root = mkdtempSync(join(tmpdir(), 'system-'));
    try {
      execFileSync('mkfifo', [join(root, 'pipe')]);
      expect(nodeSystem.readFile(join(root, 'pipe'))).to.include({ failure: 'not-a-file' });
      expect(nodeSystem.stampOf(join(root, 'pipe'))).to.include({ failure: 'not-a-file' });
    } finally {
      rmSync(root, { recursive: true });
    }
  });

  it('gives a new file the requested permissions, and leaves no file behind if writing fails', () => {
    const root = mkdtempSync(join(tmpdir(), 'system-'));
    try {
      expect(nodeSystem.createFile(join(root, 'x'), 'text', 0o700)).to.equal(undefined);
      expect(statSync(join(root, 'x')).mode & 0o777).to.equal(0o700);
      expect(readFileSync(join(root, 'x'), 'utf8')).to.equal('text');
      chmodSync(root, 0o500);
      const refused = nodeSystem.createFile(join(root, 'y'), 'text', 0o700);
      if (process.getuid?.() === 0) expect(refused).to.equal(undefined);
      else expect(refused).to.include({ failure: 'forbidden' });
      expect(nodeSystem.createFile('/proc/none', 'text', 0o700)).to.not.equal(undefined);
      expect(existsSync('/proc/none')).to.equal(false);
    } finally {
      chmodSync(root, 0o700);
      rmSync(root, { recursive: true });
    }
  });
});

describe('the real system', () => {
  it('returns the output of a program and how it ended', async () => {
    const script =
      'process.stdout.write(process.env.NAME + process.cwd()); process.stderr.write("é"); process.exitCode = 3';
    const ran = await nodeSystem.run(process.execPath, ['-e', script], {
      cwd: '/',
      env: { NAME: 'gena' },
    });
    expect(ran).to.deep.equal({ exitCode: 3, stdout: 'gena/', stderr: 'é' });
    expect(await nodeSystem.run(process.execPath, ['-e', 'process.kill(process.pid)'])).to.include({
      exitCode: 128,
    });
  });

  it('passes input to a program, and returns its output as bytes', async () => {
    const echo = 'process.stdin.pipe(process.stdout)';
    expect(await nodeSystem.run(process.execPath, ['-e', echo], { input: 'größe\n' })).to.include({
      exitCode: 0,
      stdout: 'größe\n',
    });
    const read = await nodeSystem.run(
      process.execPath,
      ['-e', 'process.stdout.write(Buffer.from([0, 255, 10]))'],
      { input: 'x'.repeat(1e6), asBytes: true },
    );
    expect('output' in read ? [...(read.output ?? [])] : undefined).to.deep.equal([0, 255, 10]);
    expect(read).to.include({ exitCode: 0, stdout: '' });
  });

  it('finds programs on the specified PATH, and reports missing ones', async () => {
    expect(await nodeSystem.run('no-such-program', [])).to.deep.equal({
      failure: 'missing',
      detail: 'no such program',
    });
    expect(
      await nodeSystem.run('sh', ['-c', 'exit 0'], { env: { PATH: '/nowhere' } }),
    ).to.have.property('failure', 'missing');
  });

  it('creates temporary folders, and removes them with their contents', () => {
    const temporary = nodeSystem.makeTemporaryFolder();
    if (!('path' in temporary)) throw new Error(temporary.detail);
    expect(statSync(temporary.path).mode & 0o777).to.equal(0o700);
    nodeSystem.createFile(join(temporary.path, 'gena'), 'x', 0o644);
    nodeSystem.removeFolder(temporary.path);
    expect(existsSync(temporary.path)).to.equal(false);
  });
});

describe('creating folders on disk', () => {
  it('terminates if the system does not allow any folder to be created', () => {
    const failure = nodeSystem.makeFolder('/proc/none/below');
    expect(failure?.failure).to.be.oneOf(['missing', 'forbidden']);
  });
});
