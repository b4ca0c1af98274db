/**
 * Finds the comments and the notation of a place in a typed inventory, and remembers which comments
 * have been written, so that the others can still be kept.
 */
import { attachComments } from '../../../ansible/ask/outline/attach-comments.js';
import { countBefore } from '../../../base/data/arrays.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Source, Span } from '../../../base/source/source.js';
import { commentsIn, type Comment, type Item } from '../../../formats/inventory-text/item.js';
import { scanYaml } from '../../../formats/inventory-text/scan-yaml.js';
import { CommentLedger } from '../../import/write/comment-ledger.js';

export class SourceComments {
  private readonly written = new Set<Comment>();
  private readonly sources: ReadonlySet<Source>;

  /** `sources` are the files of the inventory. Records and states are data, and give no comments. */
  constructor(sources: readonly Source[]) {
    this.sources = new Set(sources);
  }

  /** The innermost key or list item that has this place. */
  itemAt({ source, start }: Span): Item | undefined {
    let innermost: Item | undefined;
    let children = this.rootOf(source)?.children ?? [];
    for (;;) {
      const item = children[countBefore(children, (child) => child.start <= start) - 1];
      if (item === undefined || start >= Math.max(item.end, item.valueEnd)) return innermost;
      innermost = item;
      ({ children } = item);
    }
  }

  rootOf(source: Source): Item | undefined {
    return this.sources.has(source) ? scanFile(source) : undefined;
  }

  /** A ledger for one output file. A value that stands in several files has its comment in each. */
  openLedger(): CommentLedger {
    return new RecordingLedger(this.written);
  }

  /** The comments within an item that no file has taken so far. */
  listUnwritten(item: Item | undefined): readonly Comment[] {
    return (item ? commentsIn(item) : []).filter((comment) => !this.written.has(comment));
  }
}

const scanFile = oncePerObject((source: Source): Item | undefined => {
  const scanned = scanYaml(source);
  return scanned && attachComments(scanned);
});

class RecordingLedger extends CommentLedger {
  constructor(private readonly record: Set<Comment>) {
    super();
  }

  override take(comments: readonly Comment[]): string[] {
    for (const comment of comments) this.record.add(comment);
    return super.take(comments);
  }
}
