/** Compares the text of the `group_vars` and `host_vars` files whose variables cannot be read. */
import { memo } from '../../base/data/memo.js';
import { listFiles, type VarsFile } from '../../inventory/resolve/host-files.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { secretValue } from './compared-values.js';
import { actionOf, type Aspect, type Change, type Side } from '../model/model.js';

interface UsedFile {
  readonly file: VarsFile;
  readonly hosts: string[];
}

export function compareUnreadFiles(old: Side, current: Side): Change[] {
  const [oldFiles, newFiles] = [findUnreadFiles(old), findUnreadFiles(current)];
  // A file that both sides read is the same one, also if the inventory has moved.
  const isShared = (path: string): boolean => oldFiles.has(path) && newFiles.has(path);
  const before = withRelativePaths(oldFiles, old, isShared);
  const after = withRelativePaths(newFiles, current, isShared);
  const remaining = new Set(current.resolved.hosts.map(({ host }) => host.name));
  return [...new Map([...before, ...after])].flatMap(([key, { file, hosts }]): Change[] => {
    const [oldFile, newFile] = [before.get(key)?.file, after.get(key)?.file];
    if (oldFile?.vars.source.text === newFile?.vars.source.text) return [];
    const describe = (side: VarsFile | undefined): Aspect | undefined =>
      side && { value: secretValue, span: side.vars };
    return [
      {
        subject: 'file',
        action: actionOf(oldFile, newFile),
        name: file.vars.source.name,
        keys: [],
        old: describe(oldFile),
        new: describe(newFile),
        hosts: hosts.filter((host) => remaining.has(host)),
        cause: undefined,
      },
    ];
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
