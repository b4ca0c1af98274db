/** Decides whether one layer of a transport replaces another whole, as one of another kind does. */
import type { Tag } from '../model/inventory.js';
import { listTagTransports } from '../model/tag-entries.js';
import type { Transport, TransportLayer } from '../model/transport.js';
import { identical } from './unify.js';

/**
 * Whether two transports both have a kind, and their kinds differ. The kind is the `type`, and for a plugin also its
 * `connection`.
 */
export function replacesKind(lower: Transport, higher: Transport): boolean {
  if (lower.type === 'untyped' || higher.type === 'untyped') return false;
  if (lower.type !== 'plugin' || higher.type !== 'plugin') return lower.type !== higher.type;
  const [below, above] = [lower.connection, higher.connection];
  if (below === undefined || above === undefined) return true;
  return !identical(below, above);
}

/** The layers of a tag's transport, without that of its definition if an amendment replaces it whole. */
export function listKeptTransports(tag: Tag): readonly TransportLayer[] {
  const layers = listTagTransports(tag);
  const [first, ...amendments] = layers;
  if (first?.amendsTag) return layers;
  return amendments.some(({ transport }) => replacesWhole(first?.transport, transport))
    ? amendments
    : layers;
}

/**
 * Whether the higher transport drops all fields of the lower one. Undefined stands for `transport: null`. The fields of
 * a transport without a `type` are kept only by `ssh`, or by another one without a `type`.
 */
function replacesWhole(lower: Transport | undefined, higher: Transport | undefined): boolean {
  if (lower === undefined || higher === undefined) return true;
  if (lower.type !== 'untyped') return replacesKind(lower, higher);
  return higher.type === 'plugin' || higher.type === 'local';
}
