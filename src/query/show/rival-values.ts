/**
 * The commands merge no two typed inventories, but Ansible does, and the later one wins. This finds out whether that matters for an answer.
 * Loads late: most environments have one typed inventory at most.
 */
import { explainLeaves } from '../../ansible/layers/fold.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { openTyped, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { displayName } from '../../base/source/display-name.js';
import { nowhere } from '../../base/source/source.js';
import { fileWord } from '../../base/text/shell-word.js';
import type { Node } from '../../formats/yaml/node.js';
import { validatePath } from '../../inventory/pipeline.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { identical } from '../../inventory/resolve/unify.js';

export interface RivalRequest {
  /** One variable, or a test for the names that the answer depends on. */
  readonly used: string | ((name: string) => boolean);
  readonly playbookDir: string | undefined;
}

/** A host as one inventory has it, with the variables files. */
interface Version {
  readonly path: string;
  readonly inventory: Inventory;
  readonly host: ResolvedHost;
  readonly values: ReadonlyMap<string, Node>;
}

/** An error for the first used variable to which a later typed inventory gives another value on one of the `selected` hosts. */
export function findRivalValue(
  open: OpenInventory,
  selected: ResolvedInventory,
  { used, playbookDir }: RivalRequest,
): readonly Diagnostic[] {
  const { files, laterTyped = [] } = open;
  const wanted = new Set(selected.hosts.map(({ host }) => host.name));
  const index = (opened: OpenInventory, all: ResolvedInventory): ReadonlyMap<string, Version> => {
    const shown = { ...all, hosts: all.hosts.filter(({ host }) => wanted.has(host.name)) };
    const { inventory, hosts } = viewAsPlay(opened, shown, { playbookDir }).value;
    return new Map(
      hosts.map((host) => [
        host.host.name,
        {
          path: opened.path,
          inventory,
          host,
          values: valuesByAnsibleName(host, inventory.ansible),
        },
      ]),
    );
  };
  const later = laterTyped.flatMap((path) => {
    const { valid, loaded, resolved } = validatePath(files.system, path);
    return valid ? index(openTyped(files, loaded), resolved) : [];
  });
  for (const [host, own] of index(open, selected)) {
    const rivals = later.flatMap((versions) => versions.get(host) ?? []);
    const names =
      typeof used === 'string'
        ? [variableName(used, own.inventory.ansible)]
        : rivals.flatMap(({ values }) => [...values.keys()].filter(used));
    for (const name of names) {
      const winner = findWinner([own, ...rivals], name);
      const [shown, value] = [own, winner].map((version) => version?.values.get(name));
      if (winner && value && !(shown && identical(shown, value)))
        return [report(displayName(files.system, winner.path), host, name)];
    }
  }
  return [];
}

/** Whichever inventory they belong to, the values of groups lose to those of the host, and these lose to `host_vars`. */
const stages: Partial<Record<Layer['kind'], number>> = { group: -1, group_vars: -1, host_vars: 1 };

/** `versions` are in Ansible's order. */
function findWinner(versions: readonly Version[], name: string): Version | undefined {
  const stageOf = ({ host, inventory }: Version): number => {
    const top = explainLeaves(layersOf(host, inventory), [name])[0]?.winners.at(-1)?.layer;
    return (top && stages[top.kind]) ?? 0;
  };
  return versions
    .filter(({ values }) => values.has(name))
    .sort((left, right) => stageOf(left) - stageOf(right))
    .at(-1);
}

function report(file: string, host: string, name: string): Diagnostic {
  return diagnostic(
    'report/no-value',
    nowhere,
    `\`${file}\` gives \`${host}\` another value of \`${name}\`, and Ansible reads it later, but only one typed inventory is read here`,
    { help: `ask that one with \`-i ${fileWord(file)}\`, or include both files in one inventory` },
  );
}
