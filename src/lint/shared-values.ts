/**
 * Finds large inventories whose hosts share most of their values. Their plays would start much
 * faster with `variables: groups`. Generates the output with and without that setting to compare
 * the sizes.
 */
import { emitList } from '../ansible/list.js';
import { diagnostic } from '../diagnostics/diagnostic.js';
import type { ResolvedInventory } from '../resolve/resolve.js';
import { findEntry } from '../syntax/node.js';
import { startOf, type Span } from '../source/source.js';
import { plain, type Finding } from './finding.js';
import { inventoryOf, type Linted } from './linted.js';

/** Ansible reads smaller outputs quickly enough. */
const minOutputBytes = 5_000_000;
/** The number of output chunks to generate between two pauses. */
const chunksPerStep = 1000;

export function* findSharedValues(linted: Linted): Generator<Finding | undefined> {
  const { resolved } = linted.resolution;
  if (inventoryOf(linted).ansible.variables === 'groups') return;
  const span = settingSpan(linted);
  const currentSize = yield* sizeOf(resolved, 'hosts');
  if (span === undefined || currentSize < minOutputBytes) return;
  const groupedSize = yield* sizeOf(resolved, 'groups');
  if (groupedSize * 2 >= currentSize) return;
  yield plain(
    diagnostic(
      'lint/shared-values',
      span,
      `the output for Ansible is ${megabytes(currentSize)}, mostly values that hosts share; it could be ${megabytes(groupedSize)}`,
      {
        help: 'set `ansible: {variables: groups}` so that plays start faster; files in `group_vars` then override these values (`doctor` lists them)',
      },
    ),
  );
}

/** Counts the bytes that `--list` prints. */
function* sizeOf(
  resolved: ResolvedInventory,
  variables: 'hosts' | 'groups',
): Generator<undefined, number> {
  const { inventory } = resolved;
  const ansible = { ...inventory.ansible, variables };
  let size = 0;
  let chunks = 0;
  for (const text of emitList({ ...resolved, inventory: { ...inventory, ansible } }, false)) {
    size += Buffer.byteLength(text);
    if (++chunks % chunksPerStep === 0) yield undefined;
  }
  return size;
}

/** The section that contains the setting, or would contain it. */
function settingSpan({ resolution }: Linted): Span | undefined {
  const { inventory, workspace } = resolution.loaded;
  const document = workspace.documents.find(({ source }) => source.path === inventory.path);
  if (document?.root?.kind !== 'map') return document && startOf(document.source);
  return findEntry(document.root, 'ansible') ?? findEntry(document.root, 'hosts');
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
