/**
 * Builds the graph of an inventory's direct and indirect upstreams. Reads each inventory file once,
 * and reads no state. Cycles and errors in a direct upstream are reported at that upstream's
 * `source`. Errors in indirect upstreams are reported by the inventories concerned.
 */
import { basename, dirname, join } from 'node:path';
import { fail, ok, type Failure, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Help } from '../../base/diagnostics/suggestion.js';
import type { FileDefinitions, Upstream } from '../model/inventory.js';
import { anyOf, suggestName, writeName } from '../../formats/yaml/advice.js';
import type { System } from '../../base/platform/system.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { linkHelp, pathFrom } from '../../base/source/path-from.js';
import type { Spanned } from '../../base/source/source.js';
import { nameChain } from '../../base/text/name-chain.js';
import { nearest } from '../../base/text/suggest.js';

/** An inventory as seen by the inventories that use its values. */
export interface Peer {
  /** The path through which its entry file was reached. */
  readonly path: string;
  /** The entry file, followed by the files that define further types. */
  readonly files: readonly FileDefinitions[];
  /** Its upstreams. An unusable upstream is undefined here, and reported at its declaration. */
  readonly upstreams: ReadonlyMap<string, Peer | undefined>;
}

/** What the graph needs from the loader. */
export interface PeerReader {
  readonly system: System;
  /**
   * Reads the sections of the inventory at `path` that others can use; empty if the file is not a
   * map.
   */
  readonly read: (path: string) => Outcome<readonly FileDefinitions[]>;
  /** The name of a path in messages. */
  readonly nameOf: (path: string) => string;
}

interface GraphNode {
  readonly peer: Peer;
  readonly upstreams: Map<string, Peer | undefined>;
  /** Why it cannot be used. */
  readonly fault: Diagnostic | undefined;
}

const maxChainLength = 100;

/** An inventory on the path to another one. */
interface ChainLink {
  readonly real: string;
  readonly path: string;
}

interface GraphWalk {
  readonly reader: PeerReader;
  /** By real path. */
  readonly reachedByPath: Map<string, GraphNode>;
  readonly cycles: Set<string>;
  isTooLong?: true;
  readonly diagnostics: Diagnostic[];
}

/** Builds the graph of upstreams. `files` are those of the root inventory, entry file first. */
export function openGraph(
  reader: PeerReader,
  files: readonly [FileDefinitions, ...FileDefinitions[]],
): Outcome<Peer> {
  const [entry] = files;
  const walk: GraphWalk = { reader, reachedByPath: new Map(), cycles: new Set(), diagnostics: [] };
  const real = reader.system.realPath(entry.path);
  const upstreams = new Map<string, Peer | undefined>();
  const peer: Peer = { path: entry.path, files, upstreams };
  walk.reachedByPath.set(real, { peer, upstreams, fault: undefined });
  for (const upstream of upstreamsOf(files)) {
    const result = follow(walk, upstream, [{ real, path: entry.path }], upstream);
    if (!result.ok) walk.diagnostics.push(result.error);
    upstreams.set(upstream.name, result.ok ? result.value : undefined);
  }
  return { value: peer, diagnostics: walk.diagnostics };
}

/** Lists an inventory's upstreams. Only the first of each name is used; duplicates are reported. */
export function upstreamsOf(files: readonly FileDefinitions[]): readonly Upstream[] {
  const upstreamsByName = new Map<string, Upstream>();
  for (const upstream of files.flatMap((file) => file.upstreams))
    if (!upstreamsByName.has(upstream.name)) upstreamsByName.set(upstream.name, upstream);
  return [...upstreamsByName.values()];
}

/**
 * Loads the inventory that `upstream` refers to. `chain` leads to the inventory that declares it,
 * and `first` is the declaration at the start of the chain.
 */
function follow(
  walk: GraphWalk,
  upstream: Upstream,
  chain: readonly ChainLink[],
  first: Upstream,
): Result<Peer | undefined, Diagnostic> {
  const { directory } = upstream;
  if (directory === undefined) return ok(undefined);
  if (chain.length > maxChainLength) {
    const message = `the chain of upstreams has more than ${maxChainLength} inventories`;
    if (walk.isTooLong !== true)
      walk.diagnostics.push(diagnostic('load/unreadable', first, message));
    walk.isTooLong = true;
    return ok(undefined);
  }
  const located = locate(walk.reader, directory);
  if (!located.ok) return located;
  const path = located.value;
  const real = walk.reader.system.realPath(path);
  const index = chain.findIndex((link) => link.real === real);
  if (index >= 0) reportCycle(walk, chain.slice(index), upstream, first);
  const cached = walk.reachedByPath.get(real);
  if (cached !== undefined)
    return cached.fault === undefined
      ? ok(cached.peer)
      : fail(blame(cached.fault, upstream, walk.reader.nameOf(path)));
  const reached = reach(walk, path, real);
  if (reached.fault !== undefined)
    return fail(blame(reached.fault, upstream, walk.reader.nameOf(path)));
  for (const nextUpstream of upstreamsOf(reached.peer.files)) {
    const result = follow(walk, nextUpstream, [...chain, { real, path }], first);
    reached.upstreams.set(nextUpstream.name, result.ok ? result.value : undefined);
  }
  return ok(reached.peer);
}

