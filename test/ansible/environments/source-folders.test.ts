import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { expect } from 'chai';
import {
  listSourceFiles,
  type IgnoredNames,
} from '../../../src/ansible/environments/source-folders.js';
import { nodeSystem } from '../../../src/base/platform/system.js';

describe('the files in a folder of sources', () => {
  let folder = '';
  const list = (ignored?: IgnoredNames): readonly string[] =>
    listSourceFiles(nodeSystem, [folder], ignored).map((path) => relative(folder, path));

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'sources-'));
    const names = 'hosts hosts~ .hidden notes.txt eu/web.yml eu/web.orig eu/group_vars/all.yml';
    for (const name of names.split(' ')) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), '');
    }
    symlinkSync('..', join(folder, 'eu/loop'));
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  it('include those of inner folders once, but no backups, documents or variables', () => {
    expect(list()).to.deep.equal(['eu/web.yml', 'hosts']);
  });

  it('follow the settings', () => {
    const ignored = { ignoredEnds: ['~'], ignoredPatterns: ['^web'] };
    expect(list(ignored)).to.deep.equal(['hosts', 'notes.txt']);
  });
});
