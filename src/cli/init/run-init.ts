/**
 * Chooses the steps of `init`, and joins their reports. It never asks questions or replaces a file, and
 * only `--plugin` edits an existing `ansible.cfg`. The exit code is 1 if a step leaves something to do.
 */
import { resolve } from 'node:path';
import { hasPluginKey } from '../../ansible/environments/plugin-use.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { TextResult } from '../terminal/output.js';
import { failureMessage } from '../terminal/report-failure.js';
import { choosePlayFolder, chooseSettings } from './choose-config.js';
import { findExistingInventories } from './find-existing.js';
import { linkProgram } from './link-program.js';
import { planLink } from './plan-link.js';
import { joinReports, type Report } from './report.js';
import { setUpPlugin } from './set-up-plugin.js';
import { starterConfig } from './starter.js';
import { writeConfig } from './write-config.js';
import { findInventoryIn, writeStarters } from './write-starters.js';

interface InitRequest {
  readonly directory?: string | undefined;
  /** `--plugin`. */
  readonly plugin?: boolean | undefined;
  /** `--link`, with the path of the program and the value of `-i`. */
  readonly link?: { readonly scriptPath: string; readonly file?: string | undefined } | undefined;
}

export async function runInit(
  system: System,
  { directory = '.', plugin = false, link }: InitRequest = {},
): Promise<TextResult> {
  const folder = resolve(system.cwd, directory);
  const plan = link === undefined ? 'sample' : planLink(system, folder, link.file);
  if (typeof plan === 'object') return plan.refusal;
  const failure = system.makeFolder(folder);
  if (failure !== undefined)
    return failureMessage(
      `folder \`${escapeControls(directory)}\` cannot be created: ${failure.detail}`,
    );
  const hasInventory = (): boolean =>
    plan === 'link' || findInventoryIn(system, folder) !== undefined;
  const createFiles = plugin ? initWithPlugin : initWithoutEdits;
  const isOnlyLink = link !== undefined && !plugin && hasInventory();
  const reports = isOnlyLink ? [] : await createFiles(system, folder);
  if (link === undefined || !(plugin || hasInventory())) return joinReports(...reports);
  return joinReports(...reports, await linkProgram(system, folder, link.scriptPath));
}

async function initWithoutEdits(system: System, folder: string): Promise<readonly Report[]> {
  const inventory = findInventoryIn(system, folder);
  const wantsPlugin = inventory === undefined || isForPlugin(system, inventory);
  return await writeStarters(system, folder, await writeConfig(system, folder, wantsPlugin));
}

/** A project that has an inventory gets no sample. */
async function initWithPlugin(system: System, folder: string): Promise<readonly Report[]> {
  const existing = findExistingInventories(system, folder);
  if (existing === undefined) {
    const config = await setUpPlugin(system, folder, chooseSettings(system, folder));
    return await writeStarters(system, folder, config);
  }
  const config = await setUpPlugin(system, choosePlayFolder(system, folder), starterConfig);
  const skipped = existing.paths.find((path) => !isForPlugin(system, path));
  if (skipped === undefined) return [config];
  const name = escapeControls(displayName(system, skipped));
  const advice = existing.areOrdinary
    ? `the plugin skips \`${name}\`, which is an ordinary inventory; convert it with \`inventory-script import\``
    : `the plugin skips \`${name}\`; add \`plugin: inventory-script\` as its first key`;
  return [config, failureMessage(advice)];
}

/** The plugin skips an inventory without the key `plugin`. */
function isForPlugin(system: System, path: string): boolean {
  const read = system.readFile(path);
  return 'bytes' in read && hasPluginKey(decodeLeniently(read.bytes));
}
