/**
 * Follows a template back to the written values that it passes on unchanged: through variables, their keys,
 * the items of the task's loop, `default` and the branches of a conditional.
 *
 *     mode: "{{ item.mode | default(file_mode) }}"    # each `mode` in the loop, and each value of `file_mode`
 *
 * It may find too few. What a filter computes has no origin, and neither has a file that nothing loads.
 *
 * A `Reader` is the place that evaluates the template. Its `owners` are the play, the blocks and the task around it,
 * outermost first.
 */
import { parseText } from '../../analysis/jinja/parse-code.js';
import { findItemName, listTaskLists } from '../../analysis/playbooks/tasks.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { countBefore } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf, type Span, type Spanned } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { entriesOf, itemsOf } from '../../formats/yaml/look-up.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { listParts } from '../../formats/yaml/walk.js';
import { shortName } from '../../formats/jinja/expressions.js';
import type { JinjaNode } from '../../formats/jinja/template-files.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import {
  chooseDefinitions,
  indexDefinitions,
  runsWithTester,
  type Reader,
} from './reaching-definitions.js';
import { keyOf } from './infer-type.js';
import { findSoleOutput } from '../../analysis/templates/parse-template.js';
import { childOf } from '../../analysis/playbooks/fields.js';

/** The origins of a value are the written values that it may be. */
export interface Origins {
  /** A value that is no single expression is its own origin. */
  ofValue(value: Node, reader: Reader): readonly Node[];
  /** `text` is the template that has the expression. */
  ofExpression(expression: JinjaNode, text: Spanned<string>, reader: Reader): readonly Node[];
}

/** The state of one search for origins. */
interface OriginSearch {
  readonly reader: Reader;
  /** How many templates have been entered. */
  readonly depth: number;
  /** How many more values the whole search may read. */
  readonly budget: { left: number };
  /** Lists the definitions of a name. Gives undefined if there are too many. */
  readonly index: ReturnType<typeof indexDefinitions>;
  /** Whether one playbook may load both a definition and the file that reads it. */
  readonly runsWith: ReturnType<typeof runsWithTester>;
  readonly project: Project;
}

/** A longer chain of variables is not followed, so a cycle ends too. */
const maxDepth = 6;
/** How many values one search reads, so that the work stays linear. */
const maxReads = 2000;

export function openOrigins(files: LintedFiles, hosts: LintedHosts | undefined): Origins {
  const { project } = files;
  const index = indexDefinitions(files, hosts);
  const runsWith = runsWithTester(project);
  const start = (reader: Reader): OriginSearch => ({
    project,
    index,
    runsWith,
    reader,
    depth: 0,
    budget: { left: maxReads },
  });
  return {
    ofValue: (value, reader) => followValue(value, start(reader)),
    ofExpression: (expression, text, reader) => follow(expression, text, start(reader)),
  };
}

/** Describes a place in any file of the project as a reader of variables, with the play, blocks and task around it. */
export function findReader({ files }: Project, { source, start }: Span): Reader {
  const root = /\.ya?ml$/.test(source.path) ? files.parseIf(source.path).root : undefined;
  const ownerChains = root?.kind === 'list' ? listOwners(root) : [];
  // Take the last play or task that starts before the place. Of its owners, keep those that do not end before the
  // place.
  const startedCount = countBefore(ownerChains, (owners) => (owners.at(-1)?.start ?? 0) <= start);
  const owners = (ownerChains[startedCount - 1] ?? []).filter(({ end }) => start < end);
  return { source, owners, seesOwnResult: false };
}

/** The `owners` of each play and task in a file, in the order of the text. */
const listOwners = oncePerObject((root: Node): readonly (readonly Node[])[] => {
  const ownerChains = listTaskLists(root).flatMap(({ play, tasks }) => {
    const outer = play ? [play] : [];
    return [outer, ...tasks.map(({ blocks, node }) => [...outer, ...blocks, node])];
  });
  return ownerChains.sort((a, b) => (a.at(-1)?.start ?? 0) - (b.at(-1)?.start ?? 0));
});

/** The origins of a YAML value. Only a template that is one `{{ … }}` is followed further. A secret has no origins. */
function followValue(value: Node | undefined, search: OriginSearch): readonly Node[] {
  if (value === undefined || isSensitive(value) || --search.budget.left < 0) return [];
  if (value.kind !== 'string' || !isTemplated(value.value)) return [value];
  const expression = findSoleOutput(parseText(value.value, 'value'));
  if (expression === undefined) return [value];
  const depth = search.depth + 1;
  return depth > maxDepth
    ? []
    : follow(expression, { value: value.value, span: value }, { ...search, depth });
}

