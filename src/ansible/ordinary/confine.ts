/**
 * Keeps Ansible from running anything that a repository holds. Ansible then sees neither the
 * project's `ansible.cfg` nor any `ANSIBLE_*` variable: only the settings listed here are passed on.
 */
import { basename, delimiter, isAbsolute, join, resolve, dirname } from 'node:path';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { readSections } from '../../inventory/load/recognize.js';
import { fileStart } from '../ask/log-diagnostics.js';
import { searchPathOf } from '../../base/platform/find-program.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { nowhere } from '../../base/source/source.js';
import { listParentFolders, type PlaySettings } from '../vars-files/play-settings.js';
import { sopsPluginName } from '../../inventory/vars-files/sops-plugin.js';
import { displayName } from '../../base/source/display-name.js';
import { pluginName } from '../../base/text/collection-names.js';
import { hasShebang } from '../../base/text/shebang.js';
import { fileWord } from '../../base/text/shell-word.js';
import { shortPluginName } from '../../base/text/ansible-names.js';

/** The settings that change values and name no code, besides those of `PlaySettings`. */
const harmlessSettings = {
  ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS: 'defaults.force_valid_group_names',
  ANSIBLE_DUPLICATE_YAML_DICT_KEY: 'defaults.duplicate_dict_key',
  ANSIBLE_INVENTORY_IGNORE: 'defaults.inventory_ignore_extensions inventory.ignore_extensions',
  ANSIBLE_INVENTORY_IGNORE_REGEX: 'defaults.inventory_ignore_patterns inventory.ignore_patterns',
  ANSIBLE_INVENTORY_PLUGIN_EXTS: 'inventory_plugin_yaml.yaml_valid_extensions',
  ANSIBLE_RUN_VARS_PLUGINS: 'defaults.run_vars_plugins',
  ANSIBLE_VARS_PLUGIN_STAGE: 'vars_host_group_vars.stage',
  ANSIBLE_VAULT_IDENTITY: 'defaults.vault_identity',
  ANSIBLE_VAULT_ID_MATCH: 'defaults.vault_id_match',
};

/** Ansible's own plugins that only parse text. */
const defaultParsers = ['host_list', 'yaml', 'ini', 'toml'];
const parsers = new Set([...defaultParsers, 'advanced_host_list']);
/** These only run for a script, a typed inventory or a plugin's configuration file, none of which Ansible is given. */
const runners = new Set(['script', 'auto', 'constructed', 'generator', pluginName]);
const filesPlugin = 'host_group_vars';

export const trustHelp = 'if you trust this project, pass `--run-sources`';

/** The settings that decide the values, as environment variables. */
export function describeSettings(config: AnsibleConfig, play: PlaySettings): System['env'] {
  const harmless = Object.entries(harmlessSettings).flatMap(([name, keys]) => {
    const setting = config.get({ type: 'string', env: [name], ini: keys.split(' ') });
    return setting === undefined ? [] : [[name, setting.value] as const];
  });
  return {
    ...Object.fromEntries(harmless),
    ANSIBLE_HASH_BEHAVIOUR: play.mergesMaps ? 'merge' : 'replace',
    ANSIBLE_PRECEDENCE: play.precedence.join(),
    ANSIBLE_YAML_FILENAME_EXT: play.extensions.join(),
  };
}

/** `folder` is that of the session. */
export function confineEnvironment(
  { env, cwd, project }: System,
  config: AnsibleConfig,
  folder: string,
): System['env'] {
  const home = join(folder, 'home');
  const enabled = listInventoryPlugins(config).filter((name) => parsers.has(name));
  const withoutProject = (paths = ''): string | undefined => {
    const kept = paths
      .split(delimiter)
      .filter((path) => isAbsolute(path) && ![cwd, project].includes(resolve(path)));
    return kept.length === 0 ? undefined : kept.join(delimiter);
  };
  return {
    ...Object.fromEntries(Object.entries(env).filter(([name]) => !/^_?ANSIBLE_/.test(name))),
    // An empty or relative item of a search path would find programs and modules in the project.
    PYTHONPATH: withoutProject(env.PYTHONPATH),
    LD_LIBRARY_PATH: withoutProject(env.LD_LIBRARY_PATH),
    // Without a PATH, the system would search its default folders. `home` has no programs.
    PATH: withoutProject(searchPathOf(env)) ?? home,
    PYTHONSAFEPATH: '1',
    PWD: undefined,
    ANSIBLE_CONFIG: join(folder, 'empty.cfg'),
    ANSIBLE_HOME: home,
    ANSIBLE_INVENTORY_PLUGINS: home,
    ANSIBLE_VARS_PLUGINS: home,
    ANSIBLE_COLLECTIONS_PATH: home,
    ANSIBLE_INVENTORY_ENABLED: enabled.length === 0 ? 'host_list' : enabled.join(),
    ANSIBLE_VARS_ENABLED: listVarsPlugins(config).includes(filesPlugin) ? filesPlugin : '',
  };
}

