/**
 * Starts the driver with the Python interpreter that `ansible-inventory` uses, regardless of how
 * Ansible was installed.
 */
import { delimiter, dirname } from 'node:path';
import { programPaths } from '../../base/platform/find-program.js';
import type { InputPipe, OutputPipe, ProgramRun, System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { findBesideWheel } from '../../base/platform/wheel.js';

/**
 * Overrides for the user's settings, to get plain messages and no prompts. They also make Ansible
 * continue after an unreadable source, so that the import can report all such sources and accept a
 * folder that only has variables.
 */
export const importSettings = {
  PYTHONWARNINGS: 'ignore',
  ANSIBLE_INVENTORY_UNPARSED_FAILED: 'false',
  ANSIBLE_INVENTORY_UNPARSED_WARNING: 'false',
  ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'false',
  ANSIBLE_ASK_VAULT_PASS: 'false',
  ANSIBLE_LOCALHOST_WARNING: 'false',
  ANSIBLE_FORCE_COLOR: 'false',
  ANSIBLE_NOCOLOR: '1',
  ANSIBLE_VERBOSITY: '0',
  ANSIBLE_DEBUG: 'false',
};

/** A running driver. */
export interface DriverConnection {
  /** Sends a line and returns the answer; undefined if the process has ended. */
  ask(line: string): Promise<string | undefined>;
  /** Closes its input and waits until it ends. */
  close(): Promise<ProgramRun>;
}

/** A running driver with its first answer, or the result of the failed attempt to start it. */
export type Start =
  | { readonly connection: DriverConnection; readonly greeting: string }
  | ProgramRun;

const program = 'ansible-inventory';

/**
 * Starts the driver at `script`, which must be named `ansible.py`. Because `ansible-inventory` may
 * be a wrapper such as a pyenv shim, this runs `ansible-inventory --version` with the driver on
 * `PYTHONPATH`, so that Python loads the driver. If Python ignores that variable, Ansible prints
 * its version instead. That output names the interpreter, which is then run directly.
 */
export async function startDriver(system: System, script: string): Promise<Start> {
  const python = pythonOfShebang(system);
  if (python !== undefined) return await connect(system, [...python, script], script);
  const start = await connect(
    system,
    [findBesideWheel(system, program) ?? program, '--version'],
    script,
  );
  const path =
    'stdout' in start ? /python version = .*\((\/.+)\)$/m.exec(start.stdout)?.[1] : undefined;
  return path === undefined ? start : await connect(system, [path, '-E', script], script);
}

/** The path of `ansible-inventory`; undefined if it is neither beside the wheel nor on the PATH. */
export function findAnsible(system: System): string | undefined {
  return (
    findBesideWheel(system, program) ??
    programPaths(system, program).find((path) => system.kindOf(path) === 'file')
  );
}

/**
 * Returns the interpreter and options from the shebang line if the options make Python ignore
 * `PYTHONPATH`, as in a pipx installation.
 */
function pythonOfShebang(system: System): readonly string[] | undefined {
  const path = findAnsible(system);
  const file = path === undefined ? undefined : system.readFile(path);
  if (file === undefined || 'failure' in file) return undefined;
  const head = decodeLeniently(file.bytes.subarray(0, 512));
  return /^#! *(\S*\/python[\d.]*) +(-\w*[EI]\w*)\n/.exec(head)?.slice(1);
}

async function connect(
  system: System,
  [command = '', ...args]: readonly string[],
  script: string,
): Promise<Start> {
  const PYTHONPATH = [dirname(script), system.env.PYTHONPATH].filter(Boolean).join(delimiter);
  let input: InputPipe | undefined;
  let lines: AsyncGenerator<string, undefined> | undefined;
  const run = system.run(command, args, {
    cwd: system.cwd,
    // A fixed seed makes inventory scripts print Python sets in the same order every time.
    env: { PYTHONHASHSEED: '0', ...system.env, ...importSettings, PYTHONPATH },
    dialogue(stdin, stdout) {
      input = stdin;
      lines = linesOf(stdout);
    },
  });
  const nextLine = async (): Promise<string | undefined> => (await lines?.next())?.value;
  const connection: DriverConnection = {
    ask(line) {
      input?.write(`${line}\n`);
      return nextLine();
    },
    async close() {
      input?.end();
      while ((await nextLine()) !== undefined);
      return await run;
    },
  };
  let stdout = '';
  for (let line = await nextLine(); line !== undefined; line = await nextLine()) {
    if (line.startsWith('{"result": ')) return { connection, greeting: line };
    stdout += `${line}\n`;
  }
  const end = await connection.close();
  return 'failure' in end ? end : { ...end, stdout };
}

async function* linesOf(stream: OutputPipe): AsyncGenerator<string, undefined> {
  let line = '';
  for await (const chunk of stream.setEncoding('utf8')) {
    const [rest = '', ...starts] = chunk.toString().split('\n');
    line += rest;
    for (const start of starts) {
      yield line;
      line = start;
    }
  }
}
