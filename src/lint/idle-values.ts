/**
 * Finds values without any effect: those that are overridden on every host, and those that every
 * host would also get from lower layers. If this applies to a whole map, it is reported once. The
 * result is exact: see `needed-values.ts`.
 */
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { groupedBy } from '../base/data/grouped-by.js';
import type { Span } from '../base/source/source.js';
import type { MapNode, Entry } from '../formats/yaml/node.js';
import { pathText } from '../base/text/path-text.js';
import { plain, removable, type Finding } from './finding.js';
import { inventoryOf, mayBeJoined, type Linted } from './linted.js';
import { leavesOf } from './needed-values.js';
import { removerFrom } from './remove-values.js';
import { sequencesNamed, traceValues, type ValueUse } from './trace-values.js';
import { isReachedByData } from './data-reach.js';
import { listTagEntries } from '../inventory/model/tag-entries.js';

type ValueEffect = 'used' | 'loses' | 'repeats';

/** Yields findings, and `undefined` wherever the caller may pause. */
export function* findIdleValues(linted: Linted): Generator<Finding | undefined> {
  const { resolved } = linted.resolution;
  const trace = yield* traceValues(resolved);
  const neighbourEffects = yield* effectsInNeighbours(linted);
  const effectOf = (entry: Entry): ValueEffect => {
    const { value } = entry;
    if (trace.wins.has(entry)) return 'used';
    const neighbourEffect = neighbourEffects?.get(linted.locationKey(entry));
    if (neighbourEffect === 'used') return 'used';
    if (value.kind === 'map' && value.entries.length > 0)
      return combineEffects(value.entries.map(effectOf));
    if (trace.nodes.has(value) && hasInlineValue(entry)) return 'used';
    return trace.repeats.has(entry) || neighbourEffect === 'repeats' ? 'repeats' : 'loses';
  };
  const idleValues: IdleValue[] = [];
  for (const { vars, owner, isHostValue = false } of layersOf(linted)) {
    if (!trace.reached.has(vars) || isReachedByData(linted, vars)) continue;
    for (const entry of vars.entries) {
      if (isWrittenInside(entry, vars))
        for (const idleEntry of idleIn(entry, [], effectOf))
          if (!linted.mayBeUsedElsewhere(idleEntry.entry))
            idleValues.push({ ...idleEntry, owner, isHostValue });
    }
  }
  const removableEntries = yield* findRemovable(resolved, idleValues);
  const isInTag = tagTester(linted);
  for (const idle of idleValues) {
    const warning = diagnosticOf(idle, trace, isInTag);
    for (const lost of listLostParts(idle, effectOf))
      yield {
        ...plain(diagnosticOf({ ...idle, ...lost }, trace, isInTag)),
        explainedBy: [warning],
      };
    if (resolved.inventory.ansible.groupVariables !== undefined && !idle.isHostValue) {
      yield plain({
        ...warning,
        help: 'remove it, unless `localhost` or a host that a play adds needs it',
      });
      continue;
    }
    yield removableEntries.has(idle.entry)
      ? removable(warning, `Remove \`${pathText(idle.keys)}\``)
      : plain({
          ...warning,
          help: 'you can remove it by hand; that changes the order of keys, which matters only if plays loop over them',
        });
  }
}

/** Tells values of tags from those of hosts, transports and expressions, which no `order` beats. */
function tagTester(linted: Linted): (span: Span) => boolean {
  const tags = [...inventoryOf(linted).tags.values()].flatMap(listTagEntries);
  const bySource = groupedBy(
    tags.flatMap(({ vars }) => vars ?? []),
    ({ source }) => source,
  );
  return ({ source, start }) =>
    bySource.get(source)?.some((vars) => vars.start <= start && start < vars.end) === true;
}

interface IdleEntry {
  readonly entry: Entry;
  readonly keys: readonly string[];
  readonly effect: ValueEffect;
}

interface IdleValue extends IdleEntry {
  /** The owner of the value, e.g. "tag `home` (order 20)". */
  readonly owner: string;
  readonly isHostValue: boolean;
}

