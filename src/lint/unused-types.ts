/**
 * Finds types that no export, declared variable or host source uses, directly or through other types. Other
 * inventories can refer to the types too, so nothing is reported if this inventory has exports and
 * may have unknown consumers.
 */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { FileDefinitions } from '../inventory/model/inventory.js';
import type { Resolution } from '../inventory/pipeline.js';
import type { Entry } from '../formats/yaml/node.js';
import { parseVariables } from '../inventory/types/declared-variables.js';
import { parseType } from '../inventory/types/parse.js';
import type { TypeScope } from '../inventory/types/parse-text.js';
import { removable, type Finding } from './finding.js';
import { filesOf, inventoryOf, type Linted } from './linted.js';
import { consumersOf } from './consumers.js';
import { declareSources } from '../inventory/host-sources/declare-sources.js';

export function findUnusedTypes(linted: Linted): Finding[] {
  const types = filesOf(linted).flatMap((file) => file.types);
  const { neighbours, resolution, locationKey } = linted;
  if (
    types.length === 0 ||
    (inventoryOf(linted).exports.length > 0 &&
      (!neighbours.isComplete || neighbours.broken.length > 0))
  )
    return [];
  const externalNames = new Set(consumersOf(linted).flatMap(({ types: names }) => [...names]));
  const used = new Set(
    [resolution, ...neighbours.resolutions]
      .flatMap((inventory) => [
        ...usedTypes(inventory, inventory === resolution ? externalNames : noNames),
      ])
      .map(locationKey),
  );
  return types
    .filter((type) => !used.has(locationKey(type)) && !linted.mayBeUsedElsewhere(type))
    .map((typeEntry) =>
      removable(
        diagnostic('lint/unused-type', typeEntry, `type \`${typeEntry.key}\` is unused`, {
          help: 'remove it',
        }),
        `Remove the type \`${typeEntry.key}\``,
      ),
    );
}

const noNames: ReadonlySet<string> = new Set();

/**
 * Returns the type definitions used by the inventory itself or referred to by other inventories.
 */
function usedTypes({ loaded }: Resolution, externalNames: ReadonlySet<string>): ReadonlySet<Entry> {
  const { files, upstreams } = loaded.workspace;
  const types = new Map<string, Entry>();
  for (const typeEntry of files.flatMap((file) => file.types))
    if (!types.has(typeEntry.key)) types.set(typeEntry.key, typeEntry);
  const declaredTypes = loaded.declarations?.types ?? upstreams?.types;
  const used = new Set<Entry>();
  const scope: TypeScope = {
    find(name) {
      const entry = types.get(name);
      if (entry !== undefined && !used.has(entry)) {
        used.add(entry);
        parseType(entry.value, scope);
      }
      return declaredTypes?.find(name);
    },
    names: () => [],
  };
  for (const name of externalNames) scope.find(name);
  for (const { type } of files.flatMap((file: FileDefinitions) => file.exports))
    if (type !== undefined) parseType(type, scope);
  declareSources(files, scope);
  parseVariables(
    files.flatMap((file) => file.variables),
    scope,
  );
  return used;
}
