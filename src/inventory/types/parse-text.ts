/**
 * Parses type expressions: `list<ip>`, `string | null`, `network.VpcId`, `list<(ip | hostname)>`.
 * Never fails: an invalid part is reported with its offsets and becomes the unknown type.
 */
import type { Help } from '../../base/diagnostics/suggestion.js';
import {
  anyOf,
  asWord,
  suggestName,
  unknownKeywordHelp,
  writeText,
  nearestKeyword,
} from '../../formats/yaml/advice.js';
import type { Code } from '../../base/diagnostics/codes.js';
import { memo } from '../../base/data/memo.js';
import { knownNames } from '../../base/text/suggest.js';
import { builtIn, builtIns, isBuiltIn, unionOf, unknownType, type Type } from './type.js';

/** The user types that an expression may refer to. */
export interface TypeScope {
  /** Looks up `VpcId` or `network.VpcId`. An invalid definition gives the unknown type. */
  find(name: string): Type | undefined;
  /** Every name that `find` knows, for suggestions; the same list each time. */
  names(): readonly string[];
}

const noNames: readonly string[] = [];

/** A scope without user types. */
export const noTypes: TypeScope = { find: () => undefined, names: () => noNames };

/** An error, with its offsets in the expression. */
interface TextFault {
  readonly code: Extract<Code, 'types/syntax' | 'types/unknown-type'>;
  readonly start: number;
  readonly end: number;
  readonly message: string;
  readonly help?: Help | undefined;
}

interface ParsedType {
  readonly type: Type;
  readonly faults: readonly TextFault[];
}

interface TypeToken {
  readonly text: string;
  readonly start: number;
}

interface Parser {
  readonly text: string;
  readonly scope: TypeScope;
  readonly tokens: readonly TypeToken[];
  readonly faults: TextFault[];
  position: number;
  depth: number;
}

const maxDepth = 50;
const tokenPattern = /[\p{L}\p{N}_](?:[\p{L}\p{N}_-]|\.(?=[\p{L}\p{N}_]))*|"[^"]*"|'[^']*'|\S/gu;

/** Type names from other languages, for suggestions. */
const aliases: ReadonlyMap<string, string> = new Map([
  ['int', 'integer'],
  ['str', 'string'],
  ['text', 'string'],
  ['bool', 'boolean'],
  ['float', 'number'],
  ['double', 'number'],
  ['none', 'null'],
  ['array', 'list'],
  ['dict', 'map'],
  ['ipaddress', 'ip'],
  ['uri', 'url'],
]);

/** Parses a type expression. */
export function parseTypeText(text: string, scope: TypeScope): ParsedType {
  const tokens = Array.from(text.matchAll(tokenPattern), (match) => ({
    text: match[0],
    start: match.index,
  }));
  const parser: Parser = { text, scope, tokens, faults: [], position: 0, depth: 0 };
  const type = parseUnion(parser);
  const rest = peek(parser);
  if (rest !== undefined && !isBroken(parser)) unexpected(parser, rest);
  return isBroken(parser)
    ? { type: unknownType, faults: parser.faults }
    : { type, faults: parser.faults };
}

function parseUnion(parser: Parser): Type {
  const members = [parseMember(parser)];
  while (!isBroken(parser) && peek(parser)?.text === '|') {
    parser.position++;
    members.push(parseMember(parser));
  }
  return unionOf(members);
}

function parseMember(parser: Parser): Type {
  const token = peek(parser);
  if (token === undefined) return missing(parser);
  if (token.text === '(') return parseInside(parser, token, ')');
  if (!/^[\p{L}\p{N}_]/u.test(token.text)) return unexpected(parser, token);
  parser.position++;
  const opening = peek(parser);
  if (opening?.text === '<') return parseGeneric(parser, token, opening);
  return named(parser, token);
}

/** `list<…>` and `map<…>`. */
function parseGeneric(parser: Parser, name: TypeToken, opening: TypeToken): Type {
  const inner = parseInside(parser, opening, '>');
  if (name.text === 'list') return { kind: 'list', item: inner };
  if (name.text === 'map') return { kind: 'map', value: inner };
  if (isBroken(parser)) return unknownType;
  const near = aliases.get(name.text.toLowerCase());
  const genericNames = ['list', 'map'];
  return fault(parser, name, {
    code: 'types/unknown-type',
    message: `only \`list\` and \`map\` take a type in \`<>\`, not \`${name.text}\``,
    help:
      near !== undefined && genericNames.includes(near)
        ? suggestName(name.text, near, { style: asWord, isCertain: true })
        : unknownKeywordHelp(name.text, genericNames, asWord),
  });
}

