/**
 * Resolves YAML tags using the document's `%TAG` handles, and builds the errors for unknown or
 * mismatched tags.
 */
import { textAt, type Span } from '../../../base/source/source.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { asWord, nearestKeyword } from '../advice.js';
import type { DocumentEvent } from './events.js';
import { isMarker, markedKinds, markers, type Marker } from '../markers.js';

/** The supported tags. `plain` is the bare `!`, which resolves a value as if it were unquoted. */
export type TagMeaning =
  | 'plain'
  | 'str'
  | 'int'
  | 'float'
  | 'bool'
  | 'null'
  | 'timestamp'
  | 'map'
  | 'seq'
  | 'merge'
  | 'vault'
  | 'unsafe'
  | Marker
  | 'unset';

/** Tag handles of a document: `!!` and what its `%TAG` lines declare. */
export type TagHandles = ReadonlyMap<string, string>;

const core = 'tag:yaml.org,2002:';

const meanings = new Map<string, TagMeaning>([
  ['!', 'plain'],
  [`${core}str`, 'str'],
  [`${core}int`, 'int'],
  [`${core}float`, 'float'],
  [`${core}bool`, 'bool'],
  [`${core}null`, 'null'],
  [`${core}timestamp`, 'timestamp'],
  [`${core}map`, 'map'],
  [`${core}seq`, 'seq'],
  [`${core}merge`, 'merge'],
  ['!vault', 'vault'],
  ['!vault-encrypted', 'vault'],
  ['!unsafe', 'unsafe'],
  ...markers.map((name) => [`!${name}`, name] as const),
  ['!unset', 'unset'],
]);

/** The value that each tag expects, for messages. */
const expectedValues: Readonly<Record<Exclude<TagMeaning, Marker>, string>> = {
  plain: 'anything',
  str: 'a scalar',
  int: 'an integer',
  float: 'a number',
  bool: '`true` or `false`',
  null: 'a scalar',
  timestamp: 'a date',
  map: 'a map',
  seq: 'a list',
  merge: 'the key `<<`',
  vault: 'text from `ansible-vault encrypt_string`',
  unsafe: 'anything',
  unset: 'no value',
};

function expectedBy(meaning: TagMeaning): string {
  return isMarker(meaning) ? `a ${markedKinds[meaning]}` : expectedValues[meaning];
}

/** The supported tags, as listed in messages. */
const accepted = ['!vault', '!unsafe', ...markers.map((name) => `!${name}`), '!unset'];
const acceptedCore = [
  '!!str',
  '!!int',
  '!!float',
  '!!bool',
  '!!null',
  '!!timestamp',
  '!!map',
  '!!seq',
];
/** Valid YAML 1.1 tags that Ansible's output cannot represent. They are not treated as typos. */
const otherCoreTags = new Set(['!!set', '!!omap', '!!pairs', '!!binary', '!!value', '!!yaml']);

/** The handles of a document, from its directives. */
export function tagHandles(document: DocumentEvent): TagHandles {
  const handles = new Map([
    ['!', '!'],
    ['!!', core],
  ]);
  for (const directive of document.directives) {
    if (directive.kind === 'tag') handles.set(directive.handle, directive.prefix);
  }
  return handles;
}

/** Resolves a tag's source text; undefined if the tag is not supported. Ansible has no markers. */
export function tagMeaning(
  raw: string,
  handles: TagHandles,
  isAnsibles = false,
): TagMeaning | undefined {
  const meaning = meanings.get(fullTag(raw, handles));
  const isOurs = meaning !== undefined && (meaning === 'unset' || isMarker(meaning));
  return isAnsibles && isOurs ? undefined : meaning;
}

/** Returns the error for an unsupported tag, with a suggestion or the list of supported tags. */
export function unknownTag(span: Span): Diagnostic {
  const raw = textAt(span);
  const near = otherCoreTags.has(raw)
    ? undefined
    : nearestKeyword(raw, [...accepted, ...acceptedCore], asWord);
  const list = [...accepted, ...acceptedCore].map((tag) => `\`${tag}\``).join(', ');
  return diagnostic('syntax/unknown-tag', span, `unknown YAML tag \`${raw}\``, {
    help: near ?? `use one of ${list}, or no tag`,
  });
}

/** Returns the error for a tag on the wrong kind of value. */
export function tagMismatch(span: Span, meaning: TagMeaning, actualKind: string): Diagnostic {
  const raw = textAt(span);
  return diagnostic(
    'syntax/tag-mismatch',
    span,
    `\`${raw}\` expects ${expectedBy(meaning)}, got ${actualKind}`,
    {
      help:
        meaning === 'unset' ? 'remove the value after it' : 'change the value, or remove the tag',
    },
  );
}

/** A tag with its handle expanded. */
export function fullTag(raw: string, handles: TagHandles): string {
  if (raw.startsWith('!<')) return raw.slice(2, -1);
  const handle = /^!(?:[\w-]*!)?/.exec(raw)?.[0] ?? '!';
  return (handles.get(handle) ?? handle) + percentDecoded(raw.slice(handle.length));
}

function percentDecoded(suffix: string): string {
  if (!suffix.includes('%')) return suffix;
  try {
    return decodeURIComponent(suffix);
  } catch {
    return suffix;
  }
}
