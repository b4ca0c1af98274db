/**
 * Writes the sample inventory and a `.gitignore`, and keeps those that exist. If ansible-lint is
 * configured, the inventory is added to its `exclude_paths`.
 */
import { join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { shellWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';
import { failureMessage } from '../terminal/report-failure.js';
import { warnOfOtherInventory } from './choose-config.js';
import { excludeFromLint } from './exclude-from-lint.js';
import { createStarter, nothingDone, type Report } from './report.js';
import { starterIgnore, starterInventory, stateIgnore } from './starter.js';

/** The path of the `inventory.yaml` or `inventory.yml` in `folder`. */
export function findInventoryIn(system: System, folder: string): string | undefined {
  return inventoryNames
    .map((name) => join(folder, name))
    .find((path) => system.kindOf(path) !== undefined);
}

/** `config` is the report on `ansible.cfg`, which is written first, and printed after the inventory. */
export async function writeStarters(
  system: System,
  folder: string,
  config: Report,
): Promise<readonly Report[]> {
  const existing = findInventoryIn(system, folder);
  const path = existing ?? join(folder, inventoryNames[0]);
  const ignorePath = join(folder, '.gitignore');
  const hasIgnore = system.kindOf(ignorePath) !== undefined;
  const ignore = hasIgnore
    ? nothingDone
    : await createStarter(system, ignorePath, starterIgnore, 0o644);
  // The inventory comes last, because `init` fails once it exists.
  const inventory =
    existing === undefined
      ? await createStarter(system, path, starterInventory, 0o755)
      : failureMessage(`\`${show(system, path)}\` already exists; it was not changed`);
  const reports = [inventory, config, ignore, await hideFromAnsibleLint(system, path)];
  if (inventory.exitCode !== 0) return reports;
  const advice: Report = {
    exitCode: 0,
    stdout: hasIgnore ? adviseOnIgnore(system, ignorePath) : '',
    stderr: warnOfOtherInventory(system, path),
    next: nextSteps(system, folder),
  };
  return [...reports, advice];
}

/** Leaves an ordinary inventory to ansible-lint. */
async function hideFromAnsibleLint(system: System, inventory: string): Promise<Report> {
  const read = system.readFile(inventory);
  const isTyped = 'bytes' in read && decodeLeniently(read.bytes).includes('inventory-script');
  const exclusion = isTyped ? await excludeFromLint(system, inventory) : undefined;
  if (exclusion === undefined) return nothingDone;
  const name = show(system, exclusion.settings);
  const added = escapeControls(exclusion.added);
  return exclusion.failure === undefined
    ? { ...nothingDone, stdout: `added ${added} to exclude_paths in ${name}\n` }
    : failureMessage(
        `\`${name}\` cannot be changed: ${exclusion.failure}; add to it: exclude_paths: [${added}]`,
      );
}

/** The lines to add to an existing `.gitignore`, so that states are not committed by accident. */
function adviseOnIgnore(system: System, path: string): string {
  const read = system.readFile(path);
  if ('failure' in read) return '';
  const lines = new Set(decodeLeniently(read.bytes).split(/\r?\n/));
  const missing = stateIgnore.filter((line) => !lines.has(line));
  if (missing.length === 0) return '';
  return `${show(system, path)} already exists; to keep applied values out of Git, add these lines:\n${missing.map((line) => `${line}\n`).join('')}`;
}

function nextSteps(system: System, folder: string): readonly string[] {
  const enter = folder === system.cwd ? [] : [`cd ${shellWord(displayName(system, folder))}`];
  return [
    ...enter,
    './inventory.yaml validate',
    './inventory.yaml explain web1',
    'ansible-inventory -i inventory.yaml --graph',
  ];
}

function show(system: System, path: string): string {
  return escapeControls(displayName(system, path));
}
