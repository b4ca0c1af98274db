/** Prints where a project sets and reads a variable: in a few lines of text, or completely as JSON. */
import type { Definition } from '../../analysis/search/definitions.js';
import { isCertain, type Use } from '../../analysis/search/uses.js';
import { describeLayer } from '../../ansible/layers/host-layers.js';
import { describeGaps, gapsData, summarizeUnread } from '../../analysis/playbooks/gap-messages.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import { counted } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { joinEscaped } from '../../base/text/terminal.js';
import type { ProjectExplanation } from './explain-project.js';
import { dataOf, locationData, nodeText, nodeJson } from './explain-text.js';
import type { ProjectJson } from './explain-json.js';
import { lineNumberOf } from '../../analysis/playbooks/model.js';

const maxRows = { brief: 3, verbose: 8 };
const maxLineNumbers = 5;
const maxValueLength = 50;
const maxGapLength = 160;

/** `hasHosts` is true if the values of hosts are printed above. `rivals` names the unread files that would replace them. */
export function projectText(
  explanation: ProjectExplanation,
  hasHosts: boolean,
  isVerbose: boolean,
  rivals: ReadonlySet<string>,
): string {
  const { definitions, gaps } = explanation;
  const limit = maxRows[isVerbose ? 'verbose' : 'brief'];
  const certain = definitions.filter(({ isComputed }) => !isComputed);
  const possible = definitions.filter(({ isComputed }) => isComputed);
  const winning = new Set(gaps.map(({ name }) => name).filter((name) => rivals.has(name))).size;
  const share = winning === 0 ? '' : `, ${gaps.length > 1 ? `${winning} of ` : ''}which would win`;
  const unread = isVerbose ? 'what could not be read:' : summarizeUnread(gaps) + share;
  return joinEscaped([
    // Without hosts, the first line of the answer has the heading.
    ...definitionLines('also set', certain, isVerbose).slice(hasHosts ? 0 : 1),
    ...definitionLines('may be set', possible, isVerbose),
    ...useLines(explanation, hasHosts || certain.length > 0, limit),
    ...(gaps.length === 0 ? [] : [`may be set or read in ${unread}`]),
    ...describeGaps(isVerbose ? gaps : [], 3).map(({ text }) => `  ${shorten(text, maxGapLength)}`),
  ]);
}

export function summarizeDefinitions({ definitions }: ProjectExplanation): string {
  const certain = definitions.filter(({ isComputed }) => !isComputed);
  const [first, second] = certain;
  return first?.value && second === undefined
    ? `= ${shorten(nodeText(first.value, true), maxValueLength)}  from ${describeDefinition(first)}`
    : `is set in ${counted(certain.length, 'place')}`;
}

/** A heading and a row for each definition. If not all fit, each kind, such as role defaults, gets a row before any gets a second. */
export function definitionLines(
  lead: string,
  all: readonly Definition[],
  isVerbose: boolean,
): string[] {
  if (all.length === 0) return [];
  const limit = maxRows[isVerbose ? 'verbose' : 'brief'];
  const turns = [...groupedBy(testsLast(all), ({ kind }) => kind).values()].flatMap((alike) =>
    alike.slice(0, limit).map((definition, turn) => ({ definition, turn })),
  );
  const shown = new Set(
    turns
      .sort((a, b) => a.turn - b.turn)
      .slice(0, limit)
      .map(({ definition }) => definition),
  );
  const rows = all
    .filter((definition) => shown.has(definition))
    .map((definition) => {
      const { span, value } = definition;
      const text = value === undefined ? [] : [shorten(nodeText(value, true), maxValueLength)];
      return `  ${[formatLocation(span), ...text, describeDefinition(definition)].join('  ')}`;
    });
  return [
    `${lead} in ${counted(all.length, 'place')}:`,
    ...rows,
    ...restLine(all.length - limit, limit),
  ];
}

function restLine(count: number, limit: number): readonly string[] {
  const help = limit === maxRows.brief ? '--verbose shows more' : '--json lists all';
  return count > 0 ? [`  and ${count} more; ${help}`] : [];
}

