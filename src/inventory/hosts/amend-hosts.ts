/**
 * Applies the entries with `amends` to the hosts that they name. An amendment adds tags, and overrides
 * variables and `disabled`; `complete-transports.ts` applies its transport. Among themselves,
 * amendments are like tags of one order.
 * Loads late: only inventories with amendments need it.
 */
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';
import { transportLayerOf } from '../model/host-owner.js';
import type { Host, HostDefinition, NameList } from '../model/inventory.js';
import { clashesAt } from '../resolve/conflicts.js';
import { findAmendmentClashes, mergeAmendedVars, reportAmendmentClash } from './amend-values.js';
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
    vars: mergeAmendedVars(definition.vars, layers, diagnostics),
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
  return {
    names: [...new Set(lists.flatMap(({ names }) => names))],
    withSpans() {
      const mentions = groupedBy(
        lists.flatMap((list) => list.withSpans()),
        ({ name }) => name,
      );
      return [...mentions.values()].map(([mention]) => mention);
    },
  };
}

function findConflicts(host: string, amendments: readonly HostDefinition[]): Diagnostic[] {
  if (amendments.length < 2) return [];
  // Two reasons both say "true".
  const disablings = amendments.flatMap(({ disabled: by }) =>
    by
      ? { by, value: { kind: 'bool', value: by.value !== false, ...spanOf(by.span) } as const }
      : [],
  );
  return [
    ...findAmendmentClashes(
      amendments.flatMap(({ vars }) => vars ?? []),
      amendments.flatMap((amendment) => transportLayerOf(amendment) ?? []),
    ),
    ...clashesAt({ key: 'disabled', parent: undefined }, disablings),
  ].map((clash) => reportAmendmentClash(clash, `host \`${host}\``));
}
