/**
 * Lists the maps of variables (*layers*) from which a host may get one variable at a *step*, which is a task or the
 * start of a play or role:
 *
 *     const [{ layers }] = viewVariable(plays, 'port').view(step, [web1]);
 *     // lowest precedence first: the defaults of a role, `group_vars/web.yml`, the `vars` of the play
 *
 * Of the files of plays and roles, only those that can set the variable are parsed. So the result is right for no other
 * variable.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { mayBeHidden, withOwnLayer } from './hidden-values.js';
import { narrowTo, type Plays } from './open-plays.js';
import { layersAt } from './possible-values.js';
import type { Step } from './steps.js';
import { findMembership, type ScopeLayers } from './values.js';

/** One host at a step. */
interface VariableView {
  readonly host: ResolvedHost;
  /** The inventory that has this `host`. */
  readonly resolved: ResolvedInventory;
  /** The layers that certainly apply, lowest first. If Ansible sets the variable itself, its layer is the last. */
  readonly layers: readonly Layer[];
  /** Those of them that the play, its roles and its tasks add. */
  readonly playLayers: readonly Layer[];
  /** About the variables files that could not be read. */
  readonly warnings: readonly Diagnostic[];
}

export interface VariableViewer {
  /** The name of the variable in Ansible. */
  readonly name: string;
  /** The plays, with the layers of only this variable. */
  readonly plays: Plays;
  /** One view for each host. Steps with the same layers get the same object. */
  readonly view: (step: Step, hosts: readonly ResolvedHost[]) => readonly VariableView[];
}

/**
 * `key` is the variable as the inventory spells it. `adapt` changes the plays after they were narrowed to it. Call this
 * again after anything was decrypted.
 */
export function viewVariable(
  fullPlays: Plays,
  key: string,
  adapt: (plays: Plays) => Plays = (plays) => plays,
): VariableViewer {
  const name = fullPlays.nameInAnsible(key);
  const plays = adapt(narrowTo(fullPlays, [name]));
  const reservedName = mayBeHidden(name) ? name : undefined;
  return { name, plays, view: openView(plays, reservedName) };
}

/** One view for several variables, as Ansible spells them. It is not right for a name that Ansible sets itself. */
export function viewVariables(fullPlays: Plays, names: readonly string[]): VariableViewer['view'] {
  return openView(narrowTo(fullPlays, names));
}

/**
 * `reservedName` is the name of the variable if Ansible may set it itself, as it does `role_name`. Ansible's value then
 * may hide the written ones. Views are cached first by the layers that the play adds, and then by `keyOfView`.
 */
function openView(plays: Plays, reservedName?: string): VariableViewer['view'] {
  const cacheFor = oncePerObject((_layers: ScopeLayers) => new Map<string, VariableView>());
  return (step, hosts) => {
    const requests = hosts.map((host) => {
      const hostName = host.host.name;
      const ofPlay = plays.listLayers(step, hostName);
      return { host, ofPlay, key: keyOfView(step, hostName, reservedName) };
    });
    const uncached = requests.filter(({ ofPlay, key }) => !cacheFor(ofPlay).has(key));
    // The hosts that have no view yet are resolved together.
    if (uncached.length > 0) {
      const { value: resolved, diagnostics: warnings } = plays.view(
        step,
        uncached.map(({ host }) => host),
      );
      for (const [index, { host: requestedHost, ofPlay, key }] of uncached.entries()) {
        const host = resolved.hosts[index] ?? requestedHost;
        const writtenLayers = layersAt(plays, step, host);
        cacheFor(ofPlay).set(key, {
          host,
          resolved,
          layers:
            reservedName === undefined
              ? writtenLayers
              : withOwnLayer(plays.inventory, writtenLayers, reservedName, step),
          playLayers: listCertain(ofPlay),
          warnings,
        });
      }
    }
    return requests.flatMap(({ ofPlay, key }) => cacheFor(ofPlay).get(key) ?? []);
  };
}

/** All that a view depends on, apart from the layers that the play adds. */
function keyOfView(step: Step, host: string, reservedName: string | undefined): string {
  // The folder of the playbook may have its own `group_vars` and `host_vars`.
  const folder = step.play.folder.path;
  // Ansible sets some names only inside a role.
  const isReservedInRole = reservedName !== undefined && step.use !== undefined;
  // The groups that the host has joined during the run, as with `group_by`.
  const groups = describeJoined(findMembership(step, host).joined);
  // A step with `isLoading`, such as the `hosts` of a play, sees no layers of the inventory.
  return `${[folder, isReservedInRole, step.isLoading].join()}\n${host}\n${groups}`;
}

const describeJoined = oncePerObject((joined: object) => JSON.stringify(joined));

/** The layers that the play certainly adds: those that rank `below` the inventory, and then those `above` it. */
const listCertain = oncePerObject(({ below, above }: ScopeLayers) => [...below, ...above]);
