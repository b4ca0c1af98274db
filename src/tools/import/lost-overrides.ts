/**
 * Warns about the values of groups without hosts that used to override another group's value once
 * `group_by` had added a listed host. Now the host has that other value itself, and keeps it.
 * The values are those that Ansible has reported, so dynamic and encrypted sources count too.
 */
import { foldValue, listWinners } from '../../ansible/layers/fold.js';
import { readPlaySettings } from '../../ansible/vars-files/play-settings.js';
import { openPlayFolders } from '../../ansible/vars-files/precedence.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { identical } from '../../inventory/resolve/unify.js';
import { toLayer, type Contest, type HashBehaviour } from './contests.js';
import type { GroupTree, ImportedGroup } from './group-tree.js';
import type { Plan } from './plan.js';
import type { Sources } from './read-sources.js';
import { spanIn } from './source-spans.js';

/** Returns a warning for each such group. */
export function findLostOverrides(
  system: System,
  { tree, contests }: Plan,
  sources: Sources,
  behaviour: HashBehaviour,
): ReadonlyMap<string, Diagnostic> {
  const inhabited = new Set(tree.memberships.flatMap(({ groups }) => groups));
  const byName = new Map(tree.groups.map((group) => [group.name, group]));
  const byVariable = groupedBy(contests, ({ variable }) => variable);
  const placeOf = once(() => placeValues(system, tree, sources));
  const loses = (joined: ImportedGroup, { variable, candidates, outcomes }: Contest): boolean => {
    const ancestors = [...(tree.ancestors.get(joined.name) ?? [])];
    const groups = new Set([
      ...candidates.map(({ group }) => group),
      ...ancestors.flatMap((name) => byName.get(name) ?? []),
      joined,
    ]);
    const layers = [...groups]
      .flatMap((group) => {
        const value = group.vars.get(variable);
        const place = value && placeOf()(group, variable);
        return value === undefined || place === undefined ? [] : { group, value, place };
      })
      .sort((a, b) => a.place - b.place)
      .map(({ group, value }) => toLayer(group.name, variable, value, behaviour));
    if (!listWinners(layers, variable).some(({ layer }) => layer.name === joined.name))
      return false;
    const before = foldValue(layers, variable);
    return outcomes.some(({ target, winners }) => {
      if (target === undefined || winners.length === 0) return false;
      const own: Layer = { ...toLayer(undefined, variable, target, behaviour), kind: 'host' };
      const after = foldValue([...layers, own], variable);
      return before !== undefined && after !== undefined && !identical(before, after);
    });
  };
  return new Map(
    tree.groups
      .filter((group) => !inhabited.has(group))
      .flatMap((group) => {
        const names = [...group.vars.keys()].filter((name) =>
          byVariable.get(name)?.some((contest) => loses(group, contest)),
        );
        return names.length === 0 ? [] : [[group.name, report(sources, group, names)] as const];
      }),
  );
}

/**
 * Returns a function that gives the position of a group's value in the order in which Ansible combines
 * them for a host in all groups. It is undefined if Ansible's `precedence` leaves the value out.
 */
function placeValues(
  system: System,
  { groups }: GroupTree,
  sources: Sources,
): (group: ImportedGroup, variable: string) => number | undefined {
  const { sourceFolders, playbookFolder, inventory } = sources;
  const folders = openPlayFolders(system, {
    ...readPlaySettings(system, [], playbookFolder),
    inventoryFolders: sourceFolders,
  });
  const others = groups.filter(({ name }) => name !== 'all');
  const [plan] = folders.planHosts(inventory.hosts.slice(0, 1), () => others).values();
  const places = new Map<string, Map<string | undefined, number>>();
  const steps = (plan?.stages ?? []).flatMap((stage): { owner: string; path?: string }[] => {
    if (stage === 'host') return [];
    if (stage === 'all') return [{ owner: stage }];
    if (stage === 'groups') return others.map(({ name }) => ({ owner: name }));
    return stage.flat().filter(({ kind }) => kind === 'group_vars');
  });
  for (const [place, { owner, path }] of steps.entries())
    memo(places, owner, () => new Map()).set(path && system.realPath(path), place);
  const realPaths = new Map<string, string>();
  return ({ name }, variable) => {
    const written = sources.outline.variableOf({ kind: 'group', name }, variable)?.source.path;
    const path = written && memo(realPaths, written, () => system.realPath(written));
    return places.get(name)?.get(path) ?? places.get(name)?.get(undefined);
  };
}

function report(sources: Sources, { name }: ImportedGroup, names: readonly string[]): Diagnostic {
  return diagnostic(
    'import/play-differs',
    spanIn(sources, { kind: 'group', name }, names[0]),
    `a listed host that \`group_by\` puts into \`${name}\` no longer gets its ${agreeing(names, 'value', 'values')} of ${someNames(names)}, but keeps its own`,
    { help: 'if a play does that, give the tag to these hosts, or use `set_fact`' },
  );
}
