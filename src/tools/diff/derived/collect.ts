/** Collects the values that change through templates. */
import type { Path } from '../../../ansible/templates/convert-value.js';
import { notesOf } from '../../../ansible/templates/evaluate-value.js';
import { isOldCoreNote } from '../../../ansible/templates/old-cores.js';
import type { Evaluation } from '../../../ansible/templates/template-inventory.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { pathText } from '../../../base/text/path-text.js';
import { isConnectionVariable } from '../../../inventory/model/connection.js';
import { nodeToJson, type JsonStyle } from '../../../inventory/model/json.js';
import type { Change, DerivedResult, DerivedValue, TemplateResult } from '../model.js';
import type { Node } from '../../../formats/yaml/node.js';
import { pushAll } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';

export interface Collector {
  readonly add: (
    cause: Change,
    host: string,
    path: Path,
    results: readonly [old: Evaluation, current: Evaluation],
  ) => void;
  /** Returns a change with what was added for it. */
  readonly attach: (change: Change) => Change;
}

interface Collected {
  readonly path: Path;
  readonly results: DerivedResult[];
  last?: { readonly before: Evaluation; readonly after: Evaluation; readonly hosts: string[] };
  readonly notes: Set<string>;
}

const secret: TemplateResult = { kind: 'secret' };
const omitted: TemplateResult = { kind: 'omit' };
const style: JsonStyle = { unit: '', redact: true, markTemplates: false };

/** Every value gets the notes in `common`. */
export function createCollector(common: readonly string[]): Collector {
  const byCause = new Map<Change, Map<unknown, Collected>>();
  return {
    add(cause, host, path, [before, after]) {
      const byPath = memo(byCause, cause, () => new Map<unknown, Collected>());
      const collected = memo(byPath, path.length === 1 ? path[0] : pathText(path), () => ({
        path,
        results: [],
        notes: new Set(common),
      }));
      const { last, results, notes } = collected;
      // Neighbouring hosts often share their evaluations.
      if (last?.before === before && last.after === after) {
        last.hosts.push(host);
        return;
      }
      // The plain text on one side may be the secret of the other.
      const isSecret = involvesSecret(before) || involvesSecret(after);
      const old = isSecret ? secret : toResult(before);
      const current = isSecret ? secret : toResult(after);
      const hasPassword = before.hasPassword || after.hasPassword;
      const hosts = [host];
      collected.last = { before, after, hosts };
      results.push({ old, new: current, hasPassword, hosts });
      if (current !== secret && !hasPassword)
        for (const note of [...before.notes.filter(isOldCoreNote), ...notesOf(after)])
          notes.add(note);
    },
    attach(change) {
      const collected = byCause.get(change);
      if (collected === undefined) return change;
      return {
        ...change,
        derived: [...collected.values()].map(toDerived).sort(connectionFirst),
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

function toResult(evaluation: Evaluation): TemplateResult {
  if (evaluation.kind === 'omit') return omitted;
  return evaluation.kind === 'unknown'
    ? { kind: 'unknown', reason: evaluation.obstacle.message }
    : { kind: 'value', node: evaluation.value };
}

/** Joins the hosts that have equal results. Gives up if there are more than `limit` different ones. */
export function joinResults(
  results: readonly DerivedResult[],
  limit = Infinity,
): readonly DerivedResult[] | undefined {
  const joined = new Map<string, DerivedResult & { readonly hosts: string[] }>();
  for (const result of results) {
    const old = keyOf(result.old);
    const key = `${String(result.hasPassword)} ${old.length} ${old}${keyOf(result.new)}`;
    pushAll(memo(joined, key, () => ({ ...result, hosts: [] })).hosts, result.hosts);
    if (joined.size > limit) return undefined;
  }
  // Several plays may report the same result for a host.
  return [...joined.values()].map((result) => ({ ...result, hosts: [...new Set(result.hosts)] }));
}

/** A large result is usually the same object on many hosts. */
const keyOfNode = /* @__PURE__ */ oncePerObject((node: Node) => nodeToJson(node, style, ''));

function keyOf(result: TemplateResult): string {
  if (result.kind === 'unknown') return `?${result.reason}`;
  if (result.kind !== 'value') return result.kind;
  return result.node.kind === 'string' ? `'${result.node.value}` : keyOfNode(result.node);
}

function toDerived({ path, results, notes }: Collected): DerivedValue {
  const keys = path.map(String);
  return {
    name: pathText(keys),
    keys,
    isConnection: isConnectionVariable(keys[0] ?? ''),
    results,
    notes: [...notes],
  };
}

function connectionFirst(
  left: Pick<DerivedValue, 'isConnection'>,
  right: Pick<DerivedValue, 'isConnection'>,
): number {
  return Number(right.isConnection) - Number(left.isConnection);
}

/** Joins the values with the same name. */
export function joinDerived(values: readonly DerivedValue[]): readonly DerivedValue[] {
  return [...groupedBy(values, ({ name }) => name).values()]
    .map((same) => ({
      ...same[0],
      results: same.flatMap(({ results }) => results),
      notes: [...new Set(same.flatMap(({ notes }) => notes))],
    }))
    .sort(connectionFirst);
}
