/**
 * Finds where a file or a value reads a variable, certainly or possibly. `{{ db_port }}` certainly reads `db_port`,
 * and `{{ vars['db_' ~ key] }}` may. The result depends only on the text.
 *
 * Parsing is costly, so an index of words picks the pieces of Jinja that contain the name, and only these are parsed.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject, once, memo } from '../../base/data/memo.js';
import type { Span, Source } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { stringOf } from '../../formats/jinja/expressions.js';
import { codeRanges, scanJinja } from '../../formats/jinja/scan-jinja.js';
import type { Node } from '../../formats/yaml/node.js';
import { listBindings } from '../jinja/local-bindings.js';
import { fitsPattern, patternOfNode } from '../jinja/name-pattern.js';
import { mayReadOpenly, listOpenReads, type OpenRead } from '../jinja/open-reads.js';
import {
  codeOfFile,
  parseCode,
  rangeOfNode,
  spanOfNode,
  type JinjaCode,
} from '../jinja/parse-code.js';
import type { NameRead } from '../jinja/read-model.js';
import { listBoundNames } from '../jinja/read-statements.js';
import { listReadsOfText } from '../jinja/read-text.js';
import { listCodes, listCodesOfInventory } from './jinja-codes.js';

/** A place that reads a variable, or may do so. */
export interface Use {
  /**
   * - `name`: by its name, also as `vars.name` and `lookup('vars', 'name')`.
   * - `hostvars`: from the variables of some host, which lack those of plays and roles.
   * - `computed`: possibly, through a name such as `'limit_' ~ kind`.
   * - `word`: possibly, because the code has the name as a key or in a string, or builds such a string.
   */
  readonly how: 'name' | 'hostvars' | 'computed' | 'word';
  readonly span: Span;
}

export interface Reads {
  /** Every word that `find` has an answer for, apart from computed names. */
  words(): Iterable<string>;
  /** The places that may read a variable, in the order of the text. Reads through a computed name come last. */
  find(name: string): readonly Use[];
  /** All reads that spell out the name of their variable, except those through `hostvars`. */
  listNamed(): readonly Pick<NameRead, 'name' | 'span'>[];
  /**
   * The *open* reads, which do not spell out the name, as in `lookup('vars', 'port_' ~ stage)`. Those through
   * `hostvars` are omitted.
   */
  listOpen(): readonly PlacedOpenRead[];
}

export interface PlacedOpenRead extends Omit<OpenRead, 'node'> {
  readonly span: Span;
  /**
   * A template that evaluates to the name. Undefined if there is none, or if the name depends on a local variable of
   * the text.
   */
  readonly template: string | undefined;
}

/** A word at an offset in a text. Locating it in its file is costly, and is left until somebody asks for it. */
interface Word {
  readonly word: string;
  readonly code: JinjaCode;
  readonly start: number;
}

/** What a value, or a YAML file of tasks, plays or variables, reads. */
export const readsIn = oncePerObject((root: Node): Reads => indexReads(listCodes(root)));

export const readsInTemplate = oncePerObject((source: Source): Reads =>
  indexReads([codeOfFile(source)]),
);

