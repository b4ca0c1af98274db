/**
 * Finds the values of an INI inventory that lose a part of their text. Ansible splits a host's line as a shell does,
 * and below `[group:vars]` it reads a quoted value as a string of Python:
 *
 *     web1 password=ab#cd        gives `ab`, since `#` starts a comment
 *     web1 home=C:\Users\bob     gives `C:Usersbob`
 *     web1 names=['a','b']       gives `[a,b]`
 *     [web:vars]
 *     folder="C:\temp"           has a tab in place of `\t`
 *
 * An escape that a shell would need, such as `\$`, is taken as meant. So is a comment after a host.
 */
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import { shellWords } from '../../base/text/shell-words.js';
import type { Item } from '../../formats/inventory-text/item.js';
import type { LintedFiles } from '../inputs.js';
import { mayHoldSecret } from './assigned-secrets.js';
import { listLines, writtenValue } from './inventory-lines.js';
import { endOfLine } from '../../base/yaml-tokens/characters.js';

/** What one value loses. */
interface Loss {
  /** Continues a sentence that starts with the name of the variable. */
  readonly problem: string;
  readonly remedy: string;
  /** The value as it has to be written. */
  readonly corrected: string;
}

export function findLostText({ scanned }: LintedFiles): readonly Foldable[] {
  const ini = scanned.filter(({ content }) => content === 'ini');
  return [
    ...listLines(ini, 'hosts').flatMap(checkHostLine),
    ...listLines(ini, 'vars').flatMap((item) => report(item, findEscapeInString(item))),
  ];
}

/**
 * The `children` of a host's line are its variables. A `#` can cut only the last of them, or else the name of the host.
 */
function checkHostLine(line: Item): readonly Foldable[] {
  const last = line.children.at(-1);
  const cut = findCutText(line);
  if (last === undefined) return cut === undefined ? [] : reportCutName(line, cut);
  return line.children.flatMap((item) => {
    const value = writtenValue(item);
    return item === last && cut !== undefined && isPartOfValue(item, cut)
      ? report(item, describeCut(value, cut), cut.lineEnd)
      : report(item, findLostBackslash(value) ?? findLostQuotes(value) ?? findOddSpace(value));
  });
}

/** What follows a `#` that has no space before it. */
interface CutText {
  /** From the `#` to the next space. */
  readonly tail: string;
  /** What the line has after that, up to an ordinary comment. */
  readonly rest: 'nothing' | 'variables' | 'prose';
  readonly lineEnd: number;
}

function findCutText({ source, valueEnd }: Item): CutText | undefined {
  if (source.text[valueEnd] !== '#') return undefined;
  const lineEnd = endOfLine(source.text, valueEnd);
  // `next` is the word after the tail. The end of the line counts like an ordinary comment.
  const [tail = '', next = '#'] = source.text.slice(valueEnd, lineEnd).trim().split(/\s+/, 2);
  const rest = /^\w+=/.test(next) ? 'variables' : 'prose';
  return { tail, rest: next.startsWith('#') ? 'nothing' : rest, lineEnd };
}

/**
 * Whether the text after `#` was meant as part of the value, as in `password=ab#cd`. False for a comment that only
 * lacks its space, and for a variable that is commented out.
 */
