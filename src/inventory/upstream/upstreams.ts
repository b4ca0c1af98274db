/**
 * Replaces references while the files of an inventory are loaded: the graph of upstreams is read once, then each parsed
 * file goes through `substitute` before it is validated. Needs the entry file, a reader, and the states that have been
 * read so far.
 * Loads late: only inventories with upstreams need it.
 */
import type { Secrets } from '../../base/diagnostics/conceal.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { FileDefinitions, Upstream } from '../model/inventory.js';
import { secretSpansOf } from '../model/secret-spans.js';
import { textsIn } from '../../base/secrecy/redact-text.js';
import { sensitiveParts } from '../../base/secrecy/secrecy.js';
import { stateDeclarationOf, type StateDeclaration } from '../state/declaration.js';
import type { FileKind } from '../schema/locate.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import type { System } from '../../base/platform/system.js';
import { startOf, type Source, type Span } from '../../base/source/source.js';
import type { Type } from '../types/type.js';
import type { TypeScope } from '../types/parse-text.js';
import type { ReferenceTypeOf, ReferenceType } from './as-references.js';
import { declarations, scopeOfUpstreams } from './declared-exports.js';
import { originFinder, originsOf, stateReader, type ExportOrigin } from './export-origins.js';
import type { ReferenceResult } from './reference-result.js';
import { applyRemedy } from './apply-remedy.js';
import { openGraph, upstreamsOf, type Peer, type PeerReader } from './graph.js';
import { spanInScalar } from './span-in-scalar.js';
import { variableNamer } from './secret-text.js';
import { readStates, stateSource, type StateSources } from './state-sources.js';
import { referenceName } from './reference-text.js';
import { resolveReference, type Consumer, type UpstreamStates } from './resolve-reference.js';
import { scannedInInventory, scannedInService } from '../schema/reference-fields.js';
import { substituteDeep, type Substitution } from './substitute.js';
import { markedStates, recording } from './upstream-secrets.js';
import { withOrigins, type ValueOrigin } from './value-origins.js';
import { walkMap, type Walk } from './walk-fields.js';

/** The upstreams of an inventory before their states are read. */
export interface PendingUpstreams {
  /** Returns help on how to apply an upstream, with this tool or with Terraform. */
  applyRemedy(name: string): string;
  /** Reads the state of each direct upstream, unless its files alone determine all its exports. */
  readStates(outside: System, sources?: StateSources): Promise<UpstreamStates>;
  /** Continues with these states. Without them, values that come from a state are unknown. */
  withStates(states: UpstreamStates | undefined): Upstreams;
}

/** The upstreams of an inventory while it is loaded. */
export interface Upstreams {
  /** The tree of one of its files, with all references replaced. */
  substitute(root: MapNode, kind: FileKind): MapNode;
  /** For the strings that `substitute` cannot finish, because they also refer to a record. */
  readonly substitution: Substitution;
  /** The types of upstreams, for type expressions of this inventory. */
  readonly types: TypeScope;
  /** The type of a value that came from a reference; undefined for the inventory's own values. */
  readonly referenceTypeOf: ReferenceTypeOf;
  /** Whether any value of a sensitive export was used. */
  holdsSecrets(): boolean;
  /** Adds the location of the export to each diagnostic about a referenced value. */
  withOrigins(diagnostics: readonly Diagnostic[]): readonly Diagnostic[];
  /** The secrets in the files of this inventory and its upstreams, and in the references resolved so far. */
  secrets(): Secrets;
  /** True if git-crypt protects a file of this inventory or of an upstream. */
  readonly hasProtectedFiles: boolean;
  /** True if states were not provided. */
  readonly isStatic: boolean;
  /** True if a state is not on this machine, so that changes to it cannot be watched. */
  readonly isRemote: boolean;
  /** The states of its upstreams as they were read. */
  readonly states: UpstreamStates;
  /** Every reference that was resolved, in order. */
  readonly uses: readonly ReferenceUse[];
  /** Returns the origins of the references in a scalar or list. */
  readonly originsAt: (value: Span | Node) => readonly ExportOrigin[];
  /** All diagnostics. `complete` is false if a file that may contain references is missing. */
  diagnostics(complete: boolean): readonly Diagnostic[];
}

