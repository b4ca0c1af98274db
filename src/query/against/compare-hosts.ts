/** Compares two hosts, which may be of different inventories. */
import type { PlayEffects } from '../../analysis/answers/play-effects.js';
import type { HostRun } from '../../analysis/answer-model/model.js';
import { byCodePoint } from '../../base/data/order.js';
import { overlaps } from './compare-values.js';
import { compareVariables } from './compare-variables.js';
import {
  mapPair,
  type ComparedHost,
  type Focus,
  type HostComparison,
  type LoneRun,
  type Pair,
} from './model.js';

export function compareHosts(hosts: Pair<ComparedHost>, focus: Focus): HostComparison {
  const hasGroups = focus.kind !== 'variables';
  const hasVariables = focus.kind !== 'groups';
  const asked = focus.kind === 'variables' ? focus.keys : [];
  const listEffects = (kind: keyof PlayEffects): readonly string[] =>
    [...new Set(hosts.flatMap(({ effects }) => effects[kind]))]
      .filter((name) => hasVariables && overlaps([name], asked))
      .sort(byCodePoint);
  return {
    focus,
    sides: mapPair(hosts, ({ name, environment, groups, runs, layers }, other) => ({
      name,
      environment,
      groups: groups
        .filter((group) => hasGroups && !other.groups.includes(group))
        .sort(byCodePoint),
      plays: listLoneRuns(runs.plays, other.runs.plays),
      roles: listLoneRuns(runs.roles, other.runs.roles),
      unreadFiles: layers.flatMap(({ isUnread, vars }) =>
        hasVariables && isUnread ? vars.source.name : [],
      ),
    })),
    variables: hasVariables ? compareVariables(hosts, asked) : [],
    effects: { replaced: listEffects('replaced'), added: listEffects('added') },
  };
}

function listLoneRuns(
  runs: ReadonlyMap<string, HostRun>,
  ofOther: ReadonlyMap<string, HostRun>,
): readonly LoneRun[] {
  return [...runs].flatMap(([key, run]) => {
    const other = ofOther.get(key);
    const isLone = other === undefined || (run.isCertain && !other.isCertain);
    return isLone ? { ...run, mayOtherRun: other !== undefined } : [];
  });
}
