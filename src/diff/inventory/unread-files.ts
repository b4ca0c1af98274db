/**
 * Compares the files in `group_vars` and `host_vars` whose variables cannot be read, such as encrypted ones. Only their
 * text can be compared, so a change names the file and the hosts that load it.
 */
import { memo } from '../../base/data/memo.js';
import { listFiles, type VarsFile } from '../../inventory/resolve/host-files.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { secretValue } from './compared-values.js';
import type { Change, Side } from '../model/model.js';
import { concatBoth, mapBoth, type Both } from '../model/both.js';
import { createChange } from './create-change.js';

interface UsedFile {
  readonly file: VarsFile;
  readonly hosts: string[];
}

export function compareUnreadFiles(sides: Both<Side>): Change[] {
  const byPath = mapBoth(sides, findUnreadFiles);
  // A file that both sides read is the same one, also if the inventory has moved.
  const isShared = (path: string): boolean => byPath.old.has(path) && byPath.new.has(path);
  const byKey = mapBoth(byPath, (files, side) => withRelativePaths(files, sides[side], isShared));
  const newHosts = new Set(sides.new.resolved.hosts.map(({ host }) => host.name));
  return [...new Map(concatBoth(byKey))].flatMap(([key, { file, hosts }]) => {
    const spans = mapBoth(byKey, (files) => files.get(key)?.file.vars);
    if (spans.old?.source.text === spans.new?.source.text) return [];
    const aspects = mapBoth(spans, (span) => span && { value: secretValue, span });
    return {
      ...createChange('file', file.vars.source.name, [], aspects),
      hosts: hosts.filter((host) => newHosts.has(host)),
    };
  });
}

/** Maps the paths of the files to their hosts. */
function findUnreadFiles({ resolved }: Side): ReadonlyMap<string, UsedFile> {
  const used = new Map<string, UsedFile>();
  for (const { host, files } of resolved.hosts)
    for (const file of listFiles(files))
      if (file.unread !== undefined)
        memo(used, file.vars.source.path, () => ({ file, hosts: [] })).hosts.push(host.name);
  return used;
}

/** Identifies the files beside the inventory by their paths from there, so that those of two copies find each other. */
function withRelativePaths(
  files: ReadonlyMap<string, UsedFile>,
  { folder, varsParent = folder }: Side,
  isShared: (path: string) => boolean,
): ReadonlyMap<string, UsedFile> {
  const identify = (path: string): string => {
    const isBeside = isWithin(folder, path) || isWithin(varsParent, path);
    return isBeside && !isShared(path) ? relativePath(varsParent, path) : path;
  };
  return new Map(Array.from(files, ([path, used]) => [identify(path), used]));
}
