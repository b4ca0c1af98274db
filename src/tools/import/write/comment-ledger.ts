/**
 * Ensures that each source comment is written only once, even if its item is written several times,
 * as happens with host ranges.
 */
import { escapeControls } from '../../../base/text/terminal.js';
import type { Comment, Item } from '../../../formats/inventory-text/item.js';
import type { Notes } from './field.js';

export class CommentLedger {
  private readonly written = new Set<Comment>();

  /** Whether the comment has already been taken for the output. */
  has(comment: Comment): boolean {
    return this.written.has(comment);
  }

  /**
   * Takes the comments that are still unwritten. Returns their lines, including any blank lines
   * above them.
   */
  take(comments: readonly Comment[]): string[] {
    return comments.flatMap((comment) => {
      if (this.has(comment)) return [];
      this.written.add(comment);
      const line = escapeControls(comment.text.replaceAll('\t', '  '));
      return comment.hasBlankAbove ? ['', line] : [line];
    });
  }

  /**
   * Combines the comments from several items that are written as one field. The last end-of-line
   * comment stays on the line; the others go above it.
   */
  notesOf(items: readonly Item[], spacing: 'original' | 'single' = 'single'): Notes {
    const comment = items
      .flatMap((item) => item.beside)
      .findLast((candidate) => !this.has(candidate));
    const gap = ' '.repeat(spacing === 'original' ? (comment?.gap ?? 1) : 1);
    const beside = comment === undefined ? '' : gap + this.take([comment]).join('');
    const above = items.flatMap((item) => {
      const lines = this.take(item.above);
      const isDetached = item.hasBlankAbove && (lines.length > 0 || spacing === 'original');
      return [...lines, ...(isDetached ? [''] : []), ...this.take(item.beside)];
    });
    return { above, beside, below: this.take(items.flatMap((item) => item.below)) };
  }
}
