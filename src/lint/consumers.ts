/**
 * Finds what other inventories use from this one: the exports they refer to, and the types they
 * name.
 */
import { dirname } from 'node:path';
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Resolution } from '../inventory/pipeline.js';
import { commandFor } from '../base/text/own-command.js';
import { pathFrom } from '../base/source/path-from.js';
import { mayHoldReferences, parseReferences } from '../inventory/upstream/reference-text.js';
import { plain, type Finding } from './finding.js';
import { inventoryOf, type Linted } from './linted.js';
import { textsIn } from './texts.js';

interface ConsumerUsage {
  readonly exports: ReadonlySet<string>;
  readonly types: ReadonlySet<string>;
}

/**
 * Reports exports that no consumer refers to. Reports nothing if there may be unknown consumers.
 */
export function findUnusedExports(linted: Linted): Finding[] {
  const { neighbours, resolution } = linted;
  const { exports } = inventoryOf(linted);
  if (exports.length === 0 || !neighbours.isComplete || neighbours.broken.length > 0) return [];
  const command = commandFor(resolution.loaded.workspace.documents[0]?.source.name);
  const usedExports = new Set(consumersOf(linted).flatMap((consumer) => [...consumer.exports]));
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

/** Returns the exports and types that each consumer uses, under any upstream name. */
export function consumersOf({ neighbours, resolution, realPath }: Linted): ConsumerUsage[] {
  const inventoryFolder = dirname(realPath(resolution.loaded.inventory.path));
  return neighbours.resolutions.flatMap((consumer) => {
    const names = upstreamNames(consumer, (path) => realPath(path) === inventoryFolder);
    return names.length === 0 ? [] : [usageOf(consumer, new Set(names))];
  });
}

function upstreamNames(
  { loaded }: Resolution,
  isInventoryFolder: (path: string) => boolean,
): string[] {
  return loaded.inventory.upstreams.flatMap(({ name, directory }) =>
    directory !== undefined && isInventoryFolder(pathFrom(directory.span.source, directory.value))
      ? [name]
      : [],
  );
}

/** Searches every string in a consumer's files, so that no reference is missed. */
function usageOf({ loaded }: Resolution, upstreams: ReadonlySet<string>): ConsumerUsage {
  const texts = loaded.workspace.documents.flatMap(({ root }) =>
    root === undefined ? [] : textsIn(root),
  );
  const exports = new Set<string>();
  const types = new Set<string>();
  for (const text of texts) {
    if (mayHoldReferences(text))
      for (const piece of parseReferences(text).pieces)
        if (piece.kind === 'reference' && upstreams.has(piece.upstream.name))
          exports.add(piece.export.name);
    for (const [, upstream = '', name = ''] of text.matchAll(
      /([A-Za-z0-9][\w-]*)\.([A-Za-z0-9][\w-]*)/g,
    ))
      if (upstreams.has(upstream)) types.add(name);
  }
  return { exports, types };
}
