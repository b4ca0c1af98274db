/**
 * Turns one change of an inventory into its object in the JSON of `diff` and `apply`. A secret is `"<redacted>"`,
 * and is marked with `redacted`.
 */
import type {
  Cause,
  ListedChange,
  ListedDerived,
  ListedResult,
  Place,
  ShownAspect,
} from '../model/review.js';
import { written, unlessEmpty } from './json-text.js';

/** Gives the fields `host_count` and `host_set`, by which an entry refers to its hosts. */
export type HostFields = (hosts: readonly string[]) => object;

/** Changes of exports have no hosts, and need no `hostFields`. */
export function changeData(change: ListedChange, hostFields?: HostFields): object {
  const { subject, action, name, keys, old, new: current, hosts, cause, switched } = change;
  return {
    subject,
    action,
    name,
    disabled: switched ? switched.to === 'disabled' : undefined,
    reason: switched?.reason,
    keys: unlessEmpty(keys),
    old: old && aspectData(old),
    new: current && aspectData(current),
    uncertain: change.isUncertain ? true : undefined,
    cause: cause && causeData(cause),
    tags: change.tags,
    ...change.effects,
    upstreams: change.origins,
    consumers: change.consumers?.map(({ reference, place }) => ({
      reference,
      place: placeData(place),
    })),
    ...(hosts && hostFields?.(hosts)),
    derived: change.derived?.map((value) => derivedData(value, hostFields)),
  };
}

function aspectData({ name, type, value, isSecret, place }: ShownAspect): object {
  return {
    name,
    type: written(type),
    value: written(value),
    redacted: isSecret || undefined,
    place: place && placeData(place),
  };
}

function causeData({ kind, name, order, reason, over, plays }: Cause): object {
  return { kind, name, order, how: reason, over, plays };
}

function derivedData(value: ListedDerived, hostFields: HostFields | undefined): object {
  return {
    ...value,
    results: value.results.map(({ old, new: current, hosts }) => ({
      old: resultData(old),
      new: resultData(current),
      ...hostFields?.(hosts),
    })),
  };
}

function resultData(result: ListedResult): object {
  return { ...result, value: written(result.value) };
}

export function placeData({ path, line, column }: Place): object {
  return { file: path, line, column };
}
