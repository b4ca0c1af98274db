/**
 * Finds the secrets that a text names itself, as a command line, a connection string or a line of a
 * configuration file does. The rest of the line stays visible.
 */
import type { OffsetRange } from '../source/ranges.js';
import { formOf, maxRest, type CommandReader } from './command-values.js';
import { hasFallback } from './fallback-secrets.js';
import { mayBePlainSecret } from './plain-secrets.js';
import { findProgramSecrets } from './program-secrets.js';
import type { SecretRange } from './redact-text.js';
import { classifyName, isBooleanWord, nameHint } from './secret-names.js';

const quote = String.raw`\\?["']`;

/** What may stand between a name and its value. */
const separators = {
  sign: String.raw`(?:${quote}\]?)?(?:[ \t]{1,99}=>?[ \t]{0,99}|=>[ \t]{0,99}|=)(?![=>])`,
  /** With the anchor and tag of YAML. An alias or vault text is no value. */
  colon: String.raw`(?:${quote}[ \t]?:|:[ \t])[ \t]{0,99}(?:(?:&[\w-]+|!unsafe|!!\w+) ){0,2}(?![ \t*]|&[\w-]+\s|!vault)`,
  /** Also between two items of a list, and after the name in `define('NAME', 'VALUE')`. */
  space: String.raw`(?:${quote})?(?:,[ \t]{0,99}|\r?\n {0,99}- )|[ \t]{1,99}`,
  element: '>',
};
const name = new RegExp(String.raw`(?<![\w.-])(?=[\w.-]*?(?:${nameHint.source}))[\w.-]+`, 'gi');
const separator = new RegExp(
  Object.entries(separators)
    .map(([kind, pattern]) => `(?<${kind}>${pattern})`)
    .join('|'),
  'y',
);

/** How much of the text before a name is looked at. */
const reach = 100;

