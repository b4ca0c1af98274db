/**
 * Groups the changed tasks, files and variables by the hosts that get them, under titles such as "On web[1:2]". Each
 * entry is an `Effect`: its printed rows, with its hosts. Beside a task or file stand its *causes*, the changed
 * variables and files that it reads: "from port 80 → 8080, group_vars/web.yml:3".
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { ShownTask, ShownFile } from '../model/review.js';
import { foldEffects, keyOfScope, type Effect } from './effects.js';
import { isFailing } from './failures.js';
import { listFileEffects } from './file-entries.js';
import { createPlayTest } from './notice-entries.js';
import { section, extendEntry, aside, type Section, type Entry } from './page.js';
import {
  describeScope,
  joinScopes,
  type MergedReview,
  type WithInventories,
} from './merged-review.js';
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
}: MergedReview): readonly (WithInventories<ShownTask> | WithInventories<ShownFile>)[] {
  return [...tasks.filter((task) => !isUnknown(task)), ...files].filter(
    (entry) => !isFailing(entry),
  );
}

/**
 * The first section has no title. It has the entries for the hosts that the first line of the review names. An entry
 * that would be alone in its section stands there too, and names its hosts itself. If the first line names web1, web2
 * and db1:
 *
 *     task A            # for all three hosts
 *     task B  on db1    # the only entry for db1
 *     On web[1:2]       # a section, since two entries have these hosts
 *       task C
 *       task D
 */
export function listHostSections(merged: MergedReview): readonly Section[] {
  const isInPlaysSection = createPlayTest(merged);
  const tasksAndFiles = listEffects(merged);
  // Only a task has a `kind`, and only a file has a `path`. Plays that just start or stop are in the section "Plays".
  const unfolded = [
    ...listVersionEffects(merged),
    ...listTaskEffects(
      merged,
      tasksAndFiles.filter((entry) => 'kind' in entry).filter((task) => !isInPlaysSection(task)),
    ),
    ...listFileEffects(
      merged,
      tasksAndFiles.filter((entry) => 'path' in entry),
    ),
  ];
  // Folding shortens the list, as with "12 more tasks".
  const folded = merged.isVerbose ? unfolded : foldEffects(unfolded);
  const { ofVariables, withCauses } = matchCauses(merged, folded);
  const effects = [...folded, ...ofVariables];
  // A *scope* is a set of hosts with their inventories. The first line of the review names the scope of all tasks and
  // files, or else that of all variables. With `-v`, the empty key matches no scope, so that every entry names its own.
  const scopeOfFirstLine = merged.isVerbose
    ? ''
    : keyOfScope(joinScopes(tasksAndFiles.length > 0 ? tasksAndFiles : effects));
  // Removals come first.
  const byScope = groupedBy(
    effects.toSorted((left, right) => Number(right.sign === '-') - Number(left.sign === '-')),
    keyOfScope,
  );
  const otherScopes = [...byScope].flatMap(([key, ofHosts]) =>
    key === scopeOfFirstLine ? [] : [ofHosts],
  );
  const aloneInScope = otherScopes.flatMap((ofHosts) => (ofHosts.length === 1 ? ofHosts : []));
  return [
    ...section('', [
      ...(byScope.get(scopeOfFirstLine) ?? []).map(withCauses),
      ...aloneInScope.map((effect) =>
        withCauses({
          ...effect,
          rows: extendEntry(effect.rows, `on ${describeScope(merged, effect)}`),
        }),
      ),
    ]),
    ...otherScopes
      .filter(({ length }) => length > 1)
      .flatMap((ofHosts) =>
        section(
          (quote) => `On ${describeScope(merged, ofHosts[0], quote)}`,
          ofHosts.map(withCauses),
        ),
      ),
  ];
}

interface Causes {
  /**
   * The changed variables that are the cause of no effect, and so need their own entries. With `-v`, these are all.
   */
  readonly ofVariables: readonly Effect[];
  /**
   * The rows of an effect, with its causes. Call it in the order of the output, since only the first mention of a
   * variable has its values and its place.
   */
  readonly withCauses: (effect: Effect) => Entry;
}

/** Finds the changed variables behind the causes of each effect. */
function matchCauses(merged: MergedReview, effects: readonly Effect[]): Causes {
  const variables = listVariables(merged);
  const byName = groupedBy(variables, ({ change }) => change.keys[0]);
  const listCauses = oncePerObject((effect: Effect) => {
    const hosts = new Set(effect.hosts);
    return effect.causes.slice(0, maxCauses).map((name) => {
      // A variable of another environment is no cause here.
      const changes = (byName.get(name) ?? []).filter(
        ({ inventories }) =>
          inventories.length === 0 || inventories.some((path) => effect.inventories.includes(path)),
      );
      const ofHosts = changes.filter((variable) => variable.hosts.some((host) => hosts.has(host)));
      // A template may read the variable of another host.
      return { name, changes: ofHosts.length > 0 ? ofHosts : changes };
    });
  });
  const namedAsCause = new Set(effects.flatMap(listCauses).flatMap(({ changes }) => changes));
  const described = new Set<Variable>();
  return {
    ofVariables: variables
      .filter((variable) => merged.isVerbose || !namedAsCause.has(variable))
      .map((variable) => toVariableEffect(merged, variable)),
    withCauses: (effect) => {
      const causes = listCauses(effect).map(({ name, changes }) => {
        const isFirstMention = changes.some((variable) => !described.has(variable));
        for (const variable of changes) described.add(variable);
        return isFirstMention ? describeAsCause(name, changes) : name;
      });
      const more = effect.causes.length > maxCauses ? ['…'] : [];
      return extendEntry(
        effect.rows,
        aside(causes.length === 0 ? '' : `from ${[...causes, ...more].join('; ')}`),
      );
    },
  };
}
