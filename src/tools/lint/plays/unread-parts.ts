/** Reports the playbooks, roles and variables files of plays that could not be read, with one hint for each kind of cause. */
import type { Project } from '../../../ansible/playbooks/model.js';
import { distinctGaps, type Gap } from '../../../ansible/playbooks/project-files.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { someNames } from '../../../base/text/some-names.js';
import { listUnreadTasks } from '../conditions/written-conditions.js';
import type { LintedFiles } from '../inputs.js';
import { listPossibleVars } from '../../../ansible/analysis/plays/written-scopes.js';

const reportedGaps: Readonly<
  Partial<Record<Gap['kind'], readonly [plural: string, help: string]>>
> = {
  'missing-role': [
    'are roles that are not installed',
    'install the roles, so that their variables are checked too',
  ],
  'missing-playbook': ['are playbooks that were not found', 'install or restore the playbooks'],
  invalid: ['cannot be read', 'fix the files, so that they are checked too'],
  limit: ['were not read to the end', 'name the playbooks with `--playbook`'],
};

export function findUnreadPlayFiles({ use }: LintedFiles): readonly Foldable[] {
  return listGaps(use.project).flatMap(({ kind, name, span, message }) => {
    const [plural, help] = reportedGaps[kind] ?? [];
    // This program's own roles read no variable that users name.
    if (plural === undefined || name.startsWith('inventory_script.core.')) return [];
    const describe = (names: readonly string[]): string => `${someNames(names)} ${plural}`;
    return {
      diagnostic: diagnostic('lint/not-checked', span, message, { help }),
      fold: { key: kind, name, describe, isBrief: true },
    };
  });
}

function listGaps(project: Project): readonly Gap[] {
  const { below, above } = listPossibleVars(project);
  return distinctGaps([
    ...project.gaps,
    ...project.plays.flatMap((play) => contentsOf(project, play).gaps),
    ...[...below, ...above].flatMap(({ gap }) => gap ?? []),
    ...listUnreadTasks(project),
  ]);
}
