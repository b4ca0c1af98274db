/**
 * Finds the *idle* values of a typed inventory, which have no effect: those that are overridden on every host, and
 * those that every host would also get from a lower layer, such as a tag of a lower `order`:
 *
 *     vars: {port: 80}                            # idle: overridden on the only host
 *     tags:
 *       web: {vars: {port: 8080}}
 *     hosts:
 *       web1: {tags: [web], vars: {port: 8080}}   # idle: repeats the value of the tag
 *
 * A map that is idle as a whole is reported once. A value is not idle if a *neighbour* needs it, which is another
 * inventory that reads the same files.
 */
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { groupedBy } from '../base/data/grouped-by.js';
import type { Span } from '../base/source/source.js';
import type { MapNode, Entry, Node } from '../formats/yaml/node.js';
import { pathText } from '../base/text/path-text.js';
import { plain, removable, type RuleFinding } from './finding.js';
import { inventoryOf, mayBeJoined, type Linted } from './linted.js';
import { leavesOf, hasKeys } from './needed-values.js';
import { removerFrom } from './remove-values.js';
import { sequencesNamed, traceValues, type ValueUse } from './trace-values.js';
import { isReachedByData } from './data-reach.js';
import { listTagEntries } from '../inventory/model/tag-entries.js';
import { entriesOf } from '../formats/yaml/look-up.js';
import { overlapTest } from '../base/source/ranges.js';
import { liesWithin } from '../analysis/playbooks/model.js';

/** Some host needs the value, every host overrides it, or it repeats a value that the hosts get anyway. */
type ValueEffect = 'used' | 'loses' | 'repeats';

/** Yields findings, and `undefined` wherever the caller may pause. */
export function* findIdleValues(linted: Linted): Generator<RuleFinding | undefined> {
  const { resolved } = linted.resolution;
  const trace = yield* traceValues(resolved);
  const neighbourEffects = yield* effectsInNeighbours(linted);
  const effectOf = (entry: Entry): ValueEffect => {
    const { value } = entry;
    // A host of this inventory, or else of a neighbour, needs the entry.
    if (trace.wins.has(entry)) return 'used';
    const neighbourEffect = neighbourEffects?.get(linted.locationKey(entry));
    if (neighbourEffect === 'used') return 'used';
    // A map that is not empty is judged by its entries.
    if (hasKeys(entry)) return combineEffects(entriesOf(value).map(effectOf));
    // An overridden `port: &p 80` is still needed if a host gets its value (`trace.nodes`) through `other: *p`.
    if (trace.nodes.has(value) && hasInlineValue(entry)) return 'used';
    // No host needs the entry. It repeats if some host would get the same value without it.
    return trace.repeats.has(entry) || neighbourEffect === 'repeats' ? 'repeats' : 'loses';
  };
  const idleValues: IdleValue[] = [];
  for (const { vars, ...layer } of layersOf(linted)) {
    // The values are not judged if no host gets this map, or if a host that a host source adds later may get it.
    if (!trace.reached.has(vars) || isReachedByData(linted, vars)) continue;
    for (const idleEntry of listOutermostIdle(vars, [], effectOf))
      if (!linted.mayBeUsedElsewhere(idleEntry.entry)) idleValues.push({ ...idleEntry, ...layer });
  }
  const neededForKeyOrder = yield* findOrderingEntries(resolved, idleValues);
  const isInTag = tagTester(linted);
  for (const idle of idleValues) {
    const warning = diagnosticOf(idle, trace, isInTag);
    // A redundant map may have overridden parts. `explainedBy` hides their findings behind the warning on the whole
    // map, unless the user has turned that warning off or lowered its level.
    for (const lost of listLostParts(idle, effectOf))
      yield {
        diagnostic: diagnosticOf({ ...idle, ...lost }, trace, isInTag),
        explainedBy: [warning],
      };
    // Under `group_variables`, hosts that the inventory does not list get the shared values too, so there is no fix.
    if (resolved.inventory.ansible.groupVariables !== undefined && !idle.isHostValue)
      yield plain({
        ...warning,
        help: 'remove it, unless `localhost` or a host that a play adds needs it',
      });
    else if (neededForKeyOrder.has(idle.entry))
      yield plain({
        ...warning,
        help: 'you can remove it by hand; that changes the order of keys, which matters only if plays loop over them',
      });
    else yield removable(warning, `Remove \`${pathText(idle.keys)}\``);
  }
}