function testsLast<T extends Pick<Use, 'span'>>(items: readonly T[]): readonly T[] {
  const isTest = ({ span }: T): number =>
    Number(/(?:^|[/\\])(?:tests?|molecule)[/\\]/.test(span.source.name));
  return items.toSorted((a, b) => isTest(a) - isTest(b));
}

function describeDefinition({ kind, owner }: Definition): string {
  switch (kind) {
    case 'inventory':
      return 'an inventory, for no host of this one';
    case 'file':
      return 'a file that no play is known to load';
    case 'host_vars':
      return `host_vars of ${owner ?? ''}`;
    case 'task vars':
      return 'vars of a task or block';
    case 'include_vars':
    case 'vars_prompt':
    case 'loop_var':
    case 'set_fact':
    case 'register':
    case 'add_host':
      return kind;
    default:
      return describeLayer({ kind, name: owner, order: undefined });
  }
}

/** Where the variable is read. A key or string that merely equals its name is shown only if there is no certain read. */
function useLines(
  { name, uses, gaps, hasPlays }: ProjectExplanation,
  isSet: boolean,
  limit: number,
): readonly string[] {
  const certain = uses.filter(isCertain);
  const possible = uses.filter(
    ({ how }) => how === 'computed' || (how === 'word' && certain.length === 0),
  );
  if (uses.length > 0)
    return [...placeLines('read', certain, limit), ...placeLines('may be read', possible, limit)];
  // Ansible reads its own settings, and the roles of this program those of services.
  if (!isSet || !hasPlays || /^(?:ansible|inventory)_/.test(name)) return [];
  return [gaps.length === 0 ? 'nothing in the project reads it' : 'nothing visibly reads it'];
}

const remarks: Readonly<Record<Use['how'], string>> = {
  name: '',
  hostvars: '  through hostvars',
  computed: '  through a computed name',
  word: '  as a key or a string',
};

/** If not all files fit, those of a role share a row. */
function placeLines(lead: string, uses: readonly Use[], limit: number): readonly string[] {
  if (uses.length === 0) return [];
  const byFile = [...groupedBy(testsLast(uses), ({ span }) => span.source.name)];
  const roleOf = (file: string): string =>
    /^(?:.*\/)?roles\/.+?(?=\/(?:tasks|handlers|templates|defaults|vars|meta|files)\/)/.exec(
      file,
    )?.[0] ?? file;
  const rows = [...groupedBy(byFile, ([file]) => (byFile.length > limit ? roleOf(file) : file))];
  const shown = rows.slice(0, limit);
  const lines = shown.map(([, [[file, own], ...others]]) => {
    const numbers = [...new Set(own.map(({ span }) => lineNumberOf(span)))];
    const rest = numbers.length > maxLineNumbers ? ', …' : '';
    const remark = own.every(({ how }) => how === own[0].how) ? remarks[own[0].how] : '';
    const more =
      others.length === 0 ? '' : `  and ${counted(others.length, 'more file')} of this role`;
    return `  ${file}:${numbers.slice(0, maxLineNumbers).join(', ')}${rest}${remark}${more}`;
  });
  const hidden = rows.slice(limit).flatMap(([, files]) => files).length;
  return [`${lead} in ${counted(byFile.length, 'file')}:`, ...lines, ...restLine(hidden, limit)];
}

export function projectData({ definitions, ofHosts, uses, gaps }: ProjectExplanation): ProjectJson {
  return {
    definitions: [
      ...ofHosts.map((definition) => ({ ...dataOf(definition), in_sets: true, certain: true })),
      ...definitions.map(definitionData),
    ],
    reads: uses.map((use) => ({
      place: locationData(use.span),
      how: use.how,
      certain: isCertain(use),
    })),
    unread: gapsData(gaps),
  };
}

/** A definition that is in no layer of a host. */
export function definitionData({
  kind,
  owner,
  span,
  value,
  isComputed,
}: Definition): NonNullable<ProjectJson['definitions']>[number] {
  return {
    place: locationData(span),
    layer: { kind: kind.replace(' ', '_'), name: owner },
    value: value && nodeJson(value),
    in_sets: false,
    certain: isComputed !== true,
  };
}
