/**
 * Finds what the changes of a play do to the results of its templates. Plays mostly differ in a few
 * roles, so a template is evaluated again only if it can read something that an earlier play lacks.
 */
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import type { ParsedTemplates } from '../../analysis/templates/parse-template.js';
import { memo } from '../../base/data/memo.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { addDerivedValues } from '../derived/add-derived.js';
import type { Allowance } from '../derived/allowance.js';
import type { HostPair } from '../inventory/match-hosts.js';
import type { Change, SideKey } from '../model.js';
import { listNames, listUnshared } from './changed-names.js';
import type { Case, CaseViews } from './play-cases.js';
import { mapBoth, type Both } from '../both.js';
import type { PlaySide } from './play-side.js';
import type { ResultNote } from '../../analysis/templates/notes.js';

/** Takes the changes that a case sees, and returns them with `derived`. The layers of the case must be complete. */
export type TemplateFollower = (
  each: Case,
  views: CaseViews,
  changes: readonly Change[],
) => readonly Change[];

/** The layers of the hosts of a case whose templates were followed. */
type Followed = ReadonlyMap<HostPair, Both<readonly Layer[]>>;

/** A case is compared with this many of the first ones, and of the last. */
const maxEarlier = 3;

/** Every result gets the `notes`. */
export function createTemplateFollower(
  sides: Both<PlaySide>,
  allowance: Allowance,
  notes: readonly ResultNote[],
): TemplateFollower {
  const parsed: ParsedTemplates = { trees: new Map(), paths: new Map() };
  const wholeViews = new Map<string, ResolvedInventory>();
  const byFolders = new Map<string, Followed[]>();
  return ({ contexts, hosts }, views, changes) => {
    if (changes.length === 0) return changes;
    const viewAll = (key: SideKey): ResolvedInventory => {
      const [{ inventory, side }, { playbookDir }] = [sides[key], contexts[key]];
      const view = (): ResolvedInventory =>
        viewAsPlay(inventory, side.resolved, { playbookDir }).value;
      return memo(wholeViews, `${key} ${playbookDir}`, view);
    };
    const own: Followed = new Map(
      [...hosts.keys()].map((pair, index) => [
        pair,
        mapBoth(views.pairs[index] ?? pair, ({ files }) => files?.listLayers() ?? []),
      ]),
    );
    const folders = `${contexts.old.playbookDir}\n${contexts.new.playbookDir}`;
    const earlier = memo(byFolders, folders, () => []);
    const [unseen] = [...new Set([...earlier.slice(0, maxEarlier), ...earlier.slice(-maxEarlier)])]
      .flatMap((other) => findUnseenNames(own, other) ?? [])
      .sort((left, right) => left.size - right.size);
    earlier.push(own);
    return addDerivedValues(changes, { ...views, viewAll, allowance, notes, unseen, parsed });
  };
}

/** The variables that may have other values than in an earlier case; undefined if that is not known. */
function findUnseenNames(own: Followed, earlier: Followed): ReadonlySet<string> | undefined {
  const unshared: (readonly Layer[])[] = [];
  for (const [pair, layers] of own) {
    const others = earlier.get(pair);
    if (others === undefined) return undefined;
    for (const key of ['old', 'new'] as const) {
      // A host without variables files lists no layers.
      if (layers[key].length === 0 || others[key].length === 0) return undefined;
      unshared.push(listUnshared(layers[key], others[key]));
    }
  }
  const layers = unshared.flat();
  return layers.some(({ isUnread }) => isUnread) ? undefined : listNames(layers);
}
