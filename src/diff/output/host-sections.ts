/** Sorts what changes by the hosts that get it, with the causes beside it. */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { ShownTask, ShownFile } from '../model/review.js';
import { foldEffects, keyOfScope, type Effect } from './effects.js';
import { isFailing } from './failures.js';
import { listFileEffects } from './file-entries.js';
import { createPlayTest } from './notice-entries.js';
import { section, extendEntry, aside, type Section } from './page.js';
import { describeScope, joinScopes, type Pool, type Pooled } from './pool.js';
import { listTaskEffects } from './task-entries.js';
import { isUnknown } from './unknowns.js';
import {
  listVariables,
  describeAsCause,
  toVariableEffect,
  type Variable,
} from './variable-entries.js';
import { listVersionEffects } from './version-entries.js';

/** So many causes are named beside an effect. */
const maxCauses = 4;

/** The tasks and files that change or may change, without those that fail or could not be read. */
export function listEffects({
  tasks,
  files,
}: Pool): readonly (Pooled<ShownTask> | Pooled<ShownFile>)[] {
  return [...tasks.filter((task) => !isUnknown(task)), ...files].filter(
    (entry) => !isFailing(entry),
  );
}

/** The first section has no title. It has the entries for the hosts of the first line, and those that name their hosts themselves. */
export function listHostSections(pool: Pool): readonly Section[] {
  const isUnderPlays = createPlayTest(pool);
  const entries = listEffects(pool);
  const all = [
    ...listVersionEffects(pool),
    ...listTaskEffects(
      pool,
      entries.filter((entry) => 'kind' in entry).filter((task) => !isUnderPlays(task)),
    ),
    ...listFileEffects(
      pool,
      entries.filter((entry) => 'path' in entry),
    ),
  ];
  const effects = withCauses(pool, pool.isUnfolded ? all : foldEffects(all));
  const removalsFirst = effects.toSorted(
    (left, right) => Number(right.sign === '-') - Number(left.sign === '-'),
  );
  // The first line names the hosts of all tasks and files, or else those of all variables.
  const inFirstLine = pool.isUnfolded
    ? ''
    : keyOfScope(joinScopes(entries.length > 0 ? entries : effects));
  const byScope = groupedBy(removalsFirst, keyOfScope);
  const others = [...byScope].flatMap(([key, ofHosts]) => (key === inFirstLine ? [] : [ofHosts]));
  const lone = others.flatMap((ofHosts) => (ofHosts.length === 1 ? ofHosts : []));
  return [
    ...section('', [
      ...(byScope.get(inFirstLine) ?? []).map(({ rows }) => rows),
      ...lone.map((effect) => extendEntry(effect.rows, `on ${describeScope(pool, effect)}`)),
    ]),
    ...others
      .filter(({ length }) => length > 1)
      .flatMap((ofHosts) =>
        section(
          (quote) => `On ${describeScope(pool, ofHosts[0], quote)}`,
          ofHosts.map(({ rows }) => rows),
        ),
      ),
  ];
}

/** Names the causes beside each effect. The variables that no effect names follow as effects of their own. */
function withCauses(pool: Pool, effects: readonly Effect[]): readonly Effect[] {
  const variables = listVariables(pool);
  const byName = groupedBy(variables, ({ change }) => change.keys[0]);
  const named = new Set<Variable>();
  const explained = effects.map((effect) => {
    const hosts = new Set(effect.hosts);
    const causes = effect.causes.slice(0, maxCauses).map((name) => {
      const changes = byName.get(name) ?? [];
      const ofHosts = changes.filter((variable) => variable.hosts.some((host) => hosts.has(host)));
      // A template may read the variable of another host.
      const shown = ofHosts.length > 0 ? ofHosts : changes;
      for (const variable of shown) named.add(variable);
      return describeAsCause(name, shown);
    });
    const more = effect.causes.length > maxCauses ? ['…'] : [];
    const cell = aside(causes.length === 0 ? '' : `from ${[...causes, ...more].join('; ')}`);
    return { ...effect, rows: extendEntry(effect.rows, cell) };
  });
  const others = variables.filter((variable) => pool.isUnfolded || !named.has(variable));
  return [...explained, ...others.map((variable) => toVariableEffect(pool, variable))];
}
