/**
 * Finds the exports that nobody uses. A *consumer* is another inventory that has this one as an upstream. It refers to an
 * export as `${network.subnet}`, and to a type as `network.Subnet`, where `network` is its name for the upstream.
 */
import { dirname } from 'node:path';
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { commandFor } from '../base/text/own-command.js';
import { plain, type Finding } from './finding.js';
import { inventoryOf, type Linted, listUpstreamsAt, mainSourceOf } from './linted.js';
import { textsIn, listReferences } from './texts.js';

interface ConsumerUsage {
  readonly exports: ReadonlySet<string>;
  readonly types: ReadonlySet<string>;
}

export function findUnusedExports(linted: Linted): Finding[] {
  const { exports } = inventoryOf(linted);
  if (exports.length === 0 || mayHaveUnknownConsumers(linted)) return [];
  const command = commandFor(mainSourceOf(linted)?.name);
  const usedExports = findConsumerUsage(linted).exports;
  return exports
    .filter(({ name }) => !usedExports.has(name))
    .map((exported) =>
      plain(
        diagnostic(
          'lint/unused-export',
          exported,
          `export \`${exported.name}\` is unused: no known consumer refers to it`,
          { help: `remove it, unless something else reads it with \`${command('exports')}\`` },
        ),
      ),
    );
}

export function mayHaveUnknownConsumers({ neighbours }: Linted): boolean {
  return !neighbours.isComplete || neighbours.broken.length > 0;
}

/** The name of an upstream and one of its types, such as `network.Subnet`. */
const qualifiedName = /([A-Za-z0-9][\w-]*)\.([A-Za-z0-9][\w-]*)/g;

/** The names that the known consumers use. Searches every string in their files, so that no reference is missed. */
export function findConsumerUsage({ neighbours, resolution, realPath }: Linted): ConsumerUsage {
  const inventoryFolder = dirname(realPath(resolution.loaded.inventory.path));
  const exports = new Set<string>();
  const types = new Set<string>();
  for (const neighbour of neighbours.resolutions) {
    const upstreams = listUpstreamsAt(neighbour, inventoryFolder, realPath);
    if (upstreams.length === 0) continue;
    for (const text of textsIn(
      neighbour.loaded.workspace.documents.flatMap(({ root }) => root ?? []),
    )) {
      for (const reference of listReferences(text))
        if (upstreams.includes(reference.upstream.name)) exports.add(reference.export.name);
      for (const [, upstream = '', name = ''] of text.matchAll(qualifiedName))
        if (upstreams.includes(upstream)) types.add(name);
    }
  }
  return { exports, types };
}
