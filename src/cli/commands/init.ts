/**
 * `init [DIR]`: creates an inventory, an `ansible.cfg` unless that would hide the settings of the user
 * or of the machine, and a `.gitignore`. It never asks questions or replaces files: existing files are kept
 * and reported. If a `.gitignore` already exists next to a new inventory, the lines that it lacks
 * are printed, which does not count as a failure. If ansible-lint is configured, the inventory is
 * added to its `exclude_paths`. The exit code is 0 only if the inventory was created and an
 * `ansible.cfg` in its folder lacks no setting.
 */
import { join, resolve } from 'node:path';
import { readSettingsFile } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { hasPluginKey } from '../../ansible/environments/plugin-use.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import type { System } from '../../base/platform/system.js';
import { shellWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { TextResult } from '../terminal/output.js';
import { starterConfig, starterIgnore, starterInventory, stateIgnore } from '../init/starter.js';
import { linkProgram } from '../init/link-program.js';
import { planLink } from '../init/plan-link.js';
import { setUpPlugin } from '../init/set-up-plugin.js';
import { excludeFromLint } from '../init/exclude-from-lint.js';
import { defineCommand } from '../arguments/define-command.js';
import {
  adviseOnHidden,
  choosePlayFolder,
  chooseSettings,
  findHiddenConfig,
  warnOfNewConfig,
  warnOfOtherInventory,
} from '../init/choose-config.js';
import { findExistingInventories, type Existing } from '../init/find-existing.js';
import { failureMessage } from '../terminal/report-failure.js';
import { joinReports, type Report } from '../init/report.js';

export const initCommand = defineCommand({
  name: 'init',
  summary: 'create a commented inventory.yaml, an ansible.cfg, and a .gitignore',
  operands: {
    DIR: {
      description: 'the folder to write to; defaults to the working directory',
      isOptional: true,
      offers: 'folders',
    },
  },
  flags: {
    link: {
      kind: 'boolean',
      description:
        'also put a link to the program next to the inventory, for ansible-playbook -i inventory-script; if an inventory exists, create only the link',
    },
    plugin: {
      kind: 'boolean',
      description:
        'also install the Ansible collection, and enable its inventory plugin in ansible.cfg; if an inventory exists, do only that',
    },
  },
  examples: [
    'inventory-script init fleet',
    'inventory-script init --plugin',
    'inventory-script init --link',
  ],
  prints: 'text',
  isAboutInventory: false,
  isQuick: true,
  async run({ system, scriptPath, file }, { DIR: directory = '.', link, plugin }) {
    const folder = resolve(system.cwd, directory);
    const plan = link ? planLink(system, folder, file) : 'sample';
    if (typeof plan === 'object') return plan.refusal;
    const init = async (): Promise<TextResult> => {
      if (plan === 'link') return joinReports(await linkProgram(system, folder, scriptPath));
      return await (link
        ? runInitWithLink(system, scriptPath, directory)
        : runInit(system, directory));
    };
    if (!plugin || system.makeFolder(folder) !== undefined) {
      const hidden = plan === 'link' ? undefined : findHiddenConfig(system, folder);
      const result = await init();
      return { ...result, stderr: result.stderr + (hidden ? adviseOnHidden(system, hidden) : '') };
    }
    const existing = findExistingInventories(system, folder);
    const setUp = await setUpPlugin(
      system,
      choosePlayFolder(system, folder, existing !== undefined),
      existing === undefined ? chooseSettings(system, folder) : starterConfig,
    );
    if (existing === undefined) return joinReports(setUp, await init());
    const linked = link ? [await linkProgram(system, folder, scriptPath)] : [];
    return joinReports(setUp, ...linked, adviseOnExisting(system, existing));
  },
});

/**
 * The result for one file: written, kept because it existed, or the reason why it cannot be
 * written.
 */
type StarterResult = 'written' | 'kept' | { readonly failure: string };

const inventoryNames = ['inventory.yaml', 'inventory.yml'] as const;
const configName = 'ansible.cfg';
const ignoreName = '.gitignore';

/** `init --link`: if an inventory already exists, only the link is created. */
export async function runInitWithLink(
  system: System,
  scriptPath: string,
  directory = '.',
): Promise<TextResult> {
  const folder = resolve(system.cwd, directory);
  const start = findExisting(system, folder) ? [] : [await writeStarters(system, directory)];
  const link = findExisting(system, folder) ? [await linkProgram(system, folder, scriptPath)] : [];
  return joinReports(...start, ...link);
}

/** The plugin skips an inventory without the key `plugin`. */
function adviseOnExisting(system: System, { paths, areOrdinary }: Existing): TextResult {
  const skipped = paths.find((path) => {
    const read = system.readFile(path);
    return !('bytes' in read && hasPluginKey(decodeLeniently(read.bytes)));
  });
  if (skipped === undefined) return { exitCode: 0, stdout: '', stderr: '' };
  const name = escapeControls(displayName(system, skipped));
  return failureMessage(
    areOrdinary
      ? `the plugin skips \`${name}\`, which is an ordinary inventory; convert it with \`inventory-script import\``
      : `the plugin skips \`${name}\`; add \`plugin: inventory-script\` as its first key`,
  );
}

function findExisting(system: System, folder: string): string | undefined {
  return inventoryNames.find((name) => system.kindOf(join(folder, name)) !== undefined);
}

export async function runInit(system: System, directory = '.'): Promise<TextResult> {
  return joinReports(await writeStarters(system, directory));
}

async function writeStarters(system: System, directory: string): Promise<Report> {
  const folder = resolve(system.cwd, directory);
  const failure = system.makeFolder(folder);
  if (failure !== undefined)
    return failureMessage(
      `folder \`${escapeControls(directory)}\` cannot be created: ${failure.detail}`,
    );
  const existing = findExisting(system, folder);
  const { result: config, isComplete, warnings } = writeConfig(system, folder);
  const inventory =
    existing === undefined
      ? write(system, join(folder, inventoryNames[0]), starterInventory, 0o755)
      : 'kept';
  const ignore = write(system, join(folder, ignoreName), starterIgnore, 0o644);
  const nameOf = (name: string): string => escapeControls(displayName(system, join(folder, name)));
  const inventoryName = nameOf(existing ?? inventoryNames[0]);
  const notes = [
    ...describe(inventoryName, inventory, 'it was not changed'),
    ...(isComplete
      ? []
      : describe(
          nameOf(configName),
          config,
          'add the line `any_unparsed_is_failed = true` to its section `[inventory]`',
        )),
    ...(ignore === 'kept' ? [] : describe(nameOf(ignoreName), ignore, '')),
  ];
  const results = [
    [inventoryName, inventory],
    [nameOf(configName), config],
    [nameOf(ignoreName), ignore],
  ] as const;
  const inventoryPath = join(folder, existing ?? inventoryNames[0]);
  const lint = isInventoryScriptFile(system, inventoryPath)
    ? await excludeFromLint(system, inventoryPath)
    : undefined;
  const lintName = lint ? escapeControls(displayName(system, lint.settings)) : '';
  if (lint?.failure !== undefined)
    notes.push(
      `\`${lintName}\` cannot be changed: ${lint.failure}; add to it: exclude_paths: [${escapeControls(lint.added)}]`,
    );
  const otherInventory = inventory === 'written' ? warnOfOtherInventory(system, inventoryPath) : '';
  const createdFiles = results.flatMap(([name, result]) => (result === 'written' ? name : []));
  return {
    exitCode: notes.length === 0 ? 0 : 1,
    stdout:
      createdFiles.map((name) => `wrote ${name}\n`).join('') +
      (lint === undefined || lint.failure !== undefined
        ? ''
        : `added ${escapeControls(lint.added)} to exclude_paths in ${lintName}\n`) +
      (inventory === 'written' && ignore === 'kept' ? ignoreAdvice(system, folder) : ''),
    next: inventory === 'written' ? nextSteps(system, folder) : [],
    stderr: warnings + otherInventory + notes.map((note) => `inventory-script: ${note}\n`).join(''),
  };
}

/** Whether a file is an inventory-script inventory rather than a native Ansible one. */
function isInventoryScriptFile(system: System, path: string): boolean {
  const read = system.readFile(path);
  return 'bytes' in read && decodeLeniently(read.bytes).includes('inventory-script');
}

function write(system: System, path: string, text: string, mode: number): StarterResult {
  const failure = system.createFile(path, text, mode);
  if (failure === undefined) return 'written';
  return failure.failure === 'exists' ? 'kept' : { failure: failure.detail };
}

function describe(name: string, result: StarterResult, advice: string): string[] {
  if (result === 'written') return [];
  return [
    result === 'kept'
      ? `\`${name}\` already exists; ${advice}`
      : `\`${name}\` cannot be written: ${result.failure}`,
  ];
}

/** Call it before the inventory is written. `isComplete` is true if there is nothing to add to a file in `folder`. */
function writeConfig(
  system: System,
  folder: string,
): { result: StarterResult; isComplete: boolean; warnings: string } {
  const path = join(folder, configName);
  if (findHiddenConfig(system, folder) !== undefined)
    return { result: 'kept', isComplete: true, warnings: '' };
  if (system.kindOf(path) !== undefined) {
    const setting = readSettingsFile(system, path).get(settings.INVENTORY_ANY_UNPARSED_IS_FAILED);
    return { result: 'kept', isComplete: setting?.value === true, warnings: '' };
  }
  const warnings = warnOfNewConfig(system, folder);
  const result = write(system, path, chooseSettings(system, folder), 0o644);
  return { result, isComplete: result === 'written', warnings };
}

/** The lines to add to an existing `.gitignore`, so that states are not committed by accident. */
function ignoreAdvice(system: System, folder: string): string {
  const path = join(folder, ignoreName);
  const read = system.readFile(path);
  if ('failure' in read) return '';
  const lines = new Set(decodeLeniently(read.bytes).split(/\r?\n/));
  const missing = stateIgnore.filter((line) => !lines.has(line));
  if (missing.length === 0) return '';
  const name = escapeControls(displayName(system, path));
  return `${name} already exists; to keep applied values out of Git, add these lines:\n${missing.map((line) => `${line}\n`).join('')}`;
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
