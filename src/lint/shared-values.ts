/**
 * Finds a large typed inventory whose plays would start much sooner through the inventory plugin. As a script, the
 * inventory repeats a shared value for each host, while the plugin gets it once. The rule generates both outputs, and
 * compares their sizes.
 *
 * That takes time, so the functions are generators, which yield `undefined` wherever the caller may pause.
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
const bytesPerPause = 250_000;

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

/** Returns a sentence with both sizes if the plugin would more than halve a large output. */
export function* describeWaste(
  resolved: ResolvedInventory,
  usesPlugin: () => boolean,
): Generator<undefined, string | undefined> {
  // With this setting, the script already puts shared values on groups.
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
  let nextPause = bytesPerPause;
  for (const { text } of chunks) {
    size += Buffer.byteLength(text);
    if (size < nextPause) continue;
    nextPause = size + bytesPerPause;
    yield undefined;
  }
  return size;
}

/** Where the finding stands: at the key `ansible` of the inventory, or else at `hosts`. */
function settingSpan({ resolution }: Linted): Span | undefined {
  const root = resolution.loaded.workspace.documents[0]?.root;
  return root?.kind === 'map'
    ? (findEntry(root, 'ansible') ?? findEntry(root, 'hosts'))
    : undefined;
}

function megabytes(bytes: number): string {
  return `${Math.max(0.1, bytes / 1e6).toFixed(1)} MB`;
}
