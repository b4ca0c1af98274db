/**
 * Builds the page data for upstreams and exports, including how up to date they are. It contains
 * timestamps from states, but never the current time.
 */
import { isAbsolute } from 'node:path';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { isRedacted, redacted } from '../../base/secrecy/secrecy.js';
import type { StateRead } from '../../inventory/state/state.js';
import { isKnown, withoutUnsafe } from '../../inventory/state/nodes.js';
import type { Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import { escapeControls } from '../../base/text/terminal.js';
import { markSecrets } from '../../inventory/types/sensitive-fields.js';
import { typeText, type Type } from '../../inventory/types/type.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import type { UpstreamStates } from '../../inventory/upstream/resolve-reference.js';
import type { Ledger } from './page-ledger.js';
import type {
  PageExport,
  PageState,
  PageUpstream,
  PageValue,
} from '@inventory-script/report-page/shape';
import { walkNodes } from '../../formats/yaml/walk.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { oneLineJson } from '../explain/one-line-json.js';

/** The state of the inventory itself, if it exports anything. */
export interface AppliedState {
  readonly read: StateRead;
  /** Whether the declared values differ from the applied ones. */
  readonly isOutdated: boolean;
}

type NameOf = (path: string) => string;

export function pageUpstreams(
  { inventory, hosts }: Pick<ResolvedInventory, 'inventory' | 'hosts'>,
  states: UpstreamStates | undefined,
  ledger: Ledger,
  nameOf: NameOf,
): PageUpstream[] {
  const waits = inventory.upstreams.length === 0 ? new Set<string>() : pendingReferences(hosts);
  return inventory.upstreams.map((upstream) => {
    const read = states?.get(upstream.name);
    const applied = read?.kind === 'present' ? [...read.state.exports.values()] : [];
    return {
      name: upstream.name,
      source: escapeControls(upstream.directory?.value ?? ''),
      location: ledger.location(upstream),
      state: pageState(read, nameOf),
      exports: applied.map((entry) =>
        pageValue(entry.name, entry.type, entry.sensitive, entry.value),
      ),
      waits: [...waits]
        .filter((name) => name.startsWith(`${upstream.name}.`))
        .sort(byCodePoint)
        .map(escapeControls),
    };
  });
}

/** Collects the references in host variables whose values are not known yet. */
function pendingReferences(hosts: readonly ResolvedHost[]): Set<string> {
  const names = new Set<string>();
  const visited = new Set<Node>();
  const visit = (node: Node): void => {
    if (node.kind === 'unknown' && !node.isFailed)
      for (const reference of node.references) names.add(reference.name);
  };
  for (const host of hosts)
    for (const { value } of host.variables()) walkNodes(value, visit, visited);
  return names;
}

export function pageExports(
  exports: readonly OwnExport[],
  ownState: AppliedState | undefined,
  ledger: Ledger,
): PageExport[] {
  const state = ownState?.read.kind === 'present' ? ownState.read.state : undefined;
  return [...exports]
    .sort((a, b) => byCodePoint(a.name, b.name))
    .map((ownExport) => {
      const applied = state?.exports.get(ownExport.name);
      const sensitive = ownExport.sensitive || applied?.sensitive === true;
      const declared = pageValue(ownExport.name, ownExport.type, sensitive, ownExport.value);
      const before =
        applied === undefined
          ? null
          : valueText(
              hidePlainSecrets(markSecrets(applied.value, ownExport), [ownExport.name]),
              sensitive,
            );
      const value = declared.value ?? before;
      return {
        ...declared,
        value,
        location: ledger.location(ownExport),
        ...(value === before && state !== undefined ? {} : { applied: before }),
      };
    });
}

export function pageState(read: StateRead | undefined, nameOf: NameOf): PageState {
  if (read === undefined) return { kind: 'unneeded' };
  const location = escapeControls(
    isAbsolute(read.location) ? nameOf(read.location) : read.location,
  );
  switch (read.kind) {
    case 'absent':
      return { kind: 'absent', location };
    case 'broken':
      return { kind: 'broken', location, message: escapeControls(read.diagnostic.message) };
    case 'present': {
      const { serial, time, tool } = read.state;
      return {
        kind: 'present',
        location,
        serial,
        time: time ?? null,
        tool: escapeControls(tool),
      };
    }
  }
}

function pageValue(
  name: string,
  type: Type,
  sensitive: boolean,
  value: Node | undefined,
): PageValue {
  return {
    name: escapeControls(name),
    type: escapeControls(typeText(type)),
    sensitive,
    value:
      value === undefined || !isKnown(value)
        ? null
        : valueText(hidePlainSecrets(value, [name]), sensitive),
  };
}

function valueText(value: Node, sensitive: boolean): string {
  if (sensitive || isRedacted(value)) return redacted;
  return escapeControls(oneLineJson(withoutUnsafe(value), false));
}
