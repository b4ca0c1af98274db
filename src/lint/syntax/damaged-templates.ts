/**
 * Finds what a tool has left in a template file, and Ansible then writes to the host:
 *
 *     port = { { app_port } }     a formatter has split the braces
 *     <<<<<<< HEAD                a merge is not finished
 *
 * Many formats nest braces themselves, so split braces count only around what Jinja could evaluate in this project.
 */
import { parseText, collectFromExpressions } from '../../analysis/jinja/parse-code.js';
import { findLookup } from '../../analysis/jinja/read-access.js';
import { listBoundNames } from '../../analysis/jinja/read-statements.js';
import { magicVariables } from '../../analysis/templates/magic-variables.js';
import { looksLikeFact } from '../../analysis/templates/run-time-names.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { wordSpan } from '../../base/source/word-span.js';
import { listOuterMarkers } from '../../base/text/conflict-marker.js';
import { hasFilter, walkStatements } from '../../formats/jinja/template-files.js';
import { indexDefinitions } from '../conditions/reaching-definitions.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { failsWithText } from './jinja-texts.js';
import { listParsedJinja, type ParsedJinja } from './parsed-jinja.js';
import { findSoleOutput } from '../../analysis/templates/parse-template.js';
import { keyOfRealSpan } from '../../analysis/playbooks/model.js';

/** A quick test for split braces or a conflict marker. Few templates have either. */
const mayBeDamaged = /\{\s+[{%]|<{7} |>{7} /;

/** Matches `{ { name } }`, whose expression it captures, and `{ % if … % }`. */
const splitTag =
  /\{\s+\{-?([^{}]+?)-?\}\s*\}|\{\s+%[-+]?\s*(?:if|elif|else|endif|for|endfor|set|include)\b[^{}]*?%\s*\}/g;

export function findDamagedTemplates(
  files: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  const listDefinitions = indexDefinitions(files, hosts);
  const { project } = files;
  const checked = new Set<string>();
  return listParsedJinja(files, hosts).flatMap((parsed): readonly RuleFinding[] => {
    const { form, value, span, usage } = parsed.text;
    if (form !== 'file' || !mayBeDamaged.test(value)) return [];
    const place = keyOfRealSpan(project, span);
    if (checked.has(place)) return [];
    // `listDefinitions` gives undefined for a name with too many definitions, which counts as defined too.
    const isDefined = (name: string): boolean =>
      listDefinitions(name, span.source.path)?.length !== 0;
    const findings = [
      ...checkMerge(parsed).map((marker) => ({
        diagnostic: marker,
        isCertainFailure: parsed.error !== undefined && failsWithText(project, parsed.text),
      })),
      ...checkBraces(parsed, isDefined),
    ];
    // A file is listed once for each use. If no play gets to this use, the file stays unchecked for the next one.
    if (findings.length > 0 && !usage.isReached()) return [];
    checked.add(place);
    return findings;
  });
}

/** Reports the first marker of a merge, unless all markers stand in comments of Jinja. */
export function checkMerge({ text, statements }: ParsedJinja): readonly Diagnostic[] {
  const [first] = text.form === 'file' ? listOuterMarkers(text.value) : [];
  if (first === undefined) return [];
  // Whether a marker stands in the text that reaches the host. A text that cannot be parsed has no statements, and
  // counts.
  let isWritten = statements.length === 0;
  walkStatements(statements, (statement) => {
    isWritten ||= statement.type === 'text' && listOuterMarkers(statement.text).length > 0;
  });
  const { message, help } = first;
  const forGate = { cause: 'A template has a conflict marker from an unfinished merge.' };
  return isWritten
    ? [diagnostic('lint/damaged-template', wordSpan(text, first), message, { help, forGate })]
    : [];
}

/** Reports the split tags of a template. `isDefined` says whether the project sets a variable. */
function checkBraces(
  parsed: ParsedJinja,
  isDefined: (name: string) => boolean,
): readonly RuleFinding[] {
  const { text, statements } = parsed;
  const bound = listBoundNames(statements);
  const isVariable = (name: string): boolean =>
    bound.has(name) ||
    name === 'item' ||
    magicVariables.has(name) ||
    looksLikeFact(name) ||
    isDefined(name);
  // A split `{ % … % }` captures no expression, and is always suspect.
  const suspects = [...text.value.matchAll(splitTag)].filter(
    ([, expression]) => expression === undefined || isJinja(expression, isVariable),
  );
  // The messages do not quote the tag, since its line may hold a secret.
  const message = 'the braces of this tag are split, so Ansible writes it as plain text';
  const describe = (): string =>
    'the braces of several tags are split, so Ansible writes them as plain text';
  const help = 'join the braces, and keep formatters away from the template';
  const forGate = { cause: 'The braces of a tag are split, so Ansible writes it as plain text.' };
  return keepEvaluated(parsed, suspects).map(({ 0: tag, 1: expression, index }) => {
    const span = wordSpan(text, { start: index, end: index + tag.length });
    return {
      diagnostic: diagnostic('lint/damaged-template', span, message, { help, forGate }),
      fold: { key: span.source.path, name: expression === undefined ? '{ %' : '{ {', describe },
    };
  });
}

/** Whether a text is one expression that has a variable, a filter or a lookup. */
function isJinja(expression: string, isVariable: (name: string) => boolean): boolean {
  const { statements } = parseText(expression, 'expression');
  const output = findSoleOutput({ statements });
  if (output === undefined || output.type === 'tuple') return false;
  return collectFromExpressions(
    statements,
    (node) =>
      (node.type === 'name' && isVariable(node.name)) ||
      (node.type === 'filter' && hasFilter(node.name)) ||
      findLookup(node) !== undefined,
  ).includes(true);
}

/**
 * The suspects that Jinja would evaluate if their braces were joined. It would not in a comment, a raw block or a
 * string, or with other delimiters. To find out, each suspect is replaced with a valid tag of the same length, so that
 * all offsets stay. A suspect counts if the parser then finds an output at its offset:
 *
 *     a = { { port } }  {# { { old } } #}    the template
 *     a = {{_       }}  {# {{_      }} #}    what is parsed; only the first tag is an output
 */
function keepEvaluated(
  { text }: ParsedJinja,
  suspects: readonly RegExpExecArray[],
): readonly RegExpExecArray[] {
  if (suspects.length === 0) return [];
  const starts = new Set(suspects.map(({ index }) => index));
  const joined = text.value.replaceAll(splitTag, (tag, _expression, start: number) =>
    starts.has(start) ? `${'{{_'.padEnd(tag.length - 2)}}}` : tag,
  );
  const { statements, headerLength } = parseText(joined, 'file', text.options);
  const evaluated = new Set<number>();
  walkStatements(statements, (statement) => {
    // The offset of the tag in the file. The parser counts from the end of a `#jinja2:` header, if there is one.
    if (statement.type === 'output')
      evaluated.add(statement.value.start + headerLength - '{{'.length);
  });
  return suspects.filter(({ index }) => evaluated.has(index));
}
