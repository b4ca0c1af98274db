/** The questions that many rules ask the analysis, in terms of the inputs that a rule gets. */
import { findReads, type NameRead } from '../../analysis/names/reads.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { openPlays, type Plays } from '../../analysis/traces/open-plays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { PlayLayer } from '../../analysis/traces/values.js';
import { listPossibleVars } from '../../analysis/traces/written-scopes.js';
import { listDistinctScopes } from '../../analysis/playbooks/scope-files.js';
import { handlersOfScope } from '../../analysis/playbooks/handlers.js';
import { listDefinitions } from '../../analysis/names/setters.js';

export function isSetAnywhere(files: LintedFiles, name: string): boolean {
  return listDefinitions(files, name).length > 0;
}

/** The places in the project and its inventory that read a variable. */
export function readsOf({ project, sources }: LintedFiles, name: string): readonly NameRead[] {
  return findReads(project, name, sources);
}

/** The plays of a project, joined with the hosts of the inventory. */
export function playsOf(project: Project, { inventory, resolved }: LintedHosts): Plays {
  return openPlays(project, inventory, resolved);
}

/** The plays that stand in playbooks. The others are made up, for a service or for a role that no playbook uses. */
export function listWrittenPlays({ plays }: Project): readonly Play[] {
  return plays.filter(({ service }) => service === undefined);
}

/** The folders of the playbooks that have plays. */
export const listPlaybookFolders = oncePerObject(
  ({ plays }: Project): ReadonlySet<string> => new Set(plays.map(({ folder }) => folder.path)),
);

/** The maps of variables that plays and roles bring, such as `vars_files` and the defaults of a role. */
export function listVarsOfPlays(project: Project): readonly PlayLayer[] {
  const { below, above } = listPossibleVars(project);
  return [...below, ...above];
}

/** The names and topics by which the handlers of any play or role can be notified. */
export const listAllHandlers = oncePerObject(
  (project: Project): ReadonlySet<string> =>
    new Set(
      listDistinctScopes(project).flatMap((scope) => [...handlersOfScope(project, scope).names]),
    ),
);
