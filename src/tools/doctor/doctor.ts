/**
 * Finds problems with how Ansible uses an inventory, and returns them with their fixes in the order
 * of `subjects`. Reads files, but does not change anything.
 */
import { dirname, resolve } from 'node:path';
import { cacheFolder, planCache } from '../../ansible/cache/cache.js';
import type { Disk } from '../../ansible/cache/disk.js';
import { validatePath, type Resolution } from '../../inventory/pipeline.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import { everything } from '../../inventory/resolve/select.js';
import { displayName } from '../../base/source/display-name.js';
import type { System } from '../../base/platform/system.js';
import { commandFor } from '../../base/text/own-command.js';
import { inspectAnsible } from './ansible-settings.js';
import { ok, subjects, type CheckResult } from './finding.js';
import { inspectInventoryFolders } from './inventory-folder.js';
import { inspectOwnState } from './own-state.js';
import { inspectProgramLink } from './program-link.js';
import { inspectFile } from './source-file.js';
import { inspectSources } from './shared-hosts.js';
import { inspectUpstreams } from './upstream-states.js';
import { inspectVarsFiles } from './vars-files.js';
import { counted } from '../../base/text/counted.js';
import { readPlaySettings } from '../../ansible/vars-files/play-settings.js';
import { inspectHostSources } from './host-sources.js';
import { inspectConnections } from './connections.js';
import { readPluginConfig } from '../../ansible/environments/plugin-use.js';
import { refusePluginConfig } from './plugin.js';
import { openTyped } from '../../ansible/layers/open-inventory.js';
import { viewDecrypted } from './encrypted-files.js';
import { inspectSlowPlays } from './slow-plays.js';
import { inspectSocketPaths } from './socket-paths.js';
import { openFiles, type Decrypter, type Files } from '../../ansible/files/files.js';
import { inspectInventorySetting } from './inventory-setting.js';
import { inspectRenamedGroups } from './renamed-groups.js';

interface DoctorRequest {
  /**
   * The absolute path of the inventory, or a sentence that explains why there is none and what to
   * do.
   */
  readonly inventory:
    | { readonly path: string }
    | { readonly missing: string; readonly remedy: string | undefined };
  /** The inventory path as the user specified it. A folder gets additional checks. */
  readonly named: string | undefined;
  /** The values of `--playbook-dir` and `--with-inventory`. */
  readonly playbookFolder?: string | undefined;
  readonly otherInventories?: readonly string[];
  /** Gives the passwords of encrypted variables files. */
  readonly openKeyring?: (() => Decrypter) | undefined;
  /** The version of the running Node.js. */
  readonly node: string;
  readonly disk: Disk;
}

export async function examine(
  system: System,
  request: DoctorRequest,
): Promise<readonly CheckResult[]> {
  const { inventory } = request;
  const findings = [
    ...('path' in inventory
      ? await examineInventory(openFiles(system), inventory.path, request)
      : [
          {
            subject: 'inventory',
            level: 'error',
            message: inventory.missing,
            ...(inventory.remedy === undefined ? {} : { remedy: inventory.remedy }),
          } as const,
          ...inspectInventoryFolders(system, findNamedFolder(system, request.named), undefined),
        ]),
    // A link in the working directory serves the inventory that `ansible.cfg` names, wherever that is.
    ...('path' in inventory && dirname(inventory.path) === system.cwd
      ? []
      : await inspectProgramLink(system, system.cwd)),
    ...examineMachine(system, request),
  ];
  return bySubject(findings);
}

/** The findings that are the same for all inventories: Ansible's settings, Node and the cache, which only typed inventories use. */
export function examineMachine(
  system: System,
  { named, node, disk }: Pick<DoctorRequest, 'named' | 'node' | 'disk'>,
  hasTyped = true,
): readonly CheckResult[] {
  return [
    ...inspectAnsible(system, commandFor(hasTyped ? named : undefined), hasTyped),
    ok('node', `Node ${node}`),
    ...(hasTyped ? inspectCache(system, disk) : []),
  ];
}

