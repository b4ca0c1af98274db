/**
 * Parses the template in a value, and says what its text alone shows. For `{{ db.host }}:{{ port }}`, `parse` gives the
 * syntax tree, and `listPaths` gives the variable `db` with the key `host`, and the variable `port`.
 */
import { oncePerObject, memo } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import {
  expressionsIn,
  type TemplateText,
  type ExpressionNode,
} from '../../formats/jinja/expressions.js';
import { scanJinja } from '../../formats/jinja/scan-jinja.js';
import { parseVariable, hasFilter } from '../../formats/jinja/template-files.js';
import { listOpenReads } from '../jinja/open-reads.js';
import { parseText } from '../jinja/parse-code.js';
import { listReadsOfText } from '../jinja/read-text.js';
import { dependsOnGroupOrder, dependsOnSetOrder } from './result-order.js';
import type { Obstacle } from './template-inventory.js';

/** A syntax tree with what it shows, or the reason why the text cannot be parsed. */
export type ParsedTemplate =
  | { readonly obstacle: Obstacle }
  | {
      readonly obstacle?: undefined;
      readonly template: TemplateText;
      /** True if the result may be in the order of a Python set, which differs between runs. */
      readonly usesSets: boolean;
      /** True if it asks for Python types, which differ for encrypted strings and `hostvars`. */
      readonly inspectsTypes: boolean;
      /** True if it only sorts or counts the hosts of groups. */
      readonly ignoresGroupOrder: boolean;
    };

/** The names that a template reads, each with the constant keys that follow it, such as `db.host`. */
export type NamedPaths = ReadonlyMap<string, readonly (readonly string[])[]>;

/** The cached results for each text. Several readers can share them. */
export interface ParsedTemplates {
  readonly trees: Map<string, ParsedTemplate>;
  readonly paths: Map<string, NamedPaths>;
}

export interface TemplateReader {
  readonly parse: (text: string) => ParsedTemplate;
  readonly listPaths: (text: string) => NamedPaths;
  /** Adds a text that is not parsed here to those that `isWritten` knows. */
  readonly noteWritten: (text: string) => void;
  /**
   * Whether each part of a dotted name is a word in a text that was parsed or noted. A message may quote such a name,
   * while any other may have been computed from a secret.
   */
  readonly isWritten: (name: string) => boolean;
}

export function createParsed(): ParsedTemplates {
  return { trees: new Map(), paths: new Map() };
}

/**
 * The cache that belongs to an object, which is the store of the texts of a project's files. Both sides of a comparison
 * and all edits share that store, so a template is parsed once for all of them.
 */
export const parsedOf = oncePerObject<object, ParsedTemplates>(createParsed);

/** Returns functions that read each text once. */
export function createTemplateReader({ trees, paths }: ParsedTemplates): TemplateReader {
  const texts = new Set<string>();
  const words = new Set<string>();
  const noteWritten = (text: string): void => {
    if (texts.has(text)) return;
    texts.add(text);
    for (const word of text.split(/\W+/)) if (word !== '') words.add(word);
  };
  return {
    noteWritten,
    isWritten: (name) => name.split('.').every((part) => words.has(part)),
    parse(text) {
      noteWritten(text);
      return memo(trees, text, parse);
    },
    listPaths: (text) => memo(paths, text, listPaths),
  };
}

/**
 * Matches a use of `groups` that may depend on the order of the hosts: `groups.all | first`, but not `groups.all |
 * sort`.
 */
const groupsInOrder =
  /\bgroups\b(?!(?:\.\w+|\[[^[\]]{1,200}\])\s*\|\s*(?:sort|length|count)\b(?!\s*\())/;

/** Matches a filter that gives a Python set, as in `a | union(b)` or `map('difference', b)`. */
const setFilter = /[|.'"]\s*(?:union|intersect|(?:symmetric_)?difference)\b/;

function parse(text: string): ParsedTemplate {
  const parsed = parseVariable(text);
  if ('error' in parsed) {
    const { kind, message, unknownPlugin } = parsed.error;
    // An unknown filter or test may exist where Ansible runs, so it makes the template only `unsupported`.
    const isInvalid = kind === 'syntax' && unknownPlugin === undefined;
    return {
      obstacle: isInvalid
        ? { kind: 'error', message: `the template is invalid: ${message}`, isSyntaxError: true }
        : { kind: kind === 'limit' ? kind : 'unsupported', message, subject: unknownPlugin?.name },
    };
  }
  const { template } = parsed;
  const hasExpression = (test: (node: ExpressionNode) => boolean): boolean =>
    expressionsIn(template.statements).some((node) => test(node));
  // The tree does not show where a value goes after `{% set %}` or `{% for %}`, so there the text decides.
  const hasStatements = text.includes('{%');
  const needsGroupOrder = (): boolean =>
    hasStatements ? groupsInOrder.test(text) : hasExpression(dependsOnGroupOrder);
  return {
    template,
    usesSets: setFilter.test(text) && (hasStatements || hasExpression(dependsOnSetOrder)),
    ignoresGroupOrder: text.includes('groups') && !needsGroupOrder(),
    inspectsTypes: /\b(?:type_debug|vault_encrypted)\b/.test(text),
  };
}

/** The expression of a template that is one `{{ … }}` and nothing else. */
export function findSoleOutput({
  statements,
}: Pick<TemplateText, 'statements'>): ExpressionNode | undefined {
  const [only, second] = statements;
  return only?.type === 'output' && second === undefined ? only.value : undefined;
}

/** The name of a filter that our engine does not have, if the whole result of a template passes through one. */
export function findLackingFilter(parsed: ParsedTemplate): string | undefined {
  const output = parsed.obstacle ? undefined : findSoleOutput(parsed.template);
  for (let node = output; node?.type === 'filter'; node = node.value)
    if (!hasFilter(node.name)) return node.name;
  return undefined;
}

function listPaths(text: string): NamedPaths {
  const { statements } = parseText(text, 'value');
  const paths = new Map<string, (readonly string[])[]>();
  const add = (name = '', keys: readonly string[] = []): void =>
    void memo(paths, name, () => []).push(keys);
  // In a template that cannot be parsed, the tokens say which words are variables.
  const tokens = statements.length > 0 ? [] : scanJinja(text, 'template');
  for (const token of tokens) if (token.kind === 'variable') add(token.text);
  const reads = listReadsOfText({ value: text, span: nowhere, form: 'value' });
  // A read through `hostvars` may be that of another host's variable, and is left out.
  for (const { name, keys, through } of reads)
    if (through === 'name')
      add(
        name,
        keys.map(({ key }) => key),
      );
  // For a name that is looked up, `pattern` has the fixed parts. A single part is the whole name, as in `lookup('vars',
  // 'port')`.
  for (const { pattern } of listOpenReads(statements)) if (pattern.length === 1) add(pattern[0]);
  paths.delete('omit');
  return paths;
}