/** In a plugin, every word in quotes may be the name of a variable. */
export const readsInPython = oncePerObject((source: Source): Reads =>
  indexReads([], listMatches(codeOfFile(source), /(?<=["'])\w+(?=["'])/g)),
);

/**
 * We do not know all expressions of an inventory or its plugins, so every word counts as a possible read, unless it is
 * a key or in a comment.
 */
export const readsInInventory = oncePerObject((root: Node): Reads =>
  indexReads(
    listCodesOfInventory(root),
    // A comment is matched whole, so that the words in it are not. A word before `:` or `=` is a key.
    listMatches(codeOfFile(root.source), /(?<=^|\s)#.*|\b\w+\b(?!["']?:|\s*=(?!=))/gm),
  ),
);

/** Matches each word of an expression, except the name of a filter after `|`. */
const wordOfCode = /(?<![\p{L}\w]|\| ?)[\p{L}_][\p{L}\w]*/gu;

function listMatches(code: JinjaCode, pattern: RegExp, start = 0, end?: number): readonly Word[] {
  return Array.from(code.value.slice(start, end).matchAll(pattern), ({ 0: word, index }) => ({
    word,
    code,
    start: start + index,
  }));
}

/**
 * The words inside the tags of a template. All words count in a bare expression, and if a `#jinja2:` header may change
 * the tags.
 */
function listWords(code: JinjaCode): readonly Word[] {
  const hasTags = code.form !== 'expression' && !code.value.startsWith('#jinja2:');
  return codeRanges(code.value, hasTags ? 'template' : 'expression').flatMap(({ start, end }) =>
    listMatches(code, wordOfCode, start, end),
  );
}

/**
 * `codes` are the pieces of Jinja. `otherWords` are further words that count as possible reads without being parsed.
 * Nothing is indexed or parsed before a question needs it.
 */
function indexReads(codes: readonly JinjaCode[], otherWords: readonly Word[] = []): Reads {
  const byWord = once(() =>
    groupedBy([...codes.flatMap(listWords), ...otherWords], ({ word }) => word),
  );
  const indexCertain = oncePerObject((code: JinjaCode) =>
    groupedBy(listCertain(code), ({ name }) => name),
  );
  const jinjaCodes = new Set(codes);
  const listAllOpen = once(() => codes.flatMap(listOpenInCode));
  const listComputed = once(() => listAllOpen().filter(isSpecific));
  // Each place that has the word is a use: a certain one if parsing finds a read there, and otherwise a `word`.
  const listUses = (name: string): readonly Use[] => {
    const byStart = new Map<number, Use>();
    // A name such as `app-port`, which only `vars['app-port']` can read, is indexed under `app`.
    const [firstWord = ''] = name.split('-', 1);
    for (const [code, words] of groupedBy(byWord().get(firstWord) ?? [], (word) => word.code)) {
      // The text around `otherWords` is no Jinja, and is not parsed.
      if (jinjaCodes.has(code))
        for (const { through, span } of indexCertain(code).get(name) ?? [])
          byStart.set(span.start, { how: through, span });
      // The word `app` alone is no possible read of `app-port`.
      if (firstWord !== name) continue;
      for (const { start } of words) {
        const span = wordSpan(code, { start, end: start + name.length });
        // `memo` keeps a certain read that is already at this place.
        memo(byStart, span.start, (): Use => ({ how: 'word', span }));
      }
    }
    const written = [...byStart.values()].sort((a, b) => a.span.start - b.span.start);
    const computed = listComputed().filter(
      ({ pattern, span }) => fitsPattern(pattern, name) && !byStart.has(span.start),
    );
    return [...written, ...computed.map(({ span }): Use => ({ how: 'computed', span }))];
  };
  const uses = new Map<string, readonly Use[]>();
  return {
    words: () => byWord().keys(),
    // Only the names that the text has are cached, so the cache never outgrows the index.
    find: (name) => (byWord().has(name) ? memo(uses, name, listUses) : listUses(name)),
    listNamed: once(() => codes.flatMap(listCertain).filter(({ through }) => through === 'name')),
    listOpen: once(() => listAllOpen().filter(({ through }) => through !== 'hostvars')),
  };
}

/** A computed name with less fixed text would count as a use of too many variables. */
const minFixedLength = 3;

/**
 * Whether an open read says enough about the name to count as a use of the variables that fit it. `pattern` has the
 * fixed parts of the name, as `port_` is in `'port_' ~ stage`. A pattern of one part is a whole name. The settings
 * that a lookup reads for itself (`option`) count only if their whole name is known.
 */
function isSpecific({ pattern, through }: PlacedOpenRead): boolean {
  return (
    pattern.length === 1 || (through !== 'option' && pattern.join('').length >= minFixedLength)
  );
}

/**
 * The reads that spell out their name, including the names `hostvars` and `vars` themselves. In a text that cannot be
 * parsed, the tokens say which words are variables.
 */
function listCertain(code: JinjaCode): readonly Pick<NameRead, 'name' | 'span' | 'through'>[] {
  const isParsed = parseCode(code).statements.length > 0;
  const needsTokens = !isParsed || code.value.includes('vars');
  const tokens = needsTokens
    ? scanJinja(code.value, code.form === 'expression' ? code.form : 'template')
    : [];
  const ofTokens = tokens
    .filter(({ kind, text }) => kind === 'variable' && (!isParsed || /^(?:host)?vars$/.test(text)))
    .map((token) => ({ name: token.text, span: wordSpan(code, token), through: 'name' as const }));
  return [...listReadsOfText(code), ...ofTokens];
}

/**
 * The open reads in one piece of Jinja. For `vars[name]`, each value that the template gives `name` with `set` or `for`
 * adds a pattern.
 */
function listOpenInCode(code: JinjaCode): readonly PlacedOpenRead[] {
  if (!mayReadOpenly.test(code.value)) return [];
  const { statements } = parseCode(code);
  return listOpenReads(statements).flatMap((read) => {
    const { node, through } = read;
    const { start, end } = rangeOfNode(code, node);
    const written = stringOf(node) ?? `{{ ${code.value.slice(start, end)} }}`;
    const isLocal = written.split(/\W+/).some((word) => listBoundNames(statements).has(word));
    // Only a `key`, as in `vars[name]`, names one variable. A `selection`, as in `q('varnames', '^db_')`, names many.
    const template = through === 'key' && !isLocal ? written : undefined;
    const span = spanOfNode(code, node);
    const bound =
      node.type === 'name' && through !== 'selection' ? listBindings(statements, node) : [];
    return [read.pattern, ...bound.map(({ value }) => patternOfNode(value))].map((pattern) => ({
      pattern,
      through,
      span,
      template,
    }));
  });
}
