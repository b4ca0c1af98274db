/**
 * The inputs that a lint rule can ask for in its record, such as `rule(['files', 'hosts'], …)`. A run need not have all
 * of them: a project without an inventory has no `hosts`. The input `typed`, for a typed inventory, is in `linted.ts`.
 */
import type { UnreadSource } from '../analysis/names/unseen-setters.js';
import type { VarsUse } from '../analysis/vars-use/vars-use.js';
import type { OpenInventory } from '../ansible/layers/open-inventory.js';
import type { Project } from '../analysis/playbooks/model.js';
import type { VarsFolder } from '../inventory/vars-files/vars-folder.js';
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Source } from '../base/source/source.js';
import type { Layer } from '../inventory/resolve/layer.js';
import type { ResolvedInventory } from '../inventory/resolve/resolved-host.js';
import type { PlayViews } from './play-views.js';
import type { Overrides } from './precedence/overrides.js';
import type { LintedFile } from './written/scanned-file.js';

export interface ProjectInputs {
  readonly code: LintedCode;
  readonly files: LintedFiles;
  readonly hosts?: LintedHosts | undefined;
  /** The playbooks of `--playbook`, or else all. Undefined if the project has no play. */
  readonly playbooks?: Project | undefined;
}

/** The playbooks and roles, without any inventory. A rule that needs nothing else runs once for all environments. */
export interface LintedCode extends Pick<LintedFiles, 'project' | 'shownFolder'> {
  /** The version of the ansible-core that has read the inventory, or else of the one on the PATH. */
  readonly coreVersion: string | undefined;
}

/** The files in Ansible's own formats: INI and YAML inventories, `group_vars` and `host_vars`. */
export interface LintedFiles {
  /** The project with all its playbooks, even under `--playbook`. */
  readonly project: Project;
  /** The search in that project for what uses a variables file. */
  readonly use: VarsUse;
  /** The `group_vars` and `host_vars` folders beside the inventory and the playbooks. */
  readonly folders: readonly VarsFolder[];
  /** The value of `--playbook-dir`. */
  readonly playbookDir?: string | undefined;
  /** If set, only the findings in this folder are shown, so a costly rule need not look elsewhere. */
  readonly shownFolder?: string | undefined;
  /** The texts of the inventory, also of the sources that were not run. They may name variables. */
  readonly sources: readonly Source[];
  /** The INI and YAML inventories and the variables files as they are written, with repeated keys and comments. */
  readonly scanned: readonly LintedFile[];
  /** Playbooks, files of tasks, and the variables files of plays and roles. Only their ignore comments matter. */
  readonly scanTasks: () => readonly LintedFile[];
  /** The maps of variables that the known hosts get. If an inventory is missing or unread, all variables files count. */
  readonly listLayers: () => readonly Layer[];
  /** Warnings about the files and settings that were not read. */
  readonly listUnread: () => readonly Diagnostic[];
}

/** The hosts and groups of an inventory of either kind. */
export interface LintedHosts {
  readonly inventory: OpenInventory;
  readonly resolved: ResolvedInventory;
  /** The layers of each host, which depend on the folder of the playbook. */
  readonly views: PlayViews;
  /** Which value overrides which, and the values that no host ends up with. */
  readonly listOverrides: () => Overrides;
  /** Names what was not read and may add hosts, groups and values, such as "`aws_ec2.yml`". */
  readonly unread: string | undefined;
  /** The sources that were not read, each with what it can change. */
  readonly gaps: readonly UnreadSource[];
  /** Names the unread sources that may define this group or host. */
  readonly findUnread: (kind: VarsFolder['kind'], name: string) => string | undefined;
}
