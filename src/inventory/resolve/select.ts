/**
 * Selects hosts and services (`docs/format.md`, "Selection"). A host is selected if it matches any
 * `--host` or `--tag`; `--service` then restricts its services.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { describeDisabled, listLeftOut, locateDisabling } from '../model/disabled-hosts.js';
import type { Host, Inventory } from '../model/inventory.js';
import { nowhere } from '../../base/source/source.js';
import { suggestion } from '../../base/text/suggest.js';
import { groupNamer, helpForPattern } from './pattern-help.js';
import type { TagSet } from './tag-sets.js';
import { shellWord } from '../../base/text/shell-word.js';
import { indexTagsByGroup } from '../model/tag-groups.js';

/** The names passed to `--host`, `--tag` and `--service`. Without names, nothing is filtered. */
export interface Selection {
  readonly hosts: readonly string[];
  readonly tags: readonly string[];
  readonly services: readonly string[];
}

export const everything: Selection = { hosts: [], tags: [], services: [] };

/** Reports each selected name that the inventory does not define. */
export function checkSelection(selection: Selection, inventory: Inventory): Diagnostic[] {
  const unknown = (
    kind: string,
    names: readonly string[],
    knownNames: ReadonlySet<string>,
  ): Diagnostic[] =>
    [...new Set(names)]
      .filter((name) => !knownNames.has(name))
      .map((name) =>
        diagnostic('resolve/unknown-selection', nowhere, `unknown ${kind} \`${name}\``, {
          help:
            helpForPattern(name, names, groupNamer(kind, inventory)) ??
            (kind === 'host' ? suggestHost(name, inventory) : suggestion(name, knownNames)),
        }),
      );
  const hosts =
    selection.hosts.length === 0
      ? new Set<string>()
      : new Set(inventory.hosts.map((host) => host.name));
  // Another source of Ansible may have a host that is disabled here.
  const disabled =
    selection.hosts.length === 0
      ? []
      : listLeftOut(inventory).filter(({ name }) => !hosts.has(name));
  for (const { name } of disabled) hosts.add(name);
  const named = new Set(selection.hosts);
  return [
    ...disabled.filter(({ name }) => named.has(name)).map(reportDisabled),
    ...unknown('host', selection.hosts, hosts),
    ...unknown('tag', listSelectedTags(selection, inventory), new Set(inventory.tags.keys())),
    ...unknown('service', selection.services, new Set(inventory.services.keys())),
  ];
}

function reportDisabled(host: Host): Diagnostic {
  return diagnostic('resolve/disabled-host', locateDisabling(host).span, describeDisabled(host), {
    help: 'Ansible does not get it; add `--include-disabled` to see it anyway',
  });
}

/** `--tag` also accepts the name of a tag's group. */
function listSelectedTags({ tags }: Selection, inventory: Inventory): readonly string[] {
  return tags.map((name) => indexTagsByGroup(inventory).get(name)?.name ?? name);
}

/** Checks whether a host is selected, given its tags. */
export function hostSelector(
  selection: Selection,
  inventory: Inventory,
): (host: Host, set: TagSet) => boolean {
  if (selection.hosts.length === 0 && selection.tags.length === 0) return () => true;
  const hosts = new Set(selection.hosts);
  const tags = new Set(listSelectedTags(selection, inventory));
  return (host, set) => hosts.has(host.name) || set.tags.some((tag) => tags.has(tag.name));
}

/** Help for a name that is no host. */
export function suggestHost(name: string, inventory: Inventory): string | undefined {
  const { hosts, tags } = inventory;
  return name === 'all' || tags.has(name) || indexTagsByGroup(inventory).has(name)
    ? describeGroup(name)
    : suggestion(
        name,
        hosts.map((host) => host.name),
      );
}

export function describeGroup(name: string): string {
  return `it is a group: \`explain --group ${shellWord(name)}\` lists its hosts`;
}
