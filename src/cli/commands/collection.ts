/** `collection install [DIR]`: puts the Ansible collection where Ansible finds it, offline. */
import { resolve } from 'node:path';
import { readAnsibleConfig, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import type { System } from '../../base/platform/system.js';
import { version } from '../../base/platform/version.js';
import {
  installCollection,
  findNewerVersion,
  isCurrent,
} from '../../ansible/plugin-setup/install-collection.js';
import {
  collectionFolder,
  findInstalled,
  listCollectionsPaths,
  withoutRootName,
} from '../../ansible/plugin-setup/locations.js';
import { collectionName } from '../../base/text/collection-names.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import { defineCommand } from '../arguments/define-command.js';
import type { TextResult } from '../terminal/output.js';
import { listPackageFolders } from '../../ansible/plugin-setup/python-packages.js';
import { failureMessage } from '../terminal/report-failure.js';

export const collectionCommand = defineCommand({
  name: 'collection',
  summary: 'install the Ansible collection with the inventory plugin, without a network',
  operands: {
    ACTION: {
      description: 'the action',
      values: { install: 'install the collection inventory_script.core, or update it' },
    },
    DIR: {
      description: 'a collections path; defaults to the first one that Ansible searches',
      isOptional: true,
      offers: 'folders',
    },
  },
  flags: {},
  examples: ['inventory-script collection install'],
  prints: 'text',
  isAboutInventory: false,
  isQuick: true,
  yieldsToFile: true,
  run: ({ system }, { DIR: directory }) =>
    runInstall(system, readAnsibleConfig(system), { directory }),
});

interface InstallOptions {
  readonly directory?: string | undefined;
  /** True to leave a newer version alone, which other projects may need. */
  readonly keepsNewer?: boolean;
}

/** Installs the collection, and reports if Ansible with these settings would not use it. */
export async function runInstall(
  system: System,
  config: AnsibleConfig,
  { directory, keepsNewer = false }: InstallOptions,
): Promise<TextResult> {
  const ofPip = directory === undefined ? reportCopyOfPip(system, config) : undefined;
  if (ofPip !== undefined) return ofPip;
  const searched = listCollectionsPaths(system, config);
  const path = withoutRootName(resolve(system.cwd, directory ?? searched[0] ?? '.'));
  const show = (place: string): string => escapeControls(displayName(system, place));
  const newer = findNewerVersion(system, collectionFolder(path));
  if (newer !== undefined && keepsNewer)
    return {
      exitCode: 0,
      stdout: `kept ${collectionName} ${newer} in ${show(path)}\n`,
      stderr: `inventory-script: warning: the collection is newer than this program, ${version}; update the program, or replace the collection with \`inventory-script collection install\`\n`,
    };
  const installed = await installCollection(system, collectionFolder(path));
  if (!installed.ok)
    return failureMessage(
      `\`${show(collectionFolder(path))}\` cannot be written: ${installed.error}`,
    );
  const what = `${collectionName} ${version}`;
  const lines = [
    installed.value
      ? `installed ${what} in ${show(path)}`
      : `${what} is already installed in ${show(path)}`,
  ];
  const used = findInstalled(system, searched);
  if (!searched.some((each) => system.realPath(each) === system.realPath(path)))
    lines.push(
      `unless that is the folder \`collections\` next to your playbooks, add it to \`collections_path\` in the section \`[defaults]\` of ansible.cfg`,
    );
  else if (used !== undefined && system.realPath(used) !== system.realPath(path))
    lines.push(`Ansible uses the copy in ${show(used)}, which comes first in its collections path`);
  return {
    exitCode: 0,
    stdout: lines.map((line) => `${line}\n`).join(''),
    stderr:
      newer === undefined
        ? ''
        : `inventory-script: warning: this replaced the newer version ${newer}; if other projects need it, run their \`inventory-script collection install\`\n`,
  };
}

/** A second copy would hide the collection of the wheel, and would not follow its updates. */
function reportCopyOfPip(system: System, config: AnsibleConfig): TextResult | undefined {
  const packages = findInstalled(system, listPackageFolders(system, config));
  if (packages === undefined || !isCurrent(system, collectionFolder(packages))) return undefined;
  const show = (place: string): string => escapeControls(displayName(system, place));
  const first = findInstalled(system, listCollectionsPaths(system, config));
  const copy = first && collectionFolder(first);
  return {
    exitCode: 0,
    stdout: `${collectionName} ${version} is already installed in ${show(packages)}\n`,
    stderr:
      copy === undefined || isCurrent(system, copy)
        ? ''
        : `inventory-script: warning: Ansible uses the different copy \`${show(copy)}\` instead; remove that folder\n`,
  };
}
