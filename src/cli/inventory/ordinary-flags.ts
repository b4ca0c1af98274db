/** Lets a command accept an inventory in Ansible's own formats. */
import { findOrdinarySources } from '../../discover/ordinary-sources.js';
import type { OrdinaryRequest } from '../../ordinary/ask-ansible.js';
import type { Context } from '../arguments/context.js';
import type { Flags } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';
import { playFlags, readPlayFlags } from './play-flags.js';

export const ordinaryFlags = {
  ...playFlags,
  'run-sources': {
    kind: 'switch',
    description:
      "for an inventory in Ansible's own formats: run its scripts, plugins and password scripts",
  },
} as const satisfies Flags;

export interface OrdinaryFlagValues {
  readonly 'playbook-dir': string | undefined;
  readonly 'vault-id': readonly string[];
  readonly 'vault-password-file': readonly string[];
  readonly 'ask-vault-pass': boolean;
  readonly 'run-sources': boolean;
  readonly recursive?: boolean;
}

/** Sets `ordinary` if the inventory is one. Only a command with `--recursive` takes several of ours. */
export function detectOrdinary(context: Context, options: OrdinaryFlagValues): Context {
  const { system, files, canRecurse } = context;
  const detected = findOrdinarySources(system, {
    ...context,
    isRecursive: options.recursive === true,
  });
  if (detected !== undefined)
    return { ...context, ordinary: { ...detected, ...readOrdinaryFlags(context, options) } };
  if (files.length > 1 && !canRecurse)
    throw new Misuse(`expected one inventory, got ${files.join(' and ')}`);
  return context;
}

function readOrdinaryFlags(
  { system }: Context,
  options: OrdinaryFlagValues,
): Omit<OrdinaryRequest, 'sources'> {
  return {
    playbookDir: readPlayFlags(system, options).playbookDir,
    runsSources: options['run-sources'],
    vault: [
      ...options['vault-id'].map((id) => `--vault-id=${id}`),
      ...options['vault-password-file'].map((file) => `--vault-password-file=${file}`),
      ...(options['ask-vault-pass'] ? ['--ask-vault-pass'] : []),
    ],
  };
}