function listInventoryPlugins(config: AnsibleConfig): readonly string[] {
  return config.get(settings.INVENTORY_ENABLED)?.value.map(shortPluginName) ?? defaultParsers;
}

function listVarsPlugins(config: AnsibleConfig): readonly string[] {
  const enabled = config.get({
    type: 'list',
    env: ['ANSIBLE_VARS_ENABLED'],
    ini: ['defaults.vars_plugins_enabled'],
  });
  return enabled?.value.map(shortPluginName).filter((name) => name !== '') ?? [filesPlugin];
}

/** An error for each inventory file that is a program, or the configuration of a plugin. */
export function refuseRunning(system: System, paths: readonly string[]): readonly Diagnostic[] {
  return paths.flatMap((path) => {
    const read = readBytes(system, path);
    const text = read.ok ? decodeLeniently(read.value) : '';
    const span = fileStart(system, path);
    const refuse = (reason: string, help = trustHelp): Diagnostic =>
      diagnostic('import/needs-running', span, `\`${span.source.name}\` ${reason}`, { help });
    // Ansible cannot run a file that is not executable, and goes on to parse it.
    const isData = /\.(?:ini|ya?ml|json|toml)$/.test(path) && !system.machine().mayExecute(path);
    if ((hasShebang(text) && !isData) || text.startsWith('\x7fELF'))
      return refuse('is an inventory script, and scripts are not run by default');
    const plugin = /\bplugin["']?\s*:/.test(text) ? readSections(text).get('plugin') : undefined;
    const name = /^[ \t]*["']?([\w.-]+)/.exec(plugin ?? '')?.[1];
    if (name === undefined) return [];
    if (name !== pluginName)
      return refuse(`needs the plugin \`${name}\`, and plugins are not run by default`);
    const named = /^[ \t]*["']?([^\s"']+)/.exec(readSections(text).get('inventory') ?? '')?.[1];
    const inventory = displayName(system, resolve(dirname(path), named ?? '.'));
    return refuse(
      "is the plugin's configuration file, not an inventory",
      `pass that inventory instead: \`-i ${fileWord(inventory)}\``,
    );
  });
}

/** A warning for each plugin that Ansible would load, although no source asks for it. */
export function nameIdlePlugins(
  system: System,
  config: AnsibleConfig,
  play: PlaySettings,
): Readonly<Record<'vars' | 'inventory', readonly Diagnostic[]>> {
  const listFiles = (kind: 'vars' | 'inventory'): readonly string[] => {
    const configured = config.get({
      type: 'pathspec',
      env: [`ANSIBLE_${kind.toUpperCase()}_PLUGINS`],
      ini: [`defaults.${kind}_plugins`],
    })?.value ?? [expandPath(system, system.cwd, `~/.ansible/plugins/${kind}`)];
    const beside = listParentFolders(play).map((folder) => join(folder, `${kind}_plugins`));
    return [...new Set([...configured, ...beside])].flatMap((folder) =>
      (system.listFolder(folder) ?? [])
        .filter((name) => /^[^_.].*\.py$/.test(name))
        .map((name) => fileStart(system, join(folder, name)).source.name),
    );
  };
  const warn = (kind: string, names: readonly string[]): readonly Diagnostic[] =>
    names.map((name) => {
      const message = `the ${kind} plugin \`${name}\` was not run, and may change values`;
      return {
        ...diagnostic('import/needs-running', nowhere, message, { help: trustHelp }),
        severity: 'warning',
      };
    });
  const varsFiles = listFiles('vars');
  const varsNames = new Set([filesPlugin, ...varsFiles.map((file) => basename(file, '.py'))]);
  // We read the files of this plugin ourselves.
  if (play.sops?.runsEarly === false) varsNames.add(sopsPluginName);
  const enabled = listInventoryPlugins(config);
  // A plugin after the parsers gets only the sources that none of them can read.
  const lastParser = enabled.findLastIndex((name) => parsers.has(name));
  const early = lastParser < 0 ? enabled : enabled.slice(0, lastParser);
  const replacesParser = (file: string): boolean => parsers.has(basename(file, '.py'));
  return {
    vars: warn('vars', [
      ...varsFiles,
      ...listVarsPlugins(config).filter((name) => !varsNames.has(name)),
    ]),
    inventory: warn('inventory', [
      ...listFiles('inventory').filter(replacesParser),
      ...early.filter((name) => name !== '' && !parsers.has(name) && !runners.has(name)),
    ]),
  };
}
