/**
 * Installs the tools that package and test the VS Code extension into `.cache/vscode/`. They are
 * too large for `npm ci`. Each folder is named after a digest of its contents. Install scripts are
 * not run.
 */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { nodeFor } from '../release/artefacts/binary.mjs';
import { buildFolder, cacheRoot } from './cache-folder.mjs';

const execute = promisify(execFile);

const workbench = {
  archive: 'code-server@4.139.1',
  /** Other built-in extensions are removed: they cost time, and some use the network. */
  extensions: ['yaml', 'theme-defaults', 'theme-seti', 'theme-modern-icons'],
  /** Large packages for chat, terminals and containers. */
  omittedPackages: [
    '@devcontainers/cli',
    '@github/copilot-sdk',
    '@microsoft/mxc-sdk',
    '@vscode/sandbox-runtime',
    '@vscode/sqlite3',
    '@vscode/tree-sitter-wasm',
    '@xterm/addon-ligatures',
    'katex',
    'kerberos',
    'node-pty',
    'ssh2',
  ],
};

/** The `node_modules` folder with the packages of `packages/vscode/tools`: vsce and yaml-language-server. */
export async function findExtensionTools() {
  const source = fileURLToPath(new URL('../../packages/vscode/tools', import.meta.url));
  const lock = await readFile(join(source, 'package-lock.json'), 'utf8');
  const tools = await cached('tools', lock, async (folder) => {
    await cp(source, folder, { recursive: true });
    await npm(folder, 'ci', '--omit=optional');
  });
  return join(tools, 'node_modules');
}

/**
 * Installs VS Code for the browser. Returns the absolute paths of code-server's entry point, a
 * suitable Node.js, and VS Code's files.
 */
export async function findWorkbench() {
  const [node, folder] = await Promise.all([
    process.versions.node.startsWith('24.') ? process.execPath : nodeFor(process.arch),
    cached('workbench', JSON.stringify(workbench), installWorkbench),
  ]);
  return { node, entry: join(folder, 'out/node/entry.js'), editor: join(folder, 'lib/vscode') };
}

/** The versions of the dependencies come from the shrinkwrap files of code-server. */
async function installWorkbench(folder) {
  await unpack(folder, workbench.archive);
  const editor = join(folder, 'lib/vscode');
  for (const name of await readdir(join(editor, 'extensions'))) {
    if (!workbench.extensions.includes(name))
      await rm(join(editor, 'extensions', name), { recursive: true });
  }
  const manifest = JSON.parse(await readFile(join(editor, 'package.json'), 'utf8'));
  for (const name of workbench.omittedPackages) delete manifest.dependencies[name];
  await writeFile(join(editor, 'package.json'), JSON.stringify(manifest));
  await Promise.all([folder, editor].map((prefix) => npm(prefix, 'install', '--omit=dev')));
}

async function cached(name, contents, install) {
  const digest = createHash('sha256').update(contents).digest('hex').slice(0, 12);
  const folder = join(cacheRoot, 'vscode', `${name}-${digest}`);
  if (!existsSync(folder)) await buildFolder(folder, install, () => true);
  return folder;
}

async function unpack(folder, archive) {
  const file = (await npm(folder, 'pack', archive)).stdout.trim();
  await execute('tar', ['-xzf', file, '--strip-components=1'], { cwd: folder });
  await rm(join(folder, file));
}

function npm(folder, ...words) {
  const flags = [
    '--ignore-scripts',
    '--no-audit',
    '--no-fund',
    '--prefer-offline',
    '--loglevel=error',
  ];
  const env = { NODE_EXTRA_CA_CERTS: process.env.DOWNLOAD_CA_CERTS, ...process.env };
  return execute('npm', [...words, '--prefix', '.', ...flags], { cwd: folder, env });
}
