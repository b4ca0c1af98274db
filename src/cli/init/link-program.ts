/**
 * `init --link`: creates a link to the program next to an inventory, so that passing the link to
 * Ansible's `-i` reads that inventory from any working directory. It replaces only a link that leads
 * nowhere. A link with a path of this machine is added to `.gitignore`.
 */
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { writeFiles } from '../../base/platform/write-files.js';
import type { System } from '../../base/platform/system.js';
import { decodeText } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { shellWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';
import { inspectLinkInGit, isPortable, linkName } from '../../tools/doctor/program-link.js';
import { failureMessage } from '../terminal/report-failure.js';
import type { Report } from './report.js';

const ignoreLine = `/${linkName}`;

/** Creates a link to the program at `scriptPath` in `folder`, which must be absolute. */
export async function linkProgram(
  system: System,
  folder: string,
  scriptPath: string,
): Promise<Report> {
  const linked = createLink(system, folder, scriptPath);
  const target = system.machine().linkTarget(join(folder, linkName)) ?? '';
  if (linked.exitCode !== 0 || !isAbsolute(target)) return linked;
  const ignored = await ignoreLink(system, join(folder, '.gitignore'));
  const findings = ignored.exitCode === 0 ? await inspectLinkInGit(system, folder) : [];
  const warnings = findings.map(
    ({ message, remedy = '' }) =>
      `inventory-script: warning: ${escapeControls(`${message}; ${remedy}`)}\n`,
  );
  return {
    ...linked,
    exitCode: ignored.exitCode,
    stdout: linked.stdout + ignored.stdout,
    stderr: ignored.stderr + warnings.join(''),
  };
}

/** Adds the link to the `.gitignore` at `path`, which need not exist. */
async function ignoreLink(system: System, path: string): Promise<Report> {
  const name = escapeControls(displayName(system, path));
  const refuse = (cause: string): Report =>
    failureMessage(
      `\`${name}\` cannot be changed: ${cause}; add the line \`${ignoreLine}\` to it, because the link works only on this machine`,
    );
  const read = system.readFile(path);
  if ('failure' in read && read.failure !== 'missing') return refuse(read.detail);
  const decoded = decodeText('bytes' in read ? read.bytes : new Uint8Array());
  if (!decoded.ok) return refuse(`it is ${decoded.error.reason}`);
  const old = decoded.value.text;
  if (old.split(/\r?\n/).includes(ignoreLine)) return { exitCode: 0, stdout: '', stderr: '' };
  const text = `${old}${/[^\n]$/.test(old) ? '\n' : ''}# This link has a path of one machine. \`inventory-script init --link\` creates it.\n${ignoreLine}\n`;
  const edit = 'bytes' in read && { replaces: true, before: read.bytes };
  const failure = await writeFiles(system, [{ path, text, ...edit }]);
  if (failure !== undefined) return refuse(failure.detail);
  return { exitCode: 0, stdout: `added ${ignoreLine} to ${name}\n`, stderr: '' };
}

function createLink(system: System, folder: string, scriptPath: string): Report {
  const link = join(folder, linkName);
  const program = resolve(system.cwd, scriptPath);
  const name = escapeControls(displayName(system, link));
  const target = targetOf(system.realPath(folder), program);
  const deadTarget =
    system.kindOf(link) === undefined ? system.machine().linkTarget(link) : undefined;
  if (deadTarget !== undefined && isPortable(deadTarget) && isAbsolute(target))
    return failureMessage(
      `\`${name}\` links to \`${escapeControls(deadTarget)}\`, which does not exist; run \`npm install\``,
    );
  if (deadTarget !== undefined) system.machine().remove(link);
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
  if (target !== undefined) return `links to \`${escapeControls(target)}\`, not to this program`;
  return system.kindOf(path) === 'folder' ? 'is a folder' : 'is not a link to this program';
}
