/** Decides what moves where, and collects the causes that prevent it. Changes no text. */
import { diagnostic, type Diagnostic, type Outcome } from '../../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../../base/source/source.js';
import { didYouMean, nearest } from '../../../base/text/suggest.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { findEntry, markerOf } from '../../../formats/yaml/node.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { listTagGroups } from '../../../inventory/model/tag-groups.js';
import { settleContests, type Move } from './contests.js';
import {
  listDefinitions,
  listUnplaced,
  type Definition,
  type FolderFile,
  type Place,
} from './definitions.js';
import { findObstacle, findOutsiders, findSharing } from './obstacles.js';
import { raiseOrders, type RaisedOrder } from './raise-orders.js';
import { refuse } from './refusal.js';
import { checkOtherFiles, checkUnreadFiles } from './rivals.js';
import type { Scene } from './scene.js';

export interface MovePlan {
  readonly moves: readonly Move[];
  readonly orders: readonly RaisedOrder[];
  /** The definitions in `vars` whose `!append` or `!unset` has stopped the inventory, and gets a value to act on. */
  readonly activated: readonly Definition[];
  readonly addsGroupVariables: boolean;
  /** The groups whose unlisted hosts must keep their values. */
  readonly openGroups: readonly string[];

  /** The files that set one of the variables, but are for no group or host that all plays get from the inventory. */
  readonly untouched: readonly FolderFile[];
}

export function planMove(scene: Scene, variables: readonly string[]): Outcome<MovePlan> {
  const { resolved, mistakes, files, places, mergesMaps } = scene;
  const isActivated = (definition: Definition): boolean => hasIdleMarker(definition, mistakes);
  const plans = variables.map((name) => {
    const definitions = listDefinitions(places, name);
    const { moves, wins } = settleContests(definitions, resolved.hosts, {
      mergesMaps,
      isActivated,
    });
    const taken = moves.flatMap(({ definition, overridden }) => [...overridden, definition]);
    const errors = [
      ...checkOtherFiles(scene, listUnplaced(files, places), name),
      ...checkUnreadFiles(places, resolved.hosts, name),
      ...taken.flatMap((one) => {
        const cause = findObstacle(scene, one);
        return cause ? refuse(one.entry, cause) : [];
      }),
    ];
    const isIdle = errors.length === 0 && definitions.every(({ place }) => place.kind === 'vars');
    return { definitions, moves, wins, errors: isIdle ? [reportIdle(name, places)] : errors };
  });
  const wins = plans.flatMap((plan) => plan.wins);
  const moves = plans.flatMap((plan) => plan.moves);
  const orders = raiseOrders(resolved, wins, moves);
  const all = plans.map(({ definitions }) => definitions);
  const reach = planReach(scene, all);
  const errors = plans.flatMap((plan) => plan.errors);
  const later = orders.ok ? checkRaised(scene, orders.value) : [orders.error];
  return {
    value: {
      moves,
      orders: orders.ok ? orders.value : [],
      activated: all.flat().filter(isActivated),
      untouched: listUnplaced(files, places).filter(({ vars }) =>
        variables.some((name) => findEntry(vars, name)),
      ),
      ...reach.value,
    },
    diagnostics: errors.length > 0 ? errors : [...later, ...reach.diagnostics],
  };
}

function hasIdleMarker({ entry, place }: Definition, mistakes: readonly Diagnostic[]): boolean {
  if (place.kind !== 'vars') return false;
  const marked = collectFromNodes([entry.value], (node) =>
    node.kind === 'unset' || markerOf(node) === '!append' ? node : undefined,
  );
  return marked.some(({ source, end }) =>
    mistakes.some(
      ({ span }) =>
        span.source.path === source.path && span.start >= entry.start && span.start <= end,
    ),
  );
}

function reportIdle(name: string, places: readonly Place[]): Diagnostic {
  const names = new Set(places.flatMap(({ vars }) => vars.entries.map(({ key }) => key)));
  const [head = ''] = name.split(/[.[]/);
  const similar = names.has(name) ? undefined : nearest(name, names);
  const help = names.has(head)
    ? `a variable moves as a whole, so name \`${head}\``
    : similar && didYouMean(similar);
  const message = names.has(name)
    ? `\`${name}\` is already set only in \`vars\``
    : `no \`defaults\`, \`group_vars\` or \`host_vars\` of this inventory set \`${name}\``;
  return diagnostic('import/nothing-to-move', nowhere, message, names.has(name) ? {} : { help });
}

/** An amendment cannot change the order of a tag. */
function checkRaised(scene: Scene, orders: readonly RaisedOrder[]): readonly Diagnostic[] {
  return orders.flatMap(({ tag, above, reason, order }) => {
    const cause = findSharing(scene, tag.source);
    if (cause === undefined) return [];
    const message = `tag \`${tag.name}\` ${reason} \`${above}\`, but cannot get a higher \`order\`, because ${cause.reason}`;
    const help = `write \`order: ${order}\` there if that suits all inventories, and run the command again`;
    return diagnostic('import/cannot-move', nowhere, message, { help });
  });
}

/**
 * `vars` reach a host that the inventory does not list only through `group_variables`. The option is added if it is
 * needed, unless it would give such hosts other variables too.
 */
function planReach(
  scene: Scene,
  variables: readonly (readonly Definition[])[],
): Outcome<Pick<MovePlan, 'addsGroupVariables' | 'openGroups'>> {
  const { open, inventory, around } = scene;
  const exposed = variables.flatMap((definitions) =>
    definitions.flatMap(({ entry, place: { kind, holder } }) => {
      const outsiders = kind === 'vars' ? undefined : findOutsiders(scene, holder);
      if (outsiders === undefined && (kind === 'vars' || holder.kind !== 'inventory')) return [];
      const hasRivals = holder.kind !== 'inventory' && definitions.length > 1;
      return { entry, holder, outsiders, hasRivals };
    }),
  );
  const [main] = open.loaded?.workspace.documents ?? [];
  const isHarmless =
    nodeAt(main?.root, 'ansible', 'group_variables') === undefined &&
    inventory.ansible.variables === 'hosts' &&
    inventory.vars.every(({ entries }) => entries.length === 0) &&
    [...inventory.tags.values()].every(
      ({ name, vars }) => !vars?.entries.length || !findOutsiders(scene, { kind: 'tag', name }),
    );
  const addsGroupVariables = exposed.length > 0 && isHarmless;
  const reaches = addsGroupVariables || inventory.ansible.groupVariables !== undefined;
  const diagnostics = exposed.flatMap(({ entry, outsiders, hasRivals }) => {
    if (reaches && !hasRivals) return [];
    if (outsiders === undefined && !around.hasUnlistedHosts) return [];
    return refuse(entry, {
      reason: `it would no longer reach ${outsiders ?? '`localhost` and the hosts that a play adds'}`,
      help: hasRivals
        ? 'leave this variable where it is'
        : 'set `ansible: {group_variables: true}`, which gives these hosts all `vars` of their groups',
    });
  });
  const groups = exposed.flatMap(({ holder }) =>
    holder.kind === 'tag' ? listTagGroups(holder.name, inventory) : 'all',
  );
  const openGroups = reaches ? [...new Set(groups)] : [];
  return { value: { addsGroupVariables, openGroups }, diagnostics };
}
