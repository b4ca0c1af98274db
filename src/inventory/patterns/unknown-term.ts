/** Reports a name in the `match` of a tag that is neither a tag nor a host. */
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { asWord, nearestName, writeName } from '../../formats/yaml/advice.js';
import type { Inventory } from '../model/inventory.js';
import { constructedGroup, serviceGroup } from '../model/safe-name.js';
import { indexTagsByGroup } from '../model/tag-groups.js';
import { adviseOnLostHost } from './named-hosts.js';
import type { Term } from './terms.js';

interface NameContext {
  readonly inventory: Inventory;
  /** The names of all tags and hosts. */
  readonly names: ReadonlyMap<string, unknown>;
  readonly hasSources: boolean;
}

/**
 * Reports the unknown name. With host sources, it may be a host that is gone. After `!` or `&` it is an error even
 * then, because `!canray` would tag the canaries.
 */
export function reportUnknownTerm(field: string, term: Term, context: NameContext): Diagnostic {
  const { value: name, sign, span } = term;
  const { inventory, names, hasSources } = context;
  const message = `unknown tag or host \`${name}\` in ${field}`;
  const tagOfGroup = indexTagsByGroup(inventory).get(name)?.name;
  if (tagOfGroup !== undefined)
    return diagnostic('check/listed-host', span, message, {
      help: writeName(name, tagOfGroup, { style: asWord, suffix: ', the name of the tag' }),
    });
  const group = describeOtherGroup(name, inventory);
  if (group !== undefined)
    return diagnostic('check/match', span, `\`${name}\` ${group}, which \`match\` cannot see`, {
      help: 'a pattern is evaluated before variables and services, so name tags and hosts instead',
    });
  if (hasSources && sign === '')
    return diagnostic('source/host-gone', span, message, {
      help: adviseOnLostHost(name, names, 'it from the pattern'),
    });
  return diagnostic('check/listed-host', span, message, {
    help:
      nearestName(name, names, asWord) ??
      'correct the name, or define it below the top-level `tags` or `hosts`',
  });
}

/** Says which group the name stands for, if that group belongs to no tag. */
function describeOtherGroup(name: string, inventory: Inventory): string | undefined {
  const { keyedGroups, leadingSeparator } = inventory.ansible;
  const hasKeyedPrefix = keyedGroups.some(({ prefix, separator }) => {
    const lead = prefix === '' && !leadingSeparator ? '' : prefix + separator;
    return lead !== '' && name.startsWith(constructedGroup(lead));
  });
  return (
    describeFixedGroups(inventory).get(name) ??
    (hasKeyedPrefix ? 'looks like a group of `keyed_groups`' : undefined)
  );
}

const describeFixedGroups = /* @__PURE__ */ oncePerObject(({ services, ansible }: Inventory) => {
  const descriptions = new Map([['ungrouped', 'is a group that Ansible creates']]);
  for (const name of services.keys()) {
    descriptions.set(name, 'is a service');
    for (const state of ['present', 'absent'] as const)
      descriptions.set(serviceGroup(name, state), 'is the group of a service');
  }
  const conditional = ansible.groups.map(({ name }) => name);
  const parents = ansible.keyedGroups.flatMap(({ parentGroup }) => parentGroup?.value ?? []);
  for (const name of [...conditional, ...parents])
    for (const spelling of [name, constructedGroup(name)])
      descriptions.set(spelling, 'is the group of an expression');
  return descriptions;
});
