/** Checks the link of `init --link`: it must lead somewhere, and a path of this machine must stay out of Git. */
import { isAbsolute, join } from 'node:path';
import { runGit } from '../../base/git/run-git.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { fileWord } from '../../base/text/shell-word.js';
import type { CheckResult } from './finding.js';

export const linkName = 'inventory-script';

/** Whether a link with this target works in every clone, once the packages of the project are installed. */
export function isPortable(target: string): boolean {
  return /^(?:\.\.?\/)*node_modules\//.test(target);
}

/** Returns no finding if `folder` has no such link, or if all is well. */
export async function inspectProgramLink(
  system: System,
  folder: string,
): Promise<readonly CheckResult[]> {
  const link = join(folder, linkName);
  const target = system.machine().linkTarget(link);
  if (target === undefined) return [];
  const name = displayName(system, link);
  if (system.kindOf(link) === undefined)
    return [
      {
        subject: 'symlink',
        level: 'error',
        message: `the link \`${name}\` leads to \`${target}\`, which does not exist, so Ansible gets no hosts from it`,
        remedy: `run ${isPortable(target) ? '`npm install`' : relink(system, folder)}`,
      },
    ];
  return isAbsolute(target) ? await inspectLinkInGit(system, folder) : [];
}

/** For a link with a path of this machine. Returns a finding if Git tracks it, or would add it. */
export async function inspectLinkInGit(
  system: System,
  folder: string,
): Promise<readonly CheckResult[]> {
  if (workTreeOf(system, folder) === undefined) return [];
  const name = displayName(system, join(folder, linkName));
  const args = ['ls-files', '-t', '--cached', '--others', '--exclude-standard', '--', linkName];
  const listed = await runGit(system, folder, args);
  if (!listed.ok || listed.value.stdout === '') return [];
  const isTracked = !listed.value.stdout.startsWith('?');
  return [
    {
      subject: 'symlink',
      level: 'warning',
      message: `Git ${isTracked ? 'tracks' : 'does not ignore'} the link \`${name}\`, which has a path of this machine`,
      remedy: `run ${isTracked ? `\`git rm --cached ${fileWord(name)}\`, and then ` : ''}${relink(system, folder)}`,
    },
  ];
}

function relink(system: System, folder: string): string {
  const operand = folder === system.cwd ? '' : ` ${fileWord(displayName(system, folder))}`;
  return `\`inventory-script init --link${operand}\``;
}
