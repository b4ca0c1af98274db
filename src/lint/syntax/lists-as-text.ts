/**
 * Finds the lists that a template builds between literal brackets, and that something reads as a list:
 *
 *     ports: "[{% for n in range(3) %}{{ 8080 + n }},{% endfor %}]"
 *     loop: "{{ ports }}"    # three items before 2.19; since then, `ports` stays text
 *
 * The finding is at the value. A read is spared if it parses the text, or if its file tests the type. To save time, only
 * the reads of carriers are followed, which are the variables and keys that may hold such a list.
 */
import { spanOfNode, parseText } from '../../analysis/jinja/parse-code.js';
import { findWrittenUses, isCertain } from '../../analysis/search/uses.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf, type Source, type Span } from '../../base/source/source.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { JinjaNode } from '../../formats/jinja/template-files.js';
import { findReader, openOrigins, type Origins } from '../conditions/value-origins.js';
import { indexDefinitions, type Reader } from '../conditions/reaching-definitions.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import type { JinjaText } from './jinja-texts.js';
import { listListReads, listSummands, type ListRead } from './list-readers.js';
import { findListShape } from './list-shape.js';
import { listParsedJinja, type ParsedJinja } from './parsed-jinja.js';
import { keyOfRealSpan } from '../plays/places.js';
import { oncePerKey } from '../plays/caches.js';
import { findOnlyOutput } from '../conditions/only-output.js';

/** A place that needs a list, and the written values that it may get. */
interface ListNeed {
  readonly span: Span;
  /** `for`, a keyword such as `loop`, or the name of a filter. */
  readonly reader: string;
  readonly values: readonly Node[];
}

/** The keywords that loop over a list. The `nested` ones also open the lists in it. */
const loops: Readonly<Record<string, 'flat' | 'nested'>> = {
  loop: 'flat',
  with_list: 'flat',
  with_items: 'nested',
  with_indexed_items: 'nested',
  with_nested: 'nested',
  with_together: 'nested',
};

export function findListsAsText(
  files: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  const { project } = files.use;
  const all = listParsedJinja(files, hosts);
  const built = new Set(all.filter(mayBuildList));
  if (built.size === 0) return [];
  const names = listCarriers(project, built, all);
  const mayCarry = oncePerKey((code) => listWords(code).some((word) => names.has(word)));
  const origins = openOrigins(files, hosts);
  const index = indexDefinitions(files, hosts);
  // The author knows that the value may be text if the file tests its type, or a `set_fact` parses it.
  const isHandled = (name: string, source: Source): boolean =>
    listTypeTested(source).has(name) ||
    (index(name, source.path) ?? []).some(
      ({ kind, value }) => kind === 'set_fact' && parsesText(value),
    );
  const findings = new Map<string, RuleFinding>();
  // Asking whether a play gets to a text would run all plays, so only a variable that nothing reads is spared.
  const isUnreadVariable = ({ keys: [name] = [] }: JinjaText, { owners }: Reader): boolean =>
    name !== undefined &&
    owners.length === 0 &&
    !findWrittenUses(project, name, files.sources).some(isCertain);
  for (const parsed of all.filter(mayReadList)) {
    const { value, span } = parsed.text;
    if (!built.has(parsed) && !mayCarry(value)) continue;
    const isWorthFollowing = ({ start, end }: JinjaNode): boolean => {
      const code = value.slice(start + parsed.headerLength, end + parsed.headerLength);
      const carriers = listWords(code).filter((word) => names.has(word));
      return carriers.length > 0 && !carriers.some((name) => isHandled(name, span.source));
    };
    const place = findReader(project, span);
    for (const need of listNeeds(parsed, place, origins, isWorthFollowing))
      for (const origin of need.values.filter((node) => staysText(node, need.reader))) {
        const key = keyOfRealSpan(project, origin);
        if (!findings.has(key) && !isUnreadVariable(parsed.text, place))
          findings.set(key, { diagnostic: report(origin, need), needsNewCore: true });
      }
  }
  return [...findings.values()];
}

function mayReadList({ text: { value, keys: [key = ''] = [] } }: ParsedJinja): boolean {
  return value.includes('|') || value.includes('for') || Object.hasOwn(loops, key);
}

function mayBuildList({ text: { value, form }, statements }: ParsedJinja): boolean {
  return (
    form === 'value' &&
    value.includes('[') &&
    (findListShape(statements) !== undefined || assignsList.test(value))
  );
}

