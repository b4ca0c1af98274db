/** Chooses which installation of inventory-script runs. Does not depend on the editor's API. */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';

export interface Program {
  readonly origin: 'bundled' | 'workspace' | 'setting';
  /** An absolute path, or a name on the `PATH`. */
  readonly path: string;
  /** The folder of Ansible's programs, which goes first on the `PATH`. */
  readonly ansibleFolder?: string;
}

export interface Environment {
  readonly extensionPath: string;
  /** Absolute paths of the workspace folders, in the editor's order. */
  readonly folders: readonly string[];
  /** The value of `inventoryScript.path`. */
  readonly setting: string;
  /** The value of `inventoryScript.ansiblePath`. */
  readonly ansiblePath: string;
  readonly isTrusted: boolean;
}

/** The setting wins over the workspace's `node_modules`. An untrusted workspace always gets the bundled program, and no Ansible. */
export function chooseProgram({
  extensionPath,
  folders,
  setting,
  ansiblePath,
  isTrusted,
}: Environment): Program {
  const bundled: Program = {
    origin: 'bundled',
    path: join(extensionPath, 'server/bin/inventory-script'),
  };
  if (!isTrusted) return bundled;
  const base = folders[0] ?? homedir();
  const ansible = ansiblePath === '' ? {} : { ansibleFolder: expandPath(ansiblePath, base) };
  if (setting !== '') {
    const path = /[/\\]/.test(setting) ? expandPath(setting, base) : setting;
    return { origin: 'setting', path, ...ansible };
  }
  const path = folders
    .map((folder) => join(folder, 'node_modules/inventory-script/bin/inventory-script'))
    .find((candidate) => existsSync(candidate));
  return { ...(path === undefined ? bundled : { origin: 'workspace', path }), ...ansible };
}

function expandPath(setting: string, folder: string): string {
  return resolve(
    folder,
    setting.replace(/^~(?=[/\\])/, homedir).replace(/^\$\{workspaceFolder\}/, '.'),
  );
}

/**
 * How to start the program without a shell. npm packages run on the editor's Node.js, so the
 * machine does not need one.
 */
export function commandLine(
  { origin, path, ansibleFolder }: Program,
  words: readonly string[],
): { command: string; args: string[]; env: NodeJS.ProcessEnv } {
  const PATH = [ansibleFolder, process.env.PATH].filter(Boolean).join(delimiter);
  const env = { ...process.env, PATH, NODE_OPTIONS: '', NO_COLOR: '1', FORCE_COLOR: undefined };
  return origin === 'setting'
    ? { command: path, args: [...words], env }
    : {
        command: process.execPath,
        args: [path, ...words],
        env: { ...env, ELECTRON_RUN_AS_NODE: '1' },
      };
}

/** How to start the language server. The bundled program has a faster entry point for it. */
export function serverCommandLine(program: Program): ReturnType<typeof commandLine> {
  return program.origin === 'bundled'
    ? commandLine({ ...program, path: join(dirname(program.path), 'lsp.js') }, [])
    : commandLine(program, ['lsp']);
}
