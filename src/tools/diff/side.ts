/**
 * Finds, loads and resolves one side of `diff`. All files of a revision are read from its commit.
 * States that Git does not track are read from this machine.
 */
import { dirname, join } from 'node:path';
import { isWithin } from '../../base/source/relative-path.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Side } from './model.js';
import type { SideName } from './render-text.js';
import { type RevisionTree, readFully } from '../../base/git/revision-tree.js';
import { inReadingOrder, loadApplied, resolveHosts, type LoadedInventory } from '../../pipeline.js';
import { everything } from '../../inventory/resolve/select.js';
import { stateDeclarationOf } from '../../inventory/state/declaration.js';
import { findApplied } from '../../inventory/state/state.js';
import { readState } from '../../inventory/state/read-state.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { startOf, type Source, type Span } from '../../base/source/source.js';
import { markSecrets } from '../../inventory/types/sensitive-fields.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import { readController } from '../../ansible/templates/controller.js';
import { readPlaySettings } from '../../ansible/vars-files/play-settings.js';
import { viewAsPlayDecrypted, type PlayOptions } from '../../ansible/layers/play-view.js';
import { createEmptyInventory } from '../../inventory/model/empty-inventory.js';
import { readTemplates } from './templates.js';
import type { GitFailure } from '../../base/git/repository.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { openTyped, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { readServiceTasks } from './service-tasks.js';
import type { Files } from '../../ansible/files/files.js';
import { openRevisionFiles, readFetching } from '../../ansible/files/revision-files.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';

/** The origin of a side. */
export interface SideOrigin {
  readonly kind: SideName['kind'];
  readonly name: string;
  readonly commit: string | undefined;
  /** The inventory, or the folder in which to look for it. */
  readonly target: string;
  /** Undefined to read all files on this machine. */
  readonly tree: RevisionTree | undefined;
}

export interface LoadedSide {
  readonly name: SideName;
  readonly side: Side;
  /** Undefined if there is no inventory. */
  readonly inventory?: OpenInventory | undefined;
  /** If the side is a revision, file names are prefixed with it. */
  readonly diagnostics: readonly Diagnostic[];
  readonly valid: boolean;
  /** Undefined if there is no inventory. */
  readonly path: string | undefined;
}

/**
 * Finds the inventory of a side. Returns undefined if there is none, or a problem if there are two.
 */
export function findEntry(
  system: System,
  { target, tree }: SideOrigin,
): Result<string | undefined, GitFailure> {
  const files = tree?.system ?? system;
  if (files.kindOf(target) !== 'folder')
    return ok(files.kindOf(target) === undefined ? undefined : target);
  const [first, second] = inventoryNames
    .map((name) => join(target, name))
    .filter((path) => files.kindOf(path) !== undefined);
  if (second === undefined) return ok(first);
  return fail({
    problem: `\`${displayName(system.cwd, target)}\` contains both \`${inventoryNames.join('` and `')}\``,
    help: 'remove one of them, or specify the file',
  });
}

/**
 * If an inventory's folder has at most this many files, they probably all belong to it and are
 * prefetched.
 */
const maxPrefetchedFiles = 500;

