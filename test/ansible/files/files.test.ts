/** Each file is read and parsed once, and a change costs only the changed file. */
import { expect } from 'chai';
import { openFiles, type Files } from '../../../src/ansible/files/files.js';
import { createParsedTexts } from '../../../src/ansible/files/parsed-texts.js';
import { ok } from '../../../src/base/data/result.js';
import { overlay } from '../../../src/base/platform/system.js';
import { parseDocument } from '../../../src/formats/yaml/read/parse.js';
import { memorySystem, type MemoryEntry } from '../../support/memory-system.js';

const project = { '/p/a.yml': 'a: 1\n', '/p/b.yml': 'b: 2\n', '/p/link.yml': { linkTo: 'a.yml' } };

function open(entries: Record<string, MemoryEntry> = project) {
  const [reads, parses]: [string[], string[]] = [[], []];
  const disk = memorySystem(entries);
  const system = overlay(disk, { readFile: (path) => (reads.push(path), disk.readFile(path)) });
  const texts = createParsedTexts((source) => (parses.push(source.path), parseDocument(source)));
  return {
    files: openFiles(system, texts),
    disk: disk.files as Map<string, MemoryEntry>,
    reads,
    parses,
  };
}

function load(files: Files, ...paths: string[]): string[] {
  return paths.map((path) => {
    const read = files.read(path);
    if (!read.ok) return read.error.failure;
    files.parse(read.value);
    return read.value.text;
  });
}

describe('the files of a project', () => {
  it('are read and parsed once', () => {
    const { files, reads, parses } = open();
    load(files, '/p/a.yml', '/p/a.yml', '/p/none.yml', '/p/none.yml');
    expect(reads).to.deep.equal(['/p/a.yml', '/p/none.yml']);
    expect(parses).to.deep.equal(['/p/a.yml']);
  });

  it('are decrypted once', async () => {
    const { files } = open();
    let count = 0;
    const keyring = {
      isConfigured: true,
      decrypt: () => Promise.resolve(ok({ plaintext: `n: ${++count}` })),
    };
    const source = { path: '/p/v.yml', name: 'v.yml', text: 'sealed' };
    await files.decrypt(source, keyring);
    expect(await files.decrypt(source, keyring)).to.deep.equal(ok({ ...source, text: 'n: 1' }));
  });

  it('show an unsaved text, also through a link, and parse nothing else again', () => {
    const { files, reads, parses } = open();
    load(files, '/p/a.yml', '/p/b.yml');
    const changed = files.change('/p/a.yml', 'a: 3\n');
    expect(load(changed, '/p/a.yml', '/p/b.yml', '/p/a.yml')).to.deep.equal([
      'a: 3\n',
      'b: 2\n',
      'a: 3\n',
    ]);
    expect(reads).to.deep.equal(['/p/a.yml', '/p/b.yml']);
    expect(parses).to.deep.equal(['/p/a.yml', '/p/b.yml', '/p/a.yml']);
    expect(load(changed, '/p/link.yml')).to.deep.equal(['a: 3\n']);
    expect([files, changed.saved()].flatMap((each) => load(each, '/p/a.yml'))).to.deep.equal([
      'a: 1\n',
      'a: 1\n',
    ]);
  });

  it('read a saved file again, also through a link, and no other', () => {
    const { files, disk, reads } = open();
    load(files, '/p/link.yml', '/p/b.yml');
    disk.set('/p/a.yml', 'a: 4\n');
    expect(load(files.change('/p/a.yml'), '/p/link.yml', '/p/b.yml')).to.deep.equal([
      'a: 4\n',
      'b: 2\n',
    ]);
    expect(reads).to.deep.equal(['/p/link.yml', '/p/b.yml', '/p/link.yml']);
  });

  it('list an unsaved file in a folder that does not exist yet', () => {
    const files = open().files.change('/p/new/c.yml', 'c: 3\n');
    expect(files.walk(['/p']).files).to.deep.equal([
      '/p/a.yml',
      '/p/b.yml',
      '/p/link.yml',
      '/p/new/c.yml',
    ]);
  });

  it('notice a removed file, and parse no other again', () => {
    const { files, disk, parses } = open();
    load(files, ...files.walk(['/p']).files);
    disk.delete('/p/b.yml');
    const changed = files.change('/p/b.yml');
    expect(changed.walk(['/p']).files).to.deep.equal(['/p/a.yml', '/p/link.yml']);
    expect(load(changed, '/p/a.yml', '/p/b.yml')).to.deep.equal(['a: 1\n', 'missing']);
    expect(parses).to.have.length(3);
  });

  it('refuse a large file for one reader only', () => {
    const { files } = open();
    const tryLimit = () => files.read('/p/a.yml', 3).ok;
    expect([tryLimit(), files.read('/p/a.yml').ok, tryLimit()]).to.deep.equal([false, true, false]);
  });
});
