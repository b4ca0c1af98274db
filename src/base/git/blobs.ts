/** Fetches the contents of files from Git, many with one process. */
import { memo } from '../data/memo.js';
import { maxFileBytes, type System, type Unreadable } from '../platform/system.js';
import { decodeLeniently } from '../source/decode.js';
import { askStore, type ObjectStore } from './object-stores.js';

/** What has been fetched, by object ID. Revisions that share it fetch an equal file once. */
export type Blobs = Map<string, Uint8Array | Unreadable>;

interface BlobRequest {
  readonly store: ObjectStore;
  readonly needed: string;
  /** These may be needed later, and are fetched too if they are small. */
  readonly likely: readonly string[];
}

const maxLikelyBytes = 256 * 1024;

/** Adds the objects to `blobs`. Returns the needed one, or the reason why it cannot be read. */
export function fetchBlobs(
  system: System,
  { store, needed, likely }: BlobRequest,
  blobs: Blobs,
): Uint8Array | Unreadable {
  // In a partial clone, Git stops at the first missing object. Those before it are whole, and the others stay unread.
  const ask = (option: string, ids: readonly string[]): Uint8Array =>
    ids.length === 0
      ? new Uint8Array()
      : askStore(system, store, ['cat-file', option, '--buffer'], `${ids.join('\n')}\n`).stdout;
  const sizes = readSizes(ask('--batch-check', [needed, ...likely]));
  const within = (ids: readonly string[], maxBytes: number): readonly string[] =>
    ids.filter((id) => (sizes.get(id) ?? Infinity) <= maxBytes);
  const ids = [...within([needed], maxFileBytes), ...within(likely, maxLikelyBytes)];
  readBatch(ask('--batch', ids), blobs);
  return memo(blobs, needed, () => explainFailure(needed, sizes.get(needed)));
}

/** Each line is `<id> blob <size>`, or `<id> missing`. */
function readSizes(output: Uint8Array): ReadonlyMap<string, number> {
  const lines = decodeLeniently(output).matchAll(/^(\w+) blob (\d+)$/gm);
  return new Map([...lines].map(([, id = '', size]) => [id, Number(size)]));
}

/** The format is `<id> blob <size>`, a line break, the content, and a line break. */
function readBatch(output: Uint8Array, blobs: Blobs): void {
  const lineBreak = 10;
  for (let offset = 0; offset < output.length;) {
    const end = output.indexOf(lineBreak, offset);
    if (end < 0) return;
    const [id = '', , size] = decodeLeniently(output.subarray(offset, end)).split(' ');
    offset = end + 1 + Number(size);
    if (offset < output.length) blobs.set(id, output.subarray(end + 1, offset));
    offset++;
  }
}

function explainFailure(id: string, size = 0): Unreadable {
  if (size > maxFileBytes)
    return { failure: 'too-large', detail: `it has ${size} bytes; the limit is ${maxFileBytes}` };
  return {
    failure: 'io-error',
    detail: `the git object ${id} is missing; in a partial clone, fetch it with \`git cat-file -e ${id}\``,
  };
}
