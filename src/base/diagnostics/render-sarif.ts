/**
 * Formats diagnostics as SARIF 2.1.0 for code scanning: one run, with one rule for each code that occurs, in the order of its
 * first diagnostic. Lines and columns count from 1, columns in code points; the end is exclusive. Paths become URIs, relative
 * ones stay relative. The output does not depend on time or machine. Results beyond the limits of code scanning are omitted,
 * and a notification says so.
 */
import { isAbsolute } from 'node:path';
import { pathToFileURL } from 'node:url';
import { positionAt } from '../source/position.js';
import { isNowhere, type Source, type Span } from '../source/source.js';
import { describeCode, markdownOfCode, summarizeCode, urlOfCode } from './catalogue.js';
import { codes, type Code, type Severity } from './codes.js';
import type { Diagnostic, Related } from './diagnostic.js';
import { jsonForTerminals } from './render-json.js';
import { limitForSarif, maxLocations } from './sarif-limits.js';
import { titleOf, type Suggestion } from './suggestion.js';
import { withoutPlainSecrets } from './conceal-plain.js';

export interface SarifOptions {
  /** The version of this tool. */
  readonly version: string;
  /** Returns the name of a file; defaults to its name in messages. */
  readonly nameOf?: (source: Source) => string;
}

const schema = 'https://json.schemastore.org/sarif-2.1.0.json';

/** Formats the diagnostics that fit, in the given order, indented by 2 spaces, with a final line break. */
export function renderSarif(
  diagnostics: readonly Diagnostic[],
  { version, nameOf = nameInMessages }: SarifOptions,
): string {
  const { results, note } = limitForSarif(withoutPlainSecrets(diagnostics));
  const rules = [...new Set(results.map(({ code }) => code))];
  const ruleIndices = new Map(rules.map((code, index) => [code, index]));
  const run = {
    tool: { driver: { name: 'inventory-script', version, rules: rules.map(describeRule) } },
    columnKind: 'unicodeCodePoints',
    ...(note === undefined ? {} : { invocations: [describeTruncation(note)] }),
    results: results.map((result) => describe(result, ruleIndices.get(result.code) ?? 0, nameOf)),
  };
  return `${jsonForTerminals({ $schema: schema, version: '2.1.0', runs: [run] })}\n`;
}

function describeTruncation(note: string): object {
  return {
    executionSuccessful: true,
    toolExecutionNotifications: [{ level: 'warning', message: { text: note } }],
  };
}

function nameInMessages({ name }: Source): string {
  return name;
}

function describeRule(code: Code): object {
  const { cause, fix } = describeCode(code);
  return {
    id: code,
    shortDescription: { text: escapeText(summarizeCode(code)) },
    fullDescription: { text: escapeText(cause) },
    help: { text: escapeText(fix), markdown: escapeBraces(markdownOfCode(code)) },
    helpUri: urlOfCode(code),
    defaultConfiguration: { level: levelOf(codes[code].severity) },
  };
}

/** Converts a severity to a SARIF level. */
function levelOf(severity: Severity): string {
  return severity === 'hint' ? 'note' : severity;
}

function describe(
  { code, severity, message, help, span, related, suggestions = [] }: Diagnostic,
  ruleIndex: number,
  nameOf: (source: Source) => string,
): object {
  const notes = related.slice(0, maxLocations - 1);
  const omittedCount = related.length - notes.length;
  const fixes = suggestions.filter((suggestion) => !isNowhere(suggestion.span));
  const lines = [
    message,
    ...(help === undefined ? [] : [`help: ${help}`]),
    ...(omittedCount === 0 ? [] : [`and ${omittedCount} more related places`]),
  ];
  return {
    ruleId: code,
    ruleIndex,
    level: levelOf(severity),
    message: { text: escapeText(lines.join('\n')) },
    locations: [{ physicalLocation: physicalLocationOf(span, nameOf) }],
    ...(notes.length === 0
      ? {}
      : { relatedLocations: notes.map((note, index) => describeRelated(note, index, nameOf)) }),
    ...(fixes.length > 0 && {
      fixes: fixes.map((suggestion) => describeFix(suggestion, nameOf)),
    }),
  };
}

function describeFix(suggestion: Suggestion, nameOf: (source: Source) => string): object {
  const { artifactLocation, region } = physicalLocationOf(suggestion.span, nameOf);
  const replacement = { deletedRegion: region, insertedContent: { text: suggestion.replacement } };
  return {
    description: { text: escapeText(titleOf(suggestion)) },
    artifactChanges: [{ artifactLocation, replacements: [replacement] }],
  };
}

function describeRelated(
  { span, message }: Related,
  index: number,
  nameOf: (source: Source) => string,
): object {
  return {
    id: index + 1,
    physicalLocation: physicalLocationOf(span, nameOf),
    message: { text: escapeText(message) },
  };
}

function physicalLocationOf(
  span: Span,
  nameOf: (source: Source) => string,
): { readonly artifactLocation: object; readonly region: object } {
  // GitHub rejects the whole file if one result has no location.
  if (isNowhere(span)) return { artifactLocation: { uri: '.' }, region: { startLine: 1 } };
  const { source, start, end } = span;
  const from = positionAt(source, start);
  const to = positionAt(source, Math.max(start, end));
  return {
    artifactLocation: { uri: uriOf(nameOf(source)) },
    region: {
      startLine: from.line,
      startColumn: from.column,
      endLine: to.line,
      endColumn: to.column,
    },
  };
}

function uriOf(path: string): string {
  // Bytes of a path that are not valid UTF-8 become U+FFFD, because a URI cannot contain them.
  const name = Buffer.from(path).toString();
  if (isAbsolute(name)) return pathToFileURL(name).href;
  const uri = name.split('/').map(encodeURIComponent).join('/');
  return uri.split('/')[0]?.includes('%3A') === true ? `./${uri}` : uri;
}

/** Escapes `[text](target)`, which SARIF treats as a link even in plain text. */
function escapeText(text: string): string {
  return escapeBraces(text).replace(/\[(?=[^[\]]*\]\()/g, '\\[');
}

/** Single braces mark placeholders in all messages of SARIF. */
function escapeBraces(text: string): string {
  return text.replace(/[{}]/g, '$&$&');
}
