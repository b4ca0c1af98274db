/**
 * What `diff` learns from the playbooks. Without `--playbook`, they are read only if a variables
 * folder has changed, to find out whom that reaches. With it, all layers of its plays are compared.
 */
import { createAsker } from '../../../ansible/files/revision-files.js';
import type { TaskScope } from '../../../ansible/playbooks/model.js';
import { warnOfGaps } from '../../../ansible/playbooks/gap-messages.js';
import type { PlaybookOptions } from '../../../ansible/plays/named-plays.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { System } from '../../../base/platform/system.js';
import { matchHosts } from '../match-hosts.js';
import { findTagRenames } from '../match-tags.js';
import type { Change, Diff } from '../model.js';
import { findChangedOwners, type OwnerFiles } from './changed-folders.js';
import { compareFiles, readMaps } from './compare-files.js';
import { compareViews, describeScopes, type SeenChange } from './compare-views.js';
import { pairScopes } from './pair-scopes.js';
import { mapBoth, type Both } from '../both.js';
import { openPlaySides, type OpenSide, type PlaySide } from './play-side.js';
import type { Play } from '../../../ansible/playbooks/model.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import { listServices } from '../../../ansible/playbooks/service-plays.js';
import { relativePath } from '../../../base/source/relative-path.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { findReach, findLoaded, listUncompared, listInVarsFolders } from './find-reach.js';
import { amendDiff } from './amend-diff.js';
import { createAllowance } from '../derived/allowance.js';
import { joinDerived } from '../derived/collect.js';

export interface PlayChanges {
  /** Takes the changes that the inventory shows, and returns them with those of the plays. */
  readonly amend: (diff: Diff) => Diff;
  readonly warnings: readonly Diagnostic[];
}

const maxPrefetchedFiles = 20_000;

/** Undefined if the playbooks have nothing to add. */
export async function comparePlays(
  system: System,
  start: Both<OpenSide>,
  { playbooks, openKeyring }: PlaybookOptions,
): Promise<PlayChanges | undefined> {
  const isNamed = playbooks.length > 0;
  const ask = createAsker([start.old.tree, start.new.tree], start, (open) => mapBoth(open, retry));
  const findChanges = oncePerObject((open: Both<OpenSide>) => {
    const sides = openPlaySides(system, open, playbooks);
    return { sides, owners: findChangedOwners(sides) };
  });
  const changed = await ask(findChanges);
  const hasServices =
    listServices(start.old.inventory).length + listServices(start.new.inventory).length > 0;
  if (!isNamed && !hasServices && changed.owners.length === 0) return undefined;
  for (const { tree, root } of [changed.sides.old, changed.sides.new])
    await tree?.prefetch(
      (path) => path.startsWith(root) && /\.(?:ya?ml|j2|cfg|sample)$/.test(path),
      maxPrefetchedFiles,
    );
  return await ask((open) => {
    const { sides, owners } = findChanges(open);
    const inner = (): Promise<PlayChanges> =>
      sides.new.plays().withDecrypted(openKeyring, () => compareSides(sides, owners, isNamed));
    return sides.old.plays().withDecrypted(openKeyring, inner);
  });
}

function retry(side: OpenSide): OpenSide {
  const { inventory, tree } = side;
  return tree ? { ...side, inventory: { ...inventory, files: inventory.files.retry() } } : side;
}

function compareSides(
  sides: Both<PlaySide>,
  owners: readonly OwnerFiles[],
  isNamed: boolean,
): PlayChanges {
  const { old, new: current } = mapBoth(sides, ({ side }) => side.resolved);
  const { pairs, added } = matchHosts(old, current);
  const comparison = {
    sides,
    pairs,
    renames: findTagRenames(old, current),
    allowance: createAllowance(),
  };
  const changedFolders = new Set(owners.map(({ side, parent }) => relativePath(side.root, parent)));
  const isBesideChange = ({ folder }: Play): boolean =>
    [sides.old, sides.new].some(({ root }) => changedFolders.has(relativePath(root, folder.path)));
  const outsideRoles = (pair: Both<TaskScope | undefined>): boolean =>
    (pair.old?.use ?? pair.new?.use) === undefined;
  const whole = compareViews(
    comparison,
    pairScopes(sides, (play) => isNamed || play.service !== undefined),
    true,
  );
  const inFolders = compareViews(
    comparison,
    isNamed
      ? []
      : pairScopes(sides, (play) => !play.service && isBesideChange(play)).filter(outsideRoles),
    false,
  );
  const addedHosts = new Set(added.map(({ host }) => host.name));
  const reached = [
    ...owners.flatMap((files) => findReach(files, sides.new, addedHosts) ?? []),
    ...(isNamed ? findLoaded(sides, listUncompared) : []),
    ...(!isNamed && owners.length > 0 ? findLoaded(sides, listInVarsFolders) : []),
  ];
  const inFiles = reached.map((files) => compareFiles(sides, files));
  const withVars = mapBoth(sides, ({ side }, key) => ({
    ...side,
    otherVars: [
      ...whole.layers[key],
      ...readMaps(
        sides[key],
        [...owners, ...reached].flatMap(({ paths }) => paths[key]),
      ),
    ],
  }));
  const differences = [whole, inFolders, ...inFiles].flatMap((result) => result.differences);
  const changes = {
    seen: mergeSeen([...whole.changes, ...inFolders.changes], current),
    inFiles: inFiles.flatMap((result) => result.changes),
    hostsInPlays: isNamed ? whole.hosts : new Set<string>(),
  };
  return {
    amend: (diff) => amendDiff(diff, changes, withVars, differences),
    warnings: warnOfGaps(listWarnedGaps(sides.new, isNamed, whole.hosts)),
  };
}

function listWarnedGaps(
  side: PlaySide,
  isNamed: boolean,
  hosts: ReadonlySet<string>,
): readonly Gap[] {
  const plays = side.plays();
  const { project } = plays;
  if (!isNamed) return project.gaps.filter(({ kind }) => kind === 'invalid' || kind === 'limit');
  const applied = project.plays.filter((play) =>
    [...hosts].some((host) => plays.appliesTo(play, host) !== 'no'),
  );
  return [...project.gaps, ...applied.flatMap((play) => contentsOf(project, play).gaps)];
}

function keyOf({ name, old, new: current, cause }: Change): string {
  const aspects = [old, current].flatMap((aspect) => [
    aspect?.value?.json,
    aspect?.span?.source.path,
    aspect?.span?.start,
  ]);
  return [name, ...aspects, cause?.kind, cause?.reason].join('\n');
}

/** Joins what several plays see alike. */
function mergeSeen(seen: readonly SeenChange[], { hosts }: ResolvedInventory): readonly Change[] {
  const merged = new Map<string, { change: Change; hosts: Set<string>; scopes: Set<TaskScope> }>();
  for (const { change, seenBy } of seen) {
    const entry = memo(merged, keyOf(change), () => ({
      change,
      hosts: new Set<string>(),
      scopes: new Set<TaskScope>(),
    }));
    for (const host of change.hosts ?? []) entry.hosts.add(host);
    if (change.derived !== undefined && change !== entry.change)
      entry.change = {
        ...entry.change,
        derived: joinDerived([...(entry.change.derived ?? []), ...change.derived]),
      };
    for (const scope of seenBy) entry.scopes.add(scope);
  }
  const order = new Map(hosts.map(({ host }, index) => [host.name, index]));
  return [...merged.values()].map(({ change, hosts: names, scopes }) => ({
    ...change,
    hosts: [...names].sort((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0)),
    cause: change.cause && { ...change.cause, plays: describeScopes(scopes) },
  }));
}
