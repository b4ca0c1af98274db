/**
 * Reads the password of a vault ID from a file, a program or a prompt, producing the same bytes as
 * Ansible.
 */
import { parse } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { SecretRead } from '../../base/platform/machine.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import type { VaultPassword } from './cipher.js';
import type { Identity, VaultFault } from './identities.js';

/** Long enough to unlock a password manager, short enough not to block a pipeline. */
const maxScriptSeconds = 60;

const lineBreaks = '\r\n';
const whitespace = ' \t\v\f\r\n';

export async function readPassword(
  system: System,
  identity: Identity,
): Promise<Result<VaultPassword, VaultFault>> {
  const { label, path, origin } = identity;
  if (path === undefined)
    return await promptPassword(
      system,
      label,
      identity.isNew ? 'New vault password' : 'Vault password',
    );
  const machine = system.machine();
  const name = displayName(system, path);
  const kind = system.kindOf(path);
  if (kind === 'file' && machine.mayExecute(path))
    return passwordFrom(await runScript(system, path, identity), label, lineBreaks, {
      message: `the vault password script \`${name}\` failed`,
      help: 'run it yourself to see its messages; if it is not a program, remove its execute permission',
    });
  const read = kind === undefined ? { reason: 'no such file' } : machine.secrets.readFile(path);
  return passwordFrom(read, label, whitespace, {
    message: `cannot read the vault password file \`${name}\``,
    help: `check the file, and its path in \`${origin.startsWith('/') ? displayName(system, origin) : origin}\``,
  });
}

/** Asks on the terminal: "`question` (`label`): ". */
export async function promptPassword(
  system: System,
  label: string,
  question: string,
): Promise<Result<VaultPassword, VaultFault>> {
  const read = await system.machine().secrets.prompt(`${question} (${label}): `);
  return passwordFrom(read, label, whitespace, {
    message: `cannot read the password of the vault ID \`${label}\``,
    help: `enter it on a terminal, or pass \`--vault-id ${label}@FILE\``,
  });
}

async function runScript(
  system: System,
  path: string,
  { label, isLabelled }: Identity,
): Promise<SecretRead> {
  // Node.js would run a file without a shebang through the shell, which would execute the password
  // as a command.
  const read = system.readFile(path);
  if ('bytes' in read && !isProgram(read.bytes)) return { reason: 'it does not start with `#!`' };
  return await system.machine().secrets.run({
    path,
    args: isLabelled && parse(path).name.endsWith('-client') ? ['--vault-id', label] : [],
    env: system.env,
    maxSeconds: maxScriptSeconds,
  });
}

/** Whether a file starts like a script, or like an ELF or Mach-O binary. */
function isProgram(bytes: Uint8Array): boolean {
  return /^(?:2321|7f454c46|cffaedfe|cafebabe)/.test(
    Buffer.from(bytes.subarray(0, 4)).toString('hex'),
  );
}

function passwordFrom(
  read: SecretRead,
  label: string,
  padding: string,
  { message, help }: VaultFault,
): Result<VaultPassword, VaultFault> {
  if ('reason' in read) return fail({ message: `${message}: ${read.reason}`, help });
  const bytes = strip(read.bytes, padding);
  return bytes.length === 0
    ? fail({ message: `${message}: the password is empty`, help })
    : ok({ label, bytes });
}

function strip(bytes: Uint8Array, padding: string): Uint8Array {
  const isContent = (byte: number): boolean => !padding.includes(String.fromCharCode(byte));
  return bytes.subarray(
    Math.max(0, bytes.findIndex(isContent)),
    bytes.findLastIndex(isContent) + 1,
  );
}