/** A template, a variable of the shell, another flag, the header of a block or here-document, or nothing. */
const notLiteral =
  /\{[{%]|^(?:\w+ )?\$(?:[{(]|[A-Z_][A-Z\d_]*$)|^--|^<<|^[|>][-+]?$|^(?:null|[Nn]one)$/;

function isLiteral(written: string): boolean {
  return !notLiteral.test(written) || hasFallback(written);
}

export function findInlineSecrets(text: string, commands: CommandReader): readonly SecretRange[] {
  const secrets = findProgramSecrets(text, commands).filter((range) =>
    listReadings(text, range).some(isLiteral),
  );
  if (!nameHint.test(text)) return secrets;
  const pattern = new RegExp(name);
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const key = match[0].replace(/^-+/, '');
    if (classifyName(key) === undefined) continue;
    const value = findValue(text, { start: match.index, end: pattern.lastIndex }, commands);
    if (value === undefined) continue;
    const isSecret = (written: string): boolean =>
      isLiteral(written) &&
      !isBooleanWord(written) &&
      mayBePlainSecret(key, { kind: 'string', value: written });
    const isFound =
      value.end - value.plainEnd > maxRest || listReadings(text, value).some(isSecret);
    if (isFound) secrets.push(value);
    pattern.lastIndex = isFound ? value.end : Math.min(value.end, value.plainEnd);
  }
  return secrets;
}

/** The text of a value. If a template follows a blank or a quote in it, the part before that counts too. */
function listReadings(text: string, { start, end }: OffsetRange): readonly string[] {
  const written = text.slice(start, end);
  const [, first] = /^["']?([^\s"']+)[\s"']/.exec(written) ?? [];
  return first !== undefined && /\{[{%]/.test(written) && !/^(?:Bearer|Basic|[Tt]oken)$/.test(first)
    ? [written, first]
    : [written];
}

/** `plainEnd` is where it would end outside a command. */
function findValue(
  text: string,
  key: OffsetRange,
  commands: CommandReader,
): (SecretRange & { readonly plainEnd: number }) | undefined {
  separator.lastIndex = key.end;
  const match = separator.exec(text);
  if (match === null) return undefined;
  const start = separator.lastIndex;
  const plain = findPlainValue(text, key, match);
  if (plain === undefined) return undefined;
  const form = formOf(text, key, start);
  const isOfOtherSyntax = form === 'other' && (match.groups?.space ?? match.groups?.element);
  const value = isOfOtherSyntax ? plain : commands.delimit({ name: key.start, start, form, plain });
  return { ...value, plainEnd: plain.end };
}

function findPlainValue(
  text: string,
  key: OffsetRange,
  match: RegExpExecArray,
): OffsetRange | undefined {
  const { space, element, colon } = match.groups ?? {};
  const start = match.index + match[0].length;
  const word = text.slice(key.start, key.end);
  const before =
    text
      .slice(Math.max(0, key.start - reach), key.start)
      .split(/[\r\n]/)
      .at(-1) ?? '';
  if (element !== undefined)
    return before.endsWith('<') ? until(text, start, /[<\r\n]/g) : undefined;
  if (space !== undefined && !takesArgument(word, before, text.slice(start, start + reach)))
    return undefined;
  const opening = /^\\?["']/.exec(text.slice(start, start + 2))?.[0];
  const enclosing = /["']/.test(match[0]) ? undefined : /\\?["']$/.exec(before)?.[0];
  if (opening !== undefined && opening !== enclosing)
    return untilQuote(text, start + opening.length, opening);
  if (enclosing !== undefined) return untilQuote(text, start, enclosing);
  if (colon !== undefined && /[[{]/.test(text.charAt(start))) return undefined;
  return until(text, start, endingAfter(before, word, colon !== undefined));
}

/** What ends a value without quotes. It may have spaces in a connection string, in a map, and on a line of its own. */
function endingAfter(before: string, word: string, hasColon: boolean): RegExp {
  if (before.endsWith(';')) return /[;\r\n]/g;
  if (/^[\s-]*$/.test(before) && !word.startsWith('-')) return /;(?=[\w ]{1,30}=)|[ \t]#|[\r\n]/g;
  return hasColon ? /[,}\r\n]/g : /\s|[&,;](?=[\w-]{1,30}=)|["'](?![^\s,\]}])/g;
}

/** Whether a text is a flag whose name suggests that it takes a value. */
export function takesValue(text: string): boolean {
  return /^--?(?!-|(?:no|ask|skip|use|with|show)-)[\w.-]+$/.test(text) && !text.endsWith('-stdin');
}

/** Whether the word after a name is its value, and not the rest of a sentence. */
function takesArgument(word: string, before: string, after: string): boolean {
  if (word.startsWith('-')) return takesValue(word) && !/^["']?-/.test(after);
  if (/\bdefine\( ?["']$|\blogin \S+ +$/.test(before)) return true;
  if (/["']$/.test(before) || classifyName(word) === 'possible') return false;
  if (/^["'][^\s"']/.test(after)) return true;
  // A directive such as `requirepass` has a line of its own, and one argument.
  const isAlone = before.trim() === '' && /^\S+[ \t]*(?:[\r\n]|$)/.test(after);
  const isCommonWord = /^(?:[A-Z][a-z]+|pass|password|token|secret|salt|sig)$/.test(word);
  return isAlone && !(isCommonWord && /^[A-Za-z]+[.!?]?(?!\S)/.test(after));
}

function until(text: string, start: number, ending: RegExp): OffsetRange {
  ending.lastIndex = start;
  return { start, end: ending.exec(text)?.index ?? text.length };
}

function untilQuote(text: string, start: number, closing: string): OffsetRange {
  if (closing.startsWith('\\')) return until(text, start, /\\["']|[\r\n]/g);
  // SQL and YAML write a quote inside single quotes twice.
  return until(text, start, closing === '"' ? /(?<!\\)"|[\r\n]/g : /(?<!\w')'(?!'\w)|[\r\n]/g);
}
