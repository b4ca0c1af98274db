/**
 * Gives each host the `host_defaults` from its own file and from any including files. Nodes keep
 * their spans, so messages about an inherited value point to the default.
 * Loads late: only inventories with defaults need it.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { createJumpIndex, type JumpIndex } from './default-jumps.js';
import type {
  FileDefinitions,
  HostDefaults,
  HostDefinition,
  Inclusion,
  NameList,
  Transport,
  TransportField,
} from './inventory.js';
import { nameList } from './read.js';

/** The defaults that apply in a file, nearest first, and the `include` item that named the file. */
interface DefaultsScope {
  readonly defaults: readonly HostDefaults[];
  readonly from: Span | undefined;
}

/**
 * Adds defaults to the hosts in all files. Reports any file that defines hosts and is included
 * twice with different defaults.
 */
export function addHostDefaults(
  files: readonly FileDefinitions[],
  inclusions: readonly Inclusion[],
): Outcome<readonly FileDefinitions[]> {
  const { value: scopes, diagnostics } = findScopes(files, inclusions);
  const defaultsOf = ({ path }: FileDefinitions): readonly HostDefaults[] =>
    scopes.get(path)?.defaults ?? [];
  const jumps = createJumpIndex(files, defaultsOf);
  const value = files.map((file) => {
    const defaults = defaultsOf(file);
    return defaults.length === 0
      ? file
      : { ...file, hosts: file.hosts.map((host) => completeHost(host, defaults, jumps)) };
  });
  return { value, diagnostics };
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
  const hasPath = transport?.type === 'ssh' && transport.fields.some(isKeyFile);
  return hasPath ? `${source.path.replace(/[^/]*$/, '')} ${text}` : text;
}

function isKeyFile({ key }: TransportField): boolean {
  return key === 'identity_file';
}

function completeHost(
  host: HostDefinition,
  defaults: readonly HostDefaults[],
  jumps: JumpIndex,
): HostDefinition {
  const tags = host.optOut?.tags === true ? host.tags : addTags(host.tags, defaults);
  const transport =
    host.optOut?.transport === undefined
      ? completeTransport(host, defaults, jumps)
      : host.transport;
  return tags === host.tags && transport === host.transport
    ? host
    : { ...host, tags, transport, written: host };
}

/** Adds the default tags that a host does not list itself. */
function addTags(hostTags: NameList, defaults: readonly HostDefaults[]): NameList {
  const names = new Set(hostTags.names);
  const added = defaults.filter(({ tags }) => tags.names.some((name) => !names.has(name)));
  if (added.length === 0) return hostTags;
  const newNames = new Set<string>();
  for (const { tags } of added)
    for (const name of tags.names) if (!names.has(name)) newNames.add(name);
  return nameList([...hostTags.names, ...newNames], () => {
    const missing = new Set(newNames);
    const defaultTags = added.flatMap(({ tags }) => tags.withSpans());
    return [...hostTags.withSpans(), ...defaultTags.filter(({ name }) => missing.delete(name))];
  });
}

/**
 * Fills in a host's transport from defaults of the same type. A host without a transport starts
 * from the nearest default.
 */
function completeTransport(
  host: HostDefinition,
  defaults: readonly HostDefaults[],
  jumps: JumpIndex,
): Transport | undefined {
  const transports = defaults.flatMap(({ transport }) => transport ?? []);
  const base = host.transport ?? transports[0];
  switch (base?.type) {
    case 'ssh': {
      const defaultFields = transports.flatMap((transport) =>
        transport.type === 'ssh' && transport !== base ? transport.fields : [],
      );
      const hostFields = base === host.transport ? base.fields : [];
      const rest = base === host.transport ? defaultFields : [...base.fields, ...defaultFields];
      const added = rest.filter(
        (field) => field.key !== 'proxy_jump' || jumps.applies(field, host),
      );
      const fields = firstOfEach([...hostFields, ...added]);
      return fields.length === base.fields.length &&
        fields.every((field, index) => field === base.fields[index])
        ? base
        : { ...base, fields };
    }
    case 'plugin': {
      const options = transports.flatMap((transport) =>
        transport !== base && transport.type === 'plugin' && isSameConnection(transport, base)
          ? (transport.options ?? [])
          : [],
      );
      return options.length === 0 ? base : { ...base, options: joinOptions(base.options, options) };
    }
    default:
      return base;
  }
}

type Plugin = Extract<Transport, { type: 'plugin' }>;

/** Default options apply only to the same connection plugin. */
function isSameConnection({ connection: left }: Plugin, { connection: right }: Plugin): boolean {
  return left?.kind === 'string' && right?.kind === 'string' && left.value === right.value;
}

function joinOptions(
  hostOptions: MapNode | undefined,
  defaults: readonly MapNode[],
): MapNode | undefined {
  const [first] = defaults;
  const base = hostOptions ?? first;
  return (
    base && {
      ...base,
      entries: firstOfEach([
        ...(hostOptions?.entries ?? []),
        ...defaults.flatMap(({ entries }) => entries),
      ]),
    }
  );
}

/** Keeps the first field of each name, then drops nulls, which only disable a default. */
function firstOfEach<T extends { readonly key: string; readonly value: { readonly kind: string } }>(
  fields: readonly T[],
): T[] {
  const names = new Set<string>();
  return fields.filter(({ key, value }) => {
    const isFirst = !names.has(key);
    names.add(key);
    return isFirst && value.kind !== 'null';
  });
}
