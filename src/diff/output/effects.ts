/** Sorts what changes by the hosts that get it, and folds what would be too long. An edit is never folded. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted } from '../../base/text/counted.js';
import { aside, nameSome, row, section, type Entry, type Section, type Sign } from './page.js';
import { describeScope, joinScopes, unite, type Group, type Pool, type Scope } from './pool.js';

/** An entry that belongs under the hosts which get it. */
export interface Effect extends Scope {
  readonly rows: Entry;
  readonly sign: Sign;
  readonly noun: 'task' | 'file' | 'variable' | 'version';
  /** What it is about, for a row that stands for several. */
  readonly names: readonly string[];
  /** Set for tasks. */
  readonly playbooks?: readonly string[];
  /** True if its place names its one playbook already. */
  readonly liesInPlaybook?: boolean;
  /** True if Git shows it as edited, added or removed. */
  readonly isEdited: boolean;
  /** Equal for the results that one task has on different hosts. */
  readonly origin?: string;
}

/** So many results of one task are shown. */
const maxVariants = 4;
/** Additions and removals are folded after this many rows, and so are the changes that only follow from an edit. */
export const maxLoneRows = 60;
const maxFollowingRows = 300;

export function listHostSections(pool: Pool, all: readonly Effect[]): readonly Section[] {
  const effects = pool.isUnfolded ? all : foldOverflow(foldVariants(all));
  return [...groupedBy(effects, keyOfScope).values()].flatMap((ofHosts) => {
    const namesPlaybooks = ofHosts.some(({ liesInPlaybook }) => liesInPlaybook === false);
    const playbooksOf = ({ playbooks = [] }: Effect): readonly string[] =>
      namesPlaybooks ? playbooks : [];
    const parts = groupedBy(ofHosts, (effect) => playbooksOf(effect).toSorted().join('\n'));
    return [...parts.values()].flatMap((part) => {
      const playbooks = playbooksOf(part[0]);
      return section(
        (quote) =>
          `On ${describeScope(pool, ofHosts[0], quote)}` +
          (playbooks.length === 0 ? '' : `, in ${nameSome(playbooks.map(quote))}`),
        part.map(({ rows }) => rows),
      );
    });
  });
}

export function keyOfScope({ hosts, inventories, standIn }: Scope): string {
  return JSON.stringify([hosts.toSorted(), inventories, hosts.length === 0 && standIn]);
}

/** A template that has the name of its host in a changed line would otherwise take one entry for each host. */
function foldVariants(effects: readonly Effect[]): readonly Effect[] {
  const byOrigin = groupedBy(effects, (effect) => effect.origin ?? effect);
  return [...byOrigin.values()].flatMap((variants) => {
    const [next, ...others] = variants.slice(maxVariants);
    if (next === undefined || others.length === 0) return variants;
    const rest = join([next, ...others]);
    const cells = [nameSome(rest.names), 'with other values', aside('(-v lists them)')];
    return [...variants.slice(0, maxVariants), { ...rest, rows: [row(rest.sign, cells)] }];
  });
}

function foldOverflow(effects: readonly Effect[]): readonly Effect[] {
  const room = { lone: maxLoneRows, following: maxFollowingRows };
  const overflow = new Set<Effect>();
  const editsFirst = effects.toSorted(
    (left, right) => Number(right.isEdited) - Number(left.isEdited),
  );
  for (const effect of editsFirst) {
    const kind = effect.sign === '+' || effect.sign === '-' ? 'lone' : 'following';
    if (effect.isEdited && (kind === 'following' || effect.noun === 'variable')) continue;
    if (room[kind] <= 0) overflow.add(effect);
    room[kind] -= effect.rows.length;
  }
  const groups = groupedBy(effects, (effect) =>
    overflow.has(effect)
      ? [effect.sign, effect.noun, effect.isEdited, keyOfScope(effect)].join()
      : effect,
  );
  return [...groups.values()].flatMap((group): Effect | Group<Effect> => {
    if (group.length <= 3) return group;
    const rest = join(group);
    const cells = [
      counted(rest.names.length, `more ${rest.noun}`),
      nameSome(rest.names, rest.isEdited ? Infinity : 3),
      aside('(-v shows them)'),
    ];
    return { ...rest, rows: [row(rest.sign, cells)] };
  });
}

function join(group: Group<Effect>): Effect {
  return {
    ...group[0],
    ...joinScopes(group),
    names: group.flatMap(({ names }) => names),
    playbooks: unite(group, ({ playbooks = [] }) => playbooks),
  };
}
