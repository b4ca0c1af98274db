/**
 * Finds the files that Ansible takes for inventories because they are in an inventory folder, although
 * they are tables, or are meant to be read by the inventory.
 */
import { findSourceFiles } from '../../ansible/ask/source-files.js';
import { readIgnoredNames } from '../../ansible/environments/source-folders.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { pathFrom } from '../../base/source/path-from.js';
import { fileWord } from '../../base/text/shell-word.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { textAt } from '../../inventory/model/read.js';
import { serviceFiles, taskFiles } from '../../inventory/model/service-files.js';
import type { LoadedInventory } from '../../inventory/pipeline.js';
import type { CheckResult } from './finding.js';

/** Checks the folders in Ansible's `inventory` setting, and the one that the user has named. */
export function inspectInventoryFolders(
  system: System,
  namedFolder: string | undefined,
  loaded: LoadedInventory | undefined,
): readonly CheckResult[] {
  const configured = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  const folders = new Set([...configured, ...(namedFolder === undefined ? [] : [namedFolder])]);
  const parts = new Set((loaded ? listParts(loaded) : []).map((path) => system.realPath(path)));
  const entry = loaded?.workspace.path;
  return [...folders]
    .filter((folder) => system.kindOf(folder) === 'folder')
    .flatMap((folder) => {
      const files = listReadFiles(system, folder);
      const alternative =
        entry !== undefined && files.includes(entry)
          ? `give Ansible the file ${fileWord(displayName(system, entry))} instead of the folder`
          : 'set `ignore_patterns` below `[inventory]` in ansible.cfg';
      const report = (paths: readonly string[], problem: string): CheckResult[] => {
        const names = paths.map((path) => displayName(system, path));
        const message = `with the inventory folder \`${folder === system.cwd ? '.' : displayName(system, folder)}\`, Ansible reads ${someNames(names)} ${problem}`;
        const remedy = `move ${agreeing(names, 'it', 'them')} out of the folder, or ${alternative}`;
        return names.length === 0 ? [] : [{ subject: 'folder', level: 'warning', message, remedy }];
      };
      const others = files.filter((path) => !isTable(path) && parts.has(system.realPath(path)));
      const asInventories = agreeing(others, 'an inventory of its own', 'inventories of their own');
      return [
        ...report(
          files.filter(isTable),
          'as INI: rows such as `name,ip` become hosts, or it fails',
        ),
        ...report(others, `as ${asInventories}, which fails or adds hosts and groups`),
      ];
    });
}

function isTable(path: string): boolean {
  return /\.[ct]sv$/i.test(path);
}

/** The files that an inventory reads, without its entry file. */
function listParts({ workspace, inventory, hostSources }: LoadedInventory): readonly string[] {
  const ofSources = (hostSources?.sources ?? []).flatMap(({ hostSource: { options } }) =>
    ['file', 'inventory'].flatMap((option) => textAt(options, option) ?? []),
  );
  const ofServices = [...inventory.services.values()].flatMap(({ components }) => [
    ...taskFiles(components).values(),
    ...serviceFiles(components).flatMap(({ config }) => config.template?.file ?? config.copy ?? []),
  ]);
  return [
    ...workspace.documents.slice(1).map(({ source }) => source.path),
    ...[...ofSources, ...ofServices].map(({ span, value }) => pathFrom(span.source, value)),
  ];
}

function listReadFiles(system: System, folder: string): readonly string[] {
  return findSourceFiles(system, [folder], readIgnoredNames(readAnsibleConfig(system))).read;
}
