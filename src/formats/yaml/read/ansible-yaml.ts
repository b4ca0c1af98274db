/**
 * Parses a file that Ansible loads itself, such as variables, a playbook or the tasks of a role: as
 * JSON if it is that, otherwise as YAML. The stricter rules of our own format do not apply, so the
 * last of two equal keys wins, for example.
 */
import { memo } from '../../../base/data/memo.js';
import { fail, ok, type Result } from '../../../base/data/result.js';
import type { Code } from '../../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { startOf, type Source } from '../../../base/source/source.js';
import type { Entry, Node } from '../node.js';
import { readJson } from './json.js';
import { parseDocument, type ParseText } from './parse.js';

const tolerated: ReadonlySet<Code> = new Set([
  'syntax/empty',
  'syntax/duplicate-key',
  'syntax/key-not-string',
]);

/**
 * Returns the root, which is a null for an empty file, or the first reason why Ansible cannot read
 * the file. The error may quote the file.
 */
export function parseAnsibleYaml(
  source: Source,
  parse: ParseText = parseDocument,
): Result<Node, Diagnostic> {
  const json = /^\s*[{[]/.test(source.text) ? readJson(source) : undefined;
  if (json?.ok === true) return json;
  const { value: document, diagnostics } = parse(source);
  const error = diagnostics.find(
    ({ severity, code }) => severity === 'error' && !tolerated.has(code),
  );
  if (error !== undefined) return fail(error);
  if (document.usesMarkers)
    return fail(diagnostic('syntax/unknown-tag', startOf(source), 'the file has a merge marker'));
  const { root = { kind: 'null', ...startOf(source) }, repeats } = document;
  return ok(repeats === undefined ? root : keepLastKeys(root, repeats));
}

function keepLastKeys(root: Node, repeats: ReadonlyMap<number, Entry>): Node {
  const results = new Map<Node, Node>();
  const rebuild = (node: Node): Node =>
    memo(results, node, () => {
      if (node.kind === 'list') return { ...node, items: node.items.map(rebuild) };
      if (node.kind !== 'map') return node;
      const entries = node.entries.map((first) => repeats.get(first.start) ?? first);
      return {
        ...node,
        entries: entries.map((entry) => ({ ...entry, value: rebuild(entry.value) })),
      };
    });
  return rebuild(root);
}
