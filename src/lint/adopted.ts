/**
 * Provides fixes for two warnings of `validate` that `lint` adopts, which means that it reports them like its own: an
 * unused upstream, and a marker such as `!replace` or `!unset` that has no lower value to act on.
 */
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Document } from '../formats/yaml/node.js';
import { pathAt } from '../formats/yaml/path-at.js';
import { textAt } from '../base/source/source.js';
import type { Fix } from './finding.js';

export function fixOfAdopted(
  { code, span, related }: Diagnostic,
  documents: readonly Document[],
): Fix | undefined {
  if (code === 'upstream/unused')
    return {
      title: `Remove the upstream \`${textAt(span)}\``,
      removals: [{ kind: 'key', key: span }],
    };
  // A marker whose warning has a related place was meant for a value outside `vars`. Removing it would hide that loss.
  const isIdle = code === 'resolve/marker-no-effect' && related.length === 0;
  return isIdle ? withoutMarker(span, documents) : undefined;
}

/** Removes a marker that has nothing to act on. An `!unset` is removed together with its key. */
function withoutMarker(span: Diagnostic['span'], documents: readonly Document[]): Fix | undefined {
  const { source, start, end } = span;
  const { text } = source;
  const root = documents.find((document) => document.source === source)?.root;
  const entry = root && pathAt(root, Math.max(0, start - 1)).at(-1)?.entry;
  if (entry === undefined) return undefined;
  const afterKey = text.slice(entry.end, start);
  // In `ports: !replace [80]`, `colon` is `: ` and `marker` is `!replace `.
  const [, colon = '', marker] = /^([ \t]*:[ \t]*)(!(?!unset)[a-z]+[ \t]*)/.exec(afterKey) ?? [];
  if (marker === undefined)
    return /!unset\b/.test(text.slice(entry.end, end))
      ? { title: `Remove \`${entry.key}\``, removals: [{ kind: 'key', key: entry }] }
      : undefined;
  const markerEnd = entry.end + colon.length + marker.length;
  const endsLine = /[\r\n]/.test(text.charAt(markerEnd));
  const markerStart = entry.end + (endsLine ? colon.trimEnd() : colon).length;
  return {
    title: `Remove \`${marker.trimEnd()}\``,
    removals: [{ kind: 'text', span: { source, start: markerStart, end: markerEnd } }],
  };
}
