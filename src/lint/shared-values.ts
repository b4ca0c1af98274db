/**
 * Finds large inventories whose hosts share most of their values. Their plays would start much
 * sooner through the inventory plugin. Generates the output for the script and for the plugin to
 * compare the sizes.
 */
import { emitListChunks, type ListChunk } from '../ansible/output/list.js';
import { emitForPlugin } from '../ansible/output/plugin-output.js';
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { findEntry } from '../formats/yaml/node.js';
import type { Span } from '../base/source/source.js';
import { plain, type Finding } from './finding.js';
import type { Linted } from './linted.js';
import type { ResolvedInventory } from '../inventory/resolve/resolved-host.js';

/** Ansible reads smaller outputs quickly enough. */
const minOutputBytes = 5_000_000;
/** How much output to generate between two pauses. */
const bytesPerStep = 250_000;

export function* findSharedValues(linted: Linted): Generator<Finding | undefined> {
  const span = settingSpan(linted);
  const waste = yield* describeWaste(linted.resolution.resolved, linted.usesPlugin);
  if (span === undefined || waste === undefined) return;
  yield plain(
    diagnostic('lint/shared-values', span, waste, {
      help: 'run `inventory-script init --plugin` where your plays run, so that Ansible reads each value once through the inventory plugin',
    }),
  );
}

/** Pauses now and then, and returns a sentence with both sizes if the plugin is worth setting up. */
export function* describeWaste(
  resolved: ResolvedInventory,
  usesPlugin: () => boolean,
): Generator<undefined, string | undefined> {
  if (resolved.inventory.ansible.variables === 'groups') return undefined;
  const currentSize = yield* measure(emitListChunks(resolved, false));
  if (currentSize < minOutputBytes || usesPlugin()) return undefined;
  const sharedSize = yield* measure(emitForPlugin(resolved));
  return sharedSize * 2 >= currentSize
    ? undefined
    : `the output for Ansible is ${megabytes(currentSize)}, mostly values that hosts share; it could be ${megabytes(sharedSize)}`;
}

/** Counts the bytes of an output. */
function* measure(chunks: Iterable<ListChunk>): Generator<undefined, number> {
  let size = 0;
  let nextPause = bytesPerStep;
  for (const { text } of chunks) {
    size += Buffer.byteLength(text);
    if (size < nextPause) continue;
    nextPause = size + bytesPerStep;
    yield undefined;
  }
  return size;
}

/** The section with the settings for Ansible, or else that of the hosts. */
function settingSpan({ resolution }: Linted): Span | undefined {
  const root = resolution.loaded.workspace.documents[0]?.root;
  return root?.kind === 'map'
    ? (findEntry(root, 'ansible') ?? findEntry(root, 'hosts'))
    : undefined;
}

function megabytes(bytes: number): string {
  return `${Math.max(0.1, bytes / 1e6).toFixed(1)} MB`;
}
