/**
 * Finds the entries under `types` in a typed inventory that no export, declared variable or host source uses, directly
 * or through other types. An inventory that reads the exports of this one, a *consumer*, can refer to the types too. So
 * nothing is reported if this inventory has exports and may have unknown consumers.
 */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Resolution } from '../inventory/pipeline.js';
import type { Entry } from '../formats/yaml/node.js';
import { parseVariables } from '../inventory/types/declared-variables.js';
import { parseType } from '../inventory/types/parse.js';
import type { TypeScope } from '../inventory/types/parse-text.js';
import { removable, type Finding } from './finding.js';
import { filesOf, inventoryOf, type Linted, inAnyInventory } from './linted.js';
import { findConsumerUsage, mayHaveUnknownConsumers } from './consumers.js';
import { declareSources } from '../inventory/host-sources/declare-sources.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { addIfNew } from '../base/data/arrays.js';

export function findUnusedTypes(linted: Linted): Finding[] {
  const types = filesOf(linted).flatMap((file) => file.types);
  if (types.length === 0) return [];
  if (inventoryOf(linted).exports.length > 0 && mayHaveUnknownConsumers(linted)) return [];
  const externalNames = findConsumerUsage(linted).types;
  // A type is also used if another inventory that reads the same files uses it.
  const isUsed = inAnyInventory(linted, (inventory) => [
    ...usedTypes(inventory, inventory === linted.resolution ? externalNames : []),
  ]);
  return types
    .filter((type) => !isUsed(type) && !linted.mayBeUsedElsewhere(type))
    .map((typeEntry) =>
      removable(
        diagnostic('lint/unused-type', typeEntry, `type \`${typeEntry.key}\` is unused`, {
          help: 'remove it',
        }),
        `Remove the type \`${typeEntry.key}\``,
      ),
    );
}

/**
 * Returns the type definitions used by the inventory itself or referred to by other inventories.
 */
function usedTypes({ loaded }: Resolution, externalNames: Iterable<string>): ReadonlySet<Entry> {
  const { files, upstreams } = loaded.workspace;
  const types = groupedBy(
    files.flatMap((file) => file.types),
    ({ key }) => key,
  );
  const declaredTypes = loaded.declarations?.types ?? upstreams?.types;
  const used = new Set<Entry>();
  // Everything that has a type is parsed again, with a scope that records the names which are looked up.
  const scope: TypeScope = {
    find(name) {
      const entry = types.get(name)?.[0];
      if (entry !== undefined && addIfNew(used, entry)) parseType(entry.value, scope);
      return declaredTypes?.find(name);
    },
    names: () => [],
  };
  for (const name of externalNames) scope.find(name);
  for (const { type } of files.flatMap((file) => file.exports))
    if (type !== undefined) parseType(type, scope);
  declareSources(files, scope);
  parseVariables(
    files.flatMap((file) => file.variables),
    scope,
  );
  return used;
}