/** A reference, its position and its result. */
export interface ReferenceUse {
  /** The full path, such as `network.db.host`. */
  readonly name: string;
  readonly upstream: string;
  readonly exported: string;
  readonly locate: () => Span;
  /** The scalar that contains it. */
  readonly scalar: Span;
  readonly result: ReferenceResult;
  /** Where the value comes from. */
  readonly origins: () => readonly ExportOrigin[];
}

/** Opens the upstreams that the files of an inventory declare. The entry file must come first. */
export function openUpstreams(
  reader: PeerReader,
  files: readonly [FileDefinitions, ...FileDefinitions[]],
): PendingUpstreams {
  const allFiles = [...files];
  const graph = openGraph(recording(reader, allFiles), files);
  const declared = declarations((otherPeer, value) => {
    const types = new Map<Node, Type>();
    const replaced: Substitution['replaced'] = (by, _reference, result) => {
      if (result.kind !== 'failed') types.set(by, result.type);
    };
    const plain = substituteDeep({ ...silent(otherPeer), replaced }, value, new Map());
    return { value: plain, typeOf: (node) => types.get(node) };
  });
  /** Resolves references in the values of another inventory, without reading states or reporting errors. */
  const silent = (otherPeer: Peer): Substitution =>
    substitutionFor({
      ...consumerOf(otherPeer, declared.exportsOf, undefined, () => undefined),
      checksValues: false,
    });
  const { value: peer } = graph;
  return {
    applyRemedy: (name) => applyRemedy(peer.upstreams.get(name), reader.nameOf),
    readStates: (outside, sources) =>
      readStates(
        waitingPeers(peer, declared.exportsOf),
        stateSource(reader.system, outside, sources),
      ),
    withStates: (states) => withStates(reader, { ...graph, allFiles }, declared, states),
  };
}

function withStates(
  reader: PeerReader,
  graph: Outcome<Peer> & { readonly allFiles: Peer['files'] },
  declared: ReturnType<typeof declarations>,
  states: UpstreamStates | undefined,
): Upstreams {
  const { value: peer } = graph;
  const declaredHere = upstreamsOf(peer.files);
  const problems = [...graph.diagnostics];
  const spans = secretSpansOf(graph.allFiles);
  const consumer = consumerOf(
    peer,
    declared.exportsOf,
    states,
    (fault) => void problems.push(fault),
  );
  const referenceTypes = new Map<Node, ReferenceType>();
  const { uses, secrets, resolve, holdsSecrets } = followReferences(consumer, reader.system);
  const walk: Walk = {
    ...substitutionFor(consumer),
    resolve,
    done: new Map(),
    doneInExports: new Map(),
    secretName: variableNamer(),
    referenceTypes,
    report: consumer.report,
    consumer,
  };
  return {
    substitute: (root, kind) => {
      const fields = kind === 'service_file' ? scannedInService : scannedInInventory;
      const changed = walkMap(walk, root, fields, { root, kind, pointer: '' });
      return changed.kind === 'map' ? changed : root;
    },
    substitution: walk,
    types: scopeOfUpstreams(peer, declared.typesOf, consumer.used),
    referenceTypeOf: (node) => referenceTypes.get(node),
    isStatic: states === undefined,
    states: markedStates(peer, declared.exportsOf, states),
    holdsSecrets,
    withOrigins: (diagnostics) => withOrigins(diagnostics, () => uses.map(originOf)),
    secrets: () => ({ spans, texts: secrets }),
    hasProtectedFiles: graph.allFiles.some(({ isProtected }) => isProtected),
    isRemote: [...waitingPeers(peer, declared.exportsOf).values()].some(
      (state) => state.type === 's3',
    ),
    uses,
    originsAt: originFinder(uses),
    diagnostics: (complete) => [
      ...problems,
      ...findNotApplied(declaredHere, peer, states, reader.nameOf),
      ...(complete ? findUnused(declaredHere, peer, consumer.used) : []),
    ],
  };
}

