/** What `docs/install.md` promises about platforms, as far as it can be tested on Linux. */
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, posix, win32 } from 'node:path';
import { expect } from 'chai';
import { isWithin, relativePath } from '../src/base/source/relative-path.js';
import { temporaryFolder, tool } from './support/ansible.js';

const hideProc = `
  const fs = require('node:fs');
  for (const name of ['openSync', 'readFileSync', 'readlinkSync', 'readdirSync', 'statSync']) {
    const original = fs[name];
    fs[name] = (path, ...rest) => original(/^.proc\\b/.test(path) ? '/missing' + path : path, ...rest);
  }
`;

describe('other platforms', () => {
  it('need neither /proc nor GNU cp to rewrite files and states', () => {
    const folder = temporaryFolder('macos');
    const inventory = join(folder, 'inventory.yaml');
    writeFileSync(join(folder, 'hide-proc.cjs'), hideProc);
    writeFileSync(join(folder, 'cp'), '#!/bin/sh\necho "cp: illegal option" >&2\nexit 64\n', {
      mode: 0o755,
    });
    writeFileSync(inventory, 'hosts:   [{name: web1}]\nexports: {id: {type: string}}\n', {
      mode: 0o700,
    });
    const run = (...args: string[]): string =>
      execFileSync(process.execPath, ['--require', './hide-proc.cjs', tool, ...args], {
        cwd: folder,
        env: { PATH: folder },
        encoding: 'utf8',
      });
    run('format');
    expect(readFileSync(inventory, 'utf8')).to.not.include(':   ');
    expect(statSync(inventory).mode & 0o777).to.equal(0o700);
    run('apply', '--set', 'id=first');
    expect(run('apply', '--set', 'id=second')).to.include('"first" → "second"');
    expect(run('--list')).to.include('"web1"');
  });

  const paths = [
    [win32, 'C:/fleet', 'c:\\fleet\\web\\a.yaml', 'web/a.yaml', true],
    [win32, 'C:\\fleet', 'C:\\fleet2\\a.yaml', '../fleet2/a.yaml', false],
    [win32, 'C:\\fleet', 'D:\\fleet', 'D:/fleet', false],
    [win32, '\\\\server\\share', '\\\\server\\share\\a\\b', 'a/b', true],
    [posix, '/', '/a\\b', 'a\\b', true],
    [posix, '/fleet', '/fleet/..a', '..a', true],
    [posix, '/fleet', '/fleet', '', true],
    [posix, '/fleet', '/', '..', false],
    [posix, '/fleet', '/fleet/a/../../b', '../b', false],
    [posix, '/fleet', '/fleet//a/./b/', 'a/b', true],
  ] as const;
  for (const [style, folder, path, relative, isInside] of paths) {
    it(`have ${path} ${isInside ? 'inside' : 'outside'} ${folder}`, () => {
      expect(relativePath(folder, path, style)).to.equal(relative);
      expect(isWithin(folder, path, style)).to.equal(isInside);
    });
  }
});