/** Findings in the order of `subjects`. */
export function bySubject(findings: readonly CheckResult[]): readonly CheckResult[] {
  return subjects.flatMap((subject) => findings.filter((finding) => finding.subject === subject));
}

/** The findings about the inventory at an absolute path and the files around it. */
export async function examineInventory(
  files: Files,
  path: string,
  {
    named,
    playbookFolder,
    otherInventories = [],
    openKeyring,
  }: Omit<DoctorRequest, 'inventory' | 'node' | 'disk'>,
): Promise<readonly CheckResult[]> {
  const store = files.store();
  const { system } = store;
  const pluginConfig = readPluginConfig(system, path);
  if (pluginConfig !== undefined) {
    const refusal = refusePluginConfig(system, pluginConfig);
    if (refusal !== undefined) return [refusal];
    const request = { named: undefined, playbookFolder, otherInventories, openKeyring };
    return examineInventory(files, pluginConfig.inventory, request);
  }
  const settings = readPlaySettings(system, [path], playbookFolder);
  const source = store.open(path).value?.source;
  const namedFolder = findNamedFolder(system, named);
  const resolution = validatePath(system, path, everything, { store });
  const { loaded, resolved, valid } = resolution;
  const inventory = openTyped(files, loaded, { whole: resolved, settings });
  const view = valid ? await viewDecrypted(inventory, resolved, openKeyring) : undefined;
  return [
    inspectValidity(displayName(system, path), resolution, named ?? displayName(system, path)),
    ...(source === undefined
      ? []
      : await inspectFile(system, {
          path,
          name: displayName(system, path),
          text: source.text,
          namedFolder,
          playbookFolder: settings.playbookFolder,
        })),
    ...(await inspectProgramLink(system, dirname(path))),
    ...inspectInventoryFolders(system, namedFolder, loaded),
    ...(resolution.valid ? inspectSources(system, resolution, otherInventories) : []),
    ...inspectVarsFiles(system, settings, view && listAllFiles(view.hosts)),
    ...(view ? inspectConnections(files, resolution.resolved, view) : []),
    ...(view ? inspectSocketPaths(files, view) : []),
    ...(resolution.valid ? inspectSlowPlays(system, resolution.resolved) : []),
    ...inspectInventorySetting(inventory, path),
    ...inspectRenamedGroups(loaded.inventory, settings),
    ...inspectHostSources(resolution),
    ...(await inspectUpstreams(store, path)),
    ...(await inspectOwnState(system, resolution.loaded)),
  ];
}

function findNamedFolder(system: System, named: string | undefined): string | undefined {
  const path = named === undefined ? undefined : resolve(system.cwd, named);
  return path !== undefined && system.kindOf(path) === 'folder' ? path : undefined;
}

function inspectValidity(name: string, { diagnostics }: Resolution, file: string): CheckResult {
  const errors = diagnostics.filter((diagnostic) => diagnostic.severity === 'error').length;
  const warnings = diagnostics.length - errors;
  const counts = [
    ...(errors === 0 ? [] : [counted(errors, 'error')]),
    ...(warnings === 0 ? [] : [counted(warnings, 'warning')]),
  ].join(' and ');
  if (diagnostics.length === 0) return ok('inventory', `\`${name}\` is valid`);
  return {
    subject: 'inventory',
    level: errors > 0 ? 'error' : 'warning',
    message: `\`${name}\` has ${counts}`,
    remedy: `run \`${commandFor(file)('validate')}\``,
  };
}

function inspectCache(system: System, disk: Disk): readonly CheckResult[] {
  const folder = cacheFolder(system);
  if (folder === undefined || planCache(system, undefined) === undefined) return [];
  const state = disk.folderStatus(folder);
  if (state.ok)
    return [
      ok(
        'cache',
        `the cache folder \`${folder}\` ${state.value === 'missing' ? 'will be created when the cache is used' : 'is private'}`,
      ),
    ];
  return [
    {
      subject: 'cache',
      level: 'warning',
      message: `the cache folder \`${folder}\` is not used: ${state.error}`,
      remedy: 'fix this, or set INVENTORY_SCRIPT_CACHE_DIR to another folder',
    },
  ];
}
