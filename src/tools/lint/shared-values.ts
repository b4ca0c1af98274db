/**
 * Finds large inventories whose hosts share most of their values. Their plays would start much
 * sooner through the inventory plugin. Generates the output for the script and for the plugin to
 * compare the sizes.
 */
import { emitListChunks, type ListChunk } from '../../ansible/output/list.js';
import { emitForPlugin } from '../../ansible/output/plugin-output.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { findEntry } from '../../formats/yaml/node.js';
import { startOf, type Span } from '../../base/source/source.js';
import { plain, type Finding } from './finding.js';
import { inventoryOf, type Linted } from './linted.js';

/** Ansible reads smaller outputs quickly enough. */
const minOutputBytes = 5_000_000;
/** How much output to generate between two pauses. */
const bytesPerStep = 250_000;

export function* findSharedValues(linted: Linted): Generator<Finding | undefined> {
  const { resolved } = linted.resolution;
  const { variables, groupVariables } = inventoryOf(linted).ansible;
  if (variables === 'groups' || groupVariables !== undefined) return;
  const span = settingSpan(linted);
  const currentSize = yield* measure(emitListChunks(resolved, false));
  if (span === undefined || currentSize < minOutputBytes || linted.usesPlugin()) return;
  const sharedSize = yield* measure(emitForPlugin(resolved));
  if (sharedSize * 2 >= currentSize) return;
  yield plain(
    diagnostic(
      'lint/shared-values',
      span,
      `the output for Ansible is ${megabytes(currentSize)}, mostly values that hosts share; it could be ${megabytes(sharedSize)}`,
      {
        help: 'run `inventory-script init --plugin` where your plays run, so that Ansible reads each value once through the inventory plugin',
      },
    ),
  );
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
  const { inventory, workspace } = resolution.loaded;
  const document = workspace.documents.find(({ source }) => source.path === inventory.path);
  if (document?.root?.kind !== 'map') return document && startOf(document.source);
  return findEntry(document.root, 'ansible') ?? findEntry(document.root, 'hosts');
}

function megabytes(bytes: number): string {
  return `${Math.max(0.1, bytes / 1e6).toFixed(1)} MB`;
}
