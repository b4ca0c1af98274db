/** What `from`, `where` and `records` are compiled to, whether they are paths or expressions. */
import type { Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Answer, RawRecord } from './answer.js';
import type { KeyPath } from './key-path.js';

/** Why an expression has no value for a record. */
export type ReadFault =
  | { readonly kind: 'sensitive' }
  | { readonly kind: 'failed'; readonly message: string };

export interface RecordReader {
  /** The paths that it can read. */
  readonly paths: readonly KeyPath[];
  /** Reports the comparisons that miss the records that they seem to mean. */
  readonly check?: (answer: Answer) => Diagnostic[];
  readonly read: (record: RawRecord) => Result<Node, ReadFault>;
}
