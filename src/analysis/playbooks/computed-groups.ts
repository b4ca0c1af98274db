/**
 * The groups that plays may read without spelling out their names, as in `groups['cache_' ~ site]` or
 * `hosts: "cache_{{ site }}"`. It may find too many, but only the fixed text of a name rules a group out.
 */
import { pushAll } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import { scanJinja, type JinjaToken } from '../../formats/jinja/scan-jinja.js';
import {
  patternOfArgument,
  patternsOfExpression,
  split,
  textOf,
} from '../templates/lookup-reads.js';
import { listProjectFiles } from './all-files.js';
import { itemsOf, stringsIn } from './fields.js';
import { visitCodeOfFile } from './file-reads.js';
import type { Project } from './model.js';
import { isTemplated, replaceTemplates, wildcard, type NamePattern } from './name-pattern.js';
import { listFilesOfPlays } from './reads.js';
import { classifyPath, isTemplateFile } from '../../ansible/files/path-kind.js';

export interface GroupRead {
  readonly pattern: NamePattern;
  readonly span: Span;
}

type Tokens = readonly JinjaToken[];

const anyName: NamePattern = ['', ''];
/** A longer expression may give any name. This keeps the work linear. */
const maxTokens = 200;

/** Also searches `others`, such as the files of an inventory. */
export function listGroupReads(project: Project, others: readonly Source[]): readonly GroupRead[] {
  const inOthers = others.filter(({ text }) => mayReadGroups(text));
  return [...listInProject(project), ...inOthers.flatMap((source) => listInFile(project, source))];
}

function mayReadGroups(text: string): boolean {
  return /\bgroup(?:s|_names)\b|inventory_hostnames/.test(text);
}

const listInProject = oncePerObject((project: Project): readonly GroupRead[] => {
  const inHosts = project.plays.flatMap(({ node }) => {
    const hosts = nodeAt(node, 'hosts');
    return hosts && stringsIn(itemsOf(hosts)).some(isTemplated) ? listInPatterns(hosts) : [];
  });
  const own = listProjectFiles(project).filter(
    (path) => !/\.(?:md|rst|adoc)$/.test(path) && !classifyPath(project, path).isInCollections,
  );
  const sources = [...new Set([...listFilesOfPlays(project), ...own])].flatMap(
    (path) => project.files.readIf(path, mayReadGroups) ?? [],
  );
  return [...inHosts, ...sources.flatMap((source) => listInFile(project, source))];
});

function listInFile({ files, root: folder }: Project, source: Source): readonly GroupRead[] {
  const parsed = isTemplateFile({ files, root: folder }, source.path)
    ? undefined
    : files.all.parse(source);
  const root = parsed?.ok === true ? parsed.value : undefined;
  const reads: GroupRead[] = [];
  visitCodeOfFile(source, root, (code, form) => {
    for (const tokens of splitExpressions(code.value, scanJinja(code.value, form)))
      for (const [index, token] of tokens.entries())
        for (const pattern of readAt(token, index, tokens))
          reads.push({ pattern, span: wordSpan(code, token) });
  });
  if (root !== undefined)
    walkNodes(root, (node, entry) => {
      if (/^with_[\w.]*inventory_hostnames$/.test(entry?.key ?? ''))
        pushAll(reads, listInPatterns(node));
    });
  return reads;
}

/** The tokens of each `{{ }}` and `{% %}`. */
function splitExpressions(text: string, tokens: Tokens): readonly Tokens[] {
  const expressions: JinjaToken[][] = [];
  for (const [index, token] of tokens.entries()) {
    const gap = text.slice(tokens[index - 1]?.end ?? 0, token.start);
    if (index === 0 || gap.trim() !== '') expressions.push([]);
    expressions.at(-1)?.push(token);
  }
  return expressions;
}

