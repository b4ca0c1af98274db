/**
 * The groups that plays may read, also without spelling out their names, as in `groups['cache_' ~ site]` or
 * `hosts: "cache_{{ site }}"`. It may find too many, but only the fixed text of a name rules a group out.
 */
import { pushAll } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Source, Span, Spanned } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import { scanJinja, type JinjaForm, type JinjaToken } from '../../formats/jinja/scan-jinja.js';
import { patternOfArgument, textOf } from '../jinja/lookup-reads.js';
import { listProjectFiles } from './all-files.js';
import { itemsOf, stringsIn } from './fields.js';
import { listInventoryExpressions, visitCodeOfFile } from './file-reads.js';
import {
  anyName,
  findGroupOperands,
  listBranches,
  type Operand,
  type Tokens,
} from './group-operands.js';
import type { Project } from './model.js';
import { isTemplated, replaceTemplates, wildcard, type NamePattern } from '../jinja/name-pattern.js';
import { listFilesOfPlays } from './reads.js';
import { findKind } from '../../ansible/files/file-kind.js';
import { classifyPath, isTemplateFile } from '../../ansible/files/path-kind.js';

export interface GroupRead {
  readonly pattern: NamePattern;
  readonly span: Span;
  /** What gives the name. Undefined if the read takes all groups, or those that a regular expression selects. */
  readonly name?: Expression | Node | undefined;
}

/** Some tokens of a text with Jinja in it. */
export interface Expression {
  readonly kind: 'expression';
  readonly tokens: Tokens;
  readonly code: Spanned<string>;
  /** The tokens of each `{{ }}` and `{% %}` of that text. */
  readonly all: readonly Tokens[];
}

/** Also searches `others`, such as the files of an inventory. */
export function listGroupReads(project: Project, others: readonly Source[]): readonly GroupRead[] {
  const inOthers = others.filter(({ text }) => mayReadGroups(text));
  return [...listInProject(project), ...inOthers.flatMap((source) => listInFile(project, source))];
}

function mayReadGroups(text: string): boolean {
  return /\bgroup(?:s|_names)\b|inventory_(?:hostnames|tags)/.test(text);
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
  const visit = (code: Spanned<string>, form: JinjaForm): void => {
    const all = splitExpressions(code.value, form);
    for (const tokens of all)
      for (const [index, token] of tokens.entries())
        for (const operand of findGroupOperands(tokens, index)) {
          const span = wordSpan(code, token);
          const name: GroupRead['name'] =
            'tokens' in operand
              ? { kind: 'expression', tokens: operand.tokens, code, all }
              : undefined;
          for (const pattern of listPatterns(operand)) reads.push({ pattern, span, name });
        }
  };
  visitCodeOfFile(source, root, visit);
  if (root !== undefined && ['typed', 'dynamic'].includes(findKind(source)))
    for (const span of listInventoryExpressions(root))
      if (span.kind === 'string') visit({ value: span.value, span }, 'expression');
  if (root !== undefined)
    walkNodes(root, (node, entry) => {
      if (/^with_[\w.]*inventory_hostnames$/.test(entry?.key ?? ''))
        pushAll(reads, listInPatterns(node));
    });
  return reads;
}

/** The tokens of each `{{ }}` and `{% %}`. */
export function splitExpressions(text: string, form: JinjaForm): readonly Tokens[] {
  const tokens = scanJinja(text, form);
  const expressions: JinjaToken[][] = [];
  for (const [index, token] of tokens.entries()) {
    const gap = text.slice(tokens[index - 1]?.end ?? 0, token.start);
    if (index === 0 || gap.trim() !== '') expressions.push([]);
    expressions.at(-1)?.push(token);
  }
  return expressions;
}

function listPatterns(operand: Operand): readonly NamePattern[] {
  if (operand.kind === 'selection') return operand.patterns;
  if (operand.kind === 'hosts') return splitHostPattern(describeHostPattern(operand.tokens));
  const [first] = operand.tokens;
  if (first?.kind === 'property') return [[first.text]];
  return listBranches(operand.tokens).map(patternOfArgument);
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
    .map((pattern) => ({ pattern, span: patterns, name: patterns }));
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
