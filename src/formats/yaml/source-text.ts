/** Inspects a value's source form, for rules that depend on quotes or tags. */
import type { Span } from '../../base/source/source.js';
import type { Node } from './node.js';

/** Whether a node is a non-empty plain scalar, rather than a quoted or block scalar. */
export function isPlain(node: Node): boolean {
  if (
    node.kind === 'map' ||
    node.kind === 'list' ||
    node.kind === 'unset' ||
    node.start === node.end
  )
    return false;
  return !`"'|>`.includes(node.source.text.charAt(node.start));
}

/** Whether a tag precedes the span, possibly with an anchor in between. */
export function hasTag({ source, start }: Span): boolean {
  return /(?:^|[\s,[{])!\S*\s+(?:&\S+\s+)?$/.test(
    source.text.slice(Math.max(0, start - 200), start),
  );
}
