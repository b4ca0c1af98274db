/** Finds a typed inventory that starts with `#!… inventory-script`, so that Ansible would run it, but is not executable. */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { shellWord } from '../base/text/shell-word.js';
import { plain, type Finding } from './finding.js';
import type { LintedFiles } from './inputs.js';
import { type Linted, mainSourceOf } from './linted.js';

export function findNotExecutable(linted: Linted, { project }: LintedFiles): Finding[] {
  const source = mainSourceOf(linted);
  const shebang = source && /^#!.*inventory-script.*/.exec(source.text)?.[0];
  if (source === undefined || shebang === undefined) return [];
  const mode = project.files.system.modeOf(source.path);
  if (mode === undefined || (mode & 0o111) !== 0 || linted.usesPlugin()) return [];
  return [
    plain(
      diagnostic(
        'lint/not-executable',
        { source, start: 0, end: shebang.length },
        'the inventory has a shebang but is not executable, so Ansible cannot read it',
        { help: `run \`chmod +x ${shellWord(source.name)}\`, or enable the inventory plugin` },
      ),
    ),
  ];
}