/** Parses the type between the opening bracket at the current position and `closing`. */
function parseInside(parser: Parser, opening: TypeToken, closing: string): Type {
  parser.position++;
  if (++parser.depth > maxDepth)
    return fault(parser, opening, {
      code: 'types/syntax',
      message: `types are nested more than ${maxDepth} levels deep`,
    });
  const inner = parseUnion(parser);
  if (isBroken(parser)) return unknownType;
  const token = peek(parser);
  if (token?.text === closing) {
    parser.position++;
    parser.depth--;
    return inner;
  }
  if (token === undefined)
    return fault(parser, opening, {
      code: 'types/syntax',
      message: `\`${opening.text}\` is not closed`,
      help: `add \`${closing}\``,
    });
  return unexpected(parser, token);
}

function named(parser: Parser, token: TypeToken): Type {
  const { scope } = parser;
  if (isBuiltIn(token.text)) return builtIn(token.text);
  const declaredType = scope.find(token.text);
  if (declaredType !== undefined) return declaredType;
  if (token.text === 'list' || token.text === 'map') {
    const partName = token.text === 'list' ? 'items' : 'values';
    return fault(parser, token, {
      code: 'types/syntax',
      message: `missing type of the ${partName} of \`${token.text}\``,
      help: anyOf(
        `write \`${token.text}<string>\`, or \`${token.text}<any>\` for ${partName} of any type`,
        ...['string', 'any'].map((item) => writeText(`${token.text}<${item}>`)),
      ),
    });
  }
  const alias = aliases.get(token.text.toLowerCase());
  const help =
    alias === undefined
      ? (nearestKeyword(token.text, knownTypes(scope), asWord, (name) =>
          Object.hasOwn(builtIns, name),
        ) ?? knownNames(knownTypes(scope)))
      : suggestName(token.text, alias, { style: asWord, isCertain: true });
  return fault(parser, token, {
    code: 'types/unknown-type',
    message: `unknown type \`${token.text}\``,
    help: help ?? 'declare it below `types`, or use a built-in type',
  });
}

const knownTypesByNames = new WeakMap<readonly string[], readonly string[]>();

/** The names of all types, built-in ones too. */
function knownTypes(scope: TypeScope): readonly string[] {
  const names = scope.names();
  return memo(knownTypesByNames, names, () => [...Object.keys(builtIns), ...names]);
}

function unexpected(parser: Parser, token: TypeToken): Type {
  return fault(parser, token, {
    code: 'types/syntax',
    message: `expected ${expectation(parser)}, got \`${token.text}\``,
    help: helpFor(parser, token),
  });
}

/** Describes what the parser expects at the current position. */
function expectation(parser: Parser): string {
  const before = parser.tokens[parser.position - 1]?.text;
  return before === undefined || /^[|<(]$/.test(before) ? 'a type' : '`|` or the end of the type';
}

function helpFor(parser: Parser, { text }: TypeToken): string | undefined {
  if (/^["']/.test(text)) return 'write values as a list: `enum: [dev, prod]`';
  if (text === '[') return 'write `list<…>` for a list';
  if (text === '{') return 'write an object type as a YAML map: `{host: hostname, port?: port}`';
  if (text === '?')
    return 'write `T | null` for a value that may be null; for an optional field, add `?` to its name: `port?`';
  if (text === '&') return 'types cannot be combined: refine one of them';
  if (text === ',' && parser.depth > 0)
    return '`list<T>` and `map<T>` take one type; the keys of a map are strings';
  if (text === '(') return 'write `list<…>` and `map<…>`';
  return undefined;
}

function missing(parser: Parser): Type {
  const last = parser.tokens.at(-1);
  const help = 'specify a type, e.g. `string`';
  if (last === undefined)
    return fault(
      parser,
      { text: parser.text, start: 0 },
      { code: 'types/syntax', message: 'the type is empty', help },
    );
  return fault(parser, last, {
    code: 'types/syntax',
    message: `expected a type after \`${last.text}\``,
    help,
  });
}

function fault(
  parser: Parser,
  { text, start }: TypeToken,
  wording: Omit<TextFault, 'start' | 'end'>,
): Type {
  parser.faults.push({ start, end: start + text.length, ...wording });
  return unknownType;
}

/** True after a syntax error, which ends parsing. An unknown name does not end it. */
function isBroken({ faults }: Parser): boolean {
  return faults.some((fault) => fault.code === 'types/syntax');
}

function peek({ tokens, position }: Parser): TypeToken | undefined {
  return tokens[position];
}
