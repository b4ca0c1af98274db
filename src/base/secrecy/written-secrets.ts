/** Recognises unencrypted secrets in text: in a file that may not parse, in a message, or inside a string. */
import { overlappingRanges, type OffsetRange } from '../source/ranges.js';
import { findInlineSecrets } from './inline-secrets.js';
import { findLabelledValues } from './labelled-values.js';
import { canBeSecret, isPlainSecret, mayBePlainSecret } from './plain-secrets.js';
import { classifyName, isDescription, secretHint } from './secret-names.js';
import { findEncodedSecrets, findShapedSecrets } from './shaped-secrets.js';
import { findUrlPasswords } from './url-passwords.js';

/** The value of a secret in a text, without its quotes. */
export interface WrittenSecret extends OffsetRange {
  readonly key: string;
}

/** A name with its `:` or `=`, and the anchor and tag of the value. */
const assignment =
  /(?<![\w-])([\w-]+)["']?[ \t]*([:=])[ \t]*((?:(?:&[\w-]+|!(?:unsafe|vault|!\w+))(?:[ \t]+|$)){0,2})/gm;
const word = String.raw`"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"|'[^'\r\n]*(?:''[^'\r\n]*)*'`;
const quoted = new RegExp(String.raw`(?:${word})(?![^\s,}\]])`, 'y');
/** A bracket that is not just the first character of a word. */
const collection = /^[[{](?![^\s,:\]}]+(?:[\r\n]|$))/;
/** Such as `${network.token}`, which names an export. */
const reference = /^\$\{[\w-]+\.[^{}]*\}$/;
const notSecret = /^(?:true|false|yes|no|on|off|null|none|~|[[{]|\$(?:\{|ANSIBLE_VAULT).*)$/is;

/** A line of INI that lacks its `=`, also as Ansible quotes it. */
const withoutSign = /(?:^[ \t]*|got: )(\w+_\w+)[ \t]+([^\s=:#]\S*)(?=[ \t]*$)/dgm;

/** A name whose value is an alias. */
const aliasing = /(?<![\w-])([\w-]+)["']?[ \t]*:[ \t]*\*([\w-]+)/g;

/**
 * Finds the secrets in YAML, JSON, INI or a message, from `NAME: VALUE` and `NAME=VALUE`, and inside
 * values. In case of doubt, a value extends to the end of its line.
 */
export function findWrittenSecrets(text: string): readonly WrittenSecret[] {
  const named = [...findWithoutSign(text), ...findAssigned(text)];
  const others = [...findOnLines(text), ...findInEscapedStrings(text)]
    .filter((range) => !overlappingRanges(named, range).some((own) => covers(own, range)))
    .map((range) => ({ ...range, key: '' }));
  return [...named, ...others].sort((left, right) => left.start - right.start);
}

/** Finds the secrets inside a string, which may be a command or a whole file. The ranges may overlap. */
export function findSecretsInString(text: string): readonly OffsetRange[] {
  // Most strings are one short word.
  if (!/[^\w.-]|^.{20}/.test(text)) return [];
  const isStructured = /[\n[{]/.test(text) && secretHint.test(text);
  const blocks = isStructured ? findAssigned(text).filter(({ isNested }) => isNested) : [];
  return [...findOnLines(text), ...blocks];
}

function findOnLines(text: string): readonly OffsetRange[] {
  const findPlain = (plain: string): readonly OffsetRange[] => [
    ...findUrlPasswords(plain),
    ...findShapedSecrets(plain),
    ...findInlineSecrets(plain),
  ];
  const encoded = findEncodedSecrets(text, (decoded) => findPlain(decoded).length > 0);
  return [...findPlain(text), ...encoded];
}

/** The strings in double quotes whose escapes, such as `\n`, stand in the way of seeing a secret. */
function findInEscapedStrings(text: string): readonly OffsetRange[] {
  if (!text.includes('\\')) return [];
  return [...text.matchAll(/(?<!\\)"(.*?)(?:(?<!\\)"|$)/gm)].flatMap(
    ({ 1: written = '', index }) => {
      const value = written.replace(/\\([n"\\])/g, (_, own: string) => (own === 'n' ? '\n' : own));
      const holdsSecret = value !== written && findSecretsInString(value).length > 0;
      return holdsSecret ? { start: index + 1, end: index + 1 + written.length } : [];
    },
  );
}

function covers(outer: OffsetRange, inner: OffsetRange): boolean {
  return outer.start <= inner.start && inner.end <= outer.end;
}

interface AssignedSecret extends WrittenSecret {
  /** True if it takes the structure of YAML or JSON to tell that the name belongs to it. */
  readonly isNested: boolean;
}

function findAssigned(text: string): readonly AssignedSecret[] {
  const secrets: AssignedSecret[] = [];
  const labels = findLabelledValues(text);
  const anchors = new Set(text.match(/&[\w-]+/g)?.map((anchor) => `*${anchor.slice(1)}`));
  const isLiteral = ({ start, end, isQuoted }: WrittenValue): boolean => {
    const value = text.slice(start, end);
    return isQuoted ? !reference.test(value) : !(notSecret.test(value) || anchors.has(value));
  };
  const keysOfAnchors = findKeysOfAnchors(anchors.size === 0 ? '' : text);
  const pattern = new RegExp(assignment);
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const [, own = '', sign = '', properties = ''] = match;
    const isNamed = classifyName(own) !== undefined;
    const label = labels.get(match.index);
    const key = isNamed ? own : (label ?? keysOfAnchors.get(/&([\w-]+)/.exec(properties)?.[1]));
    if (key === undefined || properties.includes('!vault')) continue;
    const kind = properties.includes('!unsafe') ? 'unsafe' : 'string';
    const members = listMembers(text, key, match.index, pattern.lastIndex);
    for (const { start, end } of members.filter(isLiteral))
      if (canBeSecret({ kind, value: text.slice(start, end) }))
        secrets.push({ key, start, end, isNested: true });
    if (members.length > 0) continue;
    const value = findValue(text, match.index, pattern.lastIndex, sign);
    const { start, end } = value;
    const isSecret =
      isLiteral(value) && mayBePlainSecret(key, { kind, value: text.slice(start, end) });
    const isNested = label !== undefined || text.slice(match.index, start).includes('\n');
    if (isSecret) secrets.push({ key, start, end, isNested });
    pattern.lastIndex = Math.max(end, pattern.lastIndex);
  }
  return secrets;
}

/** The names of secrets whose value is an alias, by its anchor. */
function findKeysOfAnchors(text: string): ReadonlyMap<string | undefined, string> {
  const keys = new Map<string | undefined, string>();
  for (const [, key = '', anchor] of text.matchAll(aliasing))
    if (classifyName(key) !== undefined) keys.set(anchor, key);
  return keys;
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

const label = String.raw`["']?([\w.-]+)(?:["']:[ \t]*|:[ \t]+)`;
const anchor = String.raw`(?:&[\w-]+[ \t]+)?`;
const flowMember = new RegExp(
  String.raw`\s*(?:${label})?${anchor}(${word}|[^\s"',[\]{}]+)\s*(?:,|(?=[\]}]))`,
  'dy',
);
const blockMember = new RegExp(
  String.raw`(?:- +|${label})${anchor}(${word}|[^\s"'[{!|>#&]\S*)(?<!:)(?=[ \t]+#|[ \t]*$)`,
  'dmy',
);
/** The indentation of the next line that is neither empty nor a comment. */
const nextLine = /[\r\n]( *)(?=[^\s#])/g;

/** The scalars directly in the list that begins at `start`, or in the map if `key` is a plural. */
function listMembers(
  text: string,
  key: string,
  keyStart: number,
  start: number,
): readonly WrittenValue[] {
  const name = classifyName(key);
  if (name === 'possible' || name === 'likely') return [];
  const matches: RegExpExecArray[] = [];
  if (text[start] === '[' || text[start] === '{') {
    flowMember.lastIndex = start + 1;
    for (let match = flowMember.exec(text); match !== null; match = flowMember.exec(text))
      matches.push(match);
  } else if (/^[\r\n#]/.test(text.charAt(start)))
    for (const offset of listChildLines(text, keyStart)) {
      blockMember.lastIndex = offset;
      const match = blockMember.exec(text);
      if (match !== null) matches.push(match);
    }
  return matches.flatMap(({ 1: own, 2: value = '', indices }) => {
    if (own !== undefined && (name === 'secret' || isDescription(own))) return [];
    const [from = 0, to = 0] = indices?.[2] ?? [];
    const quotes = Number(/^["']/.test(value));
    return { start: from + quotes, end: to - quotes, isQuoted: quotes > 0 };
  });
}

/** Where the items or entries begin that are directly below a key in block style. */
function* listChildLines(text: string, keyStart: number): Generator<number> {
  const column = textBeforeKey(text, keyStart).length;
  if (column >= maxKeyColumn) return;
  let depth: number | undefined;
  nextLine.lastIndex = keyStart;
  for (let match = nextLine.exec(text); match !== null; match = nextLine.exec(text)) {
    const indent = match[1]?.length ?? 0;
    const isItem = text.startsWith('- ', nextLine.lastIndex);
    if (indent < column || (indent === column && !isItem)) return;
    if (indent === (depth ??= indent)) yield nextLine.lastIndex;
  }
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
  const isCollection = start === end && /^\s*(?:[-#[{!]|\S+:(?:\s|$))/.test(value);
  const [header = ''] = /^(?:[|>][-+\d]*(?=\s))?\s*/.exec(value) ?? [];
  return isCollection
    ? { start, end, isQuoted: false }
    : { start: start + header.length, end: last, isQuoted: false };
}
