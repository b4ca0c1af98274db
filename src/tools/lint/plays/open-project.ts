/**
 * Opens the project around an inventory for the command `lint`. The editor does not read playbooks.
 * Loads late: only the command needs it.
 */
import { dirname } from 'node:path';
import { openFileUse } from '../../../ansible/file-use/file-use.js';
import { openTyped, type OpenInventory } from '../../../ansible/layers/open-inventory.js';
import { openProject } from '../../../ansible/playbooks/project.js';
import type { System } from '../../../base/platform/system.js';
import type { ProjectRules } from '../linted.js';
import { scanFile } from '../ordinary/scanned-file.js';
import { createSilencer } from '../ordinary/silence.js';
import { openPlayViews } from '../play-views.js';
import { readConfiguredLevels } from '../settings.js';
import { lintPlays, type LintedProject } from './lint-plays.js';
import { findTargets } from './targeted-groups.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { listServices } from '../../../ansible/playbooks/service-plays.js';
import { memo } from '../../../base/data/memo.js';
import { workTreeOf } from '../../../base/git/work-tree.js';
import { findNearestConfig } from '../../discover/configured-sources.js';
import type { PlaybookOptions } from '../../../ansible/playbooks/named-plays.js';
import { openPlaybookFolder } from '../../../ansible/playbooks/locations.js';
import { readAnsibleConfig } from '../../../formats/ansible-config/read-config.js';

export type PlaybookChoice = Pick<PlaybookOptions, 'playbooks' | 'playbookDir'>;

export function openLintedProject(
  system: System,
  inventories: readonly string[],
  { playbooks, playbookDir }: PlaybookChoice,
): LintedProject {
  const use = openFileUse(system, inventories, { playbooks });
  const named =
    playbooks.length === 0 ? use.project : openProject(system, { inventories, playbooks });
  return { use, named, playbookDir };
}

/** What the project adds to the rules of these typed inventories. */
export function openProjectRules(
  system: System,
  inventories: readonly string[],
  options: PlaybookChoice,
): ProjectRules {
  const project = openLintedProject(system, inventories, options);
  return {
    levels: readConfiguredLevels(system),
    isPartial: options.playbooks.length > 0,
    findTarget: findTargets(project.use),
    lintPlays({ loaded, resolved }) {
      const inventory = openTyped(system, loaded, { whole: resolved });
      const whole = withServices(system, project, inventory);
      const views = openPlayViews(inventory, resolved, whole.use.project.plays, whole.playbookDir);
      const findings = lintPlays(inventory, resolved, whole, views);
      const own = new Set(loaded.workspace.documents.map(({ source }) => source.path));
      const others = new Set(findings.map(({ diagnostic }) => diagnostic.span.source));
      const files = [...others].flatMap((source) =>
        own.has(source.path) ? [] : (scanFile(source, 'vars') ?? []),
      );
      return createSilencer(system, files).filter(findings, ({ diagnostic }) => diagnostic);
    },
  };
}

/** Several inventories share a project, but each has its own services, whose roles and task files count like plays. */
function withServices(
  system: System,
  linted: LintedProject,
  inventory: OpenInventory,
): LintedProject {
  const { use, named } = linted;
  const services = listServices(inventory).map((play) => ({
    ...play,
    folder: openPlaybookFolder(
      system,
      system.realPath(play.folder),
      use.project.root,
      readAnsibleConfig(system),
    ),
  }));
  if (services.length === 0) return linted;
  const extend = (project: Project): Project => ({
    ...project,
    plays: [...project.plays, ...services],
  });
  const project = extend(use.project);
  return {
    ...linted,
    use: { ...use, project },
    named: named === use.project ? project : extend(named),
  };
}

/** Returns a function that finds the project of one of `inventories`. Each project is read once. */
export function openProjectsOf(
  system: System,
  inventories: readonly string[],
  options: PlaybookChoice,
): (inventory: string) => ProjectRules {
  const identify = (path: string): string =>
    `${workTreeOf(system, dirname(path)) ?? ''}\n${findNearestConfig(system, path) ?? ''}`;
  const members = groupedBy(inventories, identify);
  const projects = new Map<string, ProjectRules>();
  return (path) =>
    memo(projects, identify(path), (key) =>
      openProjectRules(system, members.get(key) ?? [path], options),
    );
}
