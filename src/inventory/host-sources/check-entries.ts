/** Checks how `hosts` uses the sources: their names, unused sources, and references in wrong places. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Workspace } from '../load/load.js';
import type { Spanned } from '../../base/source/source.js';
import { unknownNameHelp } from '../../formats/yaml/advice.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { mayHoldReferences, parseReferences, referenceName } from '../upstream/reference-text.js';
import { spanInScalar } from '../upstream/span-in-scalar.js';
import type { DeclaredSources } from './declare-sources.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';

export function checkEntries(workspace: Workspace, sources: DeclaredSources): Diagnostic[] {
  const { files, complete, upstreams, documents } = workspace;
  const entries = files
    .flatMap((file) => [...file.hosts, ...file.amendments])
    .flatMap(({ entry }) => entry ?? []);
  const expanded = new Set(entries.map(({ each }) => each?.value));
  const checkName = (name: Spanned<string> | undefined): Diagnostic[] =>
    name === undefined || sources.has(name.value) || !complete
      ? []
      : [
          diagnostic('source/unknown', name.span, `unknown host source \`${name.value}\``, {
            help: unknownNameHelp(name.value, sources) ?? 'declare it below `host_sources`',
          }),
        ];
  const unknown = entries.flatMap(({ each, amends }) => [...checkName(each), ...checkName(amends)]);
  const unused = [...sources.values()].flatMap((source) =>
    source === undefined || expanded.has(source.name) || !complete || unknown.length > 0
      ? []
      : diagnostic('source/unused', source, `the source \`${source.name}\` gives no hosts`, {
          help: `add an entry with \`each: ${source.name}\` to \`hosts\``,
        }),
  );
  const misplaced: Diagnostic[] = [];
  // With upstreams, such a reference is already an error.
  for (const { root, source } of upstreams === undefined ? documents : [])
    if (root?.kind === 'map' && mayHoldReferences(source.text))
      for (const { key, value } of root.entries) {
        const parts = key === 'hosts' && value.kind === 'list' ? value.items : [value];
        for (const part of key === 'host_sources' ? [] : parts)
          if (key !== 'hosts' || part.kind !== 'map' || findEntry(part, 'each') === undefined)
            findMisplaced(part, sources, misplaced);
      }
  return [...unknown, ...unused, ...misplaced.map((finding) => asLikelyMistake(finding))];
}

function findMisplaced(node: Node, sources: DeclaredSources, diagnostics: Diagnostic[]): void {
  if (node.kind === 'map')
    for (const { value } of node.entries) findMisplaced(value, sources, diagnostics);
  if (node.kind === 'list')
    for (const item of node.items) findMisplaced(item, sources, diagnostics);
  if (node.kind !== 'string' || !mayHoldReferences(node.value)) return;
  for (const piece of parseReferences(node.value).pieces) {
    if (piece.kind === 'text' || !sources.has(piece.upstream.name)) continue;
    diagnostics.push(
      diagnostic(
        'source/misplaced-reference',
        spanInScalar(node, piece.start, piece.start, piece.end),
        `\`\${${referenceName(piece)}}\` is plain text here: only an entry of \`hosts\` with \`each: ${piece.upstream.name}\` can refer to a record`,
        { help: 'set a variable in that entry, and use the variable here' },
      ),
    );
  }
}