/**
 * Returns a test for whether a place is in the `vars` of a tag. Only a value from there can be beaten by a higher
 * `order`.
 */
function tagTester(linted: Linted): (span: Span) => boolean {
  const tags = [...inventoryOf(linted).tags.values()].flatMap(listTagEntries);
  const overlaps = overlapTest(tags.flatMap(({ vars }) => vars ?? []));
  return ({ source, start }) => overlaps({ source, start, end: start + 1 });
}

interface IdleEntry {
  readonly entry: Entry;
  readonly keys: readonly string[];
  readonly effect: ValueEffect;
}

interface IdleValue extends IdleEntry {
  /** The owner of the value, e.g. "tag `home` (order 20)". */
  readonly owner: string;
  readonly isHostValue?: true;
}

/** The entries that are written in a map, each with its path and effect. `parentKeys` is the path of the map. */
function listEntries(
  map: Node,
  parentKeys: readonly string[],
  effectOf: (entry: Entry) => ValueEffect,
): IdleEntry[] {
  return entriesOf(map)
    .filter((entry) => isWrittenInside(entry, map))
    .map((entry) => ({ entry, keys: [...parentKeys, entry.key], effect: effectOf(entry) }));
}

/** The outermost entries of a map that have no effect. */
function listOutermostIdle(
  map: Node,
  parentKeys: readonly string[],
  effectOf: (entry: Entry) => ValueEffect,
): IdleEntry[] {
  return listEntries(map, parentKeys, effectOf).flatMap((part) =>
    part.effect === 'used' ? listOutermostIdle(part.entry.value, part.keys, effectOf) : part,
  );
}

/** The overridden values in a map that is reported as redundant. */
function listLostParts(
  { entry, keys, effect }: IdleEntry,
  effectOf: (entry: Entry) => ValueEffect,
): readonly IdleEntry[] {
  if (effect !== 'repeats') return [];
  return listEntries(entry.value, keys, effectOf).flatMap((part) =>
    part.effect === 'loses' ? part : listLostParts(part, effectOf),
  );
}

/**
 * Returns the idle entries that must stay when all others are removed, because they determine the order in which plays
 * see the keys of a map. Top-level variables are sorted, so only maps and their entries need this check.
 */
function* findOrderingEntries(
  resolved: Linted['resolution']['resolved'],
  idleValues: readonly IdleValue[],
): Generator<undefined, ReadonlySet<Entry>> {
  const mayAffectOrder = ({ keys, entry }: IdleValue): boolean =>
    keys.length > 1 || entry.value.kind === 'map';
  const variableOf = ({ keys }: IdleValue): string => keys[0] ?? '';
  const valuesToTry = idleValues.filter(mayAffectOrder);
  const entriesToTry = new Set(valuesToTry.map(({ entry }) => entry));
  if (valuesToTry.length === 0) return new Set();
  // For each of these variables, the lists of values that hosts merge.
  const sequences = yield* sequencesNamed(resolved, new Set(valuesToTry.map(variableOf)));
  const removedAnyway = idleValues.flatMap((value) => (mayAffectOrder(value) ? [] : value.entry));
  // `tryRemoving` returns false, and undoes the removal, if a host would get another value or order of keys.
  const tryRemoving = yield* removerFrom(sequences, entriesToTry, new Set(removedAnyway));
  const neededEntries = new Set(entriesToTry);
  for (const value of valuesToTry) {
    if (tryRemoving(value.entry, variableOf(value))) neededEntries.delete(value.entry);
    yield undefined;
  }
  return neededEntries;
}

