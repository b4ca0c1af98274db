/** Tells without evaluating anything which steps of a run see the same. */
import type { VarsSource } from '../../playbooks/role-order.js';
import { findExposures, listTaskVars } from '../../plays/ranks.js';
import { countWrites } from '../../plays/state.js';
import type { Step, Write } from '../../plays/trace.js';
import type { Names } from '../../plays/written-layers.js';

/** Steps of one run with equal texts have the same layers of these variables, for each host that gets to both. */
export function describeView(step: Step, names: Names): string {
  const { run, scope, time, until } = step;
  const { layers, sharing } = run.interpreter;
  const { facts, loaded, added } = run.state;
  const logs: readonly (readonly Write<unknown>[])[] = [
    ...[facts, loaded, added].map((log) => log.find(names)),
    findExposures(run, names),
    run.joins,
  ];
  // A write is more certain for a reader that shares its conditions.
  const describe = (writes: readonly Write<unknown>[]): string => {
    const count = countWrites(writes, until);
    const conditions = writes[count - 1]?.step.scope.conditions ?? [];
    const shared = conditions.findLastIndex((one, depth) => scope.conditions[depth] === one);
    return `${time === until ? count : countWrites(writes, time)} ${count} ${shared}`;
  };
  const given = scope.params.filter((param): param is VarsSource => 'from' in param);
  const byHost = scope.params.filter(
    (param) => 'names' in param && param.names.some((name) => names?.includes(name) ?? true),
  );
  const written = [
    ...Object.values(scope.role()).flatMap((stack) => stack(names)),
    ...layers.load([...listTaskVars(step), ...given], names),
    ...byHost,
  ];
  return [...logs.map(describe), ...written.map(sharing.numberOf)].join();
}
