/** Checks the executable bit that a checkout gets. It can differ from that on disk, as with `core.fileMode = false`. */
import { basename, dirname } from 'node:path';
import { runGit } from '../../base/git/run-git.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { fileWord } from '../../base/text/shell-word.js';
import type { CheckResult } from './finding.js';

/** For an executable file. Undefined unless Git tracks it without that bit. */
export async function inspectGitMode(
  system: System,
  path: string,
): Promise<CheckResult | undefined> {
  const real = system.realPath(path);
  if (workTreeOf(system, dirname(real)) === undefined) return undefined;
  const args = ['--literal-pathspecs', 'ls-files', '--stage', '--', basename(real)];
  const listed = await runGit(system, dirname(real), args);
  if (!listed.ok || !listed.value.stdout.startsWith('100644 ')) return undefined;
  const name = displayName(system, real);
  return {
    subject: 'exec-bit',
    level: 'warning',
    message: `Git records \`${name}\` without its executable bit (mode 100644), so Ansible does not run it in another checkout, such as that of AWX`,
    remedy: `run \`git add --chmod=+x ${fileWord(name)}\`, and commit the change`,
  };
}
