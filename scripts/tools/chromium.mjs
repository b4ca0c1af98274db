/**
 * Finds a Chromium for tests: the machine's own if it starts, else Debian's `chromium-headless-shell` (or `chromium`), unpacked
 * into `.cache/chromium/`. That needs no root and changes nothing on the machine. If the unpacked one does not start and the user is
 * root, it is installed with apt.
 */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { debianPackages, unpackDebian } from './debian-packages.mjs';
import { programOnPath } from './on-path.mjs';

const execute = promisify(execFile);
const packages = ['chromium-headless-shell', 'chromium'];
const commands = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
];

/** The absolute path of the program, and the environment that it needs. Rejects if none is available. */
export async function findChromium() {
  const systemChromium = await findSystemChromium();
  if (systemChromium !== undefined) return systemChromium;
  const folder = join(cacheRoot, 'chromium');
  if (!existsSync(folder)) {
    const needed = await debianPackages(packages[0]).catch(() => debianPackages(packages[1]));
    await buildFolder(
      folder,
      (staging) => unpackDebian(staging, needed),
      () => true,
    );
  }
  const unpacked = await firstUsable(await unpackedIn(folder));
  if (unpacked !== undefined) return unpacked;
  if (process.getuid?.() !== 0)
    throw new Error('chromium: the Debian package does not run on this machine');
  await execute('apt-get', ['install', '-y', '-qq', '--no-install-recommends', packages[0]]);
  const installed = await findSystemChromium();
  if (installed === undefined)
    throw new Error('chromium: the Debian package does not run on this machine');
  return installed;
}

/** The first Chromium on the machine that starts; undefined if there is none. */
export async function findSystemChromium() {
  const paths = commands.map((name) => programOnPath(name)).filter((path) => path !== undefined);
  return await firstUsable(paths.map((command) => ({ command, env: {} })));
}

/** Returns the unpacked executables, with an environment that adds their libraries and fonts. */
async function unpackedIn(folder) {
  const lib = join(folder, 'usr/lib');
  const names = await readdir(lib, { recursive: true, withFileTypes: true });
  const libraries = names
    .filter((name) => name.isDirectory())
    .map((name) => join(name.parentPath, name.name));
  const fonts = join(folder, 'fonts.conf');
  const scratch = `${fonts}.${process.pid}`;
  await writeFile(
    scratch,
    `<?xml version="1.0"?>\n<fontconfig><dir>/usr/share/fonts</dir><dir>${join(folder, 'usr/share/fonts')}</dir><cachedir>${join(folder, 'fonts-cache')}</cachedir></fontconfig>\n`,
  );
  await rename(scratch, fonts);
  const env = { LD_LIBRARY_PATH: libraries.join(':'), FONTCONFIG_FILE: fonts };
  return ['chromium/chromium-headless-shell', 'chromium/chromium'].map((name) => ({
    command: join(lib, name),
    env,
  }));
}

async function firstUsable(candidates) {
  for (const candidate of candidates) if (await isUsable(candidate)) return candidate;
  return undefined;
}

/** Whether it renders a page. With incomplete libraries it may print its version but do nothing else. */
async function isUsable({ command, env }) {
  try {
    const { stdout } = await execute(
      command,
      ['--headless', '--no-sandbox', '--disable-gpu', '--dump-dom', 'data:text/html,<p>shown</p>'],
      { env: { ...process.env, ...env }, timeout: 30_000 },
    );
    return stdout.includes('<p>shown</p>');
  } catch {
    return false;
  }
}
