/**
 * Applies the entries with `amends` to the hosts that they name. An amendment adds tags, and overrides
 * variables and `disabled`; `complete-transports.ts` applies its transport. Among themselves,
 * amendments are like tags of one order.
 * Loads late: only inventories with amendments need it.
 */
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { transportLayerOf } from '../model/host-owner.js';
import type { Host, HostDefinition, NameList } from '../model/inventory.js';
import { nameList } from '../model/read.js';
import { clashesAt } from '../resolve/conflicts.js';
import { overlay, type Path } from '../resolve/overlay.js';
import { writtenPath } from '../resolve/path-text.js';
import { findTransportClashes } from '../resolve/transport-conflicts.js';
import { unify } from '../resolve/unify.js';
import { matchAmendments, type KnownHosts } from './match-amendments.js';

export function amendHosts(
  hosts: readonly Host[],
  amendments: readonly HostDefinition[],
  knownHosts: KnownHosts,
): Outcome<readonly Host[]> {
  const matched = matchAmendments(hosts, amendments, knownHosts);
  const diagnostics = [...matched.diagnostics];
  const value = hosts.map((host) => {
    const ofHost = matched.value.get(host);
    return ofHost === undefined ? host : { ...host, definition: amend(host, ofHost, diagnostics) };
  });
  return { value, diagnostics };
}

function amend(
  { name, definition }: Host,
  amendments: readonly HostDefinition[],
  diagnostics: Diagnostic[],
): HostDefinition {
  pushAll(diagnostics, findConflicts(name, amendments));
  const layers = amendments.flatMap(({ vars }) => vars ?? []);
  return {
    ...definition,
    tags: joinTags([definition, ...amendments].map(({ tags }) => tags)),
    vars: layers.length === 0 ? definition.vars : mergeVars(definition.vars, layers, diagnostics),
    disabled: mergeDisabled(definition, amendments),
    amended: { original: definition, by: amendments },
  };
}

/** An amendment beats the host. A disabled host has the reasons of all of them. */
function mergeDisabled(
  definition: HostDefinition,
  amendments: readonly HostDefinition[],
): HostDefinition['disabled'] {
  const decisive = amendments.find(({ disabled }) => disabled)?.disabled;
  if (decisive === undefined || decisive.value === false) return decisive ?? definition.disabled;
  const reasons = [definition, ...amendments].flatMap(({ disabled }) =>
    typeof disabled?.value === 'string' ? disabled.value : [],
  );
  return reasons.length === 0 ? decisive : { ...decisive, value: [...new Set(reasons)].join('; ') };
}

function joinTags(lists: readonly NameList[]): NameList {
  const [first] = lists;
  if (first && lists.every((list) => list === first || list.names.length === 0)) return first;
  return nameList([...new Set(lists.flatMap(({ names }) => names))], () => {
    const mentions = groupedBy(
      lists.flatMap((list) => list.withSpans()),
      ({ name }) => name,
    );
    return [...mentions.values()].map(([mention]) => mention);
  });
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
                `\`!append\` at \`${writtenPath(path)}\` needs a list to append to`,
                {
                  related: [{ span: lower, message: 'the inherited value is set here' }],
                },
              ),
            ),
        });
  return merged.kind === 'map' ? merged : own;
}

const root: Path = { key: 'vars', parent: undefined };

function findConflicts(host: string, amendments: readonly HostDefinition[]): Diagnostic[] {
  if (amendments.length < 2) return [];
  const variables = amendments.flatMap((by) => (by.vars ? [{ by, value: by.vars }] : []));
  // Two reasons both say "true".
  const switches = amendments.flatMap(({ disabled: by }) =>
    by
      ? { by, value: { kind: 'bool', value: by.value !== false, ...spanOf(by.span) } as const }
      : [],
  );
  return [
    ...clashesAt(root, variables),
    ...findTransportClashes(amendments.flatMap((amendment) => transportLayerOf(amendment) ?? [])),
    ...clashesAt({ key: 'disabled', parent: undefined }, switches),
  ].map(({ path, first, second }) =>
    diagnostic(
      'source/amendment-conflict',
      second.value,
      `two amendments both set \`${writtenPath(path)}\` on host \`${host}\``,
      {
        related: [{ span: first.value, message: 'the other one sets it here' }],
        help: 'set it in only one of them',
      },
    ),
  );
}
