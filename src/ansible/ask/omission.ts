/** Parts of the sources that the result does not have. The summary counts them, and the report lists them. */
import { counted } from '../../base/text/counted.js';
import type { Span } from '../../base/source/source.js';

const kinds = ['value', 'comment', 'file'] as const;

export interface Omission {
  readonly kind: (typeof kinds)[number];
  readonly count: number;
  readonly span: Span;
  /** Describes what is omitted and why. Never contains a value. */
  readonly text: string;
}

/** `2 values, 1 file`; empty if nothing is omitted. */
export function countOmissions(omissions: readonly Omission[]): string {
  return kinds
    .flatMap((kind) => {
      const count = omissions.reduce(
        (sum, omission) => sum + (omission.kind === kind ? omission.count : 0),
        0,
      );
      return count === 0 ? [] : [counted(count, kind)];
    })
    .join(', ');
}
