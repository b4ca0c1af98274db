/** What becomes of the variables files of the sources once Ansible uses the new inventory. */
import { dirname, resolve } from 'node:path';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import { allVarsFiles } from '../../ansible/ask/source-files.js';
import { openVarsUse } from '../../analysis/vars-use/vars-use.js';
import { relateGroups } from '../../analysis/vars-use/other-uses.js';
import { openFiles } from '../../ansible/files/files.js';
import { listFillers } from '../../analysis/playbooks/run-time.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import { once } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { Proof } from './proof.js';
import type { ImportedFile } from './read-sources.js';

/**
 * - `kept`: it stays in place, and its values were not imported.
 * - `overridden`: the inventory overrides it on every listed host.
 * - `localhost`: the same, and only the implicit `localhost` still gets its values.
 * - `overriding`: it wins over the copy in the inventory, because it is in `host_vars`, or a task may put hosts into its group.
 * - `unloaded`: Ansible does not look for variables in its folder any more.
 */
export type FileStatus = 'kept' | 'overridden' | 'localhost' | 'overriding' | 'unloaded';

export interface OldFile {
  readonly file: string;
  readonly status: FileStatus;
}

/** Without `output`, the inventory is expected in the working directory. */
export function locateResult(system: System, output = 'inventory.yaml'): string {
  return resolve(system.cwd, output);
}

/** The real paths of the variables files in the `group_vars` and `host_vars` of some folders. */
export function listFilesBeside(
  { system, session }: Proof,
  parents: readonly string[],
): ReadonlySet<string> {
  const folders = openVarsFolders(system, parents, session.settings.varsExtensions);
  return new Set(allVarsFiles(folders).map((path) => system.realPath(path)));
}

/** `target` is the absolute path of the new inventory. */
export function listOldFiles(proof: Proof, target: string): readonly OldFile[] {
  const { system, sources } = proof;
  const { hosts, groups } = sources.inventory;
  const loaded = listFilesBeside(proof, [dirname(target), sources.playbookFolder]);
  const use = once(() => openVarsUse(openFiles(system), sources.files));
  const isForLocalhost = (path: string): boolean =>
    !hosts.some((host) => controllerNames.has(host)) &&
    use().findReader(path) === undefined &&
    use().findInOthers(path.slice(0, path.lastIndexOf('/group_vars/')) + '/group_vars', 'all') ===
      undefined &&
    !relateGroups([...groups.values()], use()).mayGrow('all');
  const mayBeJoined = (group: string): boolean =>
    group !== 'all' &&
    listFillers(use().project, group, (name) => groups.get(name)?.children).length > 0;
  const statusOf = ({ path, content: owner }: ImportedFile): FileStatus => {
    if (!loaded.has(system.realPath(path))) return 'unloaded';
    if (owner.kind === 'host' || mayBeJoined(owner.name)) return 'overriding';
    return owner.name === 'all' && isForLocalhost(path) ? 'localhost' : 'overridden';
  };
  const statuses = new Map<string, FileStatus>([
    ...sources.varsFiles.map((file) => [file.path, statusOf(file)] as const),
    ...sources.kept.map((path) => [path, 'kept'] as const),
  ]);
  return [...statuses].map(([path, status]) => ({ file: displayName(system, path), status }));
}

/**
 * Reports the encrypted files that cannot stay in place, because Ansible would not load them beside `target`.
 * The folder of a source counts as that of the playbooks only if `playbookDir` says so.
 */
export function refuseUnloaded(
  proof: Proof,
  target: string,
  playbookDir: string | undefined,
): readonly Diagnostic[] {
  const { system, sources } = proof;
  const besideResult = listFilesBeside(proof, [dirname(target)]);
  const besidePlays = listFilesBeside(proof, [sources.playbookFolder]);
  const besideSources = listFilesBeside(proof, sources.sourceFolders);
  const isLoaded = (path: string): boolean =>
    besideResult.has(path) ||
    (besidePlays.has(path) && (playbookDir !== undefined || !besideSources.has(path)));
  const refuse = (path: string, help: string): Diagnostic => {
    const span = fileStart(system, path);
    const message = `\`${span.source.name}\` cannot be kept, because Ansible would not load it beside \`${displayName(system, target)}\``;
    return diagnostic('import/encrypted-file', span, message, { help });
  };
  const suggestOutput = (path: string): string => {
    const folder = sources.varsParents.find((parent) => isWithin(parent, path)) ?? system.cwd;
    return `write the inventory beside its variables folder, for example to \`${displayName(system, resolve(folder, 'inventory.yaml'))}\``;
  };
  return [
    ...sources.encrypted.map(({ span }) =>
      refuse(
        span.source.path,
        'move the secrets of this source to an encrypted file in `group_vars` or `host_vars`, or omit `--keep-encrypted`',
      ),
    ),
    ...sources.kept
      .filter((path) => !isLoaded(system.realPath(path)))
      .map((path) => refuse(path, suggestOutput(path))),
  ];
}
