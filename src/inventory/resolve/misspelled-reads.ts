/**
 * Tells a slip in an expression from a variable that hosts merely lack. It looks at what is written, and not at the hosts,
 * so that neither a selection nor the records of a source change its answer.
 * Loads late: only an expression that fails needs it.
 */
import { isSureSlip } from '../../base/text/twins.js';
import { builtInVariables } from '../expr/built-in-variables.js';
import type { FileDefinitions, Inventory } from '../model/inventory.js';
import { safeName } from '../model/safe-name.js';
import { variableLayers } from '../model/variable-layers.js';

/** The variables that transports set, and that expressions commonly read. */
const transportVariables = ['ansible_host', 'ansible_port', 'ansible_user', 'ansible_connection'];

/** Returns the name that was probably meant, if nothing sets or declares `name`. */
export function findMeantVariable(
  name: string,
  files: readonly FileDefinitions[],
  { ansible }: Inventory,
): string | undefined {
  const entries = [
    ...variableLayers(files).flatMap((layer) => layer.entries),
    ...files.flatMap((file) => file.variables),
  ];
  const written = new Set([
    ...entries.map(({ key }) => safeName(key)),
    ...ansible.compose.map((composed) => composed.name),
    ...transportVariables,
    ...builtInVariables.keys(),
  ]);
  if (written.has(name)) return undefined;
  return [...written].find((other) => isSureSlip(name, other));
}
