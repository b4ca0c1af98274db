/**
 * Starts VS Code (code-server) with the packaged extension, and opens it in Chromium. Neither uses
 * the network beyond loopback.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { chromium, type Page } from 'playwright-core';
import {
  createMessageConnection,
  type MessageConnection,
} from 'vscode-languageserver-protocol/node';
import { findChromium } from '../../../../scripts/tools/chromium.mjs';
import { findExtensionTools, findWorkbench } from '../../../../scripts/tools/vscode-tools.mjs';

export const projectRoot = fileURLToPath(new URL('../../../..', import.meta.url));

/** Teardown steps. The caller runs them in reverse order, even if the launch fails. */
export type Cleanups = (() => unknown)[];

/** How long a test waits for one condition. */
export const maxWaitMilliseconds = 90_000;

const execute = promisify(execFile);

const settings = {
  'breadcrumbs.enabled': false,
  'chat.disableAIFeatures': true,
  'editor.cursorBlinking': 'solid',
  'editor.fontFamily': '"DejaVu Sans Mono", monospace',
  'editor.fontSize': 13,
  'editor.minimap.enabled': false,
  'editor.stickyScroll.enabled': false,
  'extensions.autoCheckUpdates': false,
  'files.autoSave': 'off',
  'files.refactoring.autoSave': false,
  'git.enabled': false,
  'security.workspace.trust.banner': 'never',
  'security.workspace.trust.startupPrompt': 'never',
  'workbench.activityBar.location': 'hidden',
  'workbench.colorTheme': 'Dark Modern',
  'workbench.experimental.modernUI': false,
  'workbench.layoutControl.enabled': false,
  'workbench.statusBar.visible': false,
  'workbench.tips.enabled': false,
  'window.commandCenter': false,
  'workbench.reduceMotion': 'on',
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'workbench.startupEditor': 'none',
  'yaml.schemaStore.enable': false,
  'yaml.kubernetesCRDStore.enable': false,
  'yaml.schemas': { './static-inventory.json': 'inventory.yaml' },
};

/** The manifests of the test-only extensions, keyed by source file name. */
const testExtensions = {
  probe: {
    publisher: 'test',
    name: 'probe',
    activationEvents: ['*'],
    contributes: { languages: [{ id: 'ansible' }] },
  },
  'red-hat-yaml': {
    publisher: 'redhat',
    name: 'vscode-yaml',
    activationEvents: ['onLanguage:yaml'],
    contributes: { configuration: { properties: { 'yaml.customTags': { type: 'array' } } } },
  },
};

/**
 * Opens `folder` in Restricted Mode. All state is kept in `home`: the package is `extension.vsix` there,
 * and its folder `bin` is first on the `PATH`.
 */
export async function launch(
  home: string,
  folder: string,
  cleanups: Cleanups,
): Promise<{ page: Page; probe: MessageConnection }> {
  const listener = createServer().listen(join(home, 'probe'));
  cleanups.push(() => listener.close());
  const connected = once(listener, 'connection') as Promise<[Socket]>;
  const address = await startServer(home, cleanups);
  const { command, env } = await findChromium();
  const browser = await chromium.launch({
    executablePath: command,
    env: { ...process.env, ...env },
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-software-rasterizer',
      // Optimizing the workbench's code costs more than it saves in a short run.
      '--js-flags=--max-optimized-bytecode-size=0 --no-maglev',
      '--no-proxy-server',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    ],
  });
  cleanups.push(() => browser.close());
  const page = await browser.newPage({
    viewport: { width: 1100, height: 640 },
    colorScheme: 'dark',
    locale: 'en-US',
  });
  page.setDefaultTimeout(maxWaitMilliseconds);
  await page.goto(`${address}?folder=${encodeURIComponent(folder)}`);
  // Without a desktop, the system's font may have serifs. Animations only cost time.
  await page.addStyleTag({
    content: `.monaco-workbench { font-family: "DejaVu Sans", sans-serif !important }
      *, ::before, ::after { animation: none !important }`,
  });
  const [socket] = await connected;
  cleanups.push(() => socket.destroy());
  const probe = createMessageConnection(socket, socket);
  probe.listen();
  return { page, probe };
}

async function startServer(home: string, cleanups: Cleanups): Promise<string> {
  const [{ node, entry }, tools] = await Promise.all([findWorkbench(), findExtensionTools()]);
  const vsix = join(home, 'extension.vsix');
  await execute(process.execPath, [join(projectRoot, 'scripts/release/package-vscode.mjs'), vsix]);
  await writeProfile(home);
  const env = {
    PATH: [join(home, 'bin'), process.env.PATH].join(delimiter),
    HOME: home,
    TMPDIR: home,
    EXTENSIONS_GALLERY: '{}',
    PROBE_SOCKET: join(home, 'probe'),
    YAML_SERVER: join(tools, 'yaml-language-server/bin/yaml-language-server'),
  };
  const words = [entry, '--user-data-dir', home, '--disable-telemetry', '--disable-update-check'];
  await execute(node, [...words, '--install-extension', vsix], { env });
  const server = spawn(
    node,
    [...words, '--auth=none', '--idle-timeout-seconds=600', '--bind-addr=127.0.0.1:0'],
    {
      env,
      detached: true,
    },
  );
  cleanups.push(() => {
    // The process group includes the extension host and the language servers.
    if (server.pid !== undefined && server.exitCode === null) process.kill(-server.pid, 'SIGKILL');
  });
  return await new Promise((resolve, reject) => {
    let log = '';
    for (const stream of [server.stdout, server.stderr]) {
      stream.on('data', (chunk: Buffer) => {
        log += chunk.toString();
        const address = /http:\/\/127\.0\.0\.1:\d+\//.exec(log);
        if (address !== null) resolve(address[0]);
      });
    }
    server.on('exit', () => {
      reject(new Error(`code-server ended:\n${log}`));
    });
  });
}

async function writeProfile(home: string): Promise<void> {
  mkdirSync(join(home, 'User'));
  writeFileSync(join(home, 'User/settings.json'), JSON.stringify(settings));
  const common = {
    version: '1.0.0',
    main: './index.js',
    engines: { vscode: '^1.101.0' },
    capabilities: { untrustedWorkspaces: { supported: true } },
  };
  for (const [source, manifest] of Object.entries(testExtensions)) {
    const folder = join(home, 'extensions', source);
    await build({
      entryPoints: [fileURLToPath(new URL(`${source}.ts`, import.meta.url))],
      outfile: join(folder, 'index.js'),
      bundle: true,
      platform: 'node',
      external: ['vscode'],
    });
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ ...common, ...manifest }));
  }
}
