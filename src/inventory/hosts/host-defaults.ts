/**
 * Finds the `host_defaults` of each file: its own, and those of the files that include it. Gives the
 * hosts their default tags; `complete-transports.ts` applies the default transports. Nodes keep their
 * spans, so messages about an inherited value point to the default.
 * Loads late: only inventories with defaults need it.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { memo } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import type {
  FileDefinitions,
  HostDefaults,
  HostDefinition,
  Inclusion,
  NameList,
} from '../model/inventory.js';
import { findField } from '../model/transport.js';

interface DefaultedFiles {
  /** The files, whose hosts have their default tags. */
  readonly files: readonly FileDefinitions[];
  /** The defaults of each file that has hosts and defaults, nearest first. */
  readonly defaults: ReadonlyMap<Source, readonly HostDefaults[]>;
}

/** The defaults that apply in a file, nearest first, and the `include` item that named the file. */
interface DefaultsScope {
  readonly defaults: readonly HostDefaults[];
  readonly from: Span | undefined;
}

/** Reports any file that defines hosts and is included twice with different defaults. */
export function addHostDefaults(
  files: readonly FileDefinitions[],
  inclusions: readonly Inclusion[],
): Outcome<DefaultedFiles> {
  const { value: scopes, diagnostics } = findScopes(files, inclusions);
  const bySource = new Map<Source, readonly HostDefaults[]>();
  const withTags = files.map((file) => {
    const defaults = scopes.get(file.path)?.defaults ?? [];
    if (defaults.length === 0 || file.hostsKey === undefined) return file;
    bySource.set(file.hostsKey.source, defaults);
    return { ...file, hosts: file.hosts.map((host) => withDefaultTags(host, defaults)) };
  });
  return { value: { files: withTags, defaults: bySource }, diagnostics };
}

/** Finds the defaults of each file. A file is visited again only if it gets different defaults. */
function findScopes(
  files: readonly FileDefinitions[],
  inclusions: readonly Inclusion[],
): Outcome<ReadonlyMap<string, DefaultsScope>> {
  const byPath = new Map(files.map((file) => [file.path, file]));
  const included = new Map<string, Inclusion[]>();
  for (const inclusion of inclusions) {
    memo(included, inclusion.by, () => []).push(inclusion);
  }
  const scopes = new Map<string, DefaultsScope>();
  const contested = new Set<string>();
  const diagnostics: Diagnostic[] = [];
  const visit = (path: string, outer: readonly HostDefaults[], from: Span | undefined): void => {
    const file = byPath.get(path);
    if (file === undefined) return;
    const defaults = file.hostDefaults === undefined ? outer : [file.hostDefaults, ...outer];
    const cached = scopes.get(path);
    if (cached === undefined) scopes.set(path, { defaults, from });
    else {
      if (contested.has(path) || areSame(cached.defaults, defaults)) return;
      contested.add(path);
      if (file.hosts.length > 0 && from !== undefined) {
        diagnostics.push(contestedFile(file, from, cached.from));
        return;
      }
    }
    for (const { file, span } of included.get(path) ?? []) visit(file, defaults, span);
  };
  const [entry] = files;
  if (entry !== undefined) visit(entry.path, [], undefined);
  return { value: scopes, diagnostics };
}

function contestedFile(file: FileDefinitions, from: Span, first: Span | undefined): Diagnostic {
  const name = file.hostsKey?.source.name ?? file.path;
  return diagnostic(
    'check/host-defaults',
    from,
    `\`${name}\` is included twice, with different \`host_defaults\` for its hosts`,
    {
      related: first === undefined ? [] : [{ span: first, message: 'first included here' }],
      help: 'include it only once, or move its hosts into separate files',
    },
  );
}

/**
 * Whether two lists of defaults are equivalent: each pair is the same object or has the same
 * `textOf` key.
 */
function areSame(left: readonly HostDefaults[], right: readonly HostDefaults[]): boolean {
  return (
    left.length === right.length &&
    left.every((defaults, index) => {
      const second = right[index];
      return second !== undefined && (defaults === second || textOf(defaults) === textOf(second));
    })
  );
}

/**
 * A key for comparing defaults: their source, plus their folder if they may contain a relative
 * path.
 */
function textOf({ source, start, end, transport }: HostDefaults): string {
  const text = source.text.slice(start, end);
  const hasPath = findField(transport, 'identity_file') !== undefined;
  return hasPath ? `${source.path.replace(/[^/]*$/, '')} ${text}` : text;
}

function withDefaultTags(host: HostDefinition, defaults: readonly HostDefaults[]): HostDefinition {
  const tags = host.optOut?.tags === true ? host.tags : addTags(host.tags, defaults);
  return tags === host.tags ? host : { ...host, tags, written: host };
}

/** Adds the default tags that a host does not list itself. */
function addTags(hostTags: NameList, defaults: readonly HostDefaults[]): NameList {
  const names = new Set(hostTags.names);
  const added = defaults.filter(({ tags }) => tags.names.some((name) => !names.has(name)));
  if (added.length === 0) return hostTags;
  const newNames = new Set<string>();
  for (const { tags } of added)
    for (const name of tags.names) if (!names.has(name)) newNames.add(name);
  return {
    names: [...hostTags.names, ...newNames],
    withSpans() {
      const missing = new Set(newNames);
      const defaultTags = added.flatMap(({ tags }) => tags.withSpans());
      return [...hostTags.withSpans(), ...defaultTags.filter(({ name }) => missing.delete(name))];
    },
  };
}
