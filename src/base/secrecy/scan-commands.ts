/**
 * Cuts a text into the commands and words that a shell would see, in one pass. The text may be of any format, so
 * a quote ends with its line, unless the line is known to be shell code.
 */
import type { OffsetRange } from '../source/ranges.js';

/** The words between two operators such as `|`, `>` and `&&`. */
export interface Command {
  readonly words: readonly Word[];
  /** True in a script, and after a key such as `shell:` or `ExecStart=`. */
  readonly isShell: boolean;
  /** True if a quote on its line is never closed. */
  readonly isUnclear: boolean;
}

export interface Word extends OffsetRange {
  readonly command: Command;
  /** The start of its text, which is enough to recognise it. */
  readonly head: string;
  /** Its position in the command. */
  readonly index: number;
  /** Its outermost quotes, substitutions and tags of Jinja, each with its delimiters. */
  readonly groups: readonly OffsetRange[];
}

interface HereDocument extends OffsetRange {
  /** The line that opens it. */
  readonly head: OffsetRange;
}

/** Both lists are in the order of the text. */
export interface ScannedCommands {
  readonly words: readonly Word[];
  readonly documents: readonly HereDocument[];
}

/** The indentation of a line, with its bullet and key of YAML, or with what systemd and cron put before a command. */
const lead =
  /(?<indent>[ \t]*(?:- +)?)(?:(?<shell>(?:ansible\.\w+\.)?(?:shell|command|raw|cmd|job):[ \t]+(?=[^\s[#])(?!\{\s?\w))|(?<program>Exec[A-Z]\w*=|@(?:reboot|hourly|daily|weekly|monthly) |(?:[\d*][\d*,/-]{0,99}[ \t]+){5})|[\w.-]+:[ \t]+)?/y;
const jinjaTag = /\{[{%].{0,200}?[}%]\}/y;
const hereDocument = /<<[-~]?[ \t]{0,9}\\?["']?([A-Za-z_][\w-]{0,99})["']?/y;
/** Inside a word, most operators may be a part of a password. */
const operatorInWord = /(?:;|&&|\|\|?)(?=\s|$)|>>?\/|(?<=["'])[;|>]/y;

export function scanCommands(text: string, isScript: boolean): ScannedCommands {
  const words: Word[] = [];
  const documents: HereDocument[] = [];
  let shellEnd = isScript || /^#!.{0,30}\b(?:ba|da|k|z)?sh\b/.test(text) ? text.length : 0;
  for (let start = find(/\S/g, text, 0); start < text.length;) {
    if (start >= shellEnd) {
      const lineStart = text.lastIndexOf('\n', start) + 1;
      const match = matchAt(lead, text, lineStart);
      const { indent = '', shell, program } = match?.groups ?? {};
      start = Math.max(start, lineStart + (match?.[0].length ?? 0));
      if (shell !== undefined) shellEnd = endOfBlock(text, start, indent.length);
      else if (program !== undefined) shellEnd = find(unescapedBreak, text, start);
    }
    const isShell = start < shellEnd;
    const limit = isShell ? shellEnd : find(unescapedBreak, text, start);
    const line = scanLine(text, { start, end: limit }, isShell, words);
    let { end } = line;
    if (line.terminator !== undefined) {
      const bodyEnd = find(new RegExp(String.raw`^[ \t]*${line.terminator}\r?$`, 'gm'), text, end);
      documents.push({ start: end, end: bodyEnd, head: { start, end } });
      end = bodyEnd;
    }
    start = find(/\S/g, text, find(/\n/g, text, end));
  }
  return { words, documents };
}

const maxHead = 100;
const unescapedBreak = /(?<!\\\r?)\n/g;

/** Where the lines end that are indented further than a key of YAML. */
function endOfBlock(text: string, start: number, column: number): number {
  return find(new RegExp(String.raw`\n[ \t]{0,${column}}\S`, 'g'), text, start);
}

/** Adds the words of one line, which quotes and backslashes may continue. `terminator` ends its here-document. */
function scanLine(
  text: string,
  { start, end: limit }: OffsetRange,
  isShell: boolean,
  words: Word[],
): { readonly end: number; readonly terminator: string | undefined } {
  const commands: { words: Word[]; isShell: boolean; isUnclear: boolean }[] = [];
  let command: (typeof commands)[number] | undefined;
  let terminator: string | undefined;
  let offset = start;
  while (offset < limit && text[offset] !== '\n' && text[offset] !== '#') {
    const character = text.charAt(offset);
    const gap = /[\s\\]/.test(character) ? matchAt(/[^\S\n]+|\\\r?\n/y, text, offset) : null;
    if (gap !== null) offset += gap[0].length;
    else if (';&|<>()'.includes(character)) {
      const opening = matchAt(/<<</y, text, offset) ?? matchAt(hereDocument, text, offset);
      terminator ??= opening?.[1];
      offset += opening?.[0].length ?? 1;
      command = undefined;
    } else {
      if (command === undefined)
        commands.push((command = { words: [], isShell, isUnclear: false }));
      const { end, groups, isOpen } = scanWord(text, offset, limit);
      const head = text.slice(offset, Math.min(end, offset + maxHead));
      const word = { start: offset, end, head, groups, command, index: command.words.length };
      command.words.push(word);
      words.push(word);
      offset = end;
      if (isOpen) for (const ofLine of commands) ofLine.isUnclear = true;
    }
  }
  return { end: Math.min(offset, limit), terminator };
}

/** `isOpen` says that a quote is never closed. */
function scanWord(
  text: string,
  start: number,
  limit: number,
): Pick<Word, 'end' | 'groups'> & { readonly isOpen: boolean } {
  const groups: OffsetRange[] = [];
  const closers: string[] = [];
  let groupStart = start;
  let offset = start;
  while (offset < limit) {
    const character = text.charAt(offset);
    const closer = closers.at(-1);
    if (closer === undefined) {
      if (endsWord(text, offset)) break;
      groupStart = offset;
    }
    const tag = character === '{' ? matchAt(jinjaTag, text, offset) : null;
    if (character === closer) closers.pop();
    else if (closer !== "'") {
      if (character === '\\') offset++;
      else if (character === '(' && (closer === ')' || text[offset - 1] === '$')) closers.push(')');
      else if (character === '"' || character === '`') closers.push(character);
      else if (character === "'" && closer !== '"') closers.push(character);
    }
    offset += tag?.[0].length ?? 1;
    if (closers.length === 0 && (closer !== undefined || tag !== null))
      groups.push({ start: groupStart, end: offset });
  }
  return { end: Math.min(offset, limit), groups, isOpen: closers.length > 0 };
}

function endsWord(text: string, offset: number): boolean {
  const character = text.charAt(offset);
  return ';&|>'.includes(character)
    ? matchAt(operatorInWord, text, offset) !== null
    : /\s/.test(character);
}

function matchAt(pattern: RegExp, text: string, offset: number): RegExpExecArray | null {
  pattern.lastIndex = offset;
  return pattern.exec(text);
}

/** The offset of the next match of a global pattern, or else the end of the text. */
export function find(pattern: RegExp, text: string, offset: number): number {
  return matchAt(pattern, text, offset)?.index ?? text.length;
}