function readAt(token: JinjaToken, index: number, tokens: Tokens): readonly NamePattern[] {
  const { kind, text, keys } = token;
  const after = (offset: number): Tokens => tokens.slice(index + offset, index + maxTokens);
  if (kind === 'string' && /^["'][\w.]*inventory_hostnames["']$/.test(text))
    return split(after(2), /^,$/)
      .parts.filter((term) => term[1]?.text !== '=')
      .flatMap((term) => splitHostPattern(describeHostPattern(term)));
  // These keys also stand for `vars['groups']`, `lookup('vars', 'groups')` and `hostvars[host].groups`.
  const name = keys?.length === 1 && kind !== 'operator' ? keys[0] : undefined;
  if (name !== 'groups' && name !== 'group_names') return [];
  const named =
    readTested(tokens.slice(Math.max(0, index - maxTokens), index)) ??
    readSelected(after(kind === 'string' ? 2 : 1));
  // A host's own list of groups has no group without hosts.
  if (name === 'group_names') return named ?? [];
  return named ?? readKey(after(kind === 'string' ? 2 : 1)) ?? [anyName];
}

/** The left side of `NAME in groups`. `before` ends before the word `groups`. */
function readTested(before: Tokens): readonly NamePattern[] | undefined {
  if (before.at(-1)?.text !== 'in') return undefined;
  const operand = before.slice(0, before.at(-2)?.text === 'not' ? -2 : -1);
  let depth = 0;
  const start = operand.findLastIndex(({ kind, text }) => {
    if (/^[)\]}]$/.test(text)) depth++;
    if (/^[([{]$/.test(text)) return depth-- === 0;
    return depth === 0 && (kind === 'keyword' || /^[,=]$/.test(text));
  });
  if (operand[start]?.text === 'for') return undefined;
  return describeNames(operand.slice(start + 1));
}

/** What `| select('match', EXPRESSION)` lets through. */
function readSelected(following: Tokens): readonly NamePattern[] | undefined {
  const start = following.findIndex(({ text }) => text === ',') + 1;
  const call = textOf(following.slice(0, start));
  if (!/^(?:\.keys\(\))?(?:\|list|\|sort)*\|select\(["'](?:match|search|regex)["'],$/.test(call))
    return undefined;
  const [expression = [], ...options] = split(following.slice(start), /^,$/).parts;
  return options.length > 0 ? [anyName] : patternsOfExpression(patternOfArgument(expression));
}

/** The key in `[KEY]`, `.get(KEY)` or `.KEY`. */
function readKey(following: Tokens): readonly NamePattern[] | undefined {
  const [first, second] = following;
  if (first?.text === '.' && second?.kind === 'property') return [[second.text]];
  const start = [1, 3].find((end) => /^(?:\[|\.get\()$/.test(textOf(following.slice(0, end))));
  if (start === undefined) return undefined;
  const { parts, isClosed } = split(following.slice(start), /^,$/);
  return isClosed ? describeNames(parts[0] ?? []) : undefined;
}

function describeNames(expression: Tokens): readonly NamePattern[] {
  return listBranches(expression).map(patternOfArgument);
}

/** The expressions that `A if CONDITION else B` and `A or B` choose from, without outer parentheses. */
function listBranches(expression: Tokens): readonly Tokens[] {
  return split(unwrap(expression), /^else$/)
    .parts.flatMap((branch) => split(split(branch, /^if$/).parts[0] ?? [], /^or$/).parts)
    .map(unwrap);
}

function unwrap(expression: Tokens): Tokens {
  const inside =
    expression[0]?.text === '(' ? split(expression.slice(1), /^$/).parts[0] : undefined;
  return inside?.length === expression.length - 2 ? inside : expression;
}

function listInPatterns(patterns: Node): readonly GroupRead[] {
  return stringsIn(itemsOf(patterns))
    .map((text) =>
      replaceTemplates(text, (code) => {
        const described = describeHostPattern(scanJinja(code, 'expression'));
        // The text around a template belongs to each of its branches.
        return described.includes(',') && !/^\{\{[^{}]*\}\}$/.test(text) ? wildcard : described;
      }),
    )
    .flatMap(splitHostPattern)
    .map((pattern) => ({ pattern, span: patterns }));
}

/** The pattern of hosts that an expression gives, with `wildcard` for what is computed. */
function describeHostPattern(expression: Tokens): string {
  return (
    listBranches(expression)
      // The members of a group are hosts.
      .filter((branch) => !/^groups(?:\[|\.(?!keys\())/.test(textOf(branch)))
      .map((branch) => patternOfArgument(branch).join(wildcard))
      .join(',')
  );
}

/** Brackets hold a subscript or a choice of characters. */
function splitHostPattern(text: string): readonly NamePattern[] {
  if (text.includes('~')) return [anyName];
  return text
    .replaceAll(/\[[^[\]]*\]/g, '*')
    .split(/[\s,:&!]+/)
    .filter((part) => part !== '' && part !== '*')
    .map((part) => part.replaceAll(/[*?]/g, wildcard).split(wildcard));
}
