/**
 * The question what one variable of a host is in a scope. Only the files that can set it are parsed,
 * so the answer gives out neither the host nor the value of any other variable.
 */
import { memo, once } from '../../../base/data/memo.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { holdsSensitive } from '../../../base/secrecy/secrecy.js';
import type { Source } from '../../../base/source/source.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import type { ResolvedHost } from '../../../inventory/resolve/resolved-host.js';
import { explainLeaves, type Leaf } from '../../layers/fold.js';
import { isOwnName } from '../../layers/own-names.js';
import { readsIn } from '../../playbooks/file-reads.js';
import { variablesOfHost } from '../../templates/resolved-variables.js';
import type { HostVariables } from '../../templates/template-inventory.js';
import { withOwnLayer } from './hidden-values.js';
import { narrowTo, type Plays } from './open-plays.js';
import { findMembership, type ScopeLayers } from './values.js';
import type { Step } from './steps.js';
import { findUncertainty, layersAt, type Uncertainty } from './possible-values.js';
import { mayReadByName, readsByName } from '../../playbooks/reads.js';

export interface VariableInScope {
  readonly leaves: readonly Leaf[];
  /** The layers of the play and its roles that certainly apply, and set the variable or may do so. */
  readonly playLayers: readonly Layer[];
  /** The files that the answer has taken into account. */
  readonly sources: readonly Source[];
  /** About the variables files that could not be read. */
  readonly warnings: readonly Diagnostic[];
  /** The variables of these layers whose templates read this one, directly or through each other. */
  readonly listAliases: () => readonly string[];
}

export interface VariableInPlays {
  /** The name of the variable in Ansible. */
  readonly name: string;
  /** Scopes with the same layers get the same object. */
  readonly see: (scope: Step) => VariableInScope;
  readonly findUncertainty: (step: Step) => Uncertainty;
  /** They are right only for this variable. */
  readonly variablesAt: (step: Step) => HostVariables;
}

/** `keys` are a variable, or the path of a part of it. Ask again after anything was decrypted. */
export function askPlays(
  whole: Plays,
  host: ResolvedHost,
  keys: readonly string[],
  adapt: (plays: Plays) => Plays = (plays) => plays,
): VariableInPlays {
  const [key = ''] = keys;
  const name = whole.nameInAnsible(key);
  const plays = adapt(narrowTo(whole, name));
  type Seen = readonly [VariableInScope, ResolvedHost, HostVariables];
  const compute = (scope: Step, { below, above }: ScopeLayers): Seen => {
    const { value, diagnostics: warnings } = plays.view(scope, [host]);
    const [seen = host] = value.hosts;
    const layers = layersAt(plays, scope, seen);
    const answer = {
      leaves: explainLeaves(withOwnLayer(plays.inventory, layers, name, scope), keys),
      playLayers: [...below, ...above],
      sources: layers.map(({ vars }) => vars.source),
      warnings,
      listAliases: once(() => listAliases(layers, name)),
    };
    return [answer, seen, variablesOfHost(value, seen)];
  };
  const keyOfPlay = (scope: Step): string =>
    JSON.stringify([
      scope.play.folder.path,
      isOwnName(name) && scope.use !== undefined,
      scope.isLoading,
      findMembership(scope, host.host.name).joined,
    ]);
  const byPlay = new Map<string, Map<ScopeLayers, Seen>>();
  const byScope = new Map<Step, Seen>();
  const look = (scope: Step): Seen =>
    memo(byScope, scope, () => {
      const byLayers = memo(byPlay, keyOfPlay(scope), () => new Map<ScopeLayers, Seen>());
      return memo(byLayers, plays.listLayers(scope, host.host.name), (layers) =>
        compute(scope, layers),
      );
    });
  return {
    name,
    see: (scope) => look(scope)[0],
    findUncertainty: (scope) => findUncertainty(plays, scope, look(scope)[1], key),
    variablesAt: (scope) => look(scope)[2],
  };
}

const maxAliases = 20;

function listAliases(layers: readonly Layer[], name: string): readonly string[] {
  const names = new Set([name]);
  for (const read of names)
    for (const { vars } of layers)
      if (names.size <= maxAliases && mayReadByName(read)(vars.source.text))
        for (const { key, value } of vars.entries)
          if (!holdsSensitive(value) && readsByName(readsIn(value), read).length > 0)
            names.add(key);
  return [...names].slice(1, maxAliases);
}
