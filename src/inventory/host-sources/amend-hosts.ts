/**
 * Applies the entries with `amends` to the hosts of a source, after `host_defaults`. Amendments add
 * tags, and override transport fields and variables. Among themselves they are like tags of one order.
 */
import { checkClash } from '../check/transport.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { expandRange } from '../model/host-range.js';
import type { Host, HostDefinition, Name, NameList, Transport } from '../model/inventory.js';
import { clashesAt } from '../resolve/conflicts.js';
import { overlay, type Path } from '../resolve/overlay.js';
import { unify } from '../resolve/unify.js';
import { spanOf } from '../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { counted } from '../../base/text/counted.js';
import { didYouMean, nearest } from '../../base/text/suggest.js';
import { nameList } from '../model/read.js';
import { pathText } from '../../base/text/path-text.js';

/** A host is only reported as gone if its source is one of `completeSources`. */
export function amendHosts(
  hosts: readonly Host[],
  amendments: readonly HostDefinition[],
  completeSources: ReadonlySet<string>,
): Outcome<readonly Host[]> {
  if (amendments.length === 0) return { value: hosts, diagnostics: [] };
  const byName = new Map(hosts.map((host) => [host.name, host]));
  const byHost = new Map<Host, HostDefinition[]>();
  const diagnostics: Diagnostic[] = [];
  for (const [entry, definitions] of groupedBy(amendments, (amendment) => amendment.entry)) {
    const sourceName = entry.amends?.value ?? '';
    const missing: string[] = [];
    for (const amendment of definitions)
      for (const name of expandName(amendment.name, diagnostics)) {
        const host = byName.get(name);
        if (host?.definition.record?.hostSource.name !== sourceName) missing.push(name);
        else memo(byHost, host, () => []).push(amendment);
      }
    if (missing.length > 0 && completeSources.has(sourceName))
      diagnostics.push(reportGone(definitions[0].name, sourceName, missing, byName));
  }
  const value = hosts.map((host) => {
    const own = byHost.get(host);
    return own === undefined ? host : { ...host, definition: amend(host, own, diagnostics) };
  });
  return { value, diagnostics };
}

function expandName(name: Name, diagnostics: Diagnostic[]): readonly string[] {
  const expansion = expandRange(name.name);
  if (expansion.ok) return name.name === '' ? [] : expansion.value;
  diagnostics.push(
    diagnostic('check/host-range', name, `\`${name.name}\` cannot be expanded: ${expansion.error}`),
  );
  return [];
}

function reportGone(
  span: Name,
  sourceName: string,
  missing: readonly string[],
  hosts: ReadonlyMap<string, Host>,
): Diagnostic {
  const [first = ''] = missing;
  const more =
    missing.length === 1 ? '' : `, and lacks ${counted(missing.length - 1, 'other amended host')}`;
  const near = nearest(first, hosts);
  const removal = 'remove the amendment if the host has gone for good';
  return diagnostic(
    'source/host-gone',
    span,
    `the source \`${sourceName}\` has no host \`${first}\` to amend${more}`,
    {
      help:
        near === undefined || near === first
          ? removal
          : `${didYouMean(near)} Otherwise, ${removal}`,
    },
  );
}

function amend(
  { name, definition }: Host,
  amendments: readonly HostDefinition[],
  diagnostics: Diagnostic[],
): HostDefinition {
  pushAll(diagnostics, findConflicts(name, amendments));
  const layers = amendments.flatMap(({ vars }) => vars ?? []);
  const amended: HostDefinition = {
    ...definition,
    tags: joinTags([definition, ...amendments].map(({ tags }) => tags)),
    transport: amendments.reduce(amendTransport, definition.transport),
    vars: layers.length === 0 ? definition.vars : mergeVars(definition.vars, layers, diagnostics),
    amended: { original: definition, by: amendments },
  };
  pushAll(diagnostics, checkClash(amended));
  return amended;
}

