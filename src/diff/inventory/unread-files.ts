/** Compares the text of the `group_vars` and `host_vars` files whose variables cannot be read. */
import { memo } from '../../base/data/memo.js';
import { listFiles, type VarsFile } from '../../inventory/resolve/host-files.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { secretValue } from './compared-values.js';
import { actionOf, type Aspect, type Change, type Side } from '../model.js';

interface UsedFile {
  readonly file: VarsFile;
  readonly hosts: string[];
}

export function compareUnreadFiles(old: Side, current: Side): Change[] {
  const [before, after] = [findUnreadFiles(old), findUnreadFiles(current)];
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

/** Files beside the inventory are identified by their path from its folder. */
function findUnreadFiles({ resolved, folder }: Side): ReadonlyMap<string, UsedFile> {
  const used = new Map<string, UsedFile>();
  for (const { host, files } of resolved.hosts)
    for (const file of listFiles(files)) {
      if (file.unread === undefined) continue;
      const { path } = file.vars.source;
      const key = isWithin(folder, path) ? relativePath(folder, path) : path;
      memo(used, key, () => ({ file, hosts: [] })).hosts.push(host.name);
    }
  return used;
}
