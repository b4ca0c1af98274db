/** An inventory before its variables move, with all places that set variables for it. */
import { openFiles } from '../../../ansible/files/files.js';
import { openTyped, type OpenInventory } from '../../../ansible/layers/open-inventory.js';
import { listParentFolders } from '../../../ansible/vars-files/play-settings.js';
import { fail, ok, type Result } from '../../../base/data/result.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { stopsPlays } from '../../../base/diagnostics/likely-mistakes.js';
import type { System } from '../../../base/platform/system.js';
import type { Keyring } from '../../../formats/vault/keyring.js';
import type { EditedFiles } from '../../../inventory/fix/edited-files.js';
import type { Inventory } from '../../../inventory/model/inventory.js';
import { resolveApplied } from '../../../inventory/pipeline.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { everything } from '../../../inventory/resolve/select.js';
import { readFolderFiles, rankPlaces, type FolderFile, type Place } from './definitions.js';
import { openSurroundings, type Surroundings } from './surroundings.js';

export interface SceneRequest {
  readonly playbookDir: string | undefined;
  readonly openKeyring: () => Keyring;
}

export interface Scene {
  readonly open: OpenInventory;
  readonly inventory: Inventory;
  /** With the disabled hosts. */
  readonly resolved: ResolvedInventory;
  /** The likely mistakes that it has today. */
  readonly mistakes: readonly Diagnostic[];
  readonly around: Surroundings;
  readonly mergesMaps: boolean;
  /** The variables files beside it and beside the playbooks. */
  readonly files: readonly FolderFile[];
  /** Lowest first. */
  readonly places: readonly Place[];
}

/** `path` is the absolute path of a typed inventory. */
export async function openScene(
  system: System,
  path: string,
  request: SceneRequest,
): Promise<Result<Scene, readonly Diagnostic[]>> {
  const before = await resolveApplied(system, path);
  if (!before.valid) return fail(before.diagnostics);
  const open = openTyped(openFiles(system), before.loaded);
  const resolved = before.resolved.withDisabled ?? before.resolved;
  const { inventory } = resolved;
  const around = openSurroundings(open, request.playbookDir);
  const settings = open.readSettings(around.playFolders[0]);
  const parents = [...listParentFolders(settings), ...around.playFolders];
  const files = await readFolderFiles(open, parents, settings, request.openKeyring);
  const places = rankPlaces(open, inventory, settings, files);
  const mistakes = before.diagnostics.filter(stopsPlays);
  return ok({
    open,
    inventory,
    resolved,
    mistakes,
    around,
    files,
    places,
    mergesMaps: settings.mergesMaps,
  });
}

/** Resolves it from the edited files. It fails with the errors that are new. */
export async function resolveEdited(
  { open, mistakes }: Scene,
  edits: EditedFiles,
): Promise<Result<ResolvedInventory, readonly Diagnostic[]>> {
  const { resolved, diagnostics } = await resolveApplied(
    edits.system,
    open.path,
    everything,
    open.files.system,
  );
  const earlier = new Set(mistakes.map(({ code, message }) => `${code} ${message}`));
  const errors = diagnostics.filter(
    (error) => stopsPlays(error) && !earlier.has(`${error.code} ${error.message}`),
  );
  return errors.length > 0 ? fail(errors) : ok(resolved.withDisabled ?? resolved);
}
