/**
 * With `hash_behaviour = merge`, Ansible first merges the files of a folder, and then merges that
 * result into the lower values. This differs from merging file by file only where a map replaces
 * another kind of value. Such a variable is reduced to its result, in the last file that sets it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { listFiles, type ValueSource, type VarsFile } from '../../inventory/resolve/host-files.js';
import { mergeAsAnsible, withValue, yieldsToMap } from '../../inventory/resolve/overlay.js';
import type { Node } from '../../formats/yaml/node.js';

export function settleFolders(sources: readonly ValueSource[]): readonly ValueSource[] {
  const folders = groupedBy(listFiles({ sources }), nameStage);
  const settled = new Map<ValueSource, VarsFile>([...folders.values()].flatMap(settleFiles));
  return sources.map((source) => settled.get(source) ?? source);
}

/** The files of `all` are merged apart from those of other groups. */
function nameStage({ kind, owner, vars }: VarsFile): string {
  const { path } = vars.source;
  return [kind, owner === 'all', path.slice(0, path.lastIndexOf(`/${kind}/`))].join();
}

/** Pairs each file with its replacement; empty if merging file by file gives the same result. */
function settleFiles(files: readonly VarsFile[]): (readonly [VarsFile, VarsFile])[] {
  const results = new Map<string, { readonly value: Node; readonly file: VarsFile }>();
  for (const file of files)
    for (const { key, value } of file.vars.entries) {
      const lower = results.get(key)?.value;
      results.set(key, { value: mergeAsAnsible(lower, value), file });
    }
  const reduced = new Set(
    files
      .flatMap(({ vars }) => vars.entries)
      .filter(({ key, value }) => yieldsToMap(value, results.get(key)?.value))
      .map(({ key }) => key),
  );
  if (reduced.size === 0) return [];
  return files.map((file) => {
    const entries = file.vars.entries.flatMap((entry) => {
      if (!reduced.has(entry.key)) return entry;
      const result = results.get(entry.key);
      return result?.file === file ? withValue(entry, result.value) : [];
    });
    return [file, { ...file, vars: { ...file.vars, entries } }];
  });
}
