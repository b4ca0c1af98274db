/** Runs the executable of this checkout, and writes inventories for it. */
import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run, type RunResult } from '../../scripts/tools/ansible-core.mjs';
import { nodeSystem, overlay } from '../../src/base/platform/system.js';
import { tool } from './ansible.js';
import { rejectCrash, runCommandLine } from './command-line.js';

/**
 * Runs `bin/inventory-script` without the user's settings, and without extra certificates, which
 * triple Node's start-up time.
 */
export async function runTool(args: readonly string[], cwd?: string): Promise<RunResult> {
  const env = Object.entries(process.env).filter(
    ([name]) => !/^(?:INVENTORY_SCRIPT_|NODE_EXTRA_CA_CERTS)/.test(name),
  );
  const result = await run(tool, args, { cwd, env: Object.fromEntries(env) });
  rejectCrash(args, result.code, result.stderr);
  return result;
}

/** Like `runTool`, but in this process, which is much cheaper. For tests whose subject is not the process. */
export async function runInProcess(args: readonly string[], cwd: string): Promise<RunResult> {
  const { exitCode, ...output } = await runCommandLine(overlay(nodeSystem, { cwd }), args, tool);
  return { code: exitCode, ...output };
}

/** Returns the `--list` output of an inventory. Throws with the diagnostics if it fails. */
export async function listOf(inventory: string): Promise<string> {
  const { code, stdout, stderr } = await runTool([inventory, '--list']);
  if (code !== 0 || stderr !== '')
    throw new Error(`--list of ${inventory} ended with ${code}:\n${stderr}`);
  return stdout;
}

/** The `--list` of an inventory, the same in any folder. The digests in names may depend on the folder, so they are numbered instead. */
export async function listAnywhere(cwd: string, inventory: string): Promise<string> {
  const { code, stdout, stderr } = await runInProcess([inventory, '--list'], cwd);
  if (code !== 0) throw new Error(`--list of ${inventory} ended with ${code}:\n${stderr}`);
  const digest = /_[\da-f]{8}(?=")/g;
  const digests = [...new Set(stdout.match(digest))];
  return stdout.replaceAll(cwd, '/PROJECT').replace(digest, (text) => `_${digests.indexOf(text)}`);
}

/** Writes an executable inventory with shebang and guard, and returns its path. */
export function writeInventory(folder: string, body: string, name = 'inventory.yaml'): string {
  const path = join(folder, name);
  writeFileSync(path, `#!/usr/bin/env inventory-script\nplugin: inventory-script\n${body}`);
  chmodSync(path, 0o755);
  return path;
}
