/** The variables of a typed inventory that Ansible receives under another name, such as `api-token` as `api_token`. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { Layer } from '../../inventory/resolve/layer.js';

interface Spellings {
  readonly nameInAnsible: (name: string) => string;
  readonly nameInInventory: (name: string) => string;
  /**
   * Spells the variables of a layer as the inventory does. `api-token` in a file does not override the
   * inventory's `api-token`, and no template can name it, so it is dropped.
   */
  readonly respell: (layer: Layer) => Layer;
}

/** Found once for each inventory, because it takes all hosts, and `lint` asks for each variable in each play. */
export const findSpellings = /* @__PURE__ */ oncePerObject(collectSpellings);

function collectSpellings({
  vars,
  defaults,
  ungrouped,
  tags,
  hosts,
  ansible,
}: Inventory): Spellings {
  const inAnsible = new Map<string, string>();
  const owners = [...tags.values(), ...new Set(hosts.map(({ definition }) => definition))];
  const ofTags = [ungrouped, ...tags.values()].map((tag) => tag?.defaults);
  for (const layer of [...vars, ...defaults, ...ofTags, ...owners.map((owner) => owner.vars)])
    for (const { key } of layer?.entries ?? []) {
      const name = variableName(key, ansible);
      if (name !== key) inAnsible.set(key, name);
    }
  const inInventory = new Map([...inAnsible].map(([key, name]) => [name, key]));
  const respell = oncePerObject((layer: Layer): Layer => {
    const entries = layer.vars.entries
      .filter(({ key }) => !inAnsible.has(key))
      .map((entry) => ({ ...entry, key: inInventory.get(entry.key) ?? entry.key }));
    return { ...layer, vars: { ...layer.vars, entries } };
  });
  return {
    nameInAnsible: (name) => inAnsible.get(name) ?? name,
    nameInInventory: (name) => inInventory.get(name) ?? name,
    respell: (layer) => (inAnsible.size === 0 ? layer : respell(layer)),
  };
}
