/** Layers of variables, written as YAML. */
import { openFiles } from '../../../src/ansible/files/files.js';
import type { Layer } from '../../../src/inventory/resolve/layer.js';
import { memorySystem } from '../memory-system.js';

/** Unless `fields` say otherwise, it is a file in `group_vars` whose values replace lower ones. */
export function layerOf(
  text: string,
  fields: Partial<Layer> = {},
  path = '/p/group_vars/a',
): Layer {
  const parsed = openFiles(memorySystem({})).parse({ path, name: path, text: `{${text}}` });
  if (!parsed.ok || parsed.value.kind !== 'map') throw new Error(`not a map: ${text}`);
  const vars = parsed.value;
  return {
    kind: 'group_vars',
    name: undefined,
    order: undefined,
    combines: 'replace',
    vars,
    ...fields,
  };
}
