/**
 * Parses a file that Ansible loads itself, such as variables, a playbook or the tasks of a role: as
 * JSON if it is that, otherwise as YAML. The stricter rules of our own format do not apply, so the
 * last of two equal keys wins, `.inf` is a float, and a key such as `443` or `yes` is spelled as in
 * JSON. The limits on nesting and on aliases do apply.
 */
import { fail, ok, type Result } from '../../../base/data/result.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { startOf, type Source } from '../../../base/source/source.js';
import type { Node } from '../node.js';
import { findLibyamlRefusal } from './libyaml-refusals.js';
import { readText } from './read-text.js';
import { readLenientJson } from './json.js';
import { parseDocument, type ParseText } from './parse.js';

const mayHaveDate = /[\s,[]\d{4}-\d\d?-\d|!!timestamp/;

/**
 * Returns the root, which is a null for an empty file, or the first reason why Ansible cannot read
 * the file. The error may quote the file.
 */
export function parseAnsibleYaml(
  source: Source,
  parse: ParseText = parseDocument,
  minAliasBudget?: number,
): Result<Node, Diagnostic> {
  const json = /^\s*[{[]/.test(source.text) ? readLenientJson(source) : undefined;
  if (json?.ok === true) return json;
  const strict = parse(source);
  const [first] = strict.diagnostics;
  if (first?.code === 'syntax/control-character' || first?.code === 'syntax/whole-file-vault')
    return fail(first);
  // What our own format accepts means the same to Ansible, except for dates, so its tree is reused.
  const { value: document, diagnostics } =
    first === undefined && !strict.value.usesMarkers && !mayHaveDate.test(source.text)
      ? strict
      : readText(source, source.text.replace(/[\x85\u2028\u2029]/g, '\n'), true, minAliasBudget);
  const error =
    diagnostics.find(({ code }) => code !== 'syntax/empty') ?? findLibyamlRefusal(source);
  return error === undefined
    ? ok(document.root ?? { kind: 'null', ...startOf(source) })
    : fail(error);
}
