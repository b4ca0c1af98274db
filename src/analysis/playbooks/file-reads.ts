/**
 * The variables that a file or a value reads, certainly or possibly. These facts depend only on its text. An index of words picks
 * the pieces of Jinja that a question needs, and only these are parsed.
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
  /** In the order of the text, with computed names last. */
  find(name: string): readonly Use[];
  /** The reads by name of all variables. */
  listNamed(): readonly Pick<NameRead, 'name' | 'span'>[];
  /** The variables of its own host that it may read, and does not spell out. */
  listOpen(): readonly PlacedOpenRead[];
}

export interface PlacedOpenRead extends Omit<OpenRead, 'node'> {
  readonly span: Span;
  /** A template that gives the name, if the variables alone decide it. */
  readonly template: string | undefined;
}

/** A word at an offset in a text. Locating it in its file is costly, and is left until somebody asks for it. */
interface Word {
  readonly word: string;
  readonly code: JinjaCode;
  readonly start: number;
}

/** What a value, or a YAML file of tasks, plays or variables, reads. */
export const readsIn = oncePerObject((root: Node): Reads => openReads(listCodes(root)));

export const readsInTemplate = oncePerObject((source: Source): Reads =>
  openReads([codeOfFile(source)]),
);

/** A plugin gets a variable by its name in quotes. */
export const readsInPython = oncePerObject((source: Source): Reads =>
  openReads([], listMatches(codeOfFile(source), /(?<=["'])\w+(?=["'])/g)),
);

/** Not all expressions of an inventory or its plugins are known, so every word counts that is neither a key nor in a comment. */
export const readsInInventory = oncePerObject((root: Node): Reads =>
  openReads(
    listCodesOfInventory(root),
    listMatches(codeOfFile(root.source), /(?<=^|\s)#.*|\b\w+\b(?!["']?:|\s*=(?!=))/gm),
  ),
);

/** Any word but the name of a filter. */
const wordOfCode = /(?<![\p{L}\w]|\| ?)[\p{L}_][\p{L}\w]*/gu;

function listMatches(code: JinjaCode, pattern: RegExp, start = 0, end?: number): readonly Word[] {
  return Array.from(code.value.slice(start, end).matchAll(pattern), ({ 0: word, index }) => ({
    word,
    code,
    start: start + index,
  }));
}

function listWords(code: JinjaCode): readonly Word[] {
  const hasTags = code.form !== 'expression' && !code.value.startsWith('#jinja2:');
  return codeRanges(code.value, hasTags ? 'template' : 'expression').flatMap(({ start, end }) =>
    listMatches(code, wordOfCode, start, end),
  );
}

function openReads(codes: readonly JinjaCode[], otherWords: readonly Word[] = []): Reads {
  const byWord = once(() =>
    groupedBy([...codes.flatMap(listWords), ...otherWords], ({ word }) => word),
  );
  const indexCertain = oncePerObject((code: JinjaCode) =>
    groupedBy(listCertain(code), ({ name }) => name),
  );
  const parsed = new Set(codes);
  const listAllOpen = once(() => codes.flatMap(listOpenInCode));
  const listComputed = once(() =>
    listAllOpen().filter(
      ({ pattern, through }) =>
        pattern.length === 1 || (through !== 'option' && pattern.join('').length >= minFixedLength),
    ),
  );
  const list = (name: string): readonly Use[] => {
    const byStart = new Map<number, Use>();
    // Only `vars` can read a name such as `app-port`.
    const [first = ''] = name.split('-', 1);
    for (const [code, words] of groupedBy(byWord().get(first) ?? [], (word) => word.code)) {
      for (const { through, span } of parsed.has(code) ? (indexCertain(code).get(name) ?? []) : [])
        byStart.set(span.start, { how: through, span });
      for (const { start } of first === name ? words : []) {
        const span = wordSpan(code, { start, end: start + name.length });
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
    find: (name) => (byWord().has(name) ? memo(uses, name, list) : list(name)),
    listNamed: once(() => codes.flatMap(listCertain).filter(({ through }) => through === 'name')),
    listOpen: once(() => listAllOpen().filter(({ through }) => through !== 'hostvars')),
  };
}

/** A computed name with less fixed text would count as a use of too many variables. */
const minFixedLength = 3;

/** `hostvars` and `vars` count as read themselves. In a text that cannot be parsed, the tokens say which words are variables. */
function listCertain(code: JinjaCode): readonly Pick<NameRead, 'name' | 'span' | 'through'>[] {
  const isParsed = parseCode(code).statements.length > 0;
  const tokens =
    isParsed && !code.value.includes('vars')
      ? []
      : scanJinja(code.value, code.form === 'expression' ? code.form : 'template');
  return [
    ...listReadsOfText(code),
    ...tokens
      .filter(
        ({ kind, text }) => kind === 'variable' && (!isParsed || /^(?:host)?vars$/.test(text)),
      )
      .map((token) => ({
        name: token.text,
        span: wordSpan(code, token),
        through: 'name' as const,
      })),
  ];
}

/** A key of which nothing is fixed, as in `vars[name]`, may be any text that the template has put together before. */
function listOpenInCode(code: JinjaCode): readonly PlacedOpenRead[] {
  if (!mayReadOpenly.test(code.value)) return [];
  const { statements } = parseCode(code);
  return listOpenReads(statements).flatMap((read) => {
    const { node, through } = read;
    const { start, end } = rangeOfNode(code, node);
    const written = stringOf(node) ?? `{{ ${code.value.slice(start, end)} }}`;
    const isLocal = written.split(/\W+/).some((word) => listBoundNames(statements).has(word));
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
