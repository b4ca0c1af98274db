/**
 * Ranks the layers of an amended tag for a trace. An amendment overrides its own tag, but not the other tags of that
 * order. These are compared with the merged value of the tag and its amendments.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { overlayAlone, withValue } from '../../inventory/resolve/overlay.js';
import { trace, type Writer } from '../../inventory/resolve/trace.js';
import { unify } from '../../inventory/resolve/unify.js';

type Writers = readonly Writer<Layer>[];

/** Takes the writers of one variable at one order, and returns the ranks that they form, lowest first. */
export function rankAmended(peers: Writers): readonly Writers[] {
  if (peers.length < 2 || !peers.some(isAmendment)) return [peers];
  const byTag = [...groupedBy(peers, ({ layer }) => layer.name).values()];
  if (byTag.length > 1) return [byTag.flatMap(mergeWriters)];
  return [peers.filter((writer) => !isAmendment(writer)), peers.filter(isAmendment)].filter(
    (rank) => rank.length > 0,
  );
}

function isAmendment({ layer }: Writer<Layer>): boolean {
  return layer.amendsTag === true;
}

/** Gives a tag one writer, if both its definition and an amendment set the variable. */
function mergeWriters(writers: Writers): Writers {
  const original = writers.find((writer) => !isAmendment(writer));
  const amendments = writers.filter(isAmendment);
  if (original === undefined || amendments.length === 0) return writers;
  const higher = amendments.map(({ entry }) => entry.value).reduce((a, b) => unify(a, b));
  const entry = withValue(original.entry, overlayAlone(original.entry.value, higher));
  return [{ layer: original.layer, entry, parts: trace([[original], amendments]) }];
}
