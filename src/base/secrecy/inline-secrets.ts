/**
 * Finds the secrets that a text names itself, as a command line, a connection string or a line of a
 * configuration file does. The rest of the line stays visible.
 */
import type { OffsetRange } from '../source/ranges.js';
import { mayBePlainSecret } from './plain-secrets.js';
import { classifyName, isSwitch, secretHint } from './secret-names.js';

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
const name = new RegExp(String.raw`(?<![\w.-])(?=[\w.-]*?(?:${secretHint.source}))[\w.-]+`, 'gi');
const separator = new RegExp(
  Object.entries(separators)
    .map(([kind, pattern]) => `(?<${kind}>${pattern})`)
    .join('|'),
  'y',
);

/** How much of the text before a name is looked at. */
const reach = 100;

/** A template, a variable of the shell, another flag, the header of a block, or nothing. */
const notLiteral =
  /\{[{%]|^(?:\w+ )?\$(?:[{(]|[A-Z_][A-Z\d_]*$)|^--|^[|>][-+]?$|^(?:null|[Nn]one)$/;
/** Lines of `sudoers` and `nsswitch.conf`. */
const systemLine = /^(?:(?:NO)?PASSWD:|passwd:\s+(?:files|compat)\b)/;

export function findInlineSecrets(text: string): readonly OffsetRange[] {
  const secrets = [...findByTools(text)];
  if (!secretHint.test(text)) return secrets;
  const pattern = new RegExp(name);
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const key = match[0].replace(/^-+/, '');
    if (classifyName(key) === undefined) continue;
    if (systemLine.test(text.slice(match.index, match.index + reach))) continue;
    const value = findValue(text, { start: match.index, end: pattern.lastIndex });
    if (value === undefined) continue;
    const written = text.slice(value.start, value.end);
    const isLiteral = !notLiteral.test(written) && !isSwitch(written);
    if (isLiteral && mayBePlainSecret(key, { kind: 'string', value: written })) secrets.push(value);
    pattern.lastIndex = value.end;
  }
  return secrets;
}

function findValue(text: string, key: OffsetRange): OffsetRange | undefined {
  separator.lastIndex = key.end;
  const match = separator.exec(text);
  if (match === null) return undefined;
  const { space, element, colon } = match.groups ?? {};
  const start = separator.lastIndex;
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

/** Whether a text is a flag that is no switch by its name. */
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
  const isOrdinaryWord = /^(?:[A-Z][a-z]+|pass|password|token|secret|salt|sig)$/.test(word);
  return isAlone && !(isOrdinaryWord && /^[A-Za-z]+[.!?]?(?!\S)/.test(after));
}

function until(text: string, start: number, ending: RegExp): OffsetRange {
  ending.lastIndex = start;
  return { start, end: ending.exec(text)?.index ?? text.length };
}

function untilQuote(text: string, start: number, closing: string): OffsetRange {
  if (closing.startsWith('\\')) return until(text, start, /\\["']|[\r\n]/g);
  return until(text, start, closing === '"' ? /(?<!\\)"|[\r\n]/g : /['\r\n]/g);
}

const argument = String.raw`("[^"\r\n]{1,200}"|'[^'\r\n]{1,200}'|[^\s"']+)`;
const flags = String.raw`\b[^\r\n|;&]{0,200}? `;

/** Places where a program expects a password that nothing names. Each ends with the group for it. */
const toolPatterns = [
  String.raw`\b(?:mysql|mariadb)(?:dump|admin)?${flags}-p${argument}`,
  String.raw`\b(?:sshpass |(?:docker|podman) login${flags})-p[ =]?${argument}`,
  String.raw`\bredis-cli${flags}-a ${argument}`,
  String.raw`\bldap(?:search|add|modify|delete)${flags}-w ${argument}`,
  String.raw`\bcurl${flags}(?:-u ?|--user[ =])["']?[^\s:]{1,99}:${argument}`,
  String.raw`\b(?:IDENTIFIED|identified) (?:\w{1,9} \w{1,40} )?(?:BY|by) ${argument}`,
  String.raw`\bBearer (?=[a-z]{0,99}[A-Z\d])([\w.~+/=-]{8}[\w.~+/=-]*)`,
  String.raw`(?<=^|["']|[:-] )(?:Bearer|Basic(?= \w[a-z]{0,99}[A-Z\d])) ([\w.~+/=-]+)(?![^\r\n"'])`,
  String.raw`\bsmbclient${flags}-U ?[^\s%]{1,99}%${argument}`,
  String.raw`\bjdbc:oracle:\w{1,9}:\w{1,99}/([^\s@]{1,200})(?=@)`,
  String.raw`\b(?:Pwd|PWD|Password)=\{([^{}\r\n]{1,200})(?=\})`,
  String.raw`\w:([^\s@:]{1,200})(?=@(?:tcp|unix)\()`,
];
const tool = new RegExp(toolPatterns.join('|'), 'g');

function findByTools(text: string): readonly OffsetRange[] {
  if (text.search(tool) < 0) return [];
  return [...text.matchAll(tool)].flatMap((match) => {
    const written = match.slice(1).join('');
    const quotes = Number(/^["']/.test(written));
    const end = match.index + match[0].length - quotes;
    const start = end - written.length + 2 * quotes;
    return notLiteral.test(text.slice(start, end)) ? [] : { start, end };
  });
}