/** As in `set_fact: ports="[{{ port }}]"`. */
const assignsList = /\w=["']?\[/;

function listWords(code: string): readonly string[] {
  return code.match(/\w+/g) ?? [];
}

/** The names of the variables and keys that may hold one of the `built` lists, also through other variables. */
function listCarriers(
  project: Project,
  built: ReadonlySet<ParsedJinja>,
  all: readonly ParsedJinja[],
): ReadonlySet<string> {
  const names = new Set([...built].flatMap(({ text }) => listHolders(project, text)));
  const passing = all.filter(({ text, statements }) => text.keys && findOnlyOutput(statements));
  const byWord = groupedBy(
    passing.flatMap(({ text }) => listWords(text.value).map((word) => ({ word, text }))),
    ({ word }) => word,
  );
  // The loop also visits the names that it adds. Too many values pass on an `item` to follow them all.
  for (const name of names)
    for (const { text } of name === 'item' ? [] : (byWord.get(name) ?? []))
      for (const holder of listHolders(project, text)) names.add(holder);
  return names;
}

/** The names under which a value can be read. The argument of a module has none, except that of `set_fact`. */
function listHolders(project: Project, { keys = [], span, value }: JinjaText): readonly string[] {
  const [first = '', ...inner] = keys;
  if (nodeAt(findReader(project, span).owners.at(-1), first) === undefined) return keys;
  if (Object.hasOwn(loops, first)) return ['item'];
  if (shortPluginName(first) !== 'set_fact') return [];
  return inner.length > 0 ? inner : listWords(value);
}

/** The names and keys that a file tests for their type, as in `ports is string`. */
const listTypeTested = oncePerObject(
  ({ text }: Source): ReadonlySet<string> =>
    new Set(
      Array.from(
        text.matchAll(/\b(\w+)["'\])]* *(?: is (?:not )?string\b|\| *type_debug\b)/g),
        ([, name = '']) => name,
      ),
    ),
);

function parsesText(value: Node | undefined): boolean {
  return value?.kind === 'string' && /\bfrom_(?:yaml|json)\b/.test(value.value);
}

/**
 * The places in a text that need a list: the operands of `for` and of filters, and the text itself if it is the loop of
 * its task.
 */
function listNeeds(
  { text, statements }: ParsedJinja,
  place: Reader,
  origins: Origins,
  isWorthFollowing: (operand: JinjaNode) => boolean,
): readonly ListNeed[] {
  const toNeed = ({ operand, reader }: ListRead): ListNeed | [] =>
    isWorthFollowing(operand)
      ? {
          span: spanOfNode(text, operand),
          reader,
          values: origins.ofExpression(operand, text, place),
        }
      : [];
  const needs = listListReads(statements).flatMap(toNeed);
  const loop = entriesOf(place.owners.at(-1)).find(
    ({ key }) => key === text.keys?.[0] && Object.hasOwn(loops, key),
  );
  if (loop === undefined) return needs;
  const lists =
    loop.value.kind === 'list' && loops[loop.key] === 'nested' ? loop.value.items : [loop.value];
  const list = lists.find((node) => node === text.span);
  if (list === undefined) return needs;
  const expression = findOnlyOutput(statements);
  const ofLoop = expression
    ? listSummands(expression).flatMap((operand) => toNeed({ operand, reader: loop.key }))
    : [{ span: list, reader: loop.key, values: [list] }];
  return [...needs, ...ofLoop];
}

/** Whether a value is a template that spells a list, which ansible-core 2.19 leaves as text. */
function staysText(value: Node, reader: string): boolean {
  if (value.kind !== 'string' || !isTemplated(value.value)) return false;
  const shape = findListShape(parseText(value.value, 'value').statements);
  // The `with_` keywords accept a text as one item, so it may be meant.
  return shape === 'list' || (shape === 'bare' && !reader.startsWith('with_'));
}

function describeEffect(reader: string): string {
  if (reader === 'loop') return '`loop` fails on it';
  if (/^with_(?:items|list|indexed_items)$/.test(reader))
    return `\`${reader}\` takes it for one item`;
  return `\`${reader}\` gets its characters, and not its items`;
}

function report(value: Node, { span, reader }: ListNeed): Diagnostic {
  const message = `from ansible-core 2.19 on, this list in brackets stays text, so ${describeEffect(reader)}`;
  const isInLoop = span === value;
  return diagnostic('lint/list-as-text', value, message, {
    related: isInLoop ? [] : [{ span: spanOf(span), message: 'it is read as a list here' }],
    help: `build the list inside one expression, as in \`{{ [a, b] }}\` or with \`map\`${isInLoop ? '' : ', or add `| from_yaml` wherever it is read'}`,
  });
}
