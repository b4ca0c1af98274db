/**
 * Runs `import --shared`: chooses the environments, checks the place of the shared file, and says what moved and what stays.
 * Loads late: only this flag needs it.
 */
import { basename, dirname, parse, resolve } from 'node:path';
import { searchBelow } from '../../ansible/environments/find-project.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { System } from '../../base/platform/system.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import { counted } from '../../base/text/counted.js';
import { joinWithAnd, agreeing } from '../../base/text/some-names.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import { loadInventory } from '../../inventory/pipeline.js';
import { describeHolder } from '../../tools/import/variable/definitions.js';
import { openScenes } from '../../tools/import/shared/repeated.js';
import { Misuse } from '../arguments/misuse.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { shareDefinitions, type Shared } from '../../tools/import/shared/share.js';
import { readSource } from '../../inventory/load/read-source.js';
import { writeMoved, type MoveOptions } from './run-move.js';

/** `named` are the values of `-i`. Without any, it takes all typed environments of the project. */
export async function runShare(
  system: System,
  name: string,
  named: readonly string[],
  options: MoveOptions,
): Promise<CommandResult> {
  const path = resolve(system.cwd, name);
  const typed = listTyped(system, system.cwd).filter((one) => one !== path);
  const choose = (word: string): readonly string[] => {
    const source = resolve(system.cwd, word);
    return system.kindOf(source) === 'folder' ? listTyped(system, source) : [source];
  };
  const paths = named.length > 0 ? [...new Set(named.flatMap(choose))] : typed;
  if (paths.length < 2)
    throw new Misuse(
      `--shared needs two typed environments, and found ${paths.length}; \`inventory-script import -r --switch\` converts ordinary ones`,
    );
  checkPlace(system, path, [...paths, ...typed]);
  const includes = (one: string): boolean =>
    loadInventory(system, one).value.workspace.documents.some(
      ({ source }) => system.realPath(source.path) === system.realPath(path),
    );
  const read = system.kindOf(path) ? readSource(system, path) : undefined;
  if (read && read.value === undefined) return failure(system, read.diagnostics, options.colour);
  const file = read?.value ?? { path, name: displayName(system, path), text: '' };
  const all = await openScenes(
    system,
    [...paths, ...typed.filter((one) => !paths.includes(one) && includes(one))],
    options,
  );
  if (!all.ok) return failure(system, all.error, options.colour);
  const shared = await shareDefinitions(system, {
    file,
    scenes: all.value.slice(0, paths.length),
    outsiders: all.value.slice(paths.length),
  });
  if (!shared.ok) return failure(system, shared.error, options.colour);
  return await writeMoved(
    system,
    shared.value,
    summarize(shared.value, paths, file, isVerbose(system)),
    options,
  );
}

function listTyped(system: System, folder: string): readonly string[] {
  return [...new Set(searchBelow(system, folder).environments.flatMap(({ typed }) => typed))];
}

/** Ansible reads every file in a folder that it is given, and in `group_vars`. */
function checkPlace(system: System, path: string, inventories: readonly string[]): void {
  const name = displayName(system, path);
  if (!/\.ya?ml$/.test(path))
    throw new Misuse(`--shared expects a name that ends in .yaml, got ${JSON.stringify(name)}`);
  const configured = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  const folders = groupedBy(new Set(inventories), dirname);
  const ownFolders = [...folders].flatMap(([folder, { length }]) =>
    length === 1 && folder !== system.cwd ? folder : [],
  );
  const isSource = [...configured, ...inventories, ...ownFolders].some((source) =>
    isWithin(source, path),
  );
  if (isSource || /(?:^|\/)(?:group|host)_vars\//.test(name))
    throw new Misuse(
      `Ansible would read \`${name}\` by itself; put the shared file outside the folders of the environments and of \`group_vars\``,
    );
}

function summarize(
  { moved, held, differing }: Shared,
  paths: readonly string[],
  file: Source,
  isUnfolded: boolean,
): readonly string[] {
  const names = joinWithAnd(
    paths.map((path) =>
      isInventoryName(basename(path))
        ? basename(dirname(path))
        : parse(path).name.replace(/\.typed$/, ''),
    ),
  );
  const byCure = [...groupedBy(held, ([, { help }]) => help)].filter(
    ([help]) => !help.startsWith('leave'),
  );
  return [
    `${
      moved.length === 0
        ? `no definition of ${names} moves to`
        : `${counted(moved.length, 'definition')} of ${names} ${agreeing(
            moved.map(({ name }) => name),
            'is now a default',
            'are now defaults',
          )} in`
    } ${file.name}; ${differing} ${differing === 1 ? 'differs, and stays' : 'differ, and stay'}.`,
    ...(moved.length > 0
      ? [
          'verified: every host keeps its values',
          'the old lists of hosts lack these values, so go back with `eject` from now on',
        ]
      : []),
    ...(held.size === 0
      ? []
      : [
          `${counted(held.size, 'equal definition')} cannot move${isUnfolded ? ':' : '; -v says why.'}`,
        ]),
    ...(isUnfolded
      ? [...held].map(
          ([one, { reason, help }]) =>
            `  \`${one.name}\` of ${describeHolder(one.holder)}, because ${reason}; ${help}`,
        )
      : byCure.map(([help, all]) => `  ${all.length} because ${all[0][1].reason}; ${help}`)),
  ];
}
