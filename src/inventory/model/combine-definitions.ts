/**
 * Combines all files into one inventory. The first definition of a name is used; a second is an
 * error.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { buildAnsible } from './build-ansible.js';
import type { FileDefinitions, Inventory, Name } from './inventory.js';
import { expandHosts } from './build-hosts.js';

/** Combines files in reading order. The `ansible` options come from the entry file. */
export function combineDefinitions(
  path: string,
  files: readonly FileDefinitions[],
): Outcome<Inventory> {
  const hosts = expandHosts(files.flatMap((file) => file.hosts));
  const diagnostics: Diagnostic[] = [...hosts.diagnostics];
  const value: Inventory = {
    path,
    vars: files.flatMap((file) => file.vars ?? []),
    hosts: hosts.value,
    tags: firstOfEach(
      'tag',
      files.flatMap((file) => file.tags),
      diagnostics,
    ),
    services: firstOfEach(
      'service',
      files.flatMap((file) => file.services),
      diagnostics,
    ),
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
    else {
      diagnostics.push(
        diagnostic(
          'check/duplicate-definition',
          definition,
          `the ${kind} \`${definition.name}\` is defined twice`,
          {
            related: [{ span: before, message: 'first defined here' }],
          },
        ),
      );
    }
  }
  return first;
}
