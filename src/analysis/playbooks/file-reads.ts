/**
 * The variables that a file or a value reads, certainly or possibly. These facts depend only on its
 * text, and are computed once.
 */
import { pushAll } from '../../base/data/arrays.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import { scanJinja, type JinjaForm, type JinjaToken } from '../../formats/jinja/scan-jinja.js';
import {
  callsLookup,
  listLookupReads,
  patternsOfExpression,
  type LookupRead,
} from '../jinja/lookup-reads.js';
import { itemsOf } from './fields.js';
import { fitsPattern, hasFixedText, toPattern, type NamePattern } from '../jinja/name-pattern.js';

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
  /** The names that it may read and does not spell out, also those of which it has no part. */
  readonly open: readonly OpenRead[];
}

export interface OpenRead extends Pick<LookupRead, 'through' | 'code'> {
  readonly pattern: NamePattern;
  readonly span: Span;
}

/** Locating a word is costly, and is left until somebody asks for it. */
interface Word {
  readonly how: Use['how'];
  readonly code: Code;
  readonly start: number;
}

interface Code {
  readonly value: string;
  readonly span: Span;
}

interface Collector {
  readonly scan: (code: Code, form: JinjaForm) => void;
  /** Adds the first group of each match as a possible read. */
  readonly match: (source: Source, pattern: RegExp) => void;
}

/** What a value, or a YAML file of tasks, plays or variables, reads. */
export const readsIn = oncePerObject((root: Node): Reads =>
  collect(({ scan }) => {
    visitCode(root, scan);
  }),
);

export const readsInTemplate = oncePerObject((source: Source): Reads =>
  collect(({ scan }) => {
    scan(wholeText(source), 'template');
  }),
);

