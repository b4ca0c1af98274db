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
  return { name, plays, view: openView(plays, mayBeHidden(name) ? name : undefined) };
}

/** One view for several variables, as Ansible spells them. It is not right for a name that Ansible sets itself. */
export function viewVariables(whole: Plays, names: readonly string[]): VariableViewer['view'] {
  return openView(narrowTo(whole, names));
}

/** `ansibleName` is set if the view is about a variable that Ansible may set itself. */
function openView(plays: Plays, ansibleName?: string): VariableViewer['view'] {
  const viewsWith = oncePerObject((_layers: ScopeLayers) => new Map<string, VariableView>());
  return (step, hosts) => {
    const ofStep = [
      step.play.folder.path,
      ansibleName !== undefined && step.use !== undefined,
      step.isLoading,
    ].join();
    // A view is kept under the layers of the play, and a key for all else that it depends on.
    const slots = hosts.map((host) => {
      const hostName = host.host.name;
      const layers = plays.listLayers(step, hostName);
      const id = `${ofStep}\n${hostName}\n${describeJoined(findMembership(step, hostName).joined)}`;
      return { host, layers, id };
    });
    const missing = slots.filter(({ layers, id }) => !viewsWith(layers).has(id));
    // The hosts that have no view yet are resolved together.
    if (missing.length > 0) {
      const { value: resolved, diagnostics: warnings } = plays.view(
        step,
        missing.map(({ host }) => host),
      );
      for (const [index, { host: listed, layers, id }] of missing.entries()) {
        const host = resolved.hosts[index] ?? listed;
        const written = layersAt(plays, step, host);
        viewsWith(layers).set(id, {
          host,
          resolved,
          layers:
            ansibleName === undefined
              ? written
              : withOwnLayer(plays.inventory, written, ansibleName, step),
          playLayers: listCertain(layers),
          warnings,
        });
      }
    }
    return slots.flatMap(({ layers, id }) => viewsWith(layers).get(id) ?? []);
  };
}

const describeJoined = oncePerObject((joined: object) => JSON.stringify(joined));

const listCertain = oncePerObject(({ below, above }: ScopeLayers) => [...below, ...above]);