/** These filters give their input, or some of the items of a list. */
const keepingFilters = /^(?:mandatory|list|flatten|unique|sort|(?:select|reject)(?:attr)?)$/;

/** The origins of an expression, which is a part of the template `text`. */
function follow(
  node: JinjaNode | undefined,
  text: Spanned<string>,
  search: OriginSearch,
): readonly Node[] {
  const followPart = (part: JinjaNode | undefined): readonly Node[] => follow(part, text, search);
  const lookInto = (object: JinjaNode, key: string | undefined): readonly Node[] =>
    followPart(object)
      .flatMap((outer) => pick(outer, key))
      .flatMap((part) => followValue(part, search));
  switch (node?.type) {
    case 'constant':
      // Of the literals in a template, only an integer counts as a written value.
      return typeof node.value === 'bigint'
        ? [{ ...spanOf(wordSpan(text, node)), kind: 'int', value: node.value }]
        : [];
    case 'name':
      return followName(node.name, search);
    case 'attribute':
      return lookInto(node.object, node.name);
    case 'item':
      return lookInto(node.object, keyOf(node.key));
    case 'conditional':
      return [node.then, node.otherwise].flatMap(followPart);
    case 'binary':
      // A sum of lists has the items of both. A sum of numbers is another number.
      return node.operator === '+'
        ? [node.left, node.right].flatMap(followPart).filter(({ kind }) => kind === 'list')
        : [];
    case 'filter': {
      const filter = shortName(node.name);
      if (filter === 'default' || filter === 'd')
        return [node.value, node.args.positional[0]].flatMap(followPart);
      if (filter === 'ternary') return node.args.positional.flatMap(followPart);
      if (filter === 'dict2items') return followPart(node.value).map(toPairs);
      if (!keepingFilters.test(filter)) return [];
      // `mandatory` passes any value on, and the other filters only a list.
      return followPart(node.value).filter(({ kind }) => filter === 'mandatory' || kind === 'list');
    }
    default:
      return [];
  }
}

/** The value of a map or list under a key. Without a key, all that it holds. */
function pick(outer: Node, key: string | undefined): Node | readonly Node[] {
  if (key === undefined) return listParts(outer).slice(0, maxReads);
  return childOf(outer, key) ?? [];
}

function followName(name: string, search: OriginSearch): readonly Node[] {
  const { project, index, runsWith, reader, budget } = search;
  if (budget.left < 0) return [];
  const task = reader.owners.at(-1);
  if (name === findItemName(task)) return followItems(task, search);
  const definitions = index(name, reader.source.path) ?? [];
  budget.left -= definitions.length;
  // This drops the definitions that others hide from the reader, such as those that an earlier `set_fact` replaces.
  const [reaching] = chooseDefinitions(project, definitions, reader, name);
  // The kind `file` is a definition in a map that nothing is known to load.
  return reaching
    .filter((definition) => definition.kind !== 'file' && runsWith(definition, reader.source))
    .flatMap(({ kind, span, value }) =>
      // `set_fact` evaluates its value in its own task. Other variables are evaluated where they are read.
      followValue(
        value,
        kind === 'set_fact' ? { ...search, reader: findReader(project, span) } : search,
      ),
    );
}

/** The origins of the items of a task's loop. */
function followItems(task: Node | undefined, search: OriginSearch): readonly Node[] {
  const loop = entriesOf(task).find(({ key }) => /^(?:loop|with_(?:items|list|dict))$/.test(key));
  const followEachItem = (list: Node): readonly Node[] =>
    itemsOf(list)
      .slice(0, maxReads)
      .flatMap((item) => followValue(item, search));
  const lists = followValue(loop?.value, search);
  const items = (loop?.key === 'with_dict' ? lists.map(toPairs) : lists).flatMap(followEachItem);
  // `with_items` flattens a list of lists.
  return loop?.key === 'with_items'
    ? items.flatMap((item) => (item.kind === 'list' ? followEachItem(item) : item))
    : items;
}

/** The list that `dict2items` makes of a map, in which each item has only its `value`, and no `key`. */
const toPairs = oncePerObject((map: Node): Node => {
  const toPair = (entry: Entry): MapNode => ({
    ...spanOf(entry),
    kind: 'map',
    entries: [{ ...entry, key: 'value' }],
  });
  return { ...spanOf(map), kind: 'list', items: entriesOf(map).map(toPair) };
});
