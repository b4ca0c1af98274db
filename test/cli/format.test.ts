/** The command `format`: which files it writes, what it prints, and its exit codes. */
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { systemIn } from '../support/golden.js';

const files = {
  'inventory.yaml':
    'include: [ tags.yaml ]\nservices: {app: {file: app.yaml}}\nhosts: [{name: web1, tags: [unknown]}]\n',
  'tags.yaml': 'tags: {}\n',
  'app.yaml': '\ufeffbinaries:   {}\r\n',
  'other.yaml': 'a:   1\n',
};

async function format(texts: Readonly<Record<string, string>>, ...args: string[]) {
  const folder = temporaryFolder('format');
  for (const [name, text] of Object.entries(texts))
    writeFileSync(join(folder, name), text, { mode: 0o700 });
  const output = await runCommandLine(systemIn(folder), ['format', ...args]);
  const after = Object.keys(texts).map(
    (name) => [name, readFileSync(join(folder, name), 'utf8')] as const,
  );
  return { ...output, folder, after: Object.fromEntries(after) };
}

describe('format', () => {
  it('writes the files of the inventory, after which --check passes', async () => {
    const { exitCode, stdout, folder, after } = await format(files);
    expect(stdout).to.equal(
      'formatted inventory.yaml\nformatted app.yaml\ninventory.yaml: 2 files formatted, 1 file already formatted\n',
    );
    expect(exitCode).to.equal(0);
    expect(after).to.deep.equal({
      ...files,
      'inventory.yaml': files['inventory.yaml'].replace('[ tags.yaml ]', '[tags.yaml]'),
      'app.yaml': '\ufeffbinaries: {}\r\n',
    });
    expect(statSync(join(folder, 'inventory.yaml')).mode & 0o777).to.equal(0o700);
    expect(await format(after, '--check')).to.include({
      exitCode: 0,
      stdout: 'inventory.yaml: 3 files already formatted\n',
      stderr: '',
    });
  });

  it('--check reports the first difference in each file and writes nothing', async () => {
    expect(await format(files, '--check')).to.deep.include({
      exitCode: 1,
      after: files,
      stdout: 'inventory.yaml: 2 files to format, 1 file already formatted\n',
      stderr:
        'inventory.yaml:1:11: error: the file needs formatting here and in 1 other place (run the command without `--check`) [syntax/unformatted]\n' +
        'app.yaml:1:10: error: the file needs formatting here (run the command without `--check`) [syntax/unformatted]\n',
    });
  });

  const faults = [
    ['tags:   {\n', '[syntax/invalid]'],
    ['include: [missing.yaml]\n', '[load/not-found]'],
    ['vars:\n  a: |1\n     \n', '[syntax/cannot-format]'],
  ] as const;
  for (const [text, code] of faults) {
    it(`skips a file with ${code} and formats the others`, async () => {
      const { exitCode, stderr, after } = await format({ ...files, 'tags.yaml': text });
      expect(stderr).to.include(code);
      expect(exitCode).to.equal(1);
      expect(after).to.include({ 'tags.yaml': text, 'app.yaml': '\ufeffbinaries: {}\r\n' });
    });
  }
});
