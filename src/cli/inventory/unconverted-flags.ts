/** Lets a command accept an inventory in Ansible's own formats. */
import { findUnconvertedSources } from '../../tools/discover/unconverted-sources.js';
import { overlay, type FileRead } from '../../base/platform/system.js';
import type { Context } from '../arguments/context.js';
import type { Flags } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';
import { playFlags, readPlayFlags } from './play-flags.js';

export const unconvertedFlags = {
  ...playFlags,
  'run-sources': {
    kind: 'switch',
    description:
      "for an inventory in Ansible's own formats: run its scripts, plugins and password scripts",
  },
} as const satisfies Flags;

export interface UnconvertedFlagValues {
  readonly 'playbook-dir': string | undefined;
  readonly 'vault-id': readonly string[];
  readonly 'vault-password-file': readonly string[];
  readonly 'ask-vault-pass': boolean;
  readonly 'run-sources': boolean;
  readonly recursive?: boolean;
}

/** Sets `unconverted` if the inventory is one. Only a command with `--recursive` takes several of ours. */
export function detectUnconverted(context: Context, options: UnconvertedFlagValues): Context {
  const { system, files, canRecurse } = context;
  const vault = listVaultOptions(options);
  let last: readonly [path: string, read: FileRead] | undefined;
  const recording = overlay(system, {
    readFile(path) {
      last = [path, system.readFile(path)];
      return last[1];
    },
  });
  const detected = findUnconvertedSources(recording, {
    ...context,
    isRecursive: options.recursive === true,
    hasPassword: vault.length > 0 || options['run-sources'],
  });
  if (detected !== undefined) {
    const { playbookDir } = readPlayFlags(system, options);
    const runsSources = options['run-sources'];
    return { ...context, unconverted: { ...detected, playbookDir, runsSources, vault } };
  }
  if (files.length > 1 && !canRecurse)
    throw new Misuse(`expected one inventory, got ${files.join(' and ')}`);
  // The file that was recognized as ours is not read again for loading it.
  const readFile = (path: string): FileRead => {
    if (last?.[0] !== path) return system.readFile(path);
    const [, read] = last;
    last = undefined;
    return read;
  };
  return { ...context, system: overlay(system, { readFile }) };
}

/**
 * For a command that shows the values of one host. With `--run-sources`, plugins may give other
 * hosts values that only Ansible knows, and a prompt must not be repeated, so all are read at once.
 */
export function narrowToHost(context: Context, host: string): Context {
  const { unconverted } = context;
  if (unconverted === undefined || unconverted.runsSources) return context;
  const isAsked = unconverted.vault.some((option) => /^--ask-|[=@]prompt$/.test(option));
  return isAsked ? context : { ...context, unconverted: { ...unconverted, host } };
}

function listVaultOptions(options: UnconvertedFlagValues): readonly string[] {
  return [
    ...options['vault-id'].map((id) => `--vault-id=${id}`),
    ...options['vault-password-file'].map((file) => `--vault-password-file=${file}`),
    ...(options['ask-vault-pass'] ? ['--ask-vault-pass'] : []),
  ];
}
