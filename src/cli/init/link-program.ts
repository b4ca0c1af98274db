/**
 * `init --link`: creates a link to the program next to an inventory, so that passing the link to
 * Ansible's `-i` reads that inventory from any working directory. Never replaces anything.
 */
import { dirname, join, relative, resolve, sep } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { shellWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';
import { failureMessage } from '../terminal/report-failure.js';
import type { Report } from './report.js';

const linkName = 'inventory-script';

/** Creates a link to the program at `scriptPath` in `folder`, which must be absolute. */
export function linkProgram(system: System, folder: string, scriptPath: string): Report {
  const link = join(folder, linkName);
  const program = resolve(system.cwd, scriptPath);
  const name = escapeControls(displayName(system, link));
  const target = targetOf(system.realPath(folder), program);
  const failure = system.machine().createLink(target, link);
  if (failure === undefined) {
    const source = shellWord(displayName(system, link));
    return {
      exitCode: 0,
      stdout: `linked ${name} to ${escapeControls(target)}\n`,
      stderr: '',
      next: [`ansible-playbook -i ${source} site.yml`],
    };
  }
  if (failure.failure !== 'exists')
    return failureMessage(`the link \`${name}\` cannot be created: ${failure.detail}`);
  if (system.kindOf(link) === 'file' && system.realPath(link) === system.realPath(program))
    return { exitCode: 0, stdout: `${name} already links to the program\n`, stderr: '' };
  return failureMessage(
    `\`${name}\` already exists and ${describeObstacle(system, link)}; move or remove it, then run \`init --link\` again`,
  );
}

/**
 * Returns a relative target if the program is installed in the project that contains `folder`, so
 * that the link can be committed.
 */
function targetOf(folder: string, program: string): string {
  const end = program.indexOf(`${sep}node_modules${sep}`);
  const project = end === -1 ? undefined : program.slice(0, end);
  return project !== undefined && `${folder}${sep}`.startsWith(`${project}${sep}`)
    ? relative(folder, program)
    : program;
}

function describeObstacle(system: System, path: string): string {
  const target = system.machine().linkTarget(path);
  if (target !== undefined) {
    const isDangling = system.kindOf(resolve(dirname(path), target)) === undefined;
    return `links to \`${escapeControls(target)}\`, ${isDangling ? 'which does not exist' : 'not to this program'}`;
  }
  return system.kindOf(path) === 'folder' ? 'is a folder' : 'is not a link to this program';
}