function joinTags(lists: readonly NameList[]): NameList {
  return nameList([...new Set(lists.flatMap(({ names }) => names))], () => {
    const mentions = groupedBy(
      lists.flatMap((list) => list.withSpans()),
      ({ name }) => name,
    );
    return [...mentions.values()].map(([first]) => first);
  });
}

/** A transport of another type replaces the whole one. Null removes a field, or the transport. */
function amendTransport(
  lower: Transport | undefined,
  { transport: higher, optOut }: HostDefinition,
): Transport | undefined {
  if (optOut?.transport !== undefined) return undefined;
  if (higher?.type === 'ssh') {
    const base = lower?.type === 'ssh' ? lower : { ...higher, fields: [] };
    return { ...base, fields: override(base.fields, higher.fields) };
  }
  if (higher?.type !== 'plugin' || lower?.type !== 'plugin') return higher ?? lower;
  const [before, after] = [lower, higher].map(
    ({ connection }) => connection?.kind === 'string' && connection.value,
  );
  if (before !== after || lower.options === undefined) return higher;
  const entries = override(lower.options.entries, higher.options?.entries ?? []);
  return { ...lower, options: { ...lower.options, entries } };
}

function override(lower: readonly Entry[], higher: readonly Entry[]): Entry[] {
  const entries = new Map([...lower, ...higher].map((entry) => [entry.key, entry]));
  return [...entries.values()].filter(({ value }) => value.kind !== 'null');
}

/** Markers stay in the result, so that they also act on the values of tags. */
function mergeVars(
  own: MapNode | undefined,
  layers: readonly Node[],
  diagnostics: Diagnostic[],
): MapNode | undefined {
  const higher = layers.reduce((merged, layer) => unify(merged, layer));
  const merged =
    own === undefined
      ? higher
      : overlay(own, higher, root, {
          marked: () => undefined,
          badAppend: (lower, list, path) =>
            void diagnostics.push(
              diagnostic(
                'resolve/append-to-non-list',
                list,
                `\`!append\` at \`${pathText(listKeys(path))}\` needs a list to append to`,
                {
                  related: [{ span: lower, message: 'the inherited value is set here' }],
                },
              ),
            ),
        });
  return merged.kind === 'map' ? merged : own;
}

const root: Path = { key: 'vars', parent: undefined };

function listKeys(path: Path | undefined): string[] {
  return path === undefined ? [] : [...listKeys(path.parent), path.key];
}

function findConflicts(host: string, amendments: readonly HostDefinition[]): Diagnostic[] {
  if (amendments.length < 2) return [];
  const variables = amendments.flatMap((by) => (by.vars ? [{ by, value: by.vars }] : []));
  const transports = amendments.flatMap((by) => {
    const value = describeTransport(by);
    return value === undefined ? [] : [{ by, value }];
  });
  return [
    ...clashesAt(root, variables),
    ...clashesAt({ key: 'transport', parent: undefined }, transports),
  ].map(({ path, first, second }) =>
    diagnostic(
      'source/amendment-conflict',
      second.value,
      `two amendments both set \`${pathText(listKeys(path))}\` on host \`${host}\``,
      {
        related: [{ span: first.value, message: 'the other one sets it here' }],
        help: 'set it in only one of them',
      },
    ),
  );
}

/** A transport as a value, so that it can be compared field by field. */
function describeTransport({ transport, optOut }: HostDefinition): Node | undefined {
  if (transport === undefined)
    return optOut?.transport && { kind: 'null', ...spanOf(optOut.transport) };
  const span = spanOf(transport);
  const entry = (key: string, value: Node | undefined): Entry[] =>
    value ? [{ key, value, ...span }] : [];
  const entries = [
    ...entry('type', { kind: 'string', value: transport.type, ...span }),
    ...(transport.type === 'ssh' ? transport.fields : []),
    ...(transport.type === 'plugin'
      ? [...entry('connection', transport.connection), ...entry('options', transport.options)]
      : []),
  ];
  return { kind: 'map', entries, ...span };
}
