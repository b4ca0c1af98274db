/**
 * Gives hosts all their *layers* (maps of variables, in the order of precedence) at a step of a play, for a question about
 * one or a few variables. Only the files that can set these variables are parsed, so the result is right for no other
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
  /** All that certainly apply, lowest first. If Ansible's own variable hides the value, that is the last. */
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
  whole: Plays,
  key: string,
  adapt: (plays: Plays) => Plays = (plays) => plays,
): VariableViewer {
  const name = whole.nameInAnsible(key);
  const plays = adapt(narrowTo(whole, [name]));
  const reservedName = mayBeHidden(name) ? name : undefined;
  return { name, plays, view: openView(plays, reservedName) };
}

/** One view for several variables, as Ansible spells them. It is not right for a name that Ansible sets itself. */
export function viewVariables(whole: Plays, names: readonly string[]): VariableViewer['view'] {
  return openView(narrowTo(whole, names));
}

/**
 * `reservedName` is the name of the variable if Ansible may set it itself, as it does `role_name`. Ansible's value then
 * may hide the written ones. Views are cached first by the layers that the play adds, and then by `keyOfView`.
 */
function openView(plays: Plays, reservedName?: string): VariableViewer['view'] {
  const viewsWith = oncePerObject((_layers: ScopeLayers) => new Map<string, VariableView>());
  return (step, hosts) => {
    const slots = hosts.map((host) => {
      const hostName = host.host.name;
      const layers = plays.listLayers(step, hostName);
      return { host, layers, key: keyOfView(step, hostName, reservedName) };
    });
    const missing = slots.filter(({ layers, key }) => !viewsWith(layers).has(key));
    // The hosts that have no view yet are resolved together.
    if (missing.length > 0) {
      const { value: resolved, diagnostics: warnings } = plays.view(
        step,
        missing.map(({ host }) => host),
      );
      for (const [index, { host: listed, layers, key }] of missing.entries()) {
        const host = resolved.hosts[index] ?? listed;
        const written = layersAt(plays, step, host);
        viewsWith(layers).set(key, {
          host,
          resolved,
          layers:
            reservedName === undefined
              ? written
              : withOwnLayer(plays.inventory, written, reservedName, step),
          playLayers: listCertain(layers),
          warnings,
        });
      }
    }
    return slots.flatMap(({ layers, key }) => viewsWith(layers).get(key) ?? []);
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

const listCertain = oncePerObject(({ below, above }: ScopeLayers) => [...below, ...above]);
