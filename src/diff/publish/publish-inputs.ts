/**
 * Shows what a change has written into a value that is itself not shown: the items that a list on one line gains or loses,
 * and the item for which a loop makes another call.
 */
import type { Argument, Input, Segment } from '../../analysis/questions/host-files/model.js';
import { textArgument } from '../../analysis/questions/host-files/arguments.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { listInputs } from '../../formats/jinja/template-files.js';
import { readsSecret } from '../../query/render/show-content.js';
import { findSecretLeaves } from '../../query/tasks/show-arguments.js';
import { mapBoth, type Both } from '../model/both.js';
import { remarkLine, type ChangeLine } from '../model/change-line.js';
import type { SideKey } from '../model/model.js';
import { splitLines } from './file-lines.js';
import { publishLines, type Publicity } from './publish-lines.js';
import { pathOf } from './rendered-secrets.js';
import { alignItems } from './shifted-items.js';

/** The lines of further items are counted. */
const maxItems = 10;

interface PublishedItems {
  readonly lines: readonly ChangeLine[];
  /** Those of the items that the lines show. */
  readonly names: ReadonlySet<string>;
}

/**
 * The added and removed items of the variables that a file dumps whole, as `{{ routes | to_json }}` does. `shown` are the
 * lines that the review has for that file.
 */
export function publishDumpedItems(
  contents: Both<readonly Segment[]>,
  shown: readonly ChangeLine[],
  publicity: Publicity,
): PublishedItems {
  // Only a review for people knows which variables other files use as secrets.
  if (!publicity.isForPeople) return { lines: [], names: new Set() };
  const inputs = mapBoth(contents, (segments) => listHiddenDumps(segments, shown));
  const { lone } = alignItems(inputs);
  const first = lone.slice(0, maxItems);
  const lines = first.flatMap((item) => publishInputs(item.inputs, item.key, publicity));
  const rest = lone.length - first.length;
  return {
    lines: rest === 0 ? lines : [...lines, remarkLine(`… and ${rest} more`)],
    names: new Set(first.map(({ name }) => name)),
  };
}

/** Captures the variable in `routes | to_json` or `app.routes | to_nice_yaml(indent=2)`. */
const wholeDump = /^([\w.]+) *\| *to_(?:nice_)?(?:yaml|json)(?:\([^()]*\))?$/;

/** The inputs of the dumps whose text the review lacks. One that has a secret, or stands in the place of one, is left out. */
function listHiddenDumps(
  segments: readonly Segment[],
  shown: readonly ChangeLine[],
): readonly Input[] {
  const pieces = splitLines(segments).flatMap((line) => line.pieces);
  const withSecrets = new Set(
    pieces.flatMap(({ segment, secrets }) => (secrets.length > 0 ? segment : [])),
  );
  const dumps = [...new Set(pieces.map(({ segment }) => segment))].flatMap((segment) => {
    if (segment.kind !== 'value' && segment.kind !== 'hole') return [];
    const variable = wholeDump.exec(segment.written)?.[1];
    if (variable === undefined || withSecrets.has(segment)) return [];
    const isHidden =
      segment.kind === 'hole' ||
      (!readsSecret(segment) &&
        !segment.text.trim().includes('\n') &&
        shown.some(({ text }) => text.includes(`{{ ${segment.written} }}`)));
    const isInside = ({ name }: Input): boolean =>
      name.startsWith(`${variable}[`) || name.startsWith(`${variable}.`);
    return isHidden ? listInputs(segment.inputs).filter(isInside) : [];
  });
  return [...new Set(dumps)];
}

/** One line `name: text` for each input, by the rules for the lines of a file that only the side `key` has. */
export function publishInputs(
  inputs: readonly Input[],
  key: SideKey,
  publicity: Publicity,
): readonly ChangeLine[] {
  const byName = new Map(inputs.map((input) => [input.name, input]));
  const secrets = findSecretNames([...byName.values()]);
  const segments = [...byName.values()].flatMap((input): readonly Segment[] => {
    const { name, text } = input;
    const value: Segment = secrets.has(name)
      ? { kind: 'text', text: redacted }
      : { kind: 'value', text, value: text, written: '…', inputs: [input] };
    return [{ kind: 'text', text: `${name}: ` }, value, { kind: 'text', text: '\n' }];
  });
  return publishLines({ old: [], new: [], [key]: segments }, publicity).lines;
}

/** Puts the inputs together again, since a key above a value or beside it may call it a secret, as `name: DB_PASSWORD` does. */
function findSecretNames(inputs: readonly Input[]): ReadonlySet<string> {
  const names = new Map<Argument, string>();
  const paths = new Map(inputs.map((input) => [input, pathOf(input)]));
  const assemble = (group: readonly [Input, ...Input[]], depth: number): Argument => {
    const [first] = group;
    const firstKey = paths.get(first)?.[depth];
    if (firstKey === undefined) {
      const leaf = { ...textArgument(first.text) };
      names.set(leaf, first.name);
      return leaf;
    }
    const entries = Array.from(
      groupedBy(group, (input) => String(paths.get(input)?.[depth])),
      ([key, inner]) => [key, assemble(inner, depth + 1)] as const,
    );
    return typeof firstKey === 'number'
      ? { kind: 'list', items: entries.map(([, item]) => item) }
      : { kind: 'map', entries: new Map(entries) };
  };
  const [first, ...others] = inputs;
  const secrets = first ? findSecretLeaves(assemble([first, ...others], 0)) : [];
  return new Set([...secrets].flatMap((leaf) => names.get(leaf) ?? []));
}
