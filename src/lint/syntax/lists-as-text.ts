/**
 * Finds the lists that a template builds between literal brackets, and that something reads as a list:
 *
 *     ports: "[{% for n in range(3) %}{{ 8080 + n }},{% endfor %}]"
 *     loop: "{{ ports }}"    # three items before 2.19; since then, `ports` stays text
 *
 * The rule goes through the places that need a list, and follows each back to the written values that it may get. The
 * finding is at such a value. A read is spared if it parses the text, or if its file tests the type. To save time, only
 * the reads of *carriers* are followed, which are the variables and keys that may hold such a list, like `ports`.
 */
import { spanOfNode, parseText } from '../../analysis/jinja/parse-code.js';
import { findWrittenUses, isCertain } from '../../analysis/search/uses.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf, type Source, type Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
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
import { listCarriers, listWords, loops, mayBuildList, nestedLoops } from './list-carriers.js';
import { findSoleOutput } from '../../analysis/templates/parse-template.js';
import { keyOfRealSpan } from '../../analysis/playbooks/model.js';

/** A place that needs a list, and the written values that it may get. */
interface ListNeed {
  readonly span: Span;
  /** `for`, a keyword such as `loop`, or the name of a filter. */
  readonly reader: string;
  readonly values: readonly Node[];
}

export function findListsAsText(
  files: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  const { project } = files;
  const texts = listParsedJinja(files, hosts);
  const listBuilders = new Set(texts.filter(mayBuildList));
  if (listBuilders.size === 0) return [];
  const allCarriers = listCarriers(project, listBuilders, texts);
  const mentionsCarrier = oncePerKey((code) =>
    listWords(code).some((word) => allCarriers.has(word)),
  );
  const origins = openOrigins(files, hosts);
  const listDefinitions = indexDefinitions(files, hosts);
  const findings = new Map<string, RuleFinding>();
  for (const parsed of texts.filter(mayReadList)) {
    const { value, span } = parsed.text;
    if (!listBuilders.has(parsed) && !mentionsCarrier(value)) continue;
    // An operand is followed to its values if it has a carrier, and the author handles none of its carriers.
    const isWorthFollowing = ({ start, end }: JinjaNode): boolean => {
      // The offsets of an operand count from the end of a `#jinja2:` header, if there is one.
      const code = value.slice(start + parsed.headerLength, end + parsed.headerLength);
      const carriers = listWords(code).filter((word) => allCarriers.has(word));
      return (
        carriers.length > 0 &&
        !carriers.some((name) => isHandledAsText(name, span.source, listDefinitions))
      );
    };
    // The play, blocks and task around the text, which decide the definitions that reach it.
    const place = findReader(project, span);
    for (const need of listNeeds(parsed, place, origins, isWorthFollowing))
      for (const origin of need.values.filter((node) => staysText(node, need.reader))) {
        const key = keyOfRealSpan(project, origin);
        if (!findings.has(key) && !isUnreadVariable(files, parsed.text, place))
          findings.set(key, { diagnostic: report(origin, need), needsNewCore: true });
      }
  }
  return [...findings.values()];
}

/** Whether the author knows that a variable may be text: the file that reads it tests its type, or a fact parses it. */
function isHandledAsText(
  name: string,
  source: Source,
  listDefinitions: ReturnType<typeof indexDefinitions>,
): boolean {
  return (
    listTypeTested(source).has(name) ||
    (listDefinitions(name, source.path) ?? []).some(
      ({ kind, value }) => kind === 'set_fact' && parsesText(value),
    )
  );
}

/**
 * Whether a text is the value of a variable that nothing reads. Ansible never evaluates such a text, so it causes no
 * finding. Any other text is assumed to be evaluated, since asking whether a play gets to it would run all plays.
 */
function isUnreadVariable(
  { project, sources }: LintedFiles,
  { keys: [name] = [] }: JinjaText,
  { owners }: Reader,
): boolean {
  // `owners` are the play, blocks and task around the text. A variables file has none.
  return (
    name !== undefined &&
    owners.length === 0 &&
    !findWrittenUses(project, name, sources).some(isCertain)
  );
}

/** A quick test for a text that may have a filter or a `for`, or that is the loop of a task. */
function mayReadList({ text: { value, keys: [key = ''] = [] } }: ParsedJinja): boolean {
  return value.includes('|') || value.includes('for') || loops.has(key);
}

/** The names and keys that a file tests for their type, as in `ports is string` or `ports | type_debug`. */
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
 * its task. `origins` follows an operand back to the values that are written for it.
 *
 *     msg: "{{ ports | join }}"     # one need, with the values of `ports`
 *     loop: "{{ ports + extra }}"   # one need for each summand
 *     loop: "[{{ a }}, {{ b }}]"    # one need, whose value is this text itself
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
  const ofOperands = listListReads(statements).flatMap(toNeed);
  // The rest is about a text that is a loop. `keyword` is the key of the task, the last of `owners`, that has the text.
  const [keyword = ''] = text.keys ?? [];
  const loop = loops.has(keyword) ? nodeAt(place.owners.at(-1), keyword) : undefined;
  // A keyword such as `with_items` also opens the lists in its list, so each of its items may have to be a list.
  const loopLists = loop?.kind === 'list' && nestedLoops.includes(keyword) ? loop.items : [loop];
  const loopList = loopLists.find((node) => node === text.span);
  if (loopList === undefined) return ofOperands;
  const expression = findSoleOutput({ statements });
  // A loop that is one expression is followed to its values. Any other text may itself be the list in brackets.
  const ofLoop = expression
    ? listSummands(expression).flatMap((operand) => toNeed({ operand, reader: keyword }))
    : [{ span: loopList, reader: keyword, values: [loopList] }];
  return [...ofOperands, ...ofLoop];
}

/** Whether a value is a template that spells a list, which ansible-core 2.19 leaves as text. */
function staysText(value: Node, reader: string): boolean {
  if (value.kind !== 'string' || !isTemplated(value.value)) return false;
  const shape = findListShape(parseText(value.value, 'value').statements);
  // `bare` is one expression in brackets, as in `[{{ address }}]`. The `with_` keywords accept a text as one item, so
  // there it may be meant as text.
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
