/**
 * Collects the *derived* values, which change because their templates read a change. If `domain` changes,
 * `url: "http://{{ domain }}/"` is filed under that change and the path `url`, with its old and new result on each
 * host. `joinResults` and `joinDerived` later merge equal results for the output.
 */
import type { Path } from '../../analysis/templates/convert-value.js';
import { notesOf } from '../../analysis/templates/evaluate-value.js';
import { distinctNotes, isOldCoreNote, type ResultNote } from '../../analysis/templates/notes.js';
import type { Evaluation } from '../../analysis/templates/template-inventory.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { pathText } from '../../base/text/path-text.js';
import { isConnectionVariable } from '../../inventory/model/connection.js';
import type {
  Change,
  DerivedResult,
  DerivedValue,
  EvaluatedSides,
  SideKey,
  TemplateResult,
  WrittenValue,
} from '../model/model.js';
import { pushAll } from '../../base/data/arrays.js';
import type { Allowance } from './allowance.js';
import { jsonOfNode } from '../inventory/compared-values.js';
import { splitBy } from '../model/lists.js';

/** A value of a host on one side, with its result. */
interface EvaluatedValue extends WrittenValue {
  readonly evaluation: Evaluation;
}

export interface Collector {
  /** Records the old and the new result of one value on one host. */
  readonly add: (cause: Change, results: Readonly<Record<SideKey, EvaluatedValue>>) => void;
  /** Returns the change with its derived values. */
  readonly attach: (change: Change) => Change;
}

/** The results of one path on all hosts. `last` is the latest one, whose list of hosts may still grow. */
interface Collected {
  readonly path: Path;
  readonly results: DerivedResult[];
  last?: { readonly before: Evaluation; readonly after: Evaluation; readonly hosts: string[] };
  readonly notes: Map<string, ResultNote>;
}

const secret: TemplateResult = { kind: 'secret' };
const omitted: TemplateResult = { kind: 'omit' };

export function createCollector(allowance: Allowance, evaluated: EvaluatedSides): Collector {
  const { isWritten } = evaluated.new.evaluator;
  const byCause = new Map<Change, Map<string | number | undefined, Collected>>();
  return {
    add(cause, values) {
      const { path, pair, evaluation: after } = values.new;
      const host = pair.new.host.name;
      const before = values.old.evaluation;
      const byPath = memo(byCause, cause, () => new Map<string | number | undefined, Collected>());
      // Most paths are a single name, which serves as the key without being formatted.
      const collected = memo(byPath, path.length === 1 ? path[0] : pathText(path), () => ({
        path,
        results: [],
        notes: new Map<string, ResultNote>(),
      }));
      const { last, results, notes } = collected;
      // Neighbouring hosts often share their evaluations.
      if (last?.before === before && last.after === after) {
        last.hosts.push(host);
        return;
      }
      // Both results are hidden, because the plain text on one side may be the secret of the other.
      const isSecret = involvesSecret(before) || involvesSecret(after);
      const hasPassword = before.hasPassword || after.hasPassword;
      // A result that has read a recognised secret is kept, and `publish/` decides how much of it is shown.
      const readsHidden = before.readsHidden || after.readsHidden;
      // The `allowance` limits the total size of the results, and replaces those that are too large.
      const [old, current] = isSecret
        ? [secret, secret]
        : allowance(
            toResult(values.old, 'old', readsHidden, evaluated),
            toResult(values.new, 'new', readsHidden, evaluated),
          );
      const hosts = [host];
      collected.last = { before, after, hosts };
      results.push({ old, new: current, hosts });
      // A note says why a play may see another result. It may quote a value, so there is none near a secret. Of the old
      // side, only the note that the installed Ansible may give another result is kept.
      if (!isSecret && !hasPassword)
        for (const note of [...before.notes.filter(isOldCoreNote), ...notesOf(after)])
          notes.set(note.text, note);
    },
    attach(change) {
      const collected = byCause.get(change);
      if (collected === undefined) return change;
      return {
        ...change,
        derived: [...collected.values()]
          .map((value) => toDerived(value, isWritten))
          .sort(connectionFirst),
      };
    },
  };
}

