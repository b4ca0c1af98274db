/** Checks that the program exists that the inventory plugin would run. */
import { basename } from 'node:path';
import { findProgram } from '../../base/platform/find-program.js';
import type { System } from '../../base/platform/system.js';
import type { Source } from '../../base/source/source.js';
import { shellWord } from '../../base/text/shell-word.js';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import { ok, type CheckResult } from './finding.js';
import { readShebangCommand, withShebangPath } from './shebang.js';

const bareName = 'inventory-script';

interface ProgramChoices {
  /** The value of the option `executable`. */
  readonly executable: string | undefined;
  /** The program that pip installed together with the collection that Ansible uses. */
  readonly ofWheel: string | undefined;
}

export function inspectPluginProgram(
  outer: System,
  file: Source,
  { executable, ofWheel }: ProgramChoices,
): CheckResult {
  const command = readShebangCommand(outer, file.text);
  const system = withShebangPath(outer, command);
  const { wrapper, program = bareName } = command;
  if (wrapper !== undefined && findProgram(system, wrapper) === undefined)
    return refuse(`\`${wrapper}\`, which the shebang names`, 'install it, or correct the shebang');
  const describe = (name: string): CheckResult =>
    ok('plugin', `the plugin runs \`${name}\`${wrapper ? ` through \`${wrapper}\`` : ''}`);
  if (executable !== undefined) {
    const name = executable.includes('/') ? expandPath(system, system.cwd, executable) : executable;
    const path = findProgram(system, name);
    return path === undefined
      ? refuse(`\`${executable}\``, 'set the option `executable` to the path of the program')
      : describe(path);
  }
  // A wrapper such as npx searches in its own way.
  if (wrapper !== undefined && !program.includes('/')) return describe(program);
  if (!basename(program).startsWith(bareName) && !system.machine().mayExecute(file.path))
    return refuse(
      `\`${program}\` for an inventory that is not executable`,
      `chmod +x ${shellWord(file.name)}`,
    );
  const path =
    (program === bareName && system === outer ? ofWheel : undefined) ??
    findProgram(system, program);
  if (path !== undefined) return describe(path);
  const otherwise = 'or set INVENTORY_SCRIPT_EXECUTABLE to the path of the program';
  return program === bareName
    ? refuse(`\`${program}\``, `add its folder to the PATH, ${otherwise}`)
    : refuse(`\`${program}\`, which the shebang names`, `install it, ${otherwise}`);
}

function refuse(what: string, remedy: string): CheckResult {
  return { subject: 'plugin', level: 'error', message: `the plugin cannot run ${what}`, remedy };
}
