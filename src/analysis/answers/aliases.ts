/**
 * Finds the readers of a variable through the variables that are made from it. A task that reads `url` also reads `port`,
 * if the host has `url: "http://app:{{ port }}"`. `url` is then called an *alias* of `port`.
 */
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { readsIn } from '../playbooks/file-reads.js';
import { mayReadByName, readsByName } from '../playbooks/reads.js';

/**
 * The readers of a variable, or if it has none, those of its first alias that has any. `through` is that alias.
 * `listLayers` gives the maps of variables in which aliases are searched.
 */
export function findThroughAliases<Reader>(
  name: string,
  listLayers: () => readonly Layer[],
  listReaders: (name: string) => readonly Reader[],
): { readonly readers: readonly Reader[]; readonly through: string | undefined } {
  const direct = listReaders(name);
  if (direct.length > 0) return { readers: direct, through: undefined };
  for (const alias of listAliases(listLayers(), name)) {
    const readers = listReaders(alias);
    if (readers.length > 0) return { readers, through: alias };
  }
  return { readers: [], through: undefined };
}

const maxAliases = 20;

/** The variables whose templates read `name`, directly or through each other. Secrets are not searched. */
function listAliases(layers: readonly Layer[], name: string): readonly string[] {
  const names = new Set([name]);
  // The loop also visits the names that it adds. `mayReadByName` is a quick test of a file's text.
  for (const readName of names)
    for (const { vars } of layers)
      if (names.size <= maxAliases && mayReadByName(readName)(vars.source.text))
        for (const { key, value } of vars.entries)
          if (!holdsSensitive(value) && readsByName(readsIn(value), readName).length > 0)
            names.add(key);
  // The first name is the variable itself.
  return [...names].slice(1, maxAliases);
}