/** A plugin gets a variable by its name in quotes. */
export const readsInPython = oncePerObject((source: Source): Reads =>
  collect(({ match }) => {
    match(source, /["'](\w+)["']/dg);
  }),
);

/**
 * For a typed inventory, and the configuration of a plugin such as `constructed`. Not all their
 * expressions are known, so every word counts that is neither a key nor in a comment.
 */
export const readsInInventory = oncePerObject((root: Node): Reads =>
  collect(({ scan, match }) => {
    visitCode(root, scan);
    for (const span of listInventoryExpressions(root))
      if (span.kind === 'string') scan({ value: span.value, span }, 'expression');
    match(root.source, /(?<=^|\s)#.*|\b(\w+)\b(?!["']?:|\s*=(?!=))/dgm);
  }),
);

/** The expressions without braces that `constructed` and similar plugins evaluate. */
export function listInventoryExpressions(root: Node): readonly Node[] {
  return [root, nodeAt(root, 'ansible')]
    .flatMap(listExpressions)
    .filter((node) => node !== undefined);
}

function listExpressions(section: Node | undefined): readonly (Node | undefined)[] {
  return [
    ...['compose', 'groups'].flatMap((key) =>
      entriesOf(nodeAt(section, key)).map(({ value }) => value),
    ),
    ...itemsOf(nodeAt(section, 'keyed_groups')).map((item) => nodeAt(item, 'key')),
  ];
}

function wholeText(source: Source): Code {
  return { value: source.text, span: { source, start: 0, end: source.text.length } };
}

function collect(read: (collector: Collector) => void): Reads {
  const words = new Map<string, Word[]>();
  const computed: (Use & { readonly pattern: NamePattern })[] = [];
  const open: OpenRead[] = [];
  const add = (name: string, word: Word): void => void memo(words, name, () => []).push(word);
  read({
    scan(code, form) {
      const tokens = scanJinja(code.value, form);
      const mayCompute = tokens.length > 0 && computesNames.test(code.value);
      for (const [index, token] of tokens.entries()) {
        const { kind, text, start } = token;
        if (kind === 'string') {
          const how = classify(token, index, tokens);
          for (const { 0: word, index: offset } of text.matchAll(/[\p{L}\w]+/gu))
            add(word, {
              how: word.length + 2 === text.length ? how : 'word',
              code,
              start: start + offset,
            });
          for (const pattern of mayCompute ? listComputedNames(token, index, tokens) : [])
            computed.push({
              pattern,
              how: isInLookup(tokens, index) ? 'computed' : 'word',
              span: wordSpan(code, token),
            });
        } else if (nameKinds.has(kind))
          add(text, { how: classify(token, index, tokens), code, start });
      }
      if (callsLookup.test(code.value)) pushAll(open, listOpenReads(code, tokens, add));
    },
    match(source, pattern) {
      const code = wholeText(source);
      for (const { 1: word, indices } of source.text.matchAll(pattern))
        if (word !== undefined) add(word, { how: 'word', code, start: indices?.[1]?.[0] ?? 0 });
    },
  });
  const uses = new Map<string, readonly Use[]>();
  const list = (name: string): readonly Use[] => {
    const byStart = new Map<number, Use>();
    for (const { how, code, start } of words.get(name) ?? []) {
      const span = wordSpan(code, { start, end: start + name.length });
      if ((byStart.get(span.start)?.how ?? 'word') === 'word')
        byStart.set(span.start, { how, span });
    }
    for (const { pattern, how, span } of computed)
      if (fitsPattern(pattern, name)) memo(byStart, span.start, () => ({ how, span }));
    return [...byStart.values()];
  };
  return {
    words: () => words.keys(),
    open,
    find: (name) => (words.has(name) ? memo(uses, name, list) : list(name)),
  };
}

/** Passes the names that lookups spell out to `add`, and returns the rest. */
function listOpenReads(
  code: Code,
  tokens: readonly JinjaToken[],
  add: (name: string, word: Word) => void,
): readonly OpenRead[] {
  return listLookupReads(tokens).flatMap(({ token, ...read }) => {
    const { pattern } = read;
    if (pattern.length > 1) return { ...read, span: wordSpan(code, token) };
    const [name = ''] = pattern;
    const call = code.value.slice(token.start, token.start + maxCallLength);
    const offset = /^\w+$/.test(name) ? call.search(new RegExp(`\\b${name}\\b`)) : -1;
    if (offset >= 0) add(name, { how: 'name', code, start: token.start + offset });
    else add(name, { how: 'word', code, start: token.start });
    return [];
  });
}

const maxCallLength = 1000;

const nameKinds: ReadonlySet<JinjaToken['kind']> = new Set([
  'variable',
  'property',
  'local',
  'function',
] as const);

function classify(
  { kind, keys }: JinjaToken,
  index: number,
  tokens: readonly JinjaToken[],
): Use['how'] {
  if (kind === 'variable') return 'name';
  if (kind !== 'property' && kind !== 'string') return 'word';
  const wordAt = (offset: number): string => tokens[index + offset]?.text ?? '';
  const isOwn =
    kind === 'property'
      ? wordAt(-2) === 'vars'
      : /^[\]),]$/.test(wordAt(1)) &&
        (/^(?:vars|["'](?:ansible\.builtin\.)?vars["'])$/.test(wordAt(-2)) ||
          (wordAt(-4) === 'vars' && wordAt(-2) === 'get'));
  if (isOwn) return 'name';
  // The keys start again after `hostvars[host]`.
  return keys?.length === 1 ? 'hostvars' : 'word';
}

/** The keys whose values are expressions without braces. */
const expressionKeys: ReadonlySet<string> = new Set([
  'when',
  'changed_when',
  'failed_when',
  'until',
  'break_when',
  'that',
  'var',
]);

/** Without a `root`, the whole file is one template. */
export function visitCodeOfFile(
  source: Source,
  root: Node | undefined,
  visit: Collector['scan'],
): void {
  if (root === undefined) visit(wholeText(source), 'template');
  else visitCode(root, visit);
}

/** Calls `visit` for each string that Ansible may evaluate. */
function visitCode(root: Node, visit: Collector['scan']): void {
  walkNodes(root, (node, entry) => {
    if (entry?.key.includes('{{') === true) visit({ value: entry.key, span: entry }, 'template');
    for (const item of listBareCode(node, entry?.key ?? ''))
      if (item.kind === 'string')
        visit({ value: maskTemplates(item.value), span: item }, 'expression');
    if (node.kind !== 'string') return;
    const [, action = entry?.key ?? '', args = node.value] =
      (/^(?:local_)?action$/.test(entry?.key ?? '') ? /^(\S+) +(.*)$/.exec(node.value) : null) ??
      [];
    const isDebug =
      shortPluginName(action) === 'debug' && /^(?:verbosity=\d+ +)?var=[^{]*$/.test(args);
    if (isDebug || node.value.includes('{'))
      visit({ value: node.value, span: node }, isDebug ? 'expression' : 'template');
  });
}

function listBareCode(node: Node, key: string): readonly Node[] {
  if (key === 'register' && node.kind === 'map') return node.entries.map(({ value }) => value);
  return expressionKeys.has(key) ? itemsOf(node) : [];
}

/** Before 2.19, Ansible evaluates the text around the templates of a condition too. Positions stay as they are. */
function maskTemplates(condition: string): string {
  return condition.replaceAll(/(?<!\w)\w*\{[{%][^]{0,1000}?[}%]\}\w*/g, (template) =>
    template.replaceAll(/\S/g, '~'),
  );
}

/** Only a text that matches can read a variable without having its name. */
export const computesNames = /vars *\[|vars\.get|\bextract\b|["'.]var(?:name)?s["']|\bhostvars\b/;

/** The patterns of names such as `'limit_' ~ kind`, `'%s_port' % kind` and the expression of `varnames`. */
function listComputedNames(
  { text }: JinjaToken,
  index: number,
  tokens: readonly JinjaToken[],
): readonly NamePattern[] {
  const wordAt = (offset: number): string => tokens[index + offset]?.text ?? '';
  const joint = (offset: number): readonly string[] => (/^[~+]$/.test(wordAt(offset)) ? [''] : []);
  const value = text.slice(1, -1);
  const patterns = /varnames["']$/.test(wordAt(-2))
    ? patternsOfExpression([value])
    : [[...joint(-1), ...toPattern(value.replaceAll(/%[sd]|\{\d*\}/g, '{{ x }}')), ...joint(1)]];
  return patterns.filter(
    (pattern) => pattern.length > 1 && hasFixedText(pattern) && /^\w{3,}$/.test(pattern.join('')),
  );
}

/** Enough for any name, and keeps the work linear. */
const maxLead = 40;

/** Whether a token is inside `vars[…]`, `hostvars[host][…]`, their `get(…)`, `extract(…)` or a lookup of variables. */
function isInLookup(tokens: readonly JinjaToken[], index: number): boolean {
  const isAllVariables = (at: number): boolean => tokens[at]?.keys?.length === 0;
  let depth = 0;
  for (let at = index - 1; at >= 0 && at > index - maxLead; at--) {
    const text = tokens[at]?.text;
    if (text === ')' || text === ']') depth++;
    if (text !== '(' && text !== '[') continue;
    if (depth > 0) depth--;
    else if (text === '[' ? isAllVariables(at - 1) : isAllVariables(at - 3)) return true;
    else if ([at - 1, at + 1].some((near) => lookupName.test(tokens[near]?.text ?? '')))
      return true;
  }
  return false;
}

const lookupName = /(?:^|["'.])extract["']?$|["'.]var(?:name)?s["']$/;
