/**
 * Finds an Emacs with Eglot and yaml-mode for tests: the machine's own if it has both, else the Debian packages, unpacked into
 * `.cache/emacs/`. That needs no root and changes nothing on the machine.
 */
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { debianPackages, unpackDebian } from './debian-packages.mjs';
import { programOnPath } from './on-path.mjs';
import { run } from './pip-install.mjs';

/** The program, with the arguments and the environment that start it in batch mode. Rejects if none is available. */
export async function findEmacs() {
  const systemEmacs = { command: programOnPath('emacs'), args: ['--batch'], env: {} };
  if (systemEmacs.command !== undefined && (await isUsable(systemEmacs))) return systemEmacs;
  const folder = join(cacheRoot, 'emacs');
  if (!existsSync(folder)) await buildFolder(folder, unpack, () => true);
  const [version] = await readdir(join(folder, 'usr/libexec/emacs'));
  const share = join(folder, 'usr/share/emacs');
  const [programs] = await pathsIn(join(folder, 'usr/libexec/emacs', version));
  const dump = (await pathsIn(programs)).find((path) => path.endsWith('.pdmp'));
  const loadPath = [
    ...(await pathsIn(join(share, 'site-lisp/elpa-src'))),
    join(share, version, 'lisp'),
  ];
  return {
    command: join(folder, 'usr/bin/emacs-nox'),
    args: ['--dump-file', dump, '--batch', '--quick'],
    env: {
      LD_LIBRARY_PATH: (await pathsIn(join(folder, 'usr/lib'))).join(':'),
      EMACSDATA: join(share, version, 'etc'),
      EMACSDOC: join(share, version, 'etc'),
      EMACSPATH: programs,
      EMACSLOADPATH: loadPath.join(':'),
    },
  };
}

/** Emacs itself is unpacked even if it is installed, so that all its parts are in one place. */
async function unpack(folder) {
  const emacs = ['emacs-nox', 'emacs-common', 'emacs-el', 'emacs-bin-common', 'elpa-yaml-mode'];
  const libraries = (await debianPackages('emacs-nox')).filter((name) => name.startsWith('lib'));
  await unpackDebian(folder, [...emacs, ...libraries]);
  // Eglot is built into Emacs 29 and later.
  const [version] = await readdir(join(folder, 'usr/libexec/emacs'));
  if (Number.parseInt(version, 10) < 29)
    await unpackDebian(folder, ['elpa-eglot', 'elpa-project', 'elpa-xref']);
}

async function pathsIn(folder) {
  return (await readdir(folder)).map((name) => join(folder, name));
}

async function isUsable({ command, args }) {
  return (await run(command, [...args, '--load', 'eglot', '--load', 'yaml-mode'])).code === 0;
}