function* idleIn(
  entry: Entry,
  parentKeys: readonly string[],
  effectOf: (entry: Entry) => ValueEffect,
): Generator<IdleEntry> {
  const keys = [...parentKeys, entry.key];
  const effect = effectOf(entry);
  const { value } = entry;
  if (effect !== 'used') yield { entry, keys, effect };
  else if (value.kind === 'map')
    for (const childEntry of value.entries)
      if (isWrittenInside(childEntry, value)) yield* idleIn(childEntry, keys, effectOf);
}

/** The overridden values in a map that is reported as redundant. */
function listLostParts(
  { entry: { value }, keys, effect }: IdleEntry,
  effectOf: (entry: Entry) => ValueEffect,
): readonly IdleEntry[] {
  if (effect !== 'repeats' || value.kind !== 'map') return [];
  return value.entries
    .filter((entry) => isWrittenInside(entry, value))
    .map((entry) => ({ entry, keys: [...keys, entry.key], effect: effectOf(entry) }))
    .flatMap((part) => (part.effect === 'loses' ? part : listLostParts(part, effectOf)));
}

/**
 * Returns the values that can be removed together. Even an overridden map key can determine the
 * order in which plays see the keys. Top-level variables are sorted, so only maps and their entries
 * need this check.
 */
function* findRemovable(
  resolved: Linted['resolution']['resolved'],
  idleValues: readonly IdleValue[],
): Generator<undefined, ReadonlySet<Entry>> {
  const isDeep = ({ keys, entry }: IdleValue): boolean =>
    keys.length > 1 || entry.value.kind === 'map';
  const deep = idleValues.filter(isDeep);
  const required = new Set(deep.map(({ entry }) => entry));
  if (deep.length > 0) {
    const sequences = yield* sequencesNamed(
      resolved,
      new Set(deep.flatMap(({ keys: [name = ''] }) => [name])),
    );
    const removed = idleValues.flatMap((value) => (isDeep(value) ? [] : [value.entry]));
    const remove = yield* removerFrom(sequences, new Set(required), new Set(removed));
    for (const {
      entry,
      keys: [name = ''],
    } of deep) {
      if (remove(entry, name)) required.delete(entry);
      yield undefined;
    }
  }
  return new Set(idleValues.flatMap(({ entry }) => (required.has(entry) ? [] : [entry])));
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
    .find((candidate) => candidate !== undefined);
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

function* layersOf(linted: Linted): Generator<NamedLayer> {
  const { vars, tags, hosts, ansible } = inventoryOf(linted);
  for (const layer of vars) yield { vars: layer, owner: 'the inventory' };
  for (const tag of [...tags.values()].flatMap(listTagEntries)) {
    // A host that joins the group of the tag may lack the values that override those of the tag.
    if (ansible.groupVariables && mayBeJoined(linted, tag)) continue;
    const owner = `${tag.amendment ? 'the amendment of ' : ''}tag \`${tag.name}\` (order ${tag.order})`;
    if (tag.vars !== undefined) yield { vars: tag.vars, owner };
  }
  const visited = new Set<MapNode>();
  for (const { definition } of hosts) {
    if (
      definition.vars === undefined ||
      definition.record !== undefined ||
      visited.has(definition.vars)
    )
      continue;
    visited.add(definition.vars);
    yield { vars: definition.vars, owner: `host \`${definition.name.name}\``, isHostValue: true };
  }
}

function combineEffects(effects: readonly ValueEffect[]): ValueEffect {
  if (effects.includes('used')) return 'used';
  return effects.includes('repeats') ? 'repeats' : 'loses';
}

/** False for an alias, whose value is written elsewhere. */
function hasInlineValue({ value, end, source }: Entry): boolean {
  return value.source !== source || value.start >= end;
}

/**
 * False for content from a merge key, an alias or a reference, which is reported where it is
 * written.
 */
function isWrittenInside(entry: Entry, map: MapNode): boolean {
  if (entry.start === map.start && entry.end === map.end) return false;
  return entry.source === map.source && entry.start >= map.start && entry.end <= map.end;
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
