/** What the text of a template alone shows: its syntax tree, and the variables that it names. */
import { memo } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import { expressionsIn, type TemplateText } from '../../formats/jinja/expressions.js';
import { scanJinja } from '../../formats/jinja/scan-jinja.js';
import { parseVariable, hasFilter } from '../../formats/jinja/template-files.js';
import { listOpenReads } from '../jinja/open-reads.js';
import { parseText } from '../jinja/parse-code.js';
import { listReadsOfText } from '../jinja/read-text.js';
import { dependsOnGroupOrder, dependsOnSetOrder } from './result-order.js';
import type { Obstacle } from './template-inventory.js';

export type ParsedTemplate = {
  /** True if the result may be in the order of a Python set, which differs between runs. */
  readonly usesSets: boolean;
  /** True if it asks for Python types, which differ for encrypted strings and `hostvars`. */
  readonly inspectsTypes: boolean;
  /** True if it only sorts or counts the hosts of groups. */
  readonly ignoresGroupOrder: boolean;
} & (
  | { readonly template: TemplateText; readonly obstacle?: undefined }
  | { readonly obstacle: Obstacle }
);

/** The names that a template reads, each with the constant keys that follow it, such as `db.host`. */
export type NamedPaths = ReadonlyMap<string, readonly (readonly string[])[]>;

/** What is known about each text. Several readers can share it. */
export interface ParsedTemplates {
  readonly trees: Map<string, ParsedTemplate>;
  readonly paths: Map<string, NamedPaths>;
}

/** Returns functions that read each text once. */
export function createTemplateReader({ trees, paths }: ParsedTemplates): {
  readonly parse: (text: string) => ParsedTemplate;
  readonly listPaths: (text: string) => NamedPaths;
  /** Adds a text that is not parsed here to those that `isWritten` knows. */
  readonly noteWritten: (text: string) => void;
  /** Whether each part of a dotted name is a word in a text that was parsed or noted. */
  readonly isWritten: (name: string) => boolean;
} {
  const parsed = new Map<string, ParsedTemplate>();
  const texts = new Set<string>();
  const words = new Set<string>();
  const noteWritten = (text: string): void => {
    if (texts.has(text)) return;
    texts.add(text);
    for (const word of text.split(/\W+/)) if (word !== '') words.add(word);
  };
  const noteAndParse = (text: string): ParsedTemplate => {
    noteWritten(text);
    return memo(trees, text, parse);
  };
  return {
    noteWritten,
    isWritten: (name) => name.split('.').every((part) => words.has(part)),
    parse: (text) => memo(parsed, text, noteAndParse),
    listPaths: (text) => memo(paths, text, listPaths),
  };
}

/** For a template with statements. It fits `groups.all | first`, but not `groups.all | sort`. */
const groupsInOrder =
  /\bgroups\b(?!(?:\.\w+|\[[^[\]]{1,200}\])\s*\|\s*(?:sort|length|count)\b(?!\s*\())/;

function parse(text: string): ParsedTemplate {
  const traits = {
    usesSets: /[|.'"]\s*(?:union|intersect|(?:symmetric_)?difference)\b/.test(text),
    ignoresGroupOrder: text.includes('groups') && !groupsInOrder.test(text),
    inspectsTypes: /\b(?:type_debug|vault_encrypted)\b/.test(text),
  };
  const parsed = parseVariable(text);
  if ('template' in parsed) {
    const { template } = parsed;
    const usesSets =
      traits.usesSets &&
      (text.includes('{%') ||
        expressionsIn(template.statements).some((node) => dependsOnSetOrder(node)));
    const ignoresGroupOrder =
      text.includes('groups') && !text.includes('{%')
        ? !expressionsIn(template.statements).some((node) => dependsOnGroupOrder(node))
        : traits.ignoresGroupOrder;
    return { ...traits, usesSets, ignoresGroupOrder, template };
  }
  const { kind, message, unknownPlugin } = parsed.error;
  const isInvalid = kind === 'syntax' && unknownPlugin === undefined;
  return {
    ...traits,
    obstacle: isInvalid
      ? { kind: 'error', message: `the template is invalid: ${message}`, isSyntaxError: true }
      : { kind: kind === 'limit' ? kind : 'unsupported', message, subject: unknownPlugin?.name },
  };
}

/** The filter that we lack, if the whole result of a template passes through one. */
export function findLackingFilter(parsed: ParsedTemplate): string | undefined {
  const [only, second] = parsed.obstacle ? [] : parsed.template.statements;
  if (only?.type !== 'output' || second !== undefined) return undefined;
  for (let node = only.value; node.type === 'filter'; node = node.value)
    if (!hasFilter(node.name)) return node.name;
  return undefined;
}

/** In a template that cannot be parsed, the tokens say which words are variables. */
function listPaths(text: string): NamedPaths {
  const { statements } = parseText(text, 'value');
  const paths = new Map<string, (readonly string[])[]>();
  const add = (name = '', keys: readonly string[] = []): void =>
    void memo(paths, name, () => []).push(keys);
  for (const { kind, text: name } of statements.length > 0 ? [] : scanJinja(text, 'template'))
    if (kind === 'variable') add(name);
  for (const { name, keys, through } of listReadsOfText({
    value: text,
    span: nowhere,
    form: 'value',
  }))
    if (through === 'name')
      add(
        name,
        keys.map(({ key }) => key),
      );
  for (const { pattern } of listOpenReads(statements)) if (pattern.length === 1) add(pattern[0]);
  paths.delete('omit');
  return paths;
}
