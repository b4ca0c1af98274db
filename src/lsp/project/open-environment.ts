/** Reads an environment for the editor. No state is read, no source runs, and nothing is decrypted. */
import { dirname } from 'node:path';
import type { Analysis } from '../../analysis/analysis.js';
import { findPlaybookFolder } from '../../ansible/environments/configured-sources.js';
import type { Files } from '../../ansible/files/files.js';
import { openTyped, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { openProject } from '../../analysis/playbooks/project.js';
import { openProjectOf } from '../../analysis/traces/open-plays.js';
import { once } from '../../base/data/memo.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { validatePath, type Resolution } from '../../inventory/pipeline.js';
import type { NamedEnvironment } from './list-environments.js';
import type { Snapshot } from './workspace.js';

export interface OpenEnvironment {
  readonly environment: NamedEnvironment;
  readonly inventory: OpenInventory;
  readonly resolved: ResolvedInventory;
  readonly playbookDir: string | undefined;
  /** From reading it, with the sources that were not read. */
  readonly diagnostics: readonly Diagnostic[];
  readonly project: () => Project;
}

export function validateTyped(files: Files, path: string): Resolution {
  return files.keep(validateTyped, path, () =>
    validatePath(files.system, path, everything, { store: files.store() }),
  );
}

function loadTyped(files: Files, path: string): Outcome<OpenInventory> {
  const { loaded, resolved, diagnostics } = validateTyped(files, path);
  return { value: openTyped(files, loaded, { whole: resolved }), diagnostics };
}

export function openEnvironment(
  analysis: Analysis,
  environment: NamedEnvironment,
): Promise<OpenEnvironment> {
  return analysis.files.keep(openEnvironment, environment.name, async () => {
    const playbookDir = findPlaybookFolder(analysis.files, environment);
    const options = { playbookDir, vault: [], runsSources: false };
    const { value: inventory, diagnostics: read } = await analysis.open(
      environment,
      options,
      loadTyped,
    );
    const { value: resolved, diagnostics: later } = inventory.select(everything);
    const diagnostics = [...new Set([...inventory.unreadSources, ...read, ...later])];
    const project = once(() => openProjectOf(inventory));
    return { environment, inventory, resolved, playbookDir, diagnostics, project };
  });
}

/** A project as one environment sees it, or without one if it has none. */
export interface ProjectView {
  readonly project: Project;
  readonly opened: OpenEnvironment | undefined;
  /** True if the workspace has further environments, even if they are not shown. */
  readonly hasOthers?: boolean;
}

/** The views of the project that has a file, or without a path those of all projects. */
export async function openViews(
  { analysis, chosen, all, settings }: Snapshot,
  path?: string,
): Promise<readonly ProjectView[]> {
  const isAround = ({ config }: NamedEnvironment): boolean =>
    path === undefined || config === undefined || isWithin(dirname(config), path);
  const candidates = [chosen.filter(isAround), all.filter(isAround), chosen].find(
    ({ length }) => length > 0,
  );
  const views: ProjectView[] = [];
  for (const environment of candidates ?? []) {
    const opened = await openEnvironment(analysis, environment);
    if (path === undefined || opened.project().files.admits(path))
      views.push({ project: opened.project(), opened, hasOthers: all.length > 1 });
  }
  if (views.length > 0) return views;
  return settings.folders
    .filter((folder) => path === undefined || isWithin(folder, path))
    .map((folder) => ({ project: openFolder(analysis.files, folder), opened: undefined }));
}

/** Outside Git, the usual rules give every folder of the workspace the root of the first. */
function openFolder(files: Files, folder: string): Project {
  const request = { inventories: [folder] };
  const project = openProject(files, request);
  return project.files.admits(folder)
    ? project
    : openProject(files, { ...request, root: files.system.realPath(folder) });
}

export function lacksAnsible({ diagnostics }: Pick<OpenEnvironment, 'diagnostics'>): boolean {
  return diagnostics.some(({ code }) => code === 'import/no-ansible');
}
