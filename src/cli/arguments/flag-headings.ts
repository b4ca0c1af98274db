/** Sorts the flags of a command under the headings of its help. */
import type { CommandUsage, Flag } from './define-command.js';
import { ownFlags } from './known-flags.js';

/** The headings in the order of the help, with the names of their flags. Any other flag is under `Flags`. */
const namesByHeading = {
  Flags: [],
  'Choose inventories': ['recursive', 'affected', 'changed'],
  'Choose hosts': ['host', 'tag', 'service', 'limit', 'where', 'disabled', 'include-disabled'],
  Plays: ['playbook', 'all-playbooks', 'tags', 'skip-tags', 'extra-vars', 'playbook-dir'],
  Output: ['format', 'output'],
  Vault: [
    'vault-id',
    'vault-password-file',
    'ask-vault-pass',
    'encrypt-vault-id',
    'new-vault-id',
    'rekey',
  ],
  'Ordinary inventories': ['run-sources', 'no-cache'],
} as const satisfies Record<string, readonly string[]>;

type FlagHeading = keyof typeof namesByHeading;

const headings = Object.keys(namesByHeading) as FlagHeading[];

interface FlagGroup {
  readonly heading: FlagHeading;
  readonly flags: readonly (readonly [name: string, flag: Flag])[];
}

/** One group for each heading, even if it is empty. Common and internal flags are omitted. */
export function groupFlags(command: CommandUsage): readonly FlagGroup[] {
  const flags = ownFlags(command).filter(([, { isInternal }]) => isInternal !== true);
  return headings.map((heading) => ({
    heading,
    flags: flags.filter(([name, flag]) => headingOf(name, flag, command) === heading),
  }));
}

function headingOf(name: string, { formats }: Flag, command: CommandUsage): FlagHeading {
  // The few flags of `--list` and `--host` stay together.
  if (command.name === '') return 'Flags';
  if (formats !== undefined || (name === 'force' && 'output' in command.flags)) return 'Output';
  return (
    headings.find((heading) => namesByHeading[heading].some((each) => each === name)) ?? 'Flags'
  );
}