/** Reads an inventory that is not in the graph yet. */
function reach(walk: GraphWalk, path: string, real: string): GraphNode {
  const { value: files, diagnostics } = walk.reader.read(path);
  const upstreams = new Map<string, Peer | undefined>();
  const reached: GraphNode = {
    peer: { path, files, upstreams },
    upstreams,
    fault: diagnostics.find((diagnostic) => diagnostic.severity === 'error'),
  };
  walk.reachedByPath.set(real, reached);
  return reached;
}

/** Finds the inventory file in an upstream's directory, or reports why there is none. */
function locate(
  reader: PeerReader,
  { value: directory, span }: Spanned<string>,
): Result<string, Diagnostic> {
  const diagnose = (message: string, help: Help): Failure<Diagnostic> =>
    fail(diagnostic('upstream/source', span, message, { help }));
  if (/^[A-Za-z][A-Za-z0-9+.-]+:\/\//.test(directory))
    return diagnose(
      `expected a directory, got the URL \`${directory}\``,
      'write the path of the directory of the other inventory',
    );
  const folder = pathFrom(span.source, directory);
  const kind = reader.system.kindOf(folder);
  if (kind === undefined)
    return diagnose(
      `directory \`${reader.nameOf(folder)}\` does not exist`,
      missingHelp(reader, folder, { value: directory, span }),
    );
  if (kind !== 'folder')
    return diagnose(
      `expected a directory, got the file \`${directory}\``,
      anyOf(
        `write the path of its directory: \`${dirname(directory)}\``,
        writeName(directory, dirname(directory)),
      ),
    );
  const [first, second] = inventoryNames
    .map((name) => join(folder, name))
    .filter((path) => reader.system.kindOf(path) === 'file');
  const [yamlName, ymlName] = inventoryNames;
  if (first === undefined)
    return diagnose(
      `directory \`${reader.nameOf(folder)}\` does not contain \`${yamlName}\` or \`${ymlName}\``,
      'write the path of a directory that contains an inventory',
    );
  return second === undefined
    ? ok(first)
    : diagnose(
        `directory \`${reader.nameOf(folder)}\` contains both \`${yamlName}\` and \`${ymlName}\``,
        'remove one of them',
      );
}

/**
 * Returns help for a missing directory. It suggests a similar name, or explains how a symlink or
 * relative path was resolved.
 */
function missingHelp(
  { system, nameOf }: PeerReader,
  folder: string,
  { value: directory, span }: Spanned<string>,
): Help {
  const near = nearest(
    basename(folder),
    (system.listFolder(dirname(folder)) ?? []).filter(
      (name) => system.kindOf(join(dirname(folder), name)) === 'folder',
    ),
  );
  if (near !== undefined) return suggestName(directory, join(dirname(directory), near));
  const link = linkHelp(span.source, directory, {
    realPath: (path) => system.realPath(path),
    nameOf,
  });
  return link ?? 'write the path relative to this file';
}

/** Reports an error inside an upstream at the upstream's declaration. */
function blame(fault: Diagnostic, upstream: Upstream, path: string): Diagnostic {
  const message = `cannot use the upstream \`${upstream.name}\`: \`${path}\` has an error`;
  const error = diagnostic('upstream/broken', upstream.directory?.span ?? upstream, message, {
    related: [{ span: fault.span, message: fault.message }],
    help: `fix \`${path}\` first`,
  });
  return fault.secrets === undefined ? error : { ...error, secrets: fault.secrets };
}

/** Reports each cycle once, at the declaration that leads into it. */
function reportCycle(
  walk: GraphWalk,
  cycle: readonly ChainLink[],
  closing: Upstream,
  first: Upstream,
): void {
  const key = cycle
    .map((link) => link.real)
    .sort()
    .join('\n');
  if (walk.cycles.has(key)) return;
  walk.cycles.add(key);
  const names = [...cycle, ...cycle.slice(0, 1)].map((link) => walk.reader.nameOf(link.path));
  const closingSpan = closing.directory?.span ?? closing;
  walk.diagnostics.push(
    diagnostic(
      'upstream/cycle',
      first.directory?.span ?? first,
      `upstreams form a cycle: ${nameChain(names)}`,
      {
        related: closing === first ? [] : [{ span: closingSpan, message: 'the cycle closes here' }],
        help: 'move the shared values into an inventory that depends on neither',
      },
    ),
  );
}
