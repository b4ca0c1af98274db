/** The home of the tests, which shares with the user's only what finds and downloads tools. */
import { existsSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryFolder } from '../temporary-folder.js';

const shared = [
  ['.npm', '.npmrc', '.netrc'],
  ['.pip', '.config/pip', '.config/uv', '.cache/pip', 'Library/Application Support/pip'],
  ['.conda', '.condarc', '.mamba', '.mambarc'],
  ['.pyenv', '.asdf', '.tool-versions', '.config/mise', '.local/share/mise'],
].flat();

/** In a container, the checkout often belongs to another user. */
const gitSettings = `[user]
name = Anna
email = anna@example.org
[safe]
directory = "${realpathSync(fileURLToPath(new URL('../../..', import.meta.url)))}"
`;

/** A new home. Its empty `.ansible.cfg` keeps programs from reading the one in `/etc/ansible`. */
export function temporaryHome(): string {
  const home = temporaryFolder('home');
  writeFileSync(join(home, '.ansible.cfg'), '');
  writeFileSync(join(home, '.gitconfig'), gitSettings);
  return home;
}

export function createHome(userHome: string): string {
  const home = temporaryHome();
  const settings = process.env.XDG_CONFIG_HOME ?? join(userHome, '.config');
  for (const name of shared) {
    const original = name.startsWith('.config/')
      ? join(settings, basename(name))
      : join(userHome, name);
    if (!existsSync(original)) continue;
    mkdirSync(dirname(join(home, name)), { recursive: true, mode: 0o700 });
    symlinkSync(realpathSync(original), join(home, name));
  }
  return home;
}