function involvesSecret(evaluation: Evaluation): boolean {
  return (
    evaluation.isSecret ||
    (evaluation.kind === 'unknown' && evaluation.obstacle.kind === 'encrypted')
  );
}

function toResult(
  { evaluation, pair, node, path }: EvaluatedValue,
  side: SideKey,
  readsHidden: boolean,
  evaluated: EvaluatedSides,
): TemplateResult {
  if (evaluation.kind === 'omit') return omitted;
  // This runs for each host and template, and a spread of the value would be many times slower.
  const origin = { pair, node, path, side, readsHidden, evaluated };
  if (evaluation.kind === 'value') return { kind: 'value', node: evaluation.value, origin };
  const { obstacle } = evaluation;
  return { kind: 'unknown', reason: obstacle.message, obstacle, origin };
}

/** Joins the hosts whose results have the same key. Undefined if there are more than `limit` keys. */
export function joinResults(
  results: readonly DerivedResult[],
  keyOfResult = keyOfWholeResult,
  limit = Infinity,
): readonly DerivedResult[] | undefined {
  const joined = new Map<string, DerivedResult & { readonly hosts: string[] }>();
  for (const result of results) {
    const same = memo(joined, keyOfResult(result), () => ({ ...result, hosts: [] }));
    pushAll(same.hosts, result.hosts);
    if (joined.size > limit) return undefined;
  }
  // Several plays may report the same result for a host.
  return [...joined.values()].map((result) => ({ ...result, hosts: [...new Set(result.hosts)] }));
}

export function keyOfWholeResult(result: DerivedResult): string {
  // The length says where the key of the old result ends.
  const old = keyOf(result.old);
  return `${old.length} ${old}${keyOf(result.new)}`;
}

/** A large result is usually the same object on many hosts. */
const keyOfNode = /* @__PURE__ */ oncePerObject(jsonOfNode);

/** A text that is equal for equal results. The prefixes keep an unknown result and a string apart from JSON. */
function keyOf(result: TemplateResult): string {
  if (result.kind === 'unknown') return `?${result.reason}`;
  if (result.kind !== 'value') return result.kind;
  return result.node.kind === 'string' ? `'${result.node.value}` : keyOfNode(result.node);
}

function toDerived(
  { path, results, notes }: Collected,
  isWritten: (name: string) => boolean,
): DerivedValue {
  const keys = path.map(String);
  return {
    name: pathText(keys),
    keys,
    isConnection: isConnectionVariable(keys[0] ?? ''),
    results,
    notes: [...notes.values()].map((note) => ({
      ...note,
      computedName: findComputedName(note, isWritten),
    })),
  };
}

/**
 * The name in a note, if it was computed from a value and so may be a secret. An assumption about `hostvars[x]`, for
 * example, names the value of `x`. A name that is written in a template was not computed.
 */
function findComputedName(
  note: ResultNote,
  isWritten: (name: string) => boolean,
): string | undefined {
  if (note.kind !== 'assumption') return undefined;
  return note.subject.split(/\W+/).every(isWritten) ? undefined : note.subject;
}

function connectionFirst(
  left: Pick<DerivedValue, 'isConnection'>,
  right: Pick<DerivedValue, 'isConnection'>,
): number {
  return Number(right.isConnection) - Number(left.isConnection);
}

/** Joins the values with the same name. */
export function joinDerived(values: readonly DerivedValue[]): readonly DerivedValue[] {
  return splitBy(values, ({ name }) => name)
    .map((same) => ({
      ...same[0],
      results: same.flatMap(({ results }) => results),
      lacksPlayVariables: same.some((value) => value.lacksPlayVariables),
      notes: distinctNotes(same.flatMap(({ notes }) => notes)),
    }))
    .sort(connectionFirst);
}
