/**
 * Removes secrets from the messages on the page: the text of `sensitive` files, values of sensitive exports, and the locations
 * of secret sources. Checks the source text, because after an error the model may not contain them. In case of doubt, text is
 * removed.
 */
import { forExcerpts, withoutSecrets } from '../../base/diagnostics/conceal.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isMarkedSensitive, isSecretField } from '../../inventory/model/sensitive-templates.js';
import { textsIn } from '../../base/secrecy/redact-text.js';
import { describeNode } from '../../formats/yaml/describe-node.js';
import type { Document, Node } from '../../formats/yaml/node.js';
import type { Span } from '../../base/source/source.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

export function redactForPage(
  diagnostics: readonly Diagnostic[],
  documents: readonly Document[],
): readonly Diagnostic[] {
  const texts = new Set<string>();
  const spans: Span[] = [];
  for (const { source, root } of documents) {
    if (root === undefined) {
      if (/sensitive|secret/i.test(source.text))
        spans.push({ source, start: 0, end: source.text.length });
      continue;
    }
    for (const node of secretNodesIn(root)) {
      spans.push(node);
      for (const text of [...textsIn(node), ...quotedIn(describeNode(node))]) texts.add(text);
    }
  }
  return forExcerpts(withoutSecrets(diagnostics, { spans, texts }));
}

/** Extracts the quoted, possibly truncated, values from a message. */
function quotedIn(text: string): string[] {
  return [...text.matchAll(/`([^`]+)`/g)].map(([, quoted = '']) => quoted);
}

/**
 * Collects the scalars that the page must not show. Skips `vars` and `defaults`, whose secrets are recognised by
 * their values.
 */
function secretNodesIn(root: Node): Node[] {
  const secretNodes: Node[] = [];
  const visited = new Set<Node>();
  const visit = (node: Node, isSecret: boolean): void => {
    if (node.kind === 'map') {
      const isSensitive = isMarkedSensitive(node.entries);
      for (const entry of node.entries)
        visit(entry.value, isSecret || (isSensitive && isSecretField(entry)));
    } else if (node.kind === 'list') for (const item of node.items) visit(item, isSecret);
    else if (isSecret && !visited.has(node)) secretNodes.push(node);
    visited.add(node);
  };
  for (const { key, value } of entriesOf(root)) {
    if (/secret/i.test(key))
      for (const definition of entriesOf(value))
        for (const field of entriesOf(definition.value)) visit(field.value, field.key !== 'type');
    else if (key !== 'vars' && key !== 'defaults') visit(value, false);
  }
  return secretNodes;
}