function consumerOf(
  peer: Peer,
  exportsOf: Consumer['exportsOf'],
  states: UpstreamStates | undefined,
  report: Consumer['report'],
): Consumer {
  return {
    peer,
    exportsOf,
    states,
    checksValues: true,
    report,
    used: new Set(),
    values: new Map(),
  };
}

/** The references of an inventory that were resolved so far. */
interface FollowedReferences {
  readonly uses: readonly ReferenceUse[];
  /** The strings and numbers in sensitive values. */
  readonly secrets: ReadonlySet<string>;
  readonly resolve: Substitution['resolve'];
  readonly holdsSecrets: () => boolean;
}

function followReferences(consumer: Consumer, system: System): FollowedReferences {
  const readState = stateReader(system, consumer.states);
  const uses: ReferenceUse[] = [];
  const secrets = new Set<string>();
  const searched = new Set<Node>();
  let holdsSecrets = false;
  return {
    uses,
    secrets,
    holdsSecrets: () => holdsSecrets,
    resolve(reference, node) {
      const result = resolveReference(consumer, reference, node);
      uses.push({
        name: referenceName(reference),
        upstream: reference.upstream.name,
        exported: reference.export.name,
        locate: () => spanInScalar(node, reference.start, reference.start, reference.end),
        scalar: node,
        result,
        origins: () => originsOf(consumer.peer, readState, reference),
      });
      if (result.kind === 'known' && !searched.has(result.value)) {
        searched.add(result.value);
        const parts = sensitiveParts(result.value);
        holdsSecrets ||= parts.length > 0;
        for (const text of parts.flatMap(textsIn)) secrets.add(text);
      }
      return result;
    },
  };
}

function originOf({ name, scalar, result }: ReferenceUse): ValueOrigin {
  return { name, scalar, exported: result.kind === 'failed' ? undefined : result.exported };
}

function substitutionFor(consumer: Consumer): Substitution {
  return {
    resolve: (reference, node) => resolveReference(consumer, reference, node),
    report: consumer.report,
    replaced: () => undefined,
  };
}

/** One warning for each upstream that has no state. */
function findNotApplied(
  upstreams: readonly Upstream[],
  peer: Peer,
  states: UpstreamStates | undefined,
  nameOf: PeerReader['nameOf'],
): Diagnostic[] {
  return upstreams.flatMap((upstream) => {
    const read = states?.get(upstream.name);
    if (read?.kind !== 'absent') return [];
    return [
      diagnostic(
        'upstream/no-state',
        upstream,
        `the upstream \`${upstream.name}\` has not been applied yet: \`${read.location}\` does not exist`,
        {
          help: `${applyRemedy(peer.upstreams.get(upstream.name), nameOf)}; until then, its values are unknown`,
        },
      ),
    ];
  });
}

/** Upstreams without references. Broken ones are reported elsewhere. */
function findUnused(
  upstreams: readonly Upstream[],
  peer: Peer,
  used: ReadonlySet<string>,
): Diagnostic[] {
  return upstreams
    .filter(
      (upstream) => peer.upstreams.get(upstream.name) !== undefined && !used.has(upstream.name),
    )
    .map((upstream) =>
      diagnostic('upstream/unused', upstream, `the upstream \`${upstream.name}\` is unused`, {
        help: 'remove it',
      }),
    );
}

/** The state declarations of upstreams whose files do not determine all their exports. */
function waitingPeers(
  peer: Peer,
  exportsOf: Consumer['exportsOf'],
): ReadonlyMap<string, StateDeclaration> {
  const waiting = new Map<string, StateDeclaration>();
  for (const [name, upstream] of peer.upstreams) {
    const [entry] = upstream?.files ?? [];
    if (
      upstream === undefined ||
      entry === undefined ||
      [...exportsOf(upstream).values()].every((exported) => exported.value !== undefined)
    )
      continue;
    const declaration = stateDeclarationOf(entry, startOf(sourceOf(entry)));
    if (declaration !== undefined) waiting.set(name, declaration);
  }
  return waiting;
}

function sourceOf(entry: FileDefinitions): Source {
  return entry.exports[0]?.source ?? { path: entry.path, name: entry.path, text: '' };
}
