/**
 * The part of `explain PATH --all` that searches the whole project.
 * Loads late: only this form of `explain` needs it.
 */
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { openExplainedProject, type PlaybookOptions } from '../../analysis/traces/named-plays.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import {
  projectData,
  projectText,
  summarizeDefinitions,
} from '../../query/explain/explain-project-text.js';
import { explainProject } from '../../query/explain/explain-project.js';
import { describeNoPlaybooks } from '../../query/explain/no-playbooks.js';
import type { ProjectJson } from '../../query/explain/explain-json.js';

interface ProjectAddition {
  /** Whether the project sets the path in a place that no host gets it from. */
  readonly isSet: boolean;
  /** Such as `= 80`, or `is set in 3 places`. */
  readonly answer: string;
  readonly text: (hasHosts: boolean, isVerbose: boolean, rivals: ReadonlySet<string>) => string;
  /** The names of the unread files that the text counts. */
  readonly unread: ReadonlySet<string>;
  readonly data: ProjectJson;
}

export async function explainInProject(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  keys: readonly string[],
  options: PlaybookOptions,
): Promise<ProjectAddition> {
  const project = openExplainedProject(inventory, options);
  let explanation;
  do explanation = explainProject(project, inventory.sourceFiles, resolved, keys);
  while (await project.files.decrypt(options.openKeyring));
  const result = explanation;
  const note = describeNoPlaybooks(project, inventory);
  return {
    isSet: result.isSet,
    answer: summarizeDefinitions(result),
    text: (...form) => projectText(result, ...form) + note.text,
    unread: new Set(result.gaps.map(({ name }) => name)),
    data: { ...projectData(result), ...note.data },
  };
}
