/**
 * The rules that need the playbooks, for both kinds of inventory.
 * Loads late: only the command `lint` reads playbooks.
 */
import type { FileUse } from '../../../ansible/file-use/file-use.js';
import type { OpenInventory } from '../../../ansible/layers/open-inventory.js';
import { everything } from '../../../inventory/resolve/select.js';
import { readBack } from '../../../ansible/output/read-back.js';
import { listRoles } from '../../../ansible/playbooks/all-files.js';
import { matchPlays } from '../../../ansible/playbooks/match-plays.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { rankGroups } from '../../../ansible/vars-files/precedence.js';
import { once } from '../../../base/data/memo.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { someNames } from '../../../base/text/some-names.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import type { PlayViews } from '../play-views.js';
import { listVariables } from './inventory-variables.js';
import { findOverriddenByPlay } from './overridden-by-play.js';
import { findUnreadVariables } from './unread-variables.js';

/** The project around an inventory. */
export interface LintedProject {
  /** Covers all playbooks, so that nothing is called unused because another was named. */
  readonly use: FileUse;
  /** The playbooks of `--playbook`, or else all. */
  readonly named: Project;
  readonly playbookDir: string | undefined;
}

export function lintPlays(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  { use, named }: LintedProject,
  views: PlayViews,
): readonly Foldable[] {
  if (use.project.plays.length === 0) return reportGaps(use.project);
  const variables = listVariables(resolved.inventory, views.all);
  const groups = inventory.listGroups();
  const rank = rankGroups(groups);
  const context = {
    project: named,
    use,
    views,
    matches: matchPlays(named, readBack(inventory.select(everything).value)),
    listGroups: (host: string) => rank(host).map(({ name }) => name),
    mergesMaps: inventory.readSettings(undefined).mergesMaps,
  };
  const words = once(() => listUsedWords(inventory));
  const names = groups.map(({ name }) => name);
  return [
    ...findOverriddenByPlay(context, variables),
    ...findUnreadVariables(use.project, variables, names, (name) => words().has(name)),
    ...reportGaps(use.project),
  ];
}

/** Expressions such as those of `compose` have no braces, so every word that is not a key counts. */
function listUsedWords({ loaded }: OpenInventory): ReadonlySet<string> {
  return new Set(
    loaded.workspace.documents.flatMap(
      ({ source }) =>
        source.text.replace(/(?<=^|\s)#.*/gm, '').match(/\b\w+\b(?!["']?:|\s*=(?!=))/g) ?? [],
    ),
  );
}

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

/** One hint for each kind of cause. */
function reportGaps(project: Project): readonly Foldable[] {
  listRoles(project);
  return project.files.gaps().flatMap(({ kind, name, span, message }) => {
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
