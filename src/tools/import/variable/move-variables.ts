/**
 * `import --variable`: moves all definitions of some variables from `defaults`, `group_vars` and `host_vars` into `vars`.
 * Returns the new texts once Ansible has confirmed that every host keeps its values. Does not write to the user's files.
 */
import { itemAt } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { fail, ok, type Result } from '../../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { findLeaks } from '../../../base/git/protection.js';
import type { System } from '../../../base/platform/system.js';
import { nowhere } from '../../../base/source/source.js';
import { someNames } from '../../../base/text/some-names.js';
import { indexByHost } from './contests.js';
import type { FolderFile } from './definitions.js';
import { findExposure, findSharing, listOwnFiles } from './obstacles.js';
import { planMove, type MovePlan } from './plan-move.js';
import { refuse } from './refusal.js';
import { moveIntoVars, type Rewritten } from './rewrite.js';
import { resolveEdited, type Scene } from './scene.js';
import { listChanges, type Change } from './verify.js';
import {
  editedFiles,
  type EditedFiles,
  type FixedFile,
} from '../../../inventory/fix/edited-files.js';

/** What a move does to the files. */
export interface MovedFiles {
  readonly changed: readonly FixedFile[];
  /** The changed variables files in which nothing is left. */
  readonly emptied: readonly FolderFile[];
  /** The names of the ordinary inventories that the typed ones seem to have replaced. They lose the variables. */
  readonly formerSources: readonly string[];
}

export interface Moved extends MovePlan, MovedFiles {
  readonly hostCount: number;
}

type Failure = readonly Diagnostic[];

export async function moveVariables(
  scene: Scene,
  variables: readonly string[],
): Promise<Result<Moved, Failure>> {
  const { value: plan, diagnostics } = planMove(scene, variables);
  if (diagnostics.length > 0) return fail(diagnostics);
  const rewritten = rewrite(scene, plan);
  if (!rewritten.ok) return rewritten;
  const { edits, texts } = applyTexts(scene.open.files.system, rewritten.value);
  const after = await resolveEdited(scene, edits);
  if (!after.ok) return fail(after.error.map(reportNewError));
  const { openGroups } = plan;
  const changes = await listChanges(scene, {
    after: after.value,
    texts,
    openGroups,
    moved: new Set(variables),
  });
  if (!changes.ok) return changes;
  const listActivated = indexByHost(plan.activated, ({ place }) => place);
  const hosts = new Map(scene.resolved.hosts.map((host) => [host.host.name, listActivated(host)]));
  const unmeant = changes.value.filter(
    ({ name, variable, isListed }) =>
      !isListed || !hosts.get(name)?.some(({ entry }) => entry.key === variable),
  );
  if (unmeant.length > 0) return fail(reportChanges(unmeant));
  return ok({ ...plan, ...describeFiles([scene], edits), hostCount: hosts.size });
}

/** `texts` maps the real path of each changed file to its new text. */
export function applyTexts(
  system: System,
  files: readonly Rewritten[],
): { readonly edits: EditedFiles; readonly texts: ReadonlyMap<string, string> } {
  const edits = editedFiles(system).withEdits(
    files.map(({ source, text }) => ({ source, start: 0, end: source.text.length, text })),
  );
  return { edits, texts: new Map(edits.changed().map(({ path, after }) => [path, after])) };
}

export function describeFiles(scenes: readonly Scene[], edits: EditedFiles): MovedFiles {
  const changed = edits.changed();
  const texts = new Map(changed.map(({ path, after }) => [path, after]));
  const edited = scenes.flatMap(({ files, around }) =>
    files.flatMap((file) => {
      const text = texts.get(edits.system.realPath(file.path));
      return text === undefined
        ? []
        : { file, text, former: around.use.findReplaced(file.folder.path) };
    }),
  );
  return {
    changed,
    emptied: edited.flatMap(({ file, text }) => (isEmpty(text) && !hidesAnother(file) ? file : [])),
    formerSources: [...new Set(edited.flatMap(({ former }) => former ?? []))],
  };
}

function rewrite(scene: Scene, plan: MovePlan): Result<readonly Rewritten[], Failure> {
  const sharing = findSharing(scene, itemAt(scene.open.sourceFiles, 0));
  if (sharing !== undefined)
    return fail(plan.moves.slice(0, 1).map(({ definition }) => refuse(definition.entry, sharing)));
  const files = moveIntoVars({
    ...plan,
    inventory: scene.inventory,
    ownFiles: listOwnFiles(scene),
  });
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

/** The error is told without its line, which is in no file yet. */
export function reportNewError({ code, message, help }: Diagnostic): Diagnostic {
  return diagnostic('import/cannot-move', nowhere, `the move would cause \`${code}\`: ${message}`, {
    help,
  });
}

/** One error for each variable. The hosts that the inventory does not list are only named if no other changes. */
export function reportChanges(changes: readonly Change[]): Failure {
  const listed = changes.filter(({ isListed }) => isListed);
  return [...groupedBy(listed.length > 0 ? listed : changes, ({ variable }) => variable)].map(
    ([variable, ofVariable]) => {
      const names = someNames(ofVariable.map(({ name }) => name));
      const hosts =
        listed.length > 0 ? names : `a host of ${names} that the inventory does not list`;
      const help = 'move this variable by hand, and let `diff` show what changes';
      return diagnostic(
        'import/cannot-move',
        nowhere,
        `the move would change \`${variable}\` on ${hosts}`,
        { help },
      );
    },
  );
}

function isEmpty(text: string): boolean {
  return /^\s*(?:---\s*)?(?:\{\s*\}\s*)?(?:\.\.\.\s*)?$/.test(text);
}

/** Ansible reads only the first of `web`, `web.yml` and `web.yaml`, so removing it would bring the next to life. */
function hidesAnother({ folder, owner }: FolderFile): boolean {
  return (
    folder.entries.filter(
      (name) => name.startsWith(owner) && [name, folder.findOwner(name)].includes(owner),
    ).length > 1
  );
}