function isPartOfValue(item: Item, { tail, rest }: CutText): boolean {
  const { key = '' } = item;
  const endsWithQuote = /(?<!\\)["']$/.test(writtenValue(item));
  if (endsWithQuote) return false;
  // The name is that of a secret, which may well have a `#`. Only a lone `#` with prose after it is a comment.
  if (classifyName(key) !== undefined) return rest !== 'prose' || tail !== '#';
  // A comment of several words, or a variable that is commented out, as in `a=1#b=2`.
  if (rest === 'prose' || /^#+[a-z]\w*=/.test(tail)) return false;
  // An address or a port never has a `#`. It is reported only if variables are lost, as in `ansible_port=22#x a=1`.
  // After a lone `#`, these variables count as commented out.
  const isAddressOrPort = /^ansible_(?:ssh_)?(?:host|port)$/.test(key);
  return !isAddressOrPort || (rest === 'variables' && tail !== '#');
}

function describeCut(value: string, { tail, rest }: CutText): Loss {
  const whole = value + tail;
  return {
    problem: `ends at \`#\`, which starts a comment${rest === 'variables' ? ', and the variables after it are lost' : ''}`,
    remedy: 'put the value in quotes',
    corrected: quoteForShell(readKeepingBackslashes(whole) ?? whole),
  };
}

/** Reports a host such as `rack#2`, whose name ends at the `#`. */
function reportCutName(line: Item, { tail, rest }: CutText): readonly Foldable[] {
  // Any word counts if variables follow, as in `web#a port=1`. Otherwise only a number does, since `web#old` may well
  // be a comment.
  const endOfName = rest === 'variables' ? /^#[\w.-]+$/ : /^#\d[\w-]*$/;
  const { key = '' } = line;
  if (rest === 'prose' || !endOfName.test(tail) || key.includes('=')) return [];
  const message = `the host is named \`${key}\`, because \`#\` starts a comment${rest === 'variables' ? ', and its variables are lost' : ''}`;
  const help = `write \`${quoteForShell(key + tail)}\`, or choose a name without \`#\``;
  const forGate = {
    cause: 'In an INI inventory, `#` starts a comment, so it cuts the name of a host short.',
  };
  return [{ diagnostic: diagnostic('lint/lost-text', line, message, { help, forGate }) }];
}

/** A string in single or double quotes, or a backslash with what it escapes. */
const quotedOrEscaped = /'[^']*'|"[^"\\]*(?:\\.[^"\\]*)*"|\\(?:\{\{|.)/gsu;
/** An escape that no shell needs, such as `\d` or `\.`, so that its backslash was meant as text. */
const needlessEscape = /^\\(?:[\p{L}\p{N}_.%-]|\{\{)/u;
/** The start of a path of Windows, such as `C:\` or `\\server\share`. */
const windowsPath = /^(?:[A-Za-z]:\\(?!\\)|\\\\[\w.-]+\\(?!\\))/;
/** A path whose last backslash escapes the space before the next variable. */
const swallowedVariable = /(?<=\\) (?=\w+=)/;

/** Finds a backslash that was meant as text, as in `C:\Users`, `^\d+$` or `"\\server\share"`. */
function findLostBackslash(value: string): Loss | undefined {
  if (!value.includes('\\')) return undefined;
  const remedy = 'put the value in single quotes';
  const inDoubleQuotes = /^"(\\\\[^"]*)"$/.exec(value)?.[1] ?? '';
  if (windowsPath.test(inDoubleQuotes)) {
    const problem = 'loses its first backslash, because two in double quotes stand for one';
    return { problem, remedy, corrected: quoteForShell(inDoubleQuotes) };
  }
  const isPath = windowsPath.test(value);
  if (!isPath && !value.match(quotedOrEscaped)?.some((piece) => needlessEscape.test(piece)))
    return undefined;
  // In `dir=C:\temp\ port=1`, the `path` is `C:\temp\`, and `port=1` is `swallowed`.
  const [path = '', swallowed] = isPath ? value.split(swallowedVariable, 2) : [value];
  // In a path, only the backslash before a space or a parenthesis is meant as an escape.
  const meant = isPath ? path.replace(/\\(?=[ ()])|["']/g, '') : readKeepingBackslashes(value);
  return {
    problem: `loses each backslash that is not in quotes${swallowed === undefined ? '' : ', and takes in the next variable'}`,
    remedy,
    corrected: quoteForShell(meant ?? value),
  };
}

/**
 * Reads a word as a shell does, but keeps the backslashes that were meant as text. Undefined if a quote is not closed.
 */
function readKeepingBackslashes(word: string): string | undefined {
  const doubled = word.replace(quotedOrEscaped, (piece) =>
    needlessEscape.test(piece) ? `\\${piece}` : piece,
  );
  return shellWords(doubled)?.[0];
}

/** Finds a list, map or template whose strings become bare words, as in `['a','b']`. */
function findLostQuotes(value: string): Loss | undefined {
  const isInBrackets = /^[[{].*[\]}]$/s.test(value);
  // A quote where an item, key or argument starts, as in `['a` or `default('a`.
  const hasString = /[[{(,:=~]["']/.test(value);
  if (!isInBrackets || !hasString) return undefined;
  // Nothing is reported if a quote survives the splitting, or if the value cannot be split.
  const word = shellWords(value)?.[0];
  if (word === undefined || /["']/.test(word)) return undefined;
  return {
    problem: `loses the quotes inside it${value.startsWith('{{') ? '' : ', which changes its type'}`,
    remedy: 'put the whole value in quotes of the other kind',
    corrected: quoteForShell(value),
  };
}

/** Finds a no-break space or the like before the next variable. Only spaces and tabs end a value. */
function findOddSpace(value: string): Loss | undefined {
  const [space] = /[^\S \t](?=\w+=)/.exec(value.replace(quotedOrEscaped, '')) ?? [];
  if (space === undefined) return undefined;
  return {
    problem: 'takes in the next variable, because the space between them is an unusual one',
    remedy: 'replace it with an ordinary space',
    corrected: value.replaceAll(space, ' '),
  };
}

/**
 * Finds a quoted value below `[group:vars]` in which Python reads an escape, as in `"C:\temp"`. Other text may well
 * have `\n` or `\t` on purpose, but a path of Windows, an account or a password does not.
 */
function findEscapeInString(item: Item): Loss | undefined {
  const { key = '' } = item;
  const [, , text = ''] = /^(["'])([^"']*)\1$/.exec(writtenValue(item)) ?? [];
  const escapes = text.match(/\\./g);
  if (escapes === null) return undefined;
  // The last pattern matches an account such as `CORP\tom`.
  const meansNoEscape =
    windowsPath.test(text) ||
    classifyName(key) === 'secret' ||
    (/user|account|login|owner|admin|group/i.test(key) && /^[\w. -]+\\[\w. $-]+$/.test(text));
  // The letters after a backslash that count as a mistake. `\a`, `\b`, `\f` and `\v` are hardly ever meant.
  const mistakenEscape = meansNoEscape ? /[abfnrtvxuUN0-7]/ : /[abfv]/;
  // In `\\server\share`, Python reads the first two backslashes as one.
  const isShare = windowsPath.test(text) && text.startsWith('\\');
  if (!isShare && !escapes.some((escape) => mistakenEscape.test(escape))) return undefined;
  return {
    problem: 'is read as a string of Python, in which a backslash starts an escape',
    remedy: 'remove the quotes',
    corrected: text,
  };
}

function quoteForShell(text: string): string {
  return text.includes("'") ? `"${text.replace(/["\\]/g, '\\$&')}"` : `'${text}'`;
}

/** A longer value is not repeated in the help. */
const maxQuoted = 120;

/** `end` is where the value may end. A secret is hidden up to there. */
function report(item: Item, loss: Loss | undefined, end = item.valueEnd): readonly Foldable[] {
  if (loss === undefined) return [];
  const { key = '', source, valueStart: start } = item;
  const { problem, remedy, corrected } = loss;
  const isSecret = mayHoldSecret(key, corrected);
  const message = `the value of \`${key}\` ${problem}`;
  const help = isSecret || corrected.length > maxQuoted ? remedy : `write \`${key}=${corrected}\``;
  const forGate = { cause: `A value in an INI inventory ${problem}.` };
  const finding = diagnostic('lint/lost-text', item, message, { help, forGate });
  return [
    {
      diagnostic: isSecret ? { ...finding, secrets: [[{ source, start, end }]] } : finding,
      fold: { key: `${source.path} ${message} ${help}`, name: key, describe: () => message },
    },
  ];
}
