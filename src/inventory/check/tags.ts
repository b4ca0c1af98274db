/**
 * Checks tags. Included tags must exist, have a lower order and not form a cycle. Listed services
 * must exist.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Inventory, Name, Tag } from '../model/inventory.js';
import { unknownNameHelp } from '../../formats/yaml/advice.js';
import { findCycles, groupsOfCycles } from './cycles.js';
import { repeated, unknownTags } from './hosts.js';

const noGroups: ReadonlyMap<string, number> = new Map();

/** Checks the definitions of tags. `complete` is false if a missing file may define more. */
export function checkTags(inventory: Inventory, complete: boolean): Diagnostic[] {
  const tags = [...inventory.tags.values()];
  const includesOf = (name: string): readonly Name[] => inventory.tags.get(name)?.includes ?? [];
  const cycles = findCycles(inventory.tags.keys(), includesOf);
  const groups = cycles.length === 0 ? noGroups : groupsOfCycles(inventory.tags.keys(), includesOf);
  return [
    ...(inventory.ansible.groupNames === 'verbatim' ? [] : tags.flatMap(checkDots)),
    ...tags.flatMap((tag) => checkIncludes(tag, inventory.tags, complete)),
    ...tags.flatMap((tag) => checkIncludeOrders(tag, inventory.tags, groups)),
    ...tags.flatMap((tag) => (complete ? checkServices(tag, inventory.services) : [])),
    ...cycles.map((cycle) =>
      diagnostic('check/include-cycle', cycle.span, `tags include each other: ${cycle.text}`),
    ),
  ];
}

/** Only `verbatim` allows dots in a tag name, for the groups that an ordinary inventory had. */
function checkDots(tag: Tag): Diagnostic[] {
  if (!/^[A-Za-z0-9][\w-]*(?:\.[\w-]+)+$/.test(tag.name)) return [];
  return [
    diagnostic('schema/invalid-name', tag, `the tag name \`${tag.name}\` contains a dot`, {
      help: 'write `-` or `_` instead, or set `ansible: {group_names: verbatim}` if plays already use this group name',
    }),
  ];
}

function checkIncludes(tag: Tag, tags: Inventory['tags'], complete: boolean): Diagnostic[] {
  return [
    ...repeated(
      'check/repeated-tag',
      tag.includes,
      (name) => `tag \`${tag.name}\` includes the tag \`${name}\` twice`,
    ),
    ...(complete ? unknownTags(`\`includes\` of tag \`${tag.name}\``, tag.includes, tags) : []),
  ];
}

/** Tags in a cycle cannot have ascending orders, so only the cycle is reported. */
function checkIncludeOrders(
  tag: Tag,
  tags: Inventory['tags'],
  groups: ReadonlyMap<string, number>,
): Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  const group = groups.get(tag.name);
  for (const include of tag.includes) {
    const includedTag = tags.get(include.name);
    const isCycle =
      includedTag === tag || (group !== undefined && groups.get(include.name) === group);
    if (includedTag === undefined || isCycle) continue;
    if (isUnranked(tag, includedTag)) continue;
    if (tag.orderKnown && includedTag.orderKnown && includedTag.order >= tag.order) {
      diagnostics.push(
        diagnostic(
          'check/include-order',
          include,
          `tag \`${tag.name}\` (order ${tag.order}) includes \`${includedTag.name}\` (order ${includedTag.order}), which should have a lower order`,
          {
            related: [{ span: includedTag, message: `\`${includedTag.name}\` is defined here` }],
            help: 'give the included tag a lower order, so that the including tag can override it',
          },
        ),
      );
    }
  }
  return diagnostics;
}

/** Two tags need no order as long as one of them has nothing that an order ranks, such as only hosts and `defaults`. */
function isUnranked(...tags: readonly Tag[]): boolean {
  return tags.every(({ order }) => order === 0) && tags.some(isBareTag);
}

export function isBareTag({ vars, transportLayer, services }: Tag): boolean {
  return vars === undefined && transportLayer === undefined && services.length === 0;
}

function checkServices(tag: Tag, services: Inventory['services']): Diagnostic[] {
  return tag.services.flatMap((service) =>
    services.has(service.name)
      ? []
      : [
          diagnostic(
            'check/unknown-service',
            service,
            `unknown service \`${service.name}\` in \`services\` of tag \`${tag.name}\``,
            {
              help: unknownNameHelp(service.name, services),
            },
          ),
        ],
  );
}
