/**
 * Traces the value of a reference to the export that it names, and on through any re-exports. Each
 * origin records whether the inventory declares the value or which state contains it.
 */
import { holdsUnencrypted } from '../../base/secrecy/secrecy.js';
import { isSameValue } from '../state/changes.js';
import {
  locationOfState,
  stateDeclarationOf,
  type StateDeclaration,
} from '../state/declaration.js';
import { withoutUnsafe } from '../state/nodes.js';
import { readLocalState } from '../state/read-state.js';
import type { StateRead } from '../state/state.js';
import type { Node } from '../../formats/yaml/node.js';
import type { System } from '../../base/platform/system.js';
import { memo } from '../../base/data/memo.js';
import { spanOf, startOf, type Span } from '../../base/source/source.js';
import type { Peer } from './graph.js';
import { parseReferences, type Reference } from './reference-text.js';
import type { UpstreamStates } from './resolve-reference.js';
import { listParts } from '../../formats/yaml/walk.js';

export interface ExportOrigin {
  /** The name in the inventory that refers to it, e.g. `network.vpc_id`. */
  readonly name: string;
  /** 0 for an export of a direct upstream, plus 1 for each re-export. */
  readonly depth: number;
  /** The span of the export's name in its declaration. */
  readonly exported: Span;
  /** Undefined if the inventory itself declares the value. */
  readonly state: StateOrigin | undefined;
}

/** A state that contains a value. If it was not read, only `location` is known. */
export interface StateOrigin {
  /** An absolute path, or an `s3://` URL. */
  readonly location: string;
  readonly serial: number | undefined;
  readonly time: string | undefined;
  /** Who applied it: `user@host`. */
  readonly user: string | undefined;
  /** `missing`: the export is not applied yet. `newer`: it has changed since it was re-exported. */
  readonly status: 'applied' | 'missing' | 'newer' | 'unread';
}

/** Reads a state if that is possible without a network request. */
type ReadState = (declaration: StateDeclaration) => StateRead | undefined;

/** Uses the states that were already read, and looks for others on this machine. */
export function stateReader(system: System, states: UpstreamStates | undefined): ReadState {
  const reads = new Map<string, StateRead | undefined>(
    [...(states ?? [])].map(([, read]) => [read.location, read]),
  );
  return (declaration) =>
    memo(reads, locationOfState(declaration), () => readLocalState(system, declaration));
}

/** Returns the export that a reference names, followed by the exports that it re-exports. */
export function originsOf(
  peer: Peer,
  readState: ReadState,
  reference: Reference,
): readonly ExportOrigin[] {
  const origins: ExportOrigin[] = [];
  const visited = new Set<string>();
  const visit = (from: Peer, link: Reference, depth: number, copy?: Copy): void => {
    const { name } = link.export;
    const upstream = from.upstreams.get(link.upstream.name);
    const definition = upstream?.files
      .flatMap((file) => file.exports)
      .find((entry) => entry.name === name);
    if (upstream === undefined || definition === undefined) return;
    const key = `${upstream.path} ${name}`;
    if (visited.has(key)) return;
    visited.add(key);
    const { value } = definition;
    const references = value === undefined ? [] : referencesIn(value, upstream);
    const declaration =
      value !== undefined && references.length === 0 ? undefined : stateOf(upstream);
    const read = declaration && readState(declaration);
    const state = read?.kind === 'present' ? read.state : undefined;
    const applied = state?.exports.get(name)?.value;
    origins.push({
      name: `${link.upstream.name}.${name}`,
      depth,
      exported: spanOf(definition),
      state: declaration && stateOrigin(locationOfState(declaration), read, name, copy),
    });
    for (const next of references)
      visit(
        upstream,
        next,
        depth + 1,
        state &&
          applied && { time: state.time, value: isVerbatim(value, next) ? applied : undefined },
      );
  };
  visit(peer, reference, 0);
  return origins;
}

/** When a re-export was applied, and its value if it is an exact copy of the original. */
interface Copy {
  readonly time: string | undefined;
  readonly value: Node | undefined;
}

function isVerbatim(value: Node | undefined, { start, end, steps }: Reference): boolean {
  return value?.kind === 'string' && end - start === value.value.length && steps.length === 0;
}

function stateOf({ path, files: [entry] }: Peer): StateDeclaration | undefined {
  const source = entry?.exports[0]?.source ?? { path, name: path, text: '' };
  return entry && stateDeclarationOf(entry, startOf(source));
}

function stateOrigin(
  location: string,
  read: StateRead | undefined,
  name: string,
  copy: Copy | undefined,
): StateOrigin {
  const applied = read?.kind === 'present' ? read.state.exports.get(name) : undefined;
  if (read?.kind !== 'present' || applied === undefined) {
    const status = read === undefined || read.kind === 'broken' ? 'unread' : 'missing';
    return { location, serial: undefined, time: undefined, user: undefined, status };
  }
  const { serial, time, user } = read.state;
  // The re-export may hold an encrypted copy of the value, in which case only times can be
  // compared.
  const isNewer =
    copy?.value === undefined || holdsUnencrypted(applied.value)
      ? copy?.time !== undefined && time !== undefined && time > copy.time
      : !isSameValue(withoutUnsafe(copy.value), withoutUnsafe(applied.value));
  return { location, serial, time, user, status: isNewer ? 'newer' : 'applied' };
}

/** Only inventories with upstreams have references. */
function referencesIn(value: Node, peer: Peer): readonly Reference[] {
  if (peer.upstreams.size === 0) return [];
  if (value.kind === 'string')
    return parseReferences(value.value).pieces.flatMap((piece) =>
      piece.kind === 'reference' ? [piece] : [],
    );
  return listParts(value).flatMap((part) => referencesIn(part, peer));
}

/** The location and origins of a reference. */
interface LocatedReference {
  readonly upstream: string;
  readonly exported: string;
  readonly scalar: Span;
  readonly origins: () => readonly ExportOrigin[];
}

/** Finds the references in a scalar, or in all scalars of a list, which is explained as one value. */
export function originFinder(
  uses: readonly LocatedReference[],
): (value: Span | Node) => readonly ExportOrigin[] {
  const usesBySpan = new Map<string, LocatedReference[]>();
  const keyOf = ({ source, start, end }: Span): string => `${start} ${end} ${source.path}`;
  const usesIn = (node: Node): readonly LocatedReference[] =>
    usesBySpan.get(keyOf(node)) ?? listParts(node).flatMap(usesIn);
  return (value) => {
    if (usesBySpan.size === 0)
      for (const use of uses) memo(usesBySpan, keyOf(use.scalar), () => []).push(use);
    const matchingUses =
      'kind' in value && value.kind === 'list'
        ? usesIn(value)
        : (usesBySpan.get(keyOf(value)) ?? []);
    const names = new Map(matchingUses.map((use) => [`${use.upstream}.${use.exported}`, use]));
    return [...names.values()].flatMap((use) => use.origins());
  };
}
