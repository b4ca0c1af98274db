/** Recognises unencrypted secrets in text: in a file that may not parse, in a message, or inside a string. */
import { overlappingRanges, type OffsetRange } from '../source/ranges.js';
import { formOf, readCommands, type CommandReader } from './command-values.js';
import { findFallbackSecrets } from './fallback-secrets.js';
import { findInlineSecrets } from './inline-secrets.js';
import { findNestedSecrets, isLiteralText, type WrittenSecret } from './nested-secrets.js';
import { isPlainSecret } from './plain-secrets.js';
import type { SecretRange } from './redact-text.js';
import { classifyName, nameHint } from './secret-names.js';
import { findEncodedSecrets, findShapedSecrets } from './shaped-secrets.js';
import { findUrlPasswords } from './url-passwords.js';
import { findSecretFallbacks, isSecretAt } from './secret-places.js';

/** A name with its `:` or `=`, and the anchor and tag of the value. In a list of ciphers, `:!PSK:` names nothing. */
const assignment =
  /(?<![\w-]|:!)([\w-]+)["']?[ \t]*([:=])[ \t]*((?:(?:&[\w-]+|!(?:unsafe|vault|!\w+))(?:[ \t]+|$)){0,2})/gm;
const word = String.raw`"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"|'[^'\r\n]*(?:''[^'\r\n]*)*'`;
const quoted = new RegExp(String.raw`(?:${word})(?![^\s,}\]])`, 'y');
/** A bracket that is not just the first character of a word. */
const collection = /^[[{](?![^\s,:\]}]+(?:[\r\n]|$))/;

/** A line of INI that lacks its `=`, also as Ansible quotes it. */
const withoutSign = /(?:^[ \t]*|got: )(\w+_\w+)[ \t]+([^\s=:#]\S*)(?=[ \t]*$)/dgm;

/**
 * Finds the secrets in YAML, JSON, INI or a message, from `NAME: VALUE` and `NAME=VALUE`, and inside
 * values. In case of doubt, a value extends to the end of its line. `isCommand` says that the text is known to be shell code.
 */
export function findWrittenSecrets(text: string, isCommand = false): readonly WrittenSecret[] {
  const commands = readCommands(text, isCommand);
  const assigned = [...findWithoutSign(text), ...findAssigned(text, commands)];
  const named = [...assigned, ...withoutCovered(findNestedSecrets(text), assigned)];
  const others = withoutCovered(
    [...findOnLines(text, commands), ...findInEscapedStrings(text, isCommand)],
    named,
  ).map((range) => ({ ...range, key: '' }));
  return [...named, ...others].sort((left, right) => left.start - right.start);
}

/** Finds the secrets inside a string, which may be a command or a whole file. The ranges may overlap. */
export function findSecretsInString(text: string): readonly SecretRange[] {
  // Most strings are one short word.
  if (!/[^\w.-]|^.{20}/.test(text)) return [];
  const isStructured = /[\n[{]/.test(text) && nameHint.test(text);
  const commands = readCommands(text, false);
  if (!isStructured) return findOnLines(text, commands);
  const blocks = findAssigned(text, commands).filter(({ isBelowKey }) => isBelowKey);
  return [...findOnLines(text, commands), ...blocks, ...findNestedSecrets(text)];
}

function findOnLines(text: string, commands: CommandReader): readonly SecretRange[] {
  const findPlain = (plain: string, reader: CommandReader): readonly SecretRange[] => [
    ...findUrlPasswords(plain),
    ...findShapedSecrets(plain),
    ...findFallbackSecrets(plain),
    ...findInlineSecrets(plain, reader),
  ];
  const encoded = findEncodedSecrets(
    text,
    (decoded) => findPlain(decoded, readCommands(decoded, false)).length > 0,
  );
  return [...findPlain(text, commands), ...encoded];
}

/**
 * The strings in double quotes whose escapes, such as `\n`, stand in the way of seeing a secret. Of a string in a
 * command, only the secrets are taken.
 */
function findInEscapedStrings(text: string, isCommand: boolean): readonly SecretRange[] {
  if (!text.includes('\\')) return [];
  return [...text.matchAll(/(?<!\\)"(.*?)(?:(?<!\\)"|$)/gm)].flatMap(
    ({ 1: written = '', index }) => {
      const value = written.replace(/\\([n"\\])/g, (_, sign: string) =>
        sign === 'n' ? '\n' : sign,
      );
      const secrets = value === written ? [] : findSecretsInString(value);
      if (secrets.length === 0) return [];
      const whole = { start: index + 1, end: index + 1 + written.length };
      if (!isCommand) return whole;
      const offsets = Array.from(
        written.matchAll(/\\[n"\\]|[^]/g),
        (match) => whole.start + match.index,
      );
      return secrets.map(({ start, end }) => ({
        start: offsets[start] ?? whole.start,
        end: offsets[end] ?? whole.end,
      }));
    },
  );
}

function withoutCovered<T extends OffsetRange>(
  ranges: readonly T[],
  others: readonly OffsetRange[],
): readonly T[] {
  return ranges.filter(
    (range) =>
      !overlappingRanges(others, range).some(
        ({ start, end }) => start <= range.start && range.end <= end,
      ),
  );
}

interface AssignedSecret extends WrittenSecret {
  /** True if it starts on a later line than its name. */
  readonly isBelowKey: boolean;
}

/** The scalars directly after the name of a secret, in text of any format. */
function findAssigned(text: string, commands: CommandReader): readonly AssignedSecret[] {
  const secrets: AssignedSecret[] = [];
  const aliases = new Set(text.match(/&[\w-]+/g)?.map((anchor) => `*${anchor.slice(1)}`));
  const pattern = new RegExp(assignment);
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const [, key = '', sign = '', properties = ''] = match;
    if (classifyName(key) === undefined || properties.includes('!vault')) continue;
    const kind = properties.includes('!unsafe') ? 'unsafe' : 'string';
    const { isQuoted, ...plain } = findValue(text, match.index, pattern.lastIndex, sign);
    const name = { start: match.index, end: match.index + key.length };
    const form = formOf(text, name, pattern.lastIndex);
    const range =
      plain.start > pattern.lastIndex + 1 || (sign === ':' && plain.end <= plain.start + 1)
        ? plain
        : commands.delimit({ name: name.start, start: pattern.lastIndex, form, plain });
    const { start, end } = range;
    const value = text.slice(start, end);
    const isLiteral = isLiteralText(value, isQuoted) && (isQuoted || !aliases.has(value));
    if (isLiteral && isSecretAt({ name: key }, { kind, value }))
      secrets.push({ key, ...range, isBelowKey: text.slice(match.index, start).includes('\n') });
    else
      for (const fallback of findSecretFallbacks({ name: key }, restOfTemplate(text, range)))
        secrets.push({
          key,
          start: start + fallback.start,
          end: start + fallback.end,
          isBelowKey: false,
        });
    pattern.lastIndex = Math.max(end, pattern.lastIndex);
  }
  return secrets;
}

/** A value without quotes seems to end at a comma or a brace, although its template goes on. */
function restOfTemplate(text: string, { start, end }: OffsetRange): string {
  const value = text.slice(start, end);
  const rest =
    value.lastIndexOf('{{') > value.lastIndexOf('}}') ? text.slice(end, end + maxKeyColumn) : '';
  return value + (/^.*?\}\}/.exec(rest)?.[0] ?? '');
}

function findWithoutSign(text: string): readonly WrittenSecret[] {
  return [...text.matchAll(withoutSign)].flatMap(({ 1: key = '', 2: value, indices }) => {
    const [start = 0, end = 0] = indices?.[2] ?? [];
    return isPlainSecret(key, { kind: 'string', value }) ? { key, start, end } : [];
  });
}

interface WrittenValue extends OffsetRange {
  readonly isQuoted: boolean;
}

function textBeforeKey(text: string, keyStart: number): string {
  const before = text.slice(Math.max(0, keyStart - maxKeyColumn), keyStart);
  return before.slice(Math.max(before.lastIndexOf('\n'), before.lastIndexOf('\r')) + 1);
}

/** How far the start of a line is searched for. Only flow style makes lines this long. */
const maxKeyColumn = 200;

function findValue(text: string, keyStart: number, start: number, sign: string): WrittenValue {
  quoted.lastIndex = start;
  if (quoted.test(text)) return { start: start + 1, end: quoted.lastIndex - 1, isQuoted: true };
  if (sign === ':' && collection.test(text.slice(start, start + maxKeyColumn)))
    return { start, end: start + 1, isQuoted: false };
  const prefix = textBeforeKey(text, keyStart);
  const startsLine = /^[\s"'-]*$/.test(prefix);
  const inLine = sign === '=' ? /(?<!\s)\s+[\w-]+=|\s#|$/gm : /[,}]|\s#|$/gm;
  const ending = startsLine ? /\s#|$/gm : inLine;
  ending.lastIndex = start;
  const end = ending.exec(text)?.index ?? text.length;
  if (sign === '=' || !startsLine) return { start, end, isQuoted: false };
  // A scalar of YAML continues on the lines that are indented further than its key.
  const continuation = new RegExp(String.raw`[ \t\r\n]*\n {${prefix.length + 1},}[^\r\n]*`, 'y');
  let last = end;
  for (continuation.lastIndex = end; continuation.test(text);) last = continuation.lastIndex;
  const value = text.slice(start, last);
  const isCollection =
    (start === end || text[start] === '#') &&
    /^\s*(?:[-#[{!]|\S+:(?:\s|$))/.test(text.slice(end, last));
  const [header = ''] = /^(?:[|>][-+\d]*(?=\s))?\s*/.exec(value) ?? [];
  return isCollection
    ? { start, end: start, isQuoted: false }
    : { start: start + header.length, end: last, isQuoted: false };
}
