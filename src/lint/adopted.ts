/** Provides fixes for the `validate` warnings that lint also reports. */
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
  // A marker with a note was meant for a value outside `vars`. Removing it would hide that loss.
  const isIdle = code === 'resolve/marker-no-effect' && related.length === 0;
  return isIdle ? withoutMarker(span, documents) : undefined;
}

/** Removes a marker that has nothing to act on. An `!unset` is removed together with its key. */
function withoutMarker(span: Diagnostic['span'], documents: readonly Document[]): Fix | undefined {
  const { source, start, end } = span;
  const { text } = source;
  const root = documents.find((document) => document.source === source)?.root;
  const entry = root && pathAt(root, Math.max(0, start - 1)).at(-1)?.entry;
  const before = text.slice(entry?.end ?? start, start);
  const [, lead = '', marker = ''] = /^([ \t]*:[ \t]*)(!(?!unset)[a-z]+[ \t]*)/.exec(before) ?? [];
  if (entry !== undefined && marker !== '') {
    const from = entry.end + lead.length;
    const endsLine = text[from + marker.length] === '\n' || text[from + marker.length] === '\r';
    return {
      title: `Remove \`${marker.trimEnd()}\``,
      removals: [
        {
          kind: 'text',
          span: {
            source,
            start: endsLine ? from - (lead.length - lead.trimEnd().length) : from,
            end: from + marker.length,
          },
        },
      ],
    };
  }
  const isUnset = /!unset\b/.test(text.slice(entry?.end ?? start, Math.max(start, end)));
  return entry !== undefined && isUnset
    ? { title: `Remove \`${entry.key}\``, removals: [{ kind: 'key', key: entry }] }
    : undefined;
}