/** Loads and resolves the inventory at `path`. */
export async function loadSide(
  machine: Files,
  origin: SideOrigin,
  path: string | undefined,
  play: PlayOptions,
): Promise<LoadedSide> {
  const { system } = machine;
  const { kind, name, commit, target, tree } = origin;
  const shown = displayName(system.cwd, path ?? target);
  const sideName: SideName = { kind, name, commit, path: shown, exists: path !== undefined };
  if (path === undefined)
    return { name: sideName, side: emptySide(target), diagnostics: [], valid: true, path };
  const files = tree?.system ?? system;
  const isOwn = (file: string): boolean => isWithin(dirname(path), file);
  await tree?.prefetch((file) => isOwn(file) && /\.(?:ya?ml|json)$/.test(file), maxPrefetchedFiles);
  const states = tree?.withUntracked ?? system;
  const { loaded, applied } = await readFully(tree, async () => {
    const outcome = await loadApplied(files, path, system, {
      parse: machine.texts.parseTyped,
      states,
    });
    return { loaded: outcome, applied: await withApplied(states, outcome.value) };
  });
  const { value: whole, diagnostics } = resolveHosts(loaded.value, everything);
  // An `ansible.cfg` that Git does not track applies to both sides.
  const settings = await readFully(tree, () => readPlaySettings(states, [path], play.playbookDir));
  const start = openRevisionFiles(machine, tree);
  const { inventory, view, serviceTasks } = await readFetching(tree, start, (own) =>
    readAround(openTyped(own, loaded.value, { whole, settings }), play),
  );
  const unsorted = [
    ...loaded.diagnostics,
    ...diagnostics,
    ...applied.diagnostics,
    ...view.diagnostics,
  ];
  const allDiagnostics = inReadingOrder(loaded.value, unsorted);
  const { documents, upstreams } = loaded.value.workspace;
  return {
    name: sideName,
    inventory,
    side: {
      resolved: view.value,
      documents,
      exports: applied.exports,
      uses: upstreams?.uses ?? [],
      folder: dirname(path),
      controller: readController(system, settings),
      serviceTasks,
      templates: await readFully(tree, () =>
        readTemplates(files, whole.inventory, settings.playbookFolder),
      ),
    },
    diagnostics:
      tree === undefined || kind !== 'revision'
        ? allDiagnostics
        : allDiagnostics.map((diagnostic) => withRevision(diagnostic, name, tree)),
    valid: allDiagnostics.every(({ severity }) => severity !== 'error'),
    path,
  };
}

/** The variables files of an inventory, and the roles and tasks of its services. */
async function readAround(
  inventory: OpenInventory,
  play: PlayOptions,
): Promise<
  { inventory: OpenInventory; view: Outcome<ResolvedInventory> } & Required<
    Pick<Side, 'serviceTasks'>
  >
> {
  const view = await viewAsPlayDecrypted(inventory, inventory.select(everything).value, play);
  return {
    inventory,
    view,
    serviceTasks: readServiceTasks(inventory.files, inventory.loaded.inventory),
  };
}

interface AppliedExports {
  readonly exports: readonly OwnExport[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Fills in exports that have no value from the inventory's state. States in S3 are not read. */
async function withApplied(
  states: System,
  { exports, workspace }: LoadedInventory,
): Promise<AppliedExports> {
  const [entry] = workspace.files;
  const needsState = exports.some(({ value }) => value === undefined);
  const declaration =
    entry === undefined || !needsState
      ? undefined
      : stateDeclarationOf(
          entry,
          startOf(workspace.documents[0]?.source ?? emptySource(entry.path)),
        );
  if (declaration === undefined || declaration.type === 's3') return { exports, diagnostics: [] };
  const read = await readState(states, declaration);
  if (read.kind !== 'present')
    return { exports, diagnostics: read.kind === 'broken' ? [read.diagnostic] : [] };
  return {
    exports: exports.map((ownExport) => {
      const appliedExport =
        ownExport.value === undefined ? findApplied(read.state, ownExport) : undefined;
      return appliedExport === undefined
        ? ownExport
        : {
            ...ownExport,
            value: markSecrets(appliedExport.value, ownExport),
            sensitive: ownExport.sensitive || appliedExport.sensitive,
          };
    }),
    diagnostics: [],
  };
}

function emptySource(path: string): Source {
  return { path, name: path, text: '' };
}

/** A side without an inventory. */
function emptySide(target: string): Side {
  const inventory = createEmptyInventory(target);
  return {
    resolved: { inventory, hosts: [], names: [], groups: new Map(), effective: new Set() },
    documents: [],
    exports: [],
    uses: [],
    folder: dirname(target),
  };
}

/** Prefixes the file names in a diagnostic with their revision: `HEAD~1:fleet/inventory.yaml`. */
function withRevision(
  diagnostic: Diagnostic,
  revision: string,
  { system }: RevisionTree,
): Diagnostic {
  const name = ({ source, start, end }: Span): Span => ({
    source:
      system.kindOf(source.path) === undefined
        ? source
        : { ...source, name: `${revision}:${source.name}` },
    start,
    end,
  });
  return {
    ...diagnostic,
    span: name(diagnostic.span),
    related: diagnostic.related.map((related) => ({ ...related, span: name(related.span) })),
  };
}
