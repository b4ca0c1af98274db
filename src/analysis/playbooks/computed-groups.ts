/**
 * Lists the places that may read a group, also without spelling out its name. Each place gets a pattern with the fixed
 * text of the name:
 *
 *     groups['cache_' ~ site]      cache_*
 *     hosts: "cache_{{ site }}"    cache_*
 *
 * The list may have too many places: a group is ruled out only if it does not fit the pattern.
 */
import { findKind } from '../../ansible/files/file-kind.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import type { JinjaNode } from '../../formats/jinja/template-files.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import {
  mayReadGroups,
  listGroupOperands,
  describeHostPattern,
  splitHostPattern,
} from '../jinja/group-operands.js';
import { parseCode, spanOfNode, parseText, type JinjaCode } from '../jinja/parse-code.js';
import { listProjectFiles } from './all-files.js';
import { stringsOf } from './fields.js';
import { listCodesOfFile, listCodesOfInventory } from './jinja-codes.js';
import type { Project } from './model.js';
import {
  isTemplated,
  replaceTemplates,
  wildcard,
  type NamePattern,
} from '../jinja/name-pattern.js';
import { listFilesOfPlays } from './reads.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { parseQuietly } from './read-yaml.js';

interface GroupRead {
  readonly pattern: NamePattern;
  readonly span: Span;
  /**
   * The Jinja expression or YAML value that gives the name. Undefined if the read takes all groups, or those that a
   * regular expression selects.
   */
  readonly name?: Expression | Node | undefined;
}

/** A node in a text with Jinja. */
export interface Expression {
  readonly kind: 'expression';
  readonly node: JinjaNode;
  readonly code: JinjaCode;
}

/** Searches the project, and also the files in `extraSources`, such as those of an inventory. */
export function listGroupReads(
  project: Project,
  extraSources: readonly Source[],
): readonly GroupRead[] {
  // `mayReadGroups` is a quick test of a text, which spares most files the parser.
  const mayRead = extraSources.filter(({ text }) => mayReadGroups.test(text));
  return [...listInProject(project), ...mayRead.flatMap((source) => listInFile(project, source))];
}

/** The reads in the templated `hosts` of plays, and in the files of the project and of its plays. */
const listInProject = oncePerObject((project: Project): readonly GroupRead[] => {
  const inHostsOfPlays = project.plays.flatMap(({ node }) => {
    const hosts = nodeAt(node, 'hosts');
    return hosts && stringsOf(hosts).some(isTemplated) ? listInPatterns(hosts) : [];
  });
  const projectFiles = listProjectFiles(project).filter(
    (path) => !/\.(?:md|rst|adoc)$/.test(path) && !classifyPath(project, path).isInCollections,
  );
  const sources = [...new Set([...listFilesOfPlays(project), ...projectFiles])].flatMap(
    (path) => project.files.readIf(path, (text) => mayReadGroups.test(text)) ?? [],
  );
  return [...inHostsOfPlays, ...sources.flatMap((source) => listInFile(project, source))];
});

/** The reads in the Jinja of a file, and in its `with_inventory_hostnames` loops. */
function listInFile(project: Project, source: Source): readonly GroupRead[] {
  // An inventory in this tool's own format (`typed`), and the configuration of an inventory plugin, also have
  // expressions without braces.
  const inventory = ['typed', 'dynamic'].includes(findKind(source))
    ? parseQuietly(project.files.all, source)
    : undefined;
  const jinjaTexts = inventory ? listCodesOfInventory(inventory) : listCodesOfFile(project, source);
  // In `groups['cache_' ~ site]`, `operand` is the expression in the brackets, and `reader` is the place to report.
  const inJinja = jinjaTexts.flatMap((code) =>
    (mayReadGroups.test(code.value) ? listGroupOperands(parseCode(code).statements) : []).flatMap(
      ({ reader, operand, patterns }) => {
        const name = operand && ({ kind: 'expression', node: operand, code } as const);
        return patterns.map((pattern) => ({ pattern, span: spanOfNode(code, reader), name }));
      },
    ),
  );
  const { root } = project.files.parseIf(source.path, (text) =>
    /with_[\w.]*inventory_hostnames/.test(text),
  );
  const loops = collectFromNodes(root ? [root] : [], (node, entry) =>
    /^with_[\w.]*inventory_hostnames$/.test(entry?.key ?? '') ? node : undefined,
  );
  return [...inJinja, ...loops.flatMap(listInPatterns)];
}

/** The groups that patterns of hosts may name, as in the value of `hosts` or `with_inventory_hostnames`. */
function listInPatterns(patterns: Node): readonly GroupRead[] {
  return stringsOf(patterns)
    .map((text) =>
      replaceTemplates(text, (code) => {
        const [output] = parseText(code, 'expression').statements;
        // `wildcard` stands for any text. The branches of a condition are joined with commas, as in a pattern of hosts.
        const described = output?.type === 'output' ? describeHostPattern(output.value) : wildcard;
        // `db_{{ 'a' if x else 'b' }}` must not become `db_a,b`, since `db_` belongs to both branches.
        const hasTextAround = !/^\{\{[^{}]*\}\}$/.test(text);
        return described.includes(',') && hasTextAround ? wildcard : described;
      }),
    )
    .flatMap(splitHostPattern)
    .map((pattern) => ({ pattern, span: patterns, name: patterns }));
}
