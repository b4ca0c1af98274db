/**
 * The text of `explain --against`. `<` marks what HOST has, and `>` what OTHER has:
 *
 *   < web1  > web2
 *   groups that only one has
 *     < canary
 *   variables that differ
 *     http_port  < 8080  group_vars/canary.yml:1
 *                > 80    group_vars/all.yml:1
 *
 * In a pipe, no value is cut, and each line of a variable has its name, so that `grep` works.
 */
import { keyOfSpan, lineOf } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { holdsRedacted } from '../../base/secrecy/secrecy.js';
import { counted } from '../../base/text/counted.js';
import { pathText } from '../../base/text/path-text.js';
import type { Style } from '../../base/text/styled-terminal.js';
import { escapeControls } from '../../base/text/terminal.js';
import { wrap } from '../../base/text/wrap.js';
import { type ListingLayout, widestWithin } from '../explain/host-listing.js';
import {
  mapPair,
  type ComparisonSide,
  type HostComparison,
  type LoneRun,
  type VariableDifference,
} from './model.js';
import { signs, variableLines } from './variable-lines.js';

type Section = readonly [title: string, lines: readonly string[]];

/** In a terminal, more differences than this are only named. */
const maxListed = 40;
/** In a terminal, a list of folded names ends after this many. */
const maxFoldedNames = 12;

export function comparisonText(comparison: HostComparison, layout: ListingLayout): string {
  const { sides, variables, focus } = comparison;
  const paint = (style: Style, text: string): string => layout.terminal?.paint(style, text) ?? text;
  const names = mapPair(sides, ({ name }) => name);
  const folds = !layout.isVerbose && (focus.kind !== 'variables' || focus.keys.length === 0);
  const withStatus = (status: VariableDifference['status']): readonly VariableDifference[] =>
    variables.filter((variable) => variable.status === status);
  const listOrFold = (status: 'derived' | 'unknown', reason: string): readonly string[] => {
    const folded = new Set(folds ? withStatus(status).filter(isFoldable) : []);
    const listed = withStatus(status).filter((variable) => !folded.has(variable));
    return [...variableLines(listed, names, layout), ...foldedLines([...folded], reason, layout)];
  };
  const different = withStatus('different');
  const isOverview = folds && layout.terminal !== undefined && different.length > maxListed;
  const sections: readonly Section[] = [
    ['groups that only one has', sideLines(sides, ({ groups }) => groups, layout)],
    [
      'variables that differ',
      isOverview ? overviewLines(different, layout) : variableLines(different, names, layout),
    ],
    [
      'equal templates with different results',
      listOrFold('derived', "from the host's name or a difference above"),
    ],
    ['secret or not known, so not compared', listOrFold('unknown', 'written alike for both')],
    ['plays that only one runs', playLines(sides)],
    ['roles that only one runs', sideLines(sides, ({ roles }) => roles.map(roleText), layout)],
  ];
  const body = sections.flatMap(([title, lines]) =>
    lines.length === 0 ? [] : [paint('title', title), ...lines],
  );
  const legend = sides.map((side, index) => `${signs[index] ?? ''} ${describeHost(side)}`);
  return [
    escapeControls(legend.join('  ')),
    ...(body.length > 0 ? body : [escapeControls(describeSameness(comparison))]),
    ...unreadLines(comparison).map((line) => paint('doubt', line)),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

function describeHost({ name, environment }: ComparisonSide): string {
  return environment === undefined ? name : `${name} in ${environment}`;
}

function describeSameness({ focus, sides }: HostComparison): string {
  if (focus.kind !== 'variables')
    return focus.kind === 'all' ? 'no known difference' : 'no difference in their groups';
  const isSure = sides.every(({ unreadFiles }) => unreadFiles.length === 0);
  const start = isSure ? 'no difference' : 'no known difference';
  return `${start} in ${focus.keys.length > 0 ? pathText(focus.keys) : 'their variables'}`;
}

/**
 * Whether its two lines would add little to its name. Of what is not compared, that is a value which both hosts get
 * from the same line, or an equal template whose results are hidden for the same kind of reason.
 */
function isFoldable({ status, sides, causes }: VariableDifference): boolean {
  if (status === 'derived') return causes?.areOfHosts === true;
  const [first, second] = sides.map(({ result, origins }) => {
    if (causes === undefined) return origins.map(({ span }) => keyOfSpan(span)).join();
    const isSecret = result?.value !== undefined && holdsRedacted(result.value);
    return [isSecret, ...(result?.obstacles ?? []).map(({ kind }) => kind)].join();
  });
  return first === second && first !== '';
}

function foldedLines(
  folded: readonly VariableDifference[],
  reason: string,
  layout: ListingLayout,
): readonly string[] {
  if (folded.length === 0) return [];
  const names = folded.map(({ path }) => path);
  const shown = layout.terminal ? names.slice(0, maxFoldedNames) : names;
  const end = shown.length < names.length ? ', …' : '';
  return [wrapped(`${names.length} ${reason} (-v shows them): ${shown.join(', ')}${end}`, layout)];
}

/** Names each variable once, with the number of its keys that differ. */
function overviewLines(
  different: readonly VariableDifference[],
  layout: ListingLayout,
): readonly string[] {
  const byVariable = groupedBy(different, ({ path }) => /^[^.[]+/.exec(path)?.[0] ?? path);
  const names = Array.from(byVariable, ([name, parts]) =>
    parts.length === 1 ? parts[0].path : `${name} (${parts.length})`,
  );
  const start = `${different.length} values (name a variable, or pass -v, to see them)`;
  return [wrapped(`${start}: ${names.join(', ')}`, layout)];
}

function wrapped(text: string, { terminal }: ListingLayout): string {
  return wrap(escapeControls(text), terminal?.width ?? Infinity, '    ', '  ');
}

function sideLines(
  sides: HostComparison['sides'],
  listNames: (side: ComparisonSide) => readonly string[],
  layout: ListingLayout,
): readonly string[] {
  return sides.flatMap((side, index) => {
    const names = listNames(side);
    return names.length === 0 ? [] : wrapped(`${signs[index] ?? ''} ${names.join(', ')}`, layout);
  });
}

function playLines(sides: HostComparison['sides']): readonly string[] {
  const width = widestWithin(sides.flatMap(({ plays }) => plays.map(({ span }) => lineOf(span))));
  return sides.flatMap(({ plays }, index) =>
    plays.map((play) => {
      const cells = `${lineOf(play.span).padEnd(width)}  ${play.name ?? ''}`.trimEnd();
      return escapeControls(`  ${signs[index] ?? ''} ${cells}${describeDoubt(play)}`);
    }),
  );
}

function roleText(role: LoneRun): string {
  return `${role.name ?? ''}${describeDoubt(role)}`;
}

function describeDoubt({ isCertain, mayOtherRun }: LoneRun): string {
  if (mayOtherRun) return ' (the other may too)';
  return isCertain ? '' : ' (may run)';
}

/** The warnings name the files. This line says what they mean for the comparison. */
function unreadLines({ sides: [first, second] }: HostComparison): readonly string[] {
  const files = new Set([...first.unreadFiles, ...second.unreadFiles]);
  if (files.size === 0) return [];
  const ofBoth = first.unreadFiles.filter((file) => second.unreadFiles.includes(file));
  const lone = files.size - new Set(ofBoth).size;
  const share = lone === files.size ? ' of only one host' : `, ${lone} of them of only one host`;
  const owners = lone === 0 ? '' : share;
  return [`any value may be overridden by ${counted(files.size, 'unread file')}${owners}`];
}
