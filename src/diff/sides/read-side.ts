/**
 * Reads all that `diff` compares from the inventory of one side, once that is open: the hosts with their `group_vars`
 * and `host_vars`. A *typed* inventory, which is an `inventory.yaml` of this tool, also has the files of its services,
 * and *exports*, the values that it offers to other inventories.
 */
import { dirname } from 'node:path';
import { listDocuments, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlayDecrypted, type PlayOptions } from '../../ansible/layers/play-view.js';
import { readController } from '../../analysis/templates/controller.js';
import type { PlaySettings } from '../../ansible/vars-files/play-settings.js';
import { rankGroups, rankOfAll } from '../../inventory/vars-files/group-ranks.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { startOf } from '../../base/source/source.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { everything } from '../../inventory/resolve/select.js';
import { stateDeclarationOf } from '../../inventory/state/declaration.js';
import { readState } from '../../inventory/state/read-state.js';
import { findApplied } from '../../inventory/state/state.js';
import { markSecrets } from '../../inventory/types/sensitive-fields.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import type { LoadedInventory } from '../../inventory/pipeline.js';
import type { Side } from '../model/model.js';
import { readServiceTasks, readTemplates } from './service-files.js';

export async function readSide(
  system: System,
  inventory: OpenInventory,
  play: PlayOptions,
): Promise<Outcome<Side>> {
  // `loaded` is set only for a typed inventory.
  const { files, loaded } = inventory;
  const whole = inventory.select(everything);
  // The hosts as a play sees them, which adds their `group_vars` and `host_vars`.
  const view = await viewAsPlayDecrypted(inventory, whole.value, play);
  const settings = inventory.readSettings(play.playbookDir);
  // A state file may be kept out of Git. `withUntracked` is the revision plus the untracked files of this machine.
  const applied = loaded
    ? await withApplied(files.revision?.withUntracked ?? system, loaded)
    : { exports: [], diagnostics: [] };
  const side: Side = {
    resolved: view.value,
    documents: listDocuments(inventory),
    exports: applied.exports,
    uses: loaded?.workspace.upstreams?.uses ?? [],
    listInlineLayers: (groups) => listInlineLayers(inventory, settings, groups),
    folder: dirname(inventory.path),
    varsParent: settings.inventoryFolders[0],
    controller: readController(system, settings),
    serviceTasks: readServiceTasks(files, whole.value.inventory),
    templates: readTemplates(files.system, whole.value.inventory, settings.playbookFolder),
  };
  const diagnostics = [whole, applied, view].flatMap((step) => step.diagnostics);
  return { value: side, diagnostics };
}

/**
 * The layers of variables that the sources would give to a host in these groups, lowest first, without variables files.
 */
function listInlineLayers(
  inventory: OpenInventory,
  settings: PlaySettings,
  groups: readonly string[],
): readonly Layer[] {
  // `rankGroups` returns a function that sorts the groups of a named host by precedence. Here any name has `groups`,
  // so the name is left empty.
  const ranked = rankGroups(inventory.listGroups(), () => groups)('');
  return [rankOfAll, ...ranked].flatMap(
    (group) =>
      inventory.listLayersForMembers?.(group, settings) ??
      inventory.listGroupLayers(group, settings),
  );
}

interface AppliedExports {
  readonly exports: readonly OwnExport[];
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * An export without a written value gets one when the inventory is applied. This fills in those values from the
 * inventory's state file. A state in S3 is not read.
 */
async function withApplied(
  states: System,
  { exports, workspace }: LoadedInventory,
): Promise<AppliedExports> {
  const [entry] = workspace.files;
  const unchanged = { exports, diagnostics: [] };
  if (entry === undefined || exports.every(({ value }) => value !== undefined)) return unchanged;
  const source = workspace.documents[0]?.source ?? { path: entry.path, name: entry.path, text: '' };
  const declaration = stateDeclarationOf(entry, startOf(source));
  if (declaration === undefined || declaration.type === 's3') return unchanged;
  const read = await readState(states, declaration);
  if (read.kind === 'broken') return { exports, diagnostics: [read.diagnostic] };
  if (read.kind !== 'present') return unchanged;
  const fillIn = (declared: OwnExport): OwnExport => {
    const applied = declared.value === undefined ? findApplied(read.state, declared) : undefined;
    if (applied === undefined) return declared;
    return {
      ...declared,
      value: markSecrets(applied.value, declared),
      sensitive: declared.sensitive || applied.sensitive,
    };
  };
  return { exports: exports.map(fillIn), diagnostics: [] };
}
