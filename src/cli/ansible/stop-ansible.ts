/**
 * Makes a failed `--list` stop Ansible. If a script fails, Ansible only warns, goes on with its other sources, and exits
 * with 0. So its inventory loader gets exit code 0, and a group that has `all` as its child. Ansible finds that loop
 * outside its handler for failed sources, and exits with 1. Any other caller would take this answer for an inventory, and
 * so keeps the failure, as does a caller that cannot be told. The plugin makes the same loop in `stop_ansible.py`.
 * Loads late: only a run that has failed needs it.
 */
import { basename } from 'node:path';
import type { ParentProcess } from '../../base/platform/parent-process.js';
import type { System } from '../../base/platform/system.js';
import type { CommandResult } from '../terminal/output.js';

/** With `always_show_stderr = false`, this name is all that Ansible shows. */
const group = 'the_inventory_failed__run_inventory_script_validate';

const maxShebangBytes = 1024;

/** Returns what the caller gets for the failure of a run with these arguments. */
export function stopAnsible(
  system: System,
  args: readonly string[],
  failure: CommandResult,
): CommandResult {
  if (!areLoaderArguments(system, args) || !isLoader(system.machine().describeParent?.()))
    return failure;
  return {
    exitCode: 0,
    stdout: `${JSON.stringify({ [group]: { children: ['all'] }, _meta: { hostvars: {} } })}\n`,
    stderr: `${failure.stderr}inventory-script: the loop of groups that Ansible reports next only serves to stop it\n`,
  };
}

/** The loader passes only `--list`. A shebang puts its flags and the file before that. */
function areLoaderArguments(system: System, args: readonly string[]): boolean {
  if (args.at(-1) !== '--list') return false;
  const file = args.at(-2);
  if (file === undefined) return true;
  const read = system.readFile(file, maxShebangBytes);
  if ('failure' in read) return false;
  const shebang = /^#!.*/.exec(Buffer.from(read.bytes).toString())?.[0] ?? '';
  // The values of flags are not compared, because `env -S` expands them.
  const flags = args.slice(0, -2).flatMap((word) => /^-[\w-]+/.exec(word) ?? []);
  return flags.every((flag) => shebang.split(/[\s='"]|\\_/).includes(flag));
}

/**
 * The shell of a `pipe` lookup can replace itself, so that Ansible is our parent there too. But a lookup makes a new pipe
 * for our standard input, while the loader passes on its own.
 */
function isLoader(parent: ParentProcess | undefined): boolean {
  if (parent === undefined || parent.mayPipeInput) return false;
  const [interpreter = '', ...args] = parent.command;
  if (!/python/i.test(basename(interpreter))) return false;
  const [program = '', firstArgument] = skipPythonOptions(args);
  // Our own commands start their driver as `ansible-inventory --version` (see `start-driver.ts`).
  if (firstArgument === '--version') return false;
  return /^ansible(?:-(?:playbook|inventory|console|pull))?$/.test(basename(program));
}

/** Returns the words from the script, or from the module of `-m`. There are none if Python runs `-c` or its input. */
function skipPythonOptions(args: readonly string[]): readonly string[] {
  const [word = '', ...rest] = args;
  if (!word.startsWith('-')) return args;
  const [, option, value = ''] = /^-[A-Za-z]*?([cmWX])(.*)/s.exec(word) ?? [];
  if (word === '-' || option === 'c') return [];
  if (option === 'm') return value === '' ? rest : [value, ...rest];
  return skipPythonOptions(option !== undefined && value === '' ? rest.slice(1) : rest);
}
