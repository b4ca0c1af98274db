/** Builds the sides of a diff from source text or resolved inventories. */
import { dirname } from 'node:path';
import { compareInventories } from '../../../src/diff/compare/compare.js';
import { publishDiff } from '../../../src/diff/publish/publish.js';
import type { InventoryReview, Review } from '../../../src/diff/model/review.js';
import type { Diff, Side } from '../../../src/diff/model/model.js';
import { composePage } from '../../../src/diff/output/compose-page.js';
import { renderRow } from '../../../src/diff/output/render-text.js';
import { resolvePath, type Resolution } from '../../../src/inventory/pipeline.js';
import { formatDiagnostics } from '../golden.js';
import { memorySystem } from '../memory-system.js';

export function sideOf({ resolved, loaded }: Resolution): Side {
  const { documents, upstreams, path } = loaded.workspace;
  return {
    resolved,
    documents,
    exports: loaded.exports,
    uses: upstreams?.uses ?? [],
    folder: dirname(path),
  };
}

/** Resolves an inventory from these files. A single string is the content of `inventory.yaml`. */
export function resolutionOf(files: string | Readonly<Record<string, string>>): Resolution {
  const entries = typeof files === 'string' ? { 'inventory.yaml': files } : files;
  return resolvePath(
    memorySystem(
      Object.fromEntries(Object.entries(entries).map(([path, text]) => [`/fleet/${path}`, text])),
      { cwd: '/fleet' },
    ),
    '/fleet/inventory.yaml',
  );
}

/** The difference of two valid inventories. */
export function diffOf(
  old: string | Readonly<Record<string, string>>,
  now: string | Readonly<Record<string, string>>,
): Diff {
  const [before, after] = [resolutionOf(old), resolutionOf(now)];
  for (const side of [before, after])
    if (!side.valid) throw new Error(formatDiagnostics(side.diagnostics));
  return compareInventories(sideOf(before), sideOf(after));
}

export const someSide = {
  kind: 'path',
  name: 'x',
  commit: undefined,
  path: 'x',
  exists: true,
} as const;

export function reviewOf(
  diff: Diff,
  names: InventoryReview['names'] = { old: someSide, new: someSide },
): Review {
  return publishDiff(diff, names, 'people');
}

/** Returns the lines of a diff, including section titles. */
export function linesOf(diff: Diff): readonly string[] {
  return composePage(reviewOf(diff)).sections.flatMap(({ title, entries }) => [
    title(String),
    ...entries.flat().map((row) => renderRow(row, { paint: (_style, text) => text })),
  ]);
}
