/**
 * Finds the variables that a typed inventory declares under `variables`, and that nothing ever sets: no `vars` or
 * `defaults` of the inventory, no variables file, no `transport` of a host and no expression under `compose`.
 */
import { once } from '../base/data/memo.js';
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { transportNames } from '../inventory/model/transport-names.js';
import { variableLayers } from '../inventory/model/variable-layers.js';
import type { Resolution } from '../inventory/pipeline.js';
import { findEntry, type Node } from '../formats/yaml/node.js';
import type { DeclaredVariable } from '../inventory/types/declared-variables.js';
import { removable, type Finding } from './finding.js';
import type { ProjectInputs } from './inputs.js';
import { hasHosts, type Linted } from './linted.js';
import { isTemplate } from '../analysis/templates/convert-value.js';

export function findUnsetVariables(linted: Linted, { files }: Partial<ProjectInputs>): Finding[] {
  const declared = linted.resolution.loaded.declarations?.variables.variables ?? [];
  if (declared.length === 0 || !hasHosts(linted)) return [];
  // The neighbours are the other inventories that read the same files, and may set the variable too.
  const setTests = linted.withNeighbours.map(createSetTest);
  // A layer is one map of variables. That of a file which could not be read may set anything.
  const listFileLayers = once(() => files?.listLayers() ?? []);
  const isSet = (variable: DeclaredVariable): boolean =>
    setTests.some((setsVariable) => setsVariable(variable)) ||
    listFileLayers().some(({ vars, isUnread }) => isUnread === true || sets(vars, variable.keys));
  return declared
    .filter((variable) => !linted.mayBeUsedElsewhere(variable.span) && !isSet(variable))
    .map(({ name, span }) =>
      removable(
        diagnostic('lint/unset-variable', span, `\`${name}\` is declared but never set`, {
          help: 'remove the declaration, or set the variable',
        }),
        `Remove the declaration of \`${name}\``,
      ),
    );
}

/** Returns a test for whether an inventory sets a declared variable anywhere. */
function createSetTest({ loaded }: Resolution): (variable: DeclaredVariable) => boolean {
  const { workspace, inventory } = loaded;
  const layers = variableLayers(workspace.files);
  // `compose` and `transport` set variables, such as `ansible_port`, that stand in no map of variables.
  const generatedNames = new Set(inventory.ansible.compose.map(({ name }) => name));
  const writtenHosts = workspace.files.flatMap((file) => [...file.hosts, ...file.amendments]);
  for (const { transport } of [...writtenHosts, ...inventory.hosts.map((host) => host.definition)])
    if (transport !== undefined)
      for (const name of transportNames(transport).keys()) generatedNames.add(name);
  return ({ keys }) => generatedNames.has(keys[0]) || layers.some((layer) => sets(layer, keys));
}

/**
 * Whether a map of variables sets a path such as `['db', 'port']`, or may, because a parent is a template or is
 * unknown.
 */
function sets(layer: Node, keys: readonly string[]): boolean {
  let node: Node = layer;
  for (const key of keys) {
    if (node.kind !== 'map') return node.kind === 'unknown' || isTemplate(node);
    const entry = findEntry(node, key);
    if (entry === undefined) return false;
    node = entry.value;
  }
  return node.kind !== 'unset';
}
