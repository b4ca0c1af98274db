/** Resolves the hosts that Ansible gets, and decides whether it gets any. */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { stopsPlays, withMistakeAsError } from '../../base/diagnostics/likely-mistakes.js';
import { inReadingOrder, resolveHosts, type LoadedInventory } from '../../inventory/pipeline.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { Selection } from '../../inventory/resolve/select.js';
import { listUnknownGroups, refuseUnknownValues } from './unknown-values.js';
import { withDisabled, withoutDisabled } from '../../inventory/model/disabled-hosts.js';

/** Fails for an error or a likely mistake. The hosts of doubtful live records are left out, unless no other would remain. */
export function resolveForAnsible(
  { value: loaded, diagnostics: ofLoading }: Outcome<LoadedInventory>,
  selection: Selection,
): Result<Outcome<ResolvedInventory>, readonly Diagnostic[]> {
  const resolution = resolveHosts(loaded, selection);
  const diagnostics = [...ofLoading, ...resolution.diagnostics];
  const refuse = (faults: readonly Diagnostic[]): Result<never, readonly Diagnostic[]> =>
    fail(inReadingOrder(loaded, faults.map(withMistakeAsError)));
  if (diagnostics.some(stopsPlays)) return refuse(diagnostics);

  const doubtful = new Set(diagnostics.flatMap(({ mistake }) => mistake?.liveHosts ?? []));
  const sound = resolution.value.hosts.filter(({ host }) => !doubtful.has(host.name));
  if (doubtful.size > 0 && sound.length === 0)
    return refuse(
      diagnostics.flatMap((each) => (each.mistake ? { ...each, severity: 'error' } : [])),
    );
  const resolved =
    doubtful.size === 0
      ? resolution.value
      : resolveHosts(without(loaded, doubtful), selection).value;
  // The answer to `--host` has no groups.
  const ofGroups = selection.hosts.length === 0 ? listUnknownGroups(diagnostics) : [];
  const unknown = [
    ...ofGroups.map((warning): Diagnostic => ({ ...warning, severity: 'error' })),
    ...refuseUnknownValues(resolved),
  ];
  return unknown.length > 0 ? refuse(unknown) : ok({ value: resolved, diagnostics });
}

/** Disables the hosts, so that each can still be the jump host of another. */
function without(loaded: LoadedInventory, names: ReadonlySet<string>): LoadedInventory {
  const all = withDisabled(loaded.inventory);
  const hosts = all.hosts.map((host) => {
    const { definition } = host;
    const disabled = { value: true, span: definition.name };
    return names.has(host.name) ? { ...host, definition: { ...definition, disabled } } : host;
  });
  return { ...loaded, inventory: withoutDisabled({ ...all, hosts }) };
}
