/** Compares the variables of two hosts: first as they are written, and then the results of the templates that both have. */
import { descend } from '../../analysis/answers/origins.js';
import { compareResults, visitTemplatePairs } from '../../analysis/templates/compare-results.js';
import { type Path, hasPublicTemplate } from '../../analysis/templates/convert-value.js';
import { unknownAt, withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';
import { decidingIn, explainLeaves, spelledKeys } from '../../ansible/layers/fold.js';
import { pushAll } from '../../base/data/arrays.js';
import { byCodePoint } from '../../base/data/order.js';
import { nowhere } from '../../base/source/source.js';
import { pathText } from '../../base/text/path-text.js';
import type { Node } from '../../formats/yaml/node.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { compareValues, overlaps, type ValueDifference } from './compare-values.js';
import { findCauses } from './find-causes.js';
import {
  mapPair,
  type ComparedHost,
  type ComparedValue,
  type Pair,
  type VariableDifference,
} from './model.js';
import { winnersOf } from '../explain/list-values.js';
import { firstOfEach } from '../../base/data/distinct.js';

interface Comparison {
  readonly hosts: Pair<ComparedHost>;
  /** The differences between the written values of all variables. */
  readonly written: ReadonlyMap<string, readonly ValueDifference[]>;
  /** The path that the user has asked about, or none. */
  readonly asked: readonly string[];
}

const disputedValue = unknownAt({ ...nowhere, kind: 'null' }, 'the plays disagree about it');

/** The differences at, above or below `asked`, by the names of their variables. */
export function compareVariables(
  hosts: Pair<ComparedHost>,
  asked: readonly string[],
): readonly VariableDifference[] {
  const names = new Set(hosts.flatMap((host) => [...host.variables.keys(), ...host.disputed]));
  const written = new Map(
    [...names].sort(byCodePoint).map((name) => {
      const values = mapPair(hosts, (host) => findWritten(host, name));
      return [name, compareValues(values, [name])];
    }),
  );
  const comparison = { hosts, written, asked };
  const listed: VariableDifference[] = [];
  for (const [name, differences] of written) {
    if (!overlaps([name], asked)) continue;
    for (const difference of differences)
      if (overlaps(difference.keys, asked)) listed.push(describeWritten(hosts, difference));
    const [first, second] = mapPair(hosts, ({ variables }) => variables.get(name));
    visitTemplatePairs([name], first, second, (path, left, right) => {
      if (overlaps(path, asked) && !differences.some(({ keys }) => overlaps(keys, path)))
        pushAll(listed, compareTemplate(comparison, [left, right], path));
    });
  }
  return listed;
}

function findWritten({ variables, disputed }: ComparedHost, name: string): Node | undefined {
  return variables.get(name) ?? (disputed.has(name) ? disputedValue : undefined);
}

function describeWritten(
  [first, second]: Pair<ComparedHost>,
  { path, keys, values, isCertain }: ValueDifference,
): VariableDifference {
  const describe = (host: ComparedHost, written: Node | undefined): ComparedValue => {
    const isEvaluated = written !== undefined && hasPublicTemplate(written);
    const result = isEvaluated ? host.templates?.describe(written, keys) : undefined;
    return { written, result, ...locate(host, keys) };
  };
  return {
    path,
    status: isCertain ? 'different' : 'unknown',
    sides: [describe(first, values[0]), describe(second, values[1])],
  };
}

/** `nodes` are written alike. Results that are maps are compared key by key. */
function compareTemplate(
  { hosts, written, asked }: Comparison,
  nodes: Pair<Node>,
  path: Path,
): readonly VariableDifference[] {
  const [first, second] = mapPair(hosts, ({ templates }) => templates);
  if (first === undefined || second === undefined) return [];
  const verdict = compareResults(first.evaluate(nodes[0], path), second.evaluate(nodes[1], path));
  if (verdict === 'same') return [];
  const keys = path.map(String);
  const results = [first.describe(nodes[0], path), second.describe(nodes[1], path)] as const;
  const places = mapPair(hosts, (host) => locate(host, keys));
  const causes = findCauses(hosts, { node: nodes[0], path }, written);
  const describe = (side: 0 | 1, value: Node | undefined): ComparedValue => ({
    written: nodes[side],
    result: { ...results[side], value },
    ...places[side],
  });
  const values = mapPair(results, ({ value }) => value && withoutUnsafeMarks(value));
  const isDifferent = verdict === 'different';
  const parts = isDifferent
    ? compareValues(values, keys)
    : [{ path: pathText(keys), keys, values }];
  return parts
    .filter((part) => overlaps(part.keys, asked))
    .map((part) => ({
      path: part.path,
      status: isDifferent ? 'derived' : 'unknown',
      sides: [describe(0, part.values[0]), describe(1, part.values[1])],
      causes,
    }));
}

/** A map has one origin for each layer that contributes to it. */
function locate(
  { layers }: ComparedHost,
  [name = '', ...below]: readonly string[],
): Pick<ComparedValue, 'origins' | 'isCertain'> {
  const explain = (key: string): ReturnType<typeof explainLeaves> =>
    explainLeaves(layers, [key, ...below]);
  let leaves = explain(name);
  // A typed inventory may spell the name differently.
  if (leaves.length === 0)
    leaves = spelledKeys(layers, [])
      .filter((key) => key !== name && safeName(key) === name)
      .flatMap(explain);
  const winners = winnersOf(leaves);
  const deciding = winners.length > 0 ? winners : leaves.flatMap(decidingIn);
  return {
    origins: firstOfEach(deciding, ({ layer }) => layer),
    isCertain:
      leaves.length === 0
        ? !layers.some(({ isUnread }) => isUnread)
        : leaves.every(({ rivals }) => rivals === undefined),
  };
}

/** Whether the host has a value at a path, or may have one inside a secret or an unknown result. */
export function mayHave(host: ComparedHost, [name = '', ...below]: readonly string[]): boolean {
  const written = findWritten(host, name);
  if (written === undefined) return false;
  const result = host.templates?.describe(written, [name]).value;
  return [written, result].some((value) => value && descend(value, below));
}