function diagnosticOf(
  { entry, keys, effect, owner, isHostValue }: IdleValue,
  trace: ValueUse,
  isInTag: (span: Span) => boolean,
): Diagnostic {
  const name = pathText(keys);
  if (effect === 'repeats') {
    return diagnostic(
      'lint/redundant-value',
      entry,
      `\`${name}\` of ${owner} is redundant: ${isHostValue ? 'the host already gets' : 'its hosts already get'} this value`,
      { help: 'remove it, or silence this finding with a comment' },
    );
  }
  const winner = leavesOf(entry)
    .map((leaf) => trace.overriddenBy.get(leaf))
    .find(Boolean);
  return diagnostic(
    'lint/overridden-value',
    entry,
    `\`${name}\` of ${owner} has no effect: it is overridden on every host`,
    {
      related:
        winner === undefined
          ? []
          : [{ span: winner.span, message: `overridden here, e.g. on host \`${winner.host}\`` }],
      help:
        winner === undefined || isInTag(winner.span)
          ? 'remove it, or increase the `order` of the tag that should win'
          : 'remove it, or remove what overrides it',
    },
  );
}

interface NamedLayer {
  readonly vars: MapNode;
  readonly owner: string;
  readonly isHostValue?: true;
}

/** The maps of variables that are written in the inventory, each with the words for its owner. */
function* layersOf(linted: Linted): Generator<NamedLayer> {
  const { vars, tags, hosts, ansible } = inventoryOf(linted);
  for (const layer of vars) yield { vars: layer, owner: 'the inventory' };
  for (const tag of [...tags.values()].flatMap(listTagEntries)) {
    // A host that a play adds to the group of the tag may lack the values that override those of the tag.
    if (ansible.groupVariables && mayBeJoined(linted, tag)) continue;
    // An amendment is an entry with `amends: true`, which adds to a tag that is defined elsewhere.
    const owner = `${tag.amendment ? 'the amendment of ' : ''}tag \`${tag.name}\` (order ${tag.order})`;
    if (tag.vars !== undefined) yield { vars: tag.vars, owner };
  }
  // The hosts of a range share one map. A host with a `record` comes from the data of a host source, so its values are
  // not written in the inventory. `groupedBy` leaves it out, since its key is undefined.
  const hostsByVars = groupedBy(hosts, ({ definition }) =>
    definition.record ? undefined : definition.vars,
  );
  for (const [hostVars, [{ definition }]] of hostsByVars)
    yield { vars: hostVars, owner: `host \`${definition.name.name}\``, isHostValue: true };
}

/** The effect of a map, from those of its entries. */
function combineEffects(effects: readonly ValueEffect[]): ValueEffect {
  if (effects.includes('used')) return 'used';
  return effects.includes('repeats') ? 'repeats' : 'loses';
}

/** False for an alias such as `port: *default`, whose value is written before `end`, the end of the key. */
function hasInlineValue({ value, end, source }: Entry): boolean {
  return value.source !== source || value.start >= end;
}

/**
 * False for content from a merge key, an alias or a reference, which is reported where it is written. Such an entry
 * either lies outside the map, or has no place of its own and so has the very span of the map.
 */
function isWrittenInside(entry: Entry, map: Span): boolean {
  return liesWithin(entry, map) && !(entry.start === map.start && entry.end === map.end);
}

/**
 * Computes the effect of each value in the neighbouring inventories, keyed by location. Returns
 * undefined if there are no neighbours.
 */
function* effectsInNeighbours({
  neighbours,
  locationKey,
}: Linted): Generator<undefined, ReadonlyMap<string, ValueEffect> | undefined> {
  if (neighbours.resolutions.length === 0) return undefined;
  const effects = new Map<string, ValueEffect>();
  for (const { resolved } of neighbours.resolutions) {
    const { wins, repeats } = yield* traceValues(resolved);
    for (const entry of repeats)
      if (!effects.has(locationKey(entry))) effects.set(locationKey(entry), 'repeats');
    for (const entry of wins) effects.set(locationKey(entry), 'used');
  }
  return effects;
}
