/**
 * Explains parse errors in lines that lack a colon, are misindented or contain more than one key.
 */
import { importHelp } from '../../../base/text/own-command.js';
import type { Source } from '../../../base/source/source.js';
import { quoteValue } from '../advice.js';
import { withoutComment } from './explain-values.js';
import type { Explanation, ErrorContext } from './error-context.js';
import { findConflictMarker } from '../../../base/text/conflict-marker.js';
import { readLine } from '../../../base/yaml-tokens/lines.js';

const structureError = /mapping entry|sequence entry|document separator|multiline key|mapping key/;

/** Explains a Git conflict marker. No valid inventory line starts like one. */
export function explainConflictMarker({ text }: ErrorContext): Explanation | undefined {
  return findConflictMarker(text);
}

/** Explains a leading `[web]`, which indicates an Ansible INI inventory. */
export function explainIni({ text }: ErrorContext, source: Source): Explanation | undefined {
  const start = Math.max(0, text.search(/^[ \t]*[^\s#;]/m));
  const section = /^(\[[\w.:-]+\])[ \t]*\r?\n[ \t]*[^\s,\]}]/.exec(text.slice(start));
  if (section?.[1] === undefined) return undefined;
  return {
    start,
    end: start + section[1].length,
    message: 'this is a section of an INI file, not YAML',
    help: importHelp(source.name),
  };
}

/** Explains a list that starts on the same line as its key, or a list item among map keys. */
export function explainListItem({
  text,
  refusal,
  lineStart,
  lineEnd,
  contentStart,
}: ErrorContext): Explanation | undefined {
  if (
    !structureError.test(refusal.reason) ||
    !/^-(?:\s|$)/.test(text.slice(refusal.offset, refusal.offset + 2))
  )
    return undefined;
  const span = {
    start: refusal.offset,
    end: Math.max(refusal.offset + 1, lineStart + text.slice(lineStart, lineEnd).trimEnd().length),
  };
  if (refusal.offset > contentStart) {
    return {
      ...span,
      message: 'a list starts on the same line as its key',
      help: 'put its first `-` on the next line',
    };
  }
  return {
    ...span,
    message: 'the indentation of this list item does not match any line above it',
    help: 'align it with the other items of its list',
  };
}

/** Explains `a: b: c`, or a key indented under a key that already has a value. */
export function explainColon(context: ErrorContext): Explanation | undefined {
  const { text, refusal, lineStart, lineEnd, contentStart } = context;
  if (!structureError.test(refusal.reason) || text.charAt(refusal.offset) !== ':') return undefined;
  const line = text.slice(lineStart, lineEnd);
  const { key, value: valueColumn } = readLine(text, lineStart);
  const valueStart = lineStart + valueColumn;
  if (key !== undefined && valueStart <= refusal.offset) {
    const value = withoutComment(text.slice(valueStart, lineEnd));
    return {
      start: valueStart,
      end: valueStart + value.length,
      message: 'an unquoted value contains `: `, which would start another key',
      help: quoteValue(value),
    };
  }
  if (line.startsWith('---')) {
    return {
      start: contentStart,
      end: refusal.offset,
      message: 'a map starts on the same line as `---`',
      help: 'put it on the next line',
    };
  }
  const previousContentStart = previousLine(text, lineStart);
  if (
    contentStart - lineStart <=
    previousContentStart - (text.lastIndexOf('\n', previousContentStart) + 1)
  )
    return undefined;
  return {
    start: contentStart,
    end: refusal.offset,
    message: 'this key is indented below a line that already has a value',
    help: 'align the key with the other keys of its map, or leave the value above empty',
  };
}

/** Explains a missing colon, or an alias used as a key whose name swallows the colon. */
export function explainKeyLine(context: ErrorContext): Explanation | undefined {
  const { text, refusal, lineStart, lineEnd } = context;
  if (!structureError.test(refusal.reason)) return undefined;
  const alias = /^\s*(?:- +)*(\*[^\s:]+:)(?:\s|$)/.exec(text.slice(lineStart, lineEnd));
  if (alias?.[1] !== undefined) {
    const start = text.indexOf('*', lineStart);
    return {
      start,
      end: start + alias[1].length,
      message: 'the colon after an alias is read as part of its name',
      help: `put a space before the colon: \`${alias[1].slice(0, -1)} :\``,
    };
  }
  const start = lineWithoutColon(context);
  if (start === undefined) return undefined;
  const line = withoutComment(text.slice(start).split(/[\r\n]/, 1)[0] ?? '');
  const help = missingColonHelp(line);
  return { start, end: start + line.length, message: 'expected `key: value` on this line', help };
}

function missingColonHelp(line: string): string {
  if (/^\[[\w.-]+(?::vars|:children)?\]\s*$/.test(line))
    return 'YAML has no sections as INI has: write the name of the group as a key, and indent its contents';
  return /^[\w.-]+:\S/.test(line)
    ? 'put a space after the colon'
    : 'put `:` after the key, or indent the line if it continues the value above';
}

/**
 * Finds the start of the line that lacks a colon. `yaml` reports it exactly; js-yaml stops a line
 * later or at the end of the file.
 */
function lineWithoutColon({
  text,
  refusal,
  yamlRefusal,
  lineStart,
  lineEnd,
  contentStart,
}: ErrorContext): number | undefined {
  const isMultilineKey =
    yamlRefusal?.code === 'MULTILINE_IMPLICIT_KEY' ||
    yamlRefusal?.reason.startsWith('Implicit map keys') === true;
  if (isMultilineKey && yamlRefusal.offset <= refusal.offset) return yamlRefusal.offset;
  if (!/multiline key|':' after a mapping key/.test(refusal.reason)) return undefined;
  const atColon = text.charAt(refusal.offset) === ':';
  return !atColon && contentStart < lineEnd ? contentStart : previousLine(text, lineStart);
}

/** The fallback for any other misaligned line or trailing text. */
export function explainMisalignment({
  text,
  refusal,
  lineEnd,
  contentStart,
}: ErrorContext): Explanation | undefined {
  if (!structureError.test(refusal.reason)) return undefined;
  const start = Math.max(contentStart, refusal.offset);
  const rest = withoutComment(text.slice(start, lineEnd));
  if (rest === '') return undefined;
  const span = { start, end: start + rest.length };
  if (start > contentStart)
    return {
      ...span,
      message: 'unexpected text after a value',
      help: 'quote the whole value if it is text',
    };
  return {
    ...span,
    message: 'the indentation of this line does not match any line above it',
    help: 'align it with the keys or items that it belongs to',
  };
}

function previousLine(text: string, lineStart: number): number {
  const lines = text.slice(0, lineStart).trimEnd();
  const start = lines.lastIndexOf('\n') + 1;
  return start + (/^\s*/.exec(lines.slice(start))?.[0].length ?? 0);
}
