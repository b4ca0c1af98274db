/**
 * Combines all files into one inventory. The first definition of a name is used; a second is an
 * error. The exception is a tag, which one other file may name again with nothing but `hosts`.
 * Amendments define nothing, and `inventory/hosts/` applies them.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { buildAnsible } from './build-ansible.js';
import type { FileDefinitions, Inventory, Name, Tag } from './inventory.js';
import { joinNameLists, noNames } from './read.js';
import type { Document } from '../../formats/yaml/node.js';
import { expandHosts } from './build-hosts.js';

/** Combines files in reading order. The `ansible` options come from the entry file. `documents` count against the limits. */
export function combineDefinitions(
  path: string,
  files: readonly FileDefinitions[],
  documents: readonly Document[] = [],
): Outcome<Inventory> {
  const hosts = expandHosts(
    files.flatMap((file) => file.hosts),
    documents,
  );
  const diagnostics: Diagnostic[] = [...hosts.diagnostics];
  const value: Inventory = {
    path,
    vars: files.flatMap((file) => file.vars ?? []),
    defaults: files.flatMap((file) => file.defaults ?? []),
    hosts: hosts.value,
    tags: combineTags(files, diagnostics),
    services: firstOfEach(
      'service',
      files.flatMap((file) => file.services),
      diagnostics,
    ),
    hasHostEntries: files.some(({ hosts, hostSources }) => hosts.length + hostSources.length > 0),
    secretSources: firstOfEach(
      'secret source',
      files.flatMap((file) => file.secretSources),
      diagnostics,
    ),
    upstreams: [
      ...firstOfEach(
        'upstream',
        files.flatMap((file) => file.upstreams),
        diagnostics,
      ).values(),
    ],
    exports: [
      ...firstOfEach(
        'export',
        files.flatMap((file) => file.exports),
        diagnostics,
      ).values(),
    ],
    ansible: files[0]?.ansible ?? buildAnsible(undefined),
  };
  return { value, diagnostics };
}

function firstOfEach<T extends Name>(
  kind: string,
  definitions: readonly T[],
  diagnostics: Diagnostic[],
): ReadonlyMap<string, T> {
  const first = new Map<string, T>();
  for (const definition of definitions) {
    const before = first.get(definition.name);
    if (before === undefined) first.set(definition.name, definition);
    else diagnostics.push(reportDuplicate(kind, definition, before));
  }
  return first;
}

/** Maps each name to its tag. A tag keeps the position of its first entry, even if that one only lists hosts, or, with `child_order: written`, amends it. */
export function combineTags(
  files: readonly FileDefinitions[],
  diagnostics: Diagnostic[] = [],
): ReadonlyMap<string, Tag> {
  const tags = new Map<string, Tag>();
  const namedTwice = new Set<string>();
  for (const entry of files.flatMap((file) => file.tags)) {
    if (entry.amendment !== undefined) continue;
    const { name } = entry;
    const before = tags.get(name);
    if (before === undefined) tags.set(name, entry);
    else if (namedTwice.has(name) || !(before.hasOnlyHosts === true || entry.hasOnlyHosts === true))
      diagnostics.push(reportDuplicate('tag', entry, before, repeatedTagHelp));
    else {
      namedTwice.add(name);
      tags.set(name, entry.hasOnlyHosts ? withHostsOf(before, entry) : withHostsOf(entry, before));
    }
  }
  if (files[0]?.ansible.childOrder !== 'written') return tags;
  const names = files.flatMap((file) => file.tags.map(({ name }) => name));
  return new Map(
    names.flatMap((name) => {
      const tag = tags.get(name);
      return tag ? [[name, tag] as const] : [];
    }),
  );
}

/** The hosts that the definition lists itself come first. */
function withHostsOf(definition: Tag, { hosts: added = noNames }: Tag): Tag {
  return { ...definition, hosts: joinNameLists([definition.hosts ?? noNames, added]) };
}

const repeatedTagHelp =
  'to change a tag of another file, add `amends: true` to the entry that should override it';

function reportDuplicate(kind: string, definition: Name, before: Name, help?: string): Diagnostic {
  return diagnostic(
    'check/duplicate-definition',
    definition,
    `the ${kind} \`${definition.name}\` is defined twice`,
    { related: [{ span: before, message: 'first defined here' }], help },
  );
}
