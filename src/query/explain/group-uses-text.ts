/** Prints what depends on a group: as text, with a row for each file, or as JSON. */
import {
  describeGaps,
  summarizeUnread,
  type GapJson,
} from '../../analysis/playbooks/gap-messages.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import type { GroupUse, GroupUseKind } from '../../analysis/groups/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { counted } from '../../base/text/counted.js';
import { namesText } from '../../base/text/fold-ranges.js';
import type { PlaceJson } from './explain-json.js';
import { locationData } from './explain-text.js';
import { limitLines } from '../../analysis/playbooks/first-few.js';
import { lineNumberOf } from '../../analysis/playbooks/model.js';

/** In the order in which they are printed. */
const labels: Readonly<Record<GroupUseKind, string>> = {
  definition: 'defined in',
  parent: 'child of',
  child: 'parent of',
  match: 'match of',
  constructed: 'constructed',
  vars_file: 'group_vars',
  play: 'plays',
  group_by: 'group_by',
  add_host: 'add_host',
  delegate_to: 'delegate_to',
  loop: 'loops',
  condition: 'conditions',
  template: 'templates',
  value: 'values',
  variable: 'held by',
};

const kinds = Object.keys(labels);
const labelWidth = 13;
const maxPossibleRows = 3;

const remarks: Readonly<Record<GroupUse['how'], string>> = {
  name: '',
  wildcard: 'by a wildcard',
  variable: 'through a variable',
  computed: '',
};

function isCertain({ how }: GroupUse): boolean {
  return how !== 'computed';
}

function inOrder(uses: readonly GroupUse[]): readonly GroupUse[] {
  return uses.toSorted(
    (a, b) =>
      kinds.indexOf(a.kind) - kinds.indexOf(b.kind) ||
      byCodePoint(a.span.source.name, b.span.source.name) ||
      a.span.start - b.span.start,
  );
}

/** Every certain use is listed. Without `isVerbose`, the possible ones are cut. */
export function groupUsesLines(
  uses: readonly GroupUse[],
  gaps: readonly Gap[],
  isVerbose: boolean,
): readonly string[] {
  const certain = [...groupedBy(inOrder(uses.filter(isCertain)), ({ kind }) => kind)].flatMap(
    ([kind, alike]) =>
      listRows(alike).map(
        (row, index) => (index === 0 ? labels[kind] : '').padEnd(labelWidth) + row,
      ),
  );
  const possible = inOrder(uses.filter((use) => !isCertain(use)));
  const rows = listRows(possible);
  const shown = limitLines(
    rows,
    isVerbose ? Infinity : maxPossibleRows,
    (rest) => `and ${rest} more; --verbose lists all`,
  );
  const unread = isVerbose ? 'what could not be read:' : summarizeUnread(gaps);
  return [
    ...certain,
    ...(rows.length === 0 ? [] : [`may be the computed name in ${counted(rows.length, 'file')}:`]),
    ...shown.map((row) => `  ${row}`),
    ...(gaps.length === 0 ? [] : [`may be named in ${unread}`]),
    ...describeGaps(isVerbose ? gaps : []).map(({ text }) => `  ${text}`),
  ];
}

function listRows(uses: readonly GroupUse[]): readonly string[] {
  return [...groupedBy(uses, ({ span, how }) => `${how} ${span.source.name}`).values()].map(
    (alike) => {
      const [{ kind, span, how }] = alike;
      const lines = new Set(alike.map((use) => lineNumberOf(use.span)));
      const numbers = [...lines].sort((a, b) => a - b).join(', ');
      const names = namesText([...new Set(alike.flatMap(({ name }) => name ?? []))]);
      const place = kind === 'vars_file' ? span.source.name : `${span.source.name}:${numbers}`;
      return [place, names, remarks[how]].filter(Boolean).join('  ');
    },
  );
}

export interface GroupUsesJson {
  readonly uses: readonly (Omit<GroupUse, 'span'> & {
    readonly place: PlaceJson;
    readonly certain: boolean;
  })[];
  readonly unread: readonly GapJson[];
  readonly no_playbooks?: true | undefined;
}

export function groupUsesData(uses: readonly GroupUse[]): GroupUsesJson['uses'] {
  return inOrder(uses).map((use) => ({
    kind: use.kind,
    place: locationData(use.span),
    how: use.how,
    certain: isCertain(use),
    name: use.name,
  }));
}
