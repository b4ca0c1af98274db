/**
 * Flags and operands shared by several commands. A command that uses one differently overrides its
 * description: `{ ...selection.service, description: '…' }`.
 */
import type { Flags, Operands, OutputKind, PrintCase } from './arguments/define-command.js';
import type { Selection } from '../inventory/resolve/select.js';

/** Flags common to all commands. */
export const commonFlags = {
  inventory: {
    kind: 'text',
    short: 'i',
    value: 'FILE',
    description:
      'the inventory: a file or a folder; the commands that have --run-sources also read ordinary inventories',
    offers: 'files',
  },
  verbose: {
    kind: 'boolean',
    short: 'v',
    description:
      'show the details of an answer, such as more readers and the names of unread files',
  },
  color: { kind: 'boolean', description: 'colour messages even without a terminal' },
  'no-color': { kind: 'boolean', description: 'never colour messages' },
  version: { kind: 'boolean', short: 'V', description: 'print the version' },
  help: {
    kind: 'boolean',
    short: 'h',
    description: 'print help for a command; -h prints a short form',
  },
} as const satisfies Flags;

/** Flags that select hosts and services. */
export const selection = {
  host: {
    kind: 'names',
    value: 'NAME',
    description: 'only this host',
    offers: 'hosts',
  },
  tag: {
    kind: 'names',
    value: 'TAG',
    description: 'only hosts with this tag',
    offers: 'tags',
  },
  service: {
    kind: 'names',
    value: 'SERVICE',
    description: 'only this service, and only hosts that have it',
    offers: 'services',
  },
} as const satisfies Flags;

/** `program.ts` applies it to the `System` of the command. */
export const disabledFlag = {
  'include-disabled': { kind: 'boolean', description: 'treat disabled hosts like the others' },
} as const satisfies Flags;

/** The selection made by these flags. */
export function selected({
  host,
  tag,
  service,
}: Readonly<Record<keyof typeof selection, readonly string[]>>): Selection {
  return { hosts: host, tags: tag, services: service };
}

export const flags = {
  strict: { kind: 'boolean', description: 'treat warnings as errors' },
  watch: {
    kind: 'boolean',
    description: 'run again whenever a file that was read changes, until Ctrl-C',
  },
  json: { kind: 'boolean', description: 'print JSON' },
  output: {
    kind: 'text',
    short: 'o',
    value: 'FILE',
    description: 'write the result to this file; an existing file is replaced only with --force',
    offers: 'files',
  },
  force: { kind: 'boolean', description: 'replace an existing --output file' },
} as const satisfies Flags;

/** Flags of commands that write a state. */
export const stateFlags = {
  allowSensitive: {
    kind: 'boolean',
    description:
      'if a secret cannot be encrypted, store it unencrypted in a local state file that only you can read',
  },
  lockTimeout: {
    kind: 'text',
    value: 'SECONDS',
    description: 'how long to wait for a lock held by another process; default 10',
  },
} as const satisfies Flags;

/** Flags for vault passwords, with the same names as in Ansible. */
export const vaultFlags = {
  'vault-id': {
    kind: 'texts',
    value: 'LABEL@SOURCE',
    description: 'a vault password: SOURCE is a file, a program, or `prompt`',
  },
  'vault-password-file': {
    kind: 'texts',
    value: 'FILE',
    description: 'a file that contains a vault password, or a program that prints one',
    offers: 'files',
  },
  'ask-vault-pass': { kind: 'boolean', short: 'J', description: 'ask for a vault password' },
  'encrypt-vault-id': {
    kind: 'text',
    value: 'LABEL',
    description: 'the vault ID to encrypt with, if there are several',
  },
} as const satisfies Flags;

/** The values of the vault flags as arguments for one of Ansible's programs. */
export function vaultArguments(options: {
  readonly 'vault-id': readonly string[];
  readonly 'vault-password-file': readonly string[];
  readonly 'ask-vault-pass': boolean;
}): string[] {
  return [
    ...options['vault-id'].flatMap((id) => ['--vault-id', id]),
    ...options['vault-password-file'].flatMap((path) => ['--vault-password-file', path]),
    ...(options['ask-vault-pass'] ? ['--ask-vault-pass'] : []),
  ];
}

/** `--format` with the formats of a command, the default first. */
export function formatFlag<const Format extends readonly [string, ...string[]]>(
  ...choices: Format
): {
  readonly kind: 'choice';
  readonly value: string;
  readonly description: string;
  readonly choices: Format;
} {
  return { kind: 'choice', value: 'FORMAT', description: 'output format', choices };
}

/** Declares the kind of output for each value of `formatFlag`. Unlisted formats print text. */
export function printsByFormat<const Format extends string>(
  kinds: Readonly<Record<Format, OutputKind>>,
): readonly PrintCase<'format'>[] {
  return (Object.entries(kinds) as [Format, OutputKind][]).map(([is, kind]) => ({
    flag: 'format',
    is,
    kind,
  }));
}

/** The kind of output of commands with `--json`. */
export const printsByJson: readonly PrintCase<'json'>[] = [
  { flag: 'json', is: true, kind: 'json' },
];

export const operands = {
  /** The inventory. */
  file: {
    description: 'the inventory: a file, or a folder that contains inventory.yaml',
    isOptional: true,
    offers: 'files',
  },
} as const satisfies Operands;
