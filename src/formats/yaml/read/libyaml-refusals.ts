/** Finds the YAML that is valid by the standard, but that libyaml refuses, and so Ansible does too. */
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Source } from '../../../base/source/source.js';
import { scanTokens } from '../../../base/yaml-tokens/tokens.js';
import type { Token } from '../../../base/yaml-tokens/token.js';

/** Most files have none of these signs, and need no tokens. */
const mayBeRefused =
  /\t|[[{,]\s*:|: +:|[\w.-]:(?:[,[\]}]|\{(?![{%]))|[\s[{,]&[\w-]*[./@\x80-\uffff]/;

/** The place of a refusal, its message, and the cure. */
type Refusal = readonly [start: number, message: string, help: string];

/** `source` must be valid YAML. */
export function findLibyamlRefusal(source: Source): Diagnostic | undefined {
  const { text } = source;
  if (!mayBeRefused.test(text)) return undefined;
  let previous: Token | undefined;
  let indent = 0;
  for (const token of [...scanTokens(text), undefined]) {
    const tab = findTab(text, previous, token, indent);
    const refusal =
      tab === undefined
        ? token && checkToken(text, previous, token)
        : ([tab, 'a tab stands in place of spaces', 'remove it, or use spaces'] as const);
    if (refusal !== undefined) {
      const [start, message, help] = refusal;
      return diagnostic('syntax/invalid', { source, start, end: start + 1 }, message, { help });
    }
    if (token?.startsEntry) indent = token.column;
    previous = token;
  }
  return undefined;
}

function checkToken(
  text: string,
  previous: Token | undefined,
  { kind, start, end, depth }: Token,
): Refusal | undefined {
  const written = text.slice(start, end);
  if (depth > 0 && written.startsWith(':')) {
    if (kind === 'plain' || previous?.kind === 'open' || previous?.kind === ',')
      return [start, 'a value in brackets starts with `:`', 'put it in quotes'];
    if (previous?.kind === 'plain' && previous.end === start && /[,[\]{}]/.test(text.charAt(end)))
      return [
        start,
        'a `:` in brackets lacks the space after it',
        'add the space, or put the value in quotes',
      ];
  }
  if (kind === 'anchor' && /^&[\w-]*[^\w:-]/.test(written))
    return [
      start,
      'the name of an anchor has a character that is not allowed',
      'use only ASCII letters, digits, `_` and `-`',
    ];
  const head =
    kind === 'block' ? /^[|>][+-]?(?:[ \t].*)?\r?\n(?: *\r?\n)* *(?=\t)/.exec(written) : null;
  return head
    ? [
        start + head[0].length,
        'a block of text starts with a tab',
        'state its indentation, as in `|2`',
      ]
    : undefined;
}

/** The offset of a tab between two tokens that stands where libyaml expects indentation. `indent` is the column of the last key or dash. */
function findTab(
  text: string,
  previous: Token | undefined,
  next: Token | undefined,
  indent: number,
): number | undefined {
  const start = previous?.end ?? 0;
  const gap = `${previous ? '' : '\n'}${text.slice(start, next?.start)}`;
  if (!gap.includes('\t') || (next?.depth ?? 0) > 0) return undefined;
  // A scalar without quotes may go on in the next line, where a tab may follow its indentation.
  const spaces = previous?.kind === 'plain' || previous?.kind === 'block' ? `{0,${indent}}` : '*';
  const lead = previous?.kind === '-' || previous?.kind === '?' ? '(?:^|\n)' : '\n';
  const match = new RegExp(`${lead} ${spaces}\\t`).exec(gap);
  return match ? start + match.index + match[0].length - (previous ? 1 : 2) : undefined;
}
