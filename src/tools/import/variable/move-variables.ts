/**
 * `import --variable`: moves all definitions of some variables from `defaults`, `group_vars` and `host_vars` into `vars`.
 * Returns the new texts once Ansible has confirmed that every host keeps its values. Does not write to the user's files.
 */
import { openFiles } from '../../../ansible/files/files.js';
import { openTyped } from '../../../ansible/layers/open-inventory.js';
import { fail, ok, type Result } from '../../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { stopsPlays } from '../../../base/diagnostics/likely-mistakes.js';
import { findLeaks } from '../../../base/git/protection.js';
import type { System } from '../../../base/platform/system.js';
import { nowhere, type Source } from '../../../base/source/source.js';
import { editedFiles, type FixedFile } from '../../../inventory/fix/edited-files.js';
import { resolveApplied, type Resolution } from '../../../inventory/pipeline.js';
import { everything } from '../../../inventory/resolve/select.js';
import { indexByHost } from './contests.js';
import type { FolderFile } from './definitions.js';
import { findExposure, findSharing, type Scene } from './obstacles.js';
import { planMove, type MovePlan, type MoveRequest } from './plan-move.js';
import { refuse } from './refusal.js';
import { rewriteFiles, type Rewritten } from './rewrite.js';
import { openSurroundings } from './surroundings.js';
import { verifyMove } from './verify.js';

export interface Moved extends MovePlan {
  readonly changed: readonly FixedFile[];
  /** The changed variables files in which nothing is left. */
  readonly emptied: readonly FolderFile[];
  readonly hostCount: number;
  /** The name of the ordinary inventory that this one seems to have replaced. It loses the variables. */
  readonly formerSource: string | undefined;
}

type Failure = readonly Diagnostic[];

/** `path` is the absolute path of a typed inventory. */
export async function moveVariables(
  system: System,
  path: string,
  request: MoveRequest,
): Promise<Result<Moved, Failure>> {
  const before = await resolveApplied(system, path);
  if (!before.valid) return fail(before.diagnostics);
  const open = openTyped(openFiles(system), before.loaded);
  const resolved = before.resolved.withDisabled ?? before.resolved;
  const around = openSurroundings(open, request.playbookDir);
  const scene = { open, inventory: resolved.inventory, around };
  const mistakes = before.diagnostics.filter(stopsPlays);
  const { value: plan, diagnostics } = await planMove(scene, resolved, mistakes, request);
  if (diagnostics.length > 0) return fail(diagnostics);
  const rewritten = rewrite(scene, plan);
  if (!rewritten.ok) return rewritten;
  const edits = editedFiles(system).withEdits(
    rewritten.value.map(({ source, text }) => ({
      source,
      start: 0,
      end: source.text.length,
      text,
    })),
  );
  const after = await resolveApplied(edits.system, path, everything, system);
  const newErrors = findNewErrors(mistakes, after);
  if (newErrors.length > 0) return fail(newErrors);
  const texts = new Map(edits.changed().map((file) => [file.path, file.after]));
  const findText = (file: FolderFile): string | undefined => texts.get(system.realPath(file.path));
  const changedFiles = plan.files.filter((file) => findText(file) !== undefined);
  const listActivated = indexByHost(plan.activated, ({ place }) => place);
  const hosts = new Map(resolved.hosts.map((host) => [host.host.name, listActivated(host)]));
  const mismatches = await verifyMove(system, {
    before: resolved,
    after: after.resolved.withDisabled ?? after.resolved,
    texts,
    hidden: plan.files.flatMap((file) => (file.isEncrypted ? system.realPath(file.path) : [])),
    playFolders: around.playFolders,
    openGroups: plan.openGroups,
    mayChange: (host, name) => hosts.get(host)?.some(({ entry }) => entry.key === name) === true,
  });
  if (mismatches.length > 0) return fail(mismatches);
  return ok({
    ...plan,
    changed: edits.changed(),
    emptied: changedFiles.filter((file) => isEmpty(findText(file) ?? '') && !hidesAnother(file)),
    hostCount: resolved.hosts.length,
    formerSource: changedFiles
      .map(({ folder }) => around.use.findReplaced(folder.path))
      .find(Boolean),
  });
}

function rewrite(scene: Scene, plan: MovePlan): Result<readonly Rewritten[], Failure> {
  const [main, ...included] = scene.open.sourceFiles;
  if (main === undefined) throw new Error('a valid inventory has a file');
  const sharing = findSharing(scene, main);
  if (sharing !== undefined)
    return fail(plan.moves.slice(0, 1).map(({ definition }) => refuse(definition.entry, sharing)));
  const parts = new Set(scene.open.loaded?.workspace.files.map(({ path }) => path));
  const isOwn = (source: Source): boolean => parts.has(source.path) && !findSharing(scene, source);
  const ownFiles = [main, ...included.filter(isOwn)] as const;
  const files = rewriteFiles({ ...plan, inventory: scene.inventory, ownFiles });
  if (!files.ok) return fail([files.error]);
  const exposures = files.value.flatMap(({ source, received }) =>
    received.flatMap((definition) => {
      const cause = findExposure(scene, definition, source);
      return cause ? refuse(definition.entry, cause) : [];
    }),
  );
  const transfers = files.value.map(({ source, received }) => ({
    path: source.path,
    sources: received.flatMap(({ entry }) =>
      entry.value.kind === 'vault' ? [] : entry.source.path,
    ),
  }));
  const leaks = findLeaks(scene.open.files.machine, transfers).map(({ message }) =>
    diagnostic('import/cannot-move', nowhere, message, { help: 'leave this variable where it is' }),
  );
  return exposures.length + leaks.length > 0 ? fail([...exposures, ...leaks]) : files;
}

/** The errors are told without their lines, which are in no file yet. */
function findNewErrors(earlier: readonly Diagnostic[], after: Resolution): Failure {
  const messages = new Set(earlier.map(({ code, message }) => `${code} ${message}`));
  return after.diagnostics
    .filter((error) => stopsPlays(error) && !messages.has(`${error.code} ${error.message}`))
    .map(({ code, message, help }) =>
      diagnostic('import/cannot-move', nowhere, `the move would cause \`${code}\`: ${message}`, {
        help,
      }),
    );
}

function isEmpty(text: string): boolean {
  return /^\s*(?:---\s*)?(?:\{\s*\}\s*)?(?:\.\.\.\s*)?$/.test(text);
}

/** Ansible reads only the first of `web`, `web.yml` and `web.yaml`, so removing it would bring the next to life. */
function hidesAnother({ folder, owner }: FolderFile): boolean {
  return folder.entries.filter((name) => [name, folder.findOwner(name)].includes(owner)).length > 1;
}
