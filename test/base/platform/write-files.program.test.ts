import { expect } from 'chai';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { undoKilledWrite } from '../../../src/base/platform/file-copies.js';
import { nodeSystem, overlay, type System } from '../../../src/base/platform/system.js';
import { writeFiles, type FileWrite } from '../../../src/base/platform/write-files.js';
import { temporaryFolder } from '../../support/temporary-folder.js';

const full = { failure: 'io-error', detail: 'no space left on the device' } as const;
const whole = { vars: '/', 'vars/a': 'vars/a', 'vars/b': 'vars/b', main: 'main' };

const newFiles = (folder: string): FileWrite[] =>
  ['vars/a', 'vars/b', 'main'].map((name) => ({
    path: join(folder, name),
    text: name,
    makesFolders: true,
  }));

function contentOf(folder: string): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const read = (path: string): string =>
    statSync(path).isFile() ? readFileSync(path, 'utf8') : '/';
  return Object.fromEntries(names.map((name) => [name, read(join(folder, name))]));
}

/** A process that no other sees as running. `instead` takes the place of its step number `index`. */
function atStep(index: number, instead: (act: () => unknown) => unknown): System {
  let count = 0;
  const step =
    <Args extends unknown[], Value>(act: (...args: Args) => Value) =>
    (...args: Args): Value =>
      count++ === index ? (instead(() => act(...args)) as Value) : act(...args);
  const real = nodeSystem.machine();
  const machine = {
    ...real,
    processId: 2 ** 30,
    createDurably: step(real.createDurably.bind(real)),
    overwrite: step(real.overwrite.bind(real)),
    addName: step(real.addName.bind(real)),
    rename: step(real.rename.bind(real)),
  };
  return overlay(nodeSystem, {
    createFile: step(nodeSystem.createFile.bind(nodeSystem)),
    run: () => Promise.resolve({ failure: 'missing', detail: 'no such program' }),
    machine: () => machine,
  });
}

async function killAfter(index: number, folder: string): Promise<void> {
  const system = atStep(index, (act) => {
    act();
    throw new Error('killed');
  });
  expect(await writeFiles(system, newFiles(folder)).catch(String)).to.equal('Error: killed');
}

describe('writing a set of files', () => {
  const steps = [0, 1, 2, 3, 4, 5, 6, 7, 8];

  it('leaves nothing if the disk is full at any step', async () => {
    for (const index of steps) {
      const folder = temporaryFolder('write');
      expect(
        await writeFiles(
          atStep(index, () => full),
          newFiles(folder),
        ),
      ).to.include(full);
      expect(contentOf(folder)).to.deep.equal({});
    }
  });

  it('keeps the old texts if a replacement fails at any step', async () => {
    for (const index of [0, 1, 2, 3]) {
      const folder = temporaryFolder('write');
      const before = Buffer.from('old');
      const files = ['a', 'b'].map((name) => ({
        path: join(folder, name),
        text: 'new',
        before,
        replaces: true,
      }));
      for (const { path } of files) writeFileSync(path, before);
      expect(
        await writeFiles(
          atStep(index, () => full),
          files,
        ),
      ).to.include(full);
      expect(contentOf(folder)).to.deep.equal({ a: 'old', b: 'old' });
    }
  });

  it('can be run again after a kill at any step', async () => {
    for (const index of steps) {
      const folder = temporaryFolder('write');
      await killAfter(index, folder);
      undoKilledWrite(nodeSystem, join(folder, 'main'));
      if (index < 8) expect(await writeFiles(nodeSystem, newFiles(folder))).to.equal(undefined);
      expect(contentOf(folder)).to.deep.equal(whole);
    }
  });

  it('removes the copy of a single file that a killed run has created', async () => {
    const folder = temporaryFolder('write');
    const files = [{ path: join(folder, 'a'), text: 'a' }];
    const killed = atStep(2, (act) => {
      act();
      throw new Error('killed');
    });
    expect(await writeFiles(killed, files).catch(String)).to.equal('Error: killed');
    expect(readdirSync(folder)).to.have.length(2);
    expect(await writeFiles(nodeSystem, files)).to.include({ failure: 'exists' });
    expect(contentOf(folder)).to.deep.equal({ a: 'a' });
  });

  it('keeps a file of a killed run that the user has edited', async () => {
    const folder = temporaryFolder('write');
    await killAfter(7, folder);
    writeFileSync(join(folder, 'vars/a'), 'mine');
    undoKilledWrite(nodeSystem, join(folder, 'main'));
    expect(contentOf(folder)).to.deep.equal({ vars: '/', 'vars/a': 'mine' });
  });

  it('leaves the copies of a running process alone', async () => {
    const folder = temporaryFolder('write');
    await killAfter(7, folder);
    const before = contentOf(folder);
    const machine = { ...nodeSystem.machine(), isRunning: () => true };
    undoKilledWrite(overlay(nodeSystem, { machine: () => machine }), join(folder, 'main'));
    expect(contentOf(folder)).to.deep.equal(before);
  });

  it('keeps what another run has written into its new folder', async () => {
    const folder = temporaryFolder('write');
    const system = atStep(6, (act) => {
      mkdirSync(join(folder, 'vars/more'));
      writeFileSync(join(folder, 'vars/b'), 'theirs');
      return act();
    });
    expect(await writeFiles(system, newFiles(folder))).to.include({ failure: 'exists' });
    expect(contentOf(folder)).to.deep.equal({ vars: '/', 'vars/more': '/', 'vars/b': 'theirs' });
  });

  it('writes nothing if a signal arrives while it makes the copies', async () => {
    const folder = temporaryFolder('write');
    const hold = { hasSignal: () => true, release: () => Promise.resolve() };
    const machine = { ...nodeSystem.machine(), holdSignals: () => hold };
    const failed = await writeFiles(
      overlay(nodeSystem, { machine: () => machine }),
      newFiles(folder),
    );
    expect([failed?.detail, contentOf(folder)]).to.deep.equal(['the command was interrupted', {}]);
  });
});
