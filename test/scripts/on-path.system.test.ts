/**
 * The lookup of installed programs for tests: it searches the PATH for a suitable one, and returns
 * its absolute path.
 */
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative } from 'node:path';
import { expect } from 'chai';
import { commandOf, findAnyAnsible } from '../../scripts/tools/ansible-core.mjs';
import { findChromium, findSystemChromium } from '../../scripts/tools/chromium.mjs';
import { findNeovim, findSystemNeovim } from '../../scripts/tools/neovim.mjs';
import { foldersOnPath, programOnPath } from '../../scripts/tools/on-path.mjs';
import { findPythons } from '../../scripts/tools/pythons.mjs';
import { temporaryFolder } from '../support/ansible.js';

/**
 * Creates a folder of programs that print these strings. A program without a string exits with 1.
 */
function programs(texts: Readonly<Record<string, string | undefined>>): string {
  const folder = temporaryFolder('programs');
  for (const [name, text] of Object.entries(texts)) {
    const path = join(folder, name);
    writeFileSync(path, text === undefined ? '#!/bin/sh\nexit 1\n' : `#!/bin/sh\necho '${text}'\n`);
    chmodSync(path, 0o755);
  }
  return folder;
}

const page = '<html><p>shown</p></html>';

describe('the lookup of installed programs', () => {
  const path = process.env.PATH;
  afterEach(() => {
    process.env.PATH = path;
  });

  /** Replaces the PATH with these folders, relative to the working directory. */
  function usePath(...folders: readonly string[]): void {
    process.env.PATH = folders
      .map((folder) => (folder === '' ? '' : relative(process.cwd(), folder)))
      .join(':');
  }

  it('returns absolute paths, even if the PATH has relative ones', () => {
    const folder = programs({ tool: 'x' });
    const secondFolder = programs({ tool: 'y' });
    expect(programOnPath('tool', `:${relative(process.cwd(), folder)}:${secondFolder}`)).to.equal(
      join(folder, 'tool'),
    );
    expect(programOnPath('tool', '')).to.equal(undefined);
    expect(programOnPath('tool', temporaryFolder('empty'))).to.equal(undefined);
    expect(foldersOnPath(`${folder}:${relative(process.cwd(), folder)}:`)).to.deep.equal([folder]);
  });

  it('skips folders and files without execute permission', () => {
    const forbidden = programs({ tool: 'x' });
    chmodSync(join(forbidden, 'tool'), 0o644);
    const folder = temporaryFolder('folder');
    mkdirSync(join(folder, 'tool'));
    const good = programs({ tool: 'x' });
    expect(programOnPath('tool', `${forbidden}:${folder}:${good}`)).to.equal(join(good, 'tool'));
  });

  it('finds the first Chromium that renders a page', async () => {
    const broken = programs({ 'chromium-headless-shell': undefined, chromium: 'no page' });
    const good = programs({ 'google-chrome': page });
    usePath(broken);
    expect(await findSystemChromium()).to.equal(undefined);
    usePath('', broken, good);
    expect(await findSystemChromium()).to.deep.equal({
      command: join(good, 'google-chrome'),
      env: {},
    });
    usePath(programs({ chromium: page }));
    expect(isAbsolute((await findChromium()).command)).to.equal(true);
    usePath(temporaryFolder('empty'));
    expect(await findSystemChromium()).to.equal(undefined);
  });

  it('finds Neovim if it is 0.7 or newer', async () => {
    usePath(programs({ nvim: 'NVIM v0.6.1' }));
    expect(await findSystemNeovim()).to.equal(undefined);
    const folder = programs({ nvim: 'NVIM v0.10.2' });
    usePath(folder);
    expect(await findNeovim()).to.deep.equal({ command: join(folder, 'nvim'), env: {} });
  });

  it('finds an Ansible that prints its version', async () => {
    const broken = programs({ 'ansible-inventory': undefined });
    const good = programs({ 'ansible-inventory': 'ansible-inventory [core 2.99.1]' });
    usePath(broken, good);
    const ansible = await findAnyAnsible();
    expect(ansible).to.include({ kind: 'machine', folder: good, version: '2.99.1' });
    if (ansible === undefined) return;
    expect(commandOf(ansible, 'ansible-playbook').command).to.equal(join(good, 'ansible-playbook'));
  });

  it('identifies Pythons by their real paths', async () => {
    const folder = programs({ 'python3.77': '3 77 0 /opt/python/bin/python3.77' });
    usePath(folder);
    const [newest] = await findPythons(77);
    expect(newest).to.deep.equal({
      path: '/opt/python/bin/python3.77',
      minor: 77,
      version: '3.77.0',
    });
    for (const { path: python } of await findPythons(9)) expect(isAbsolute(python)).to.equal(true);
  });

  it('uses the Node that runs the tests', () => {
    expect(isAbsolute(process.execPath)).to.equal(true);
    expect(programOnPath(basename(process.execPath), dirname(process.execPath))).to.equal(
      process.execPath,
    );
  });
});
