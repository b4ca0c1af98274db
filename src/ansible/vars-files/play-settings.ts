/** Where a play looks for `group_vars` and `host_vars`, and how it combines them. */
import { basename, dirname, join, resolve } from 'node:path';
import { readAnsibleConfig, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import { settings } from '../../formats/ansible-config/settings.js';
import {
  readTemplateSettings,
  type TemplateSettings,
} from '../../formats/ansible-config/template-settings.js';
import type { System } from '../../base/platform/system.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { checkSettings } from './check-settings.js';
import {
  readFolderSettings,
  type FolderSettings,
} from '../../inventory/vars-files/folder-settings.js';

export interface PlaySettings extends FolderSettings {
  /** The folders of the sources, in Ansible's order. */
  readonly inventoryFolders: readonly string[];
  readonly playbookFolder: string | undefined;
  /** True if the folders are only read together with the inventory, and so not those of playbooks. */
  readonly readsFilesEarly: boolean;
  /** `playbook_vars_root`. Unless it is `top`, the folders beside roles and task files count. */
  readonly varsRoot: string;
  /** True if `force_valid_group_names` replaces characters in the names of groups. */
  readonly renamesGroups: boolean;
  readonly templates: TemplateSettings;
  /** The version of ansible-core, if it has been started. */
  readonly coreVersion?: string | undefined;
  /** Ansible's `precedence`: the stages in which it reads the variables of groups. */
  readonly precedence: readonly string[];
  /** Set if Ansible refuses its settings, so that these may not be the intended ones. */
  readonly refusal?: Diagnostic | undefined;
}

const defaultPrecedence = [
  'all_inventory',
  'groups_inventory',
  'all_plugins_inventory',
  'all_plugins_play',
  'groups_plugins_inventory',
  'groups_plugins_play',
];

/**
 * `sources` are absolute paths, as after `-i`. If `ansible.cfg` lists a single one among others, the
 * folders of those others count too. `playbookDir` is the value of `--playbook-dir`.
 */
export function readPlaySettings(
  system: System,
  sources: readonly string[],
  playbookDir?: string,
  config: AnsibleConfig = readAnsibleConfig(system),
): PlaySettings {
  const [only, ...others] = sources;
  const configured =
    only === undefined || others.length > 0 ? undefined : findSourcesWith(system, config, only);
  return {
    inventoryFolders: findSourceFolders(system, configured ?? sources),
    playbookFolder:
      playbookDir === undefined
        ? (config.get(settings.PLAYBOOK_DIR)?.value ?? findProjectFolder(system, config))
        : resolve(system.cwd, playbookDir),
    ...readFolderSettings(config),
    readsFilesEarly: readsFilesEarly(config),
    varsRoot: config.get(settings.PLAYBOOK_VARS_ROOT)?.value ?? 'top',
    renamesGroups: renamesGroups(config),
    templates: readTemplateSettings(config),
    precedence: config.get(settings.VARIABLE_PRECEDENCE)?.value ?? defaultPrecedence,
    refusal: checkSettings(system, config),
  };
}

/** The option `stage` of the plugin that reads the folders wins over `run_vars_plugins`. */
function readsFilesEarly(config: AnsibleConfig): boolean {
  const stage = config.get({
    type: 'string',
    env: ['ANSIBLE_VARS_PLUGIN_STAGE'],
    ini: ['vars_host_group_vars.stage'],
  });
  return stage === undefined
    ? config.get(settings.RUN_VARS_PLUGINS)?.value === 'start'
    : stage.value === 'inventory';
}

export function renamesGroups(config: AnsibleConfig): boolean {
  const value = config.get(settings.TRANSFORM_INVALID_GROUP_CHARS)?.value;
  return value === 'always' || value === 'silently';
}

/** The settings for the playbooks in `folder`; unchanged without one. */
export function withPlaybookFolder(
  system: System,
  play: PlaySettings,
  folder: string | undefined,
): PlaySettings {
  return folder === undefined ? play : { ...play, playbookFolder: resolve(system.cwd, folder) };
}

/** The folders that may contain `group_vars` and `host_vars`, lowest precedence first. */
export function listParentFolders({
  inventoryFolders,
  playbookFolder,
}: Pick<PlaySettings, 'inventoryFolders' | 'playbookFolder'>): readonly string[] {
  return playbookFolder === undefined ? inventoryFolders : [...inventoryFolders, playbookFolder];
}

/** The folder of each source. A list of hosts such as `web1,web2` has none. */
export function findSourceFolders(system: System, sources: readonly string[]): readonly string[] {
  return sources.flatMap((source) => {
    const path = resolve(system.cwd, source);
    const kind = system.kindOf(path);
    if (kind === undefined && source.includes(',')) return [];
    return [kind === 'folder' ? path : dirname(path)];
  });
}

/** The sources of Ansible's `inventory` setting, if the file at `path` is one of them. */
function findSourcesWith(
  system: System,
  config: AnsibleConfig,
  path: string,
): readonly string[] | undefined {
  const sources = config.get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  const locate = (file: string): string => join(system.realPath(dirname(file)), basename(file));
  return sources.some((source) => locate(source) === locate(path))
    ? sources.map((source) => (locate(source) === locate(path) ? path : source))
    : undefined;
}

/** The settings of a user or of the machine do not belong to a project. */
function findProjectFolder(system: System, { file }: AnsibleConfig): string | undefined {
  const general = [expandPath(system, system.cwd, '~/.ansible.cfg'), '/etc/ansible/ansible.cfg'];
  return file === undefined || general.includes(file.path) ? undefined : dirname(file.path);
}
