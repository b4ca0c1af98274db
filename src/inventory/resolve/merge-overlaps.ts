/**
 * Warns about each merge key (`<<`) whose result depends on the version of PyYAML. In a list of
 * maps the first one wins, according to the YAML specification and PyYAML up to 6.0.3.
 *
 * PyYAML 6.0.4 instead goes through the pairs in source order and skips keys that it has already
 * seen. If a name still occurs twice, the last pair wins. A key counts as seen only if it is the
 * same string object. That happens when an anchor is merged twice or, in CPython, when the key is a
 * single character.
 *
 * PyYAML 6.0.5 goes through the maps from last to first, and skips the pairs that it has already seen.
 * In `[*base, *other, *derived]`, those of `base` then come with `derived`, and lose to `other`.
 */
import { diagnostic, type Diagnostic, type Related } from '../../base/diagnostics/diagnostic.js';
import type { Document, Entry, MergedMap } from '../../formats/yaml/node.js';
import { pushAll } from '../../base/data/arrays.js';
import { identical } from './unify.js';

/** A key whose value depends on the version. */
interface Overlap {
  /** The entry that wins here, and the one that wins in that version of PyYAML. */
  readonly winner: Entry;
  readonly pyyamlWinner: Entry;
  readonly version: MergeReading['version'];
}

const maxNames = 3;

/** Reports each difference once, at the merge key that causes it. */
export function findMergeOverlaps({ merges = [] }: Document): Diagnostic[] {
  const readings: readonly MergeReading[] = [
    { version: '6.0.4', identityOf: identityInCPython, entriesByMap: new Map() },
    { version: '6.0.4', identityOf: identityOfAnchor, entriesByMap: new Map() },
    { version: '6.0.5', identityOf: identityOfAnchor, entriesByMap: new Map() },
  ];
  const byEntries = new Map<readonly Entry[], MergedMap>();
  return merges.flatMap((merged) => {
    byEntries.set(merged.entries, merged);
    const [source = [], ...otherSources] = merged.sources;
    if (otherSources.length === 0 && !byEntries.has(source)) return [];
    const overlaps = overlapsIn(
      merged,
      readings.map((reading) => [reading, pairsOf(reading, byEntries, merged.entries)]),
    );
    if (overlaps.length === 0) return [];
    // Continue with the entries that win in this tool, so that the warning is not repeated for maps
    // that merge this one.
    for (const reading of readings) settle(reading, merged.entries, overlaps);
    return [warning(merged, overlaps)];
  });
}

/**
 * The pairs that PyYAML computes for each map with merge keys. A map is identified by its
 * entries as this tool parsed them.
 */
interface MergeReading {
  readonly version: '6.0.4' | '6.0.5';
  /** Returns equal results for keys that PyYAML treats as the same. */
  readonly identityOf: (entry: Entry) => Entry | string;
  readonly entriesByMap: Map<readonly Entry[], readonly Entry[]>;
}

function identityOfAnchor(entry: Entry): Entry {
  return entry;
}

function identityInCPython(entry: Entry): Entry | string {
  return entry.key.length < 2 && entry.key <= '\u00ff' ? entry.key : entry;
}

/** Returns the pairs of a map, including merged ones. If a name repeats, the last pair wins. */
function pairsOf(
  reading: MergeReading,
  byEntries: ReadonlyMap<readonly Entry[], MergedMap>,
  entries: readonly Entry[],
): readonly Entry[] {
  const merged = byEntries.get(entries);
  if (merged === undefined) return entries;
  const cached = reading.entriesByMap.get(entries);
  if (cached !== undefined) return cached;
  const identities = new Set<Entry | string>();
  const pairs: Entry[] = [];
  const sources = reading.version === '6.0.5' ? merged.sources.toReversed() : merged.sources;
  for (const source of sources) {
    for (const pair of pairsOf(reading, byEntries, source)) {
      const identity = reading.identityOf(pair);
      if (identities.has(identity)) continue;
      identities.add(identity);
      pairs.push(pair);
    }
  }
  pushAll(pairs, merged.own);
  reading.entriesByMap.set(entries, pairs);
  return pairs;
}

/** Replaces the overlapping pairs of a map with the ones that win in this tool. */
function settle(
  { entriesByMap }: MergeReading,
  entries: readonly Entry[],
  overlaps: readonly Overlap[],
): void {
  const winners = new Map(overlaps.map(({ winner }) => [winner.key, winner]));
  const remainingPairs = (entriesByMap.get(entries) ?? []).filter(({ key }) => !winners.has(key));
  entriesByMap.set(entries, [...remainingPairs, ...winners.values()]);
}

function overlapsIn(
  { entries }: MergedMap,
  readings: readonly (readonly [MergeReading, readonly Entry[]])[],
): readonly Overlap[] {
  const winners = readings.map(([{ version }, pairs]) => ({
    version,
    byKey: new Map(pairs.map((pair) => [pair.key, pair])),
  }));
  return entries.flatMap((winner) => {
    for (const { version, byKey } of winners) {
      const pyyamlWinner = byKey.get(winner.key);
      if (pyyamlWinner !== undefined && !identical(pyyamlWinner.value, winner.value))
        return [{ winner, pyyamlWinner, version }];
    }
    return [];
  });
}

function warning(merged: MergedMap, overlaps: readonly Overlap[]): Diagnostic {
  const names = overlaps.slice(0, maxNames).map(({ winner }) => `\`${winner.key}\``);
  const omittedCount = overlaps.length - names.length;
  const listed = `${names.join(', ')}${omittedCount === 0 ? '' : ` and ${omittedCount} more`}`;
  const isList = merged.sources.length > 1;
  const message = isList
    ? `maps in this merge list set ${listed} to different values, and which one wins depends on the version of PyYAML`
    : `the merged map overrides ${listed} from a nested merge, but PyYAML 6.0.4 ignores the override`;
  return diagnostic('check/merge-overlap', merged, message, {
    related: overlaps.slice(0, maxNames).flatMap((overlap) => relatedOf(overlap, isList)),
    help: `set ${names.length === 1 ? 'it' : 'them'} in this map next to \`<<\`: explicit keys win in every version`,
  });
}

function relatedOf(
  { winner, pyyamlWinner, version }: Overlap,
  isList: boolean,
): readonly Related[] {
  const key = `\`${winner.key}\``;
  const [winnerNote, pyyamlNote] =
    isList && version === '6.0.4'
      ? [
          `the first map with ${key} wins here, as in PyYAML up to 6.0.3`,
          winner.key.length < 2
            ? `${key} is also set here, in the last map`
            : `the last map with ${key} wins in PyYAML 6.0.4`,
        ]
      : [`${key} has this value here`, `${key} has this value in PyYAML ${version}`];
  return [
    { span: winner, message: winnerNote },
    { span: pyyamlWinner, message: pyyamlNote },
  ];
}
