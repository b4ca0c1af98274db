/** The flags of commands that show what a play sees. */
import { resolve } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { openFiles } from '../../ansible/files/files.js';
import { openPlaybookFolder } from '../../analysis/playbooks/locations.js';
import { findCollectionPlaybook } from '../../analysis/playbooks/collections.js';
import type { Flags } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';
import { vaultFlags } from '../flags.js';
import type { PlaybookOptions } from '../../analysis/traces/named-plays.js';
import { runFolder } from '../../base/source/display-name.js';
import { openPasswords, type PasswordFlagValues } from './passwords.js';

const playbookFlag = {
  'playbook-dir': {
    kind: 'text',
    value: 'DIR',
    description:
      'the folder of the playbooks, for its group_vars and host_vars; defaults to playbook_dir, or the folder of ansible.cfg',
    offers: 'folders',
  },
} as const satisfies Flags;

export const extraVarsFlag = {
  'extra-vars': {
    kind: 'texts',
    short: 'e',
    value: 'VARS',
    description:
      'variables that beat all others, as in ansible-playbook: KEY=VALUE, JSON, YAML or @FILE',
  },
} as const satisfies Flags;

export const playbooksFlag = {
  playbook: {
    kind: 'texts',
    value: 'FILE',
    description: 'use the variables that the plays of this playbook see, with vars_files and roles',
    offers: 'files',
  },
  ...extraVarsFlag,
} as const satisfies Flags;

export const evaluateFlag = {
  evaluate: { kind: 'boolean', description: 'use the results of templates instead of their text' },
} as const satisfies Flags;

export const playFlags = {
  ...playbookFlag,
  'vault-id': vaultFlags['vault-id'],
  'vault-password-file': vaultFlags['vault-password-file'],
  'ask-vault-pass': vaultFlags['ask-vault-pass'],
} as const satisfies Flags;

interface PlayFlagValues extends PasswordFlagValues {
  readonly playbook?: readonly string[];
  readonly 'playbook-dir': string | undefined;
}

/** Throws a `Misuse` if `--playbook-dir` is not a folder, or `--playbook` names no playbook. */
export function readPlayFlags(
  system: System,
  options: PlayFlagValues,
  isOrdinary = false,
): PlaybookOptions {
  const playbooks = (options.playbook ?? []).map((name) => locatePlaybook(system, name));
  const playbookDir = options['playbook-dir'];
  if (playbookDir !== undefined && system.kindOf(resolve(system.cwd, playbookDir)) !== 'folder')
    throw new Misuse(`--playbook-dir expects a folder, got ${JSON.stringify(playbookDir)}`);
  return { playbooks, playbookDir, openKeyring: openPasswords(system, options, isOrdinary) };
}

/** The path of a playbook, which may be named as in `acme.web.deploy`. */
function locatePlaybook(system: System, name: string): string {
  if (system.kindOf(resolve(system.cwd, name)) === 'file') return name;
  const root = runFolder(system);
  const folder = openPlaybookFolder(openFiles(system), root, { root, inventoryFolders: [] });
  const path = findCollectionPlaybook(system, folder, name);
  if (path !== undefined) return path;
  const expected = /^\w+\.\w+\.[\w.]+$/.test(name)
    ? 'a file or a playbook of an installed collection'
    : 'a file';
  throw new Misuse(`--playbook expects ${expected}, got ${JSON.stringify(name)}`);
}
