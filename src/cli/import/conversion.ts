/**
 * Decides which files of an environment a plain import converts, and what the new file is called.
 * Loads late: only `import` needs it.
 */
import { dirname, join, parse, resolve } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import { readIgnoredNames, listSourceFiles } from '../../ansible/environments/source-folders.js';
import { resolveSources, findFormat } from '../../ansible/environments/source-format.js';
import { findSourceFolders } from '../../ansible/vars-files/play-settings.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { isStatic } from './choose-sources.js';
import type { ImportOptions } from './request.js';

/** Returns the options with the sources to read and their conversion. `ordinary` are the environments of the project. */
export function planConversion(
  system: System,
  options: ImportOptions,
  ordinary: readonly Environment[],
): ImportOptions {
  const ignored = readIgnoredNames(readAnsibleConfig(system));
  const named = resolveSources(system, options.sources);
  const all = listSourceFiles(system, named, ignored).filter(
    (path) => named.includes(path) || !path.endsWith('/inventory.yaml') || !isVacant(system, path),
  );
  const files = all.filter((path) => isStatic(system, path));
  const isWhole = (result?: string): boolean =>
    all.every((path) => path === result || files.includes(path));
  const [first = 'hosts'] = files;
  const isInSource = (source: string): boolean => isWithin(source, first);
  const [folder = system.cwd] = findSourceFolders(system, [named.find(isInSource) ?? first]);
  const usual = join(folder, 'inventory.yaml');
  const ofStem = join(folder, `${parse(first).name}.typed.yaml`);
  const siblings = listSourceFiles(
    system,
    ordinary.flatMap(({ sources }) => sources),
    ignored,
  ).filter(
    (path) =>
      dirname(path) === folder && !all.includes(path) && findFormat(system, [path]) !== 'typed',
  );
  const isAlone = siblings.length === 0 && isWhole(usual);
  const isFree =
    isAlone && isVacant(system, usual) && !system.kindOf(join(folder, 'inventory.yml'));
  const chosen = options.output === undefined ? undefined : resolve(system.cwd, options.output);
  const existing = (
    chosen ? [chosen] : [ofStem, ...(isAlone || options.check ? [usual] : [])]
  ).find((path) => system.kindOf(path) === 'file' && findFormat(system, [path]) === 'typed');
  const target = chosen ?? (isFree || (options.check && !existing) ? usual : ofStem);
  const others = all.filter((path) => path !== existing && !files.includes(path));
  const keepsSources =
    isWhole(existing) || files.length === 0 || (chosen !== undefined && !options.switch);
  return {
    ...options,
    sources: keepsSources ? options.sources : files.map((path) => displayName(system, path)),
    output: options.output ?? displayName(system, target),
    conversion: { files, others, named, target, existing, sharesFolder: siblings.length > 0 },
  };
}

/** Whether a file is missing or empty. */
export function isVacant(system: System, path: string): boolean {
  const read = system.readFile(path);
  return 'bytes' in read ? read.bytes.length === 0 : system.kindOf(path) === undefined;
}
