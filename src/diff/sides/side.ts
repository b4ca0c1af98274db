/**
 * Loads and resolves one side of `diff`, whatever the formats of its sources. All files of a revision
 * are read from its commit. States that Git does not track are read from this machine.
 */
import { dirname, isAbsolute, join } from 'node:path';
import type { OpenOptions } from '../../analysis/analysis.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import type { StandIn } from '../../ansible/ask/session.js';
import { findSourceFiles } from '../../ansible/ask/source-files.js';
import { describeEnvironment, type Environment } from '../../ansible/environments/environment.js';
import { findPlaybookFolder } from '../../ansible/environments/configured-sources.js';
import { defaultIgnoredNames } from '../../ansible/environments/source-folders.js';
import {
  listDocuments,
  sortDiagnostics,
  type OpenInventory,
} from '../../ansible/layers/open-inventory.js';
import { viewAsPlayDecrypted, type PlayOptions } from '../../ansible/layers/play-view.js';
import { readController } from '../../analysis/templates/controller.js';
import { findUnreadSources } from '../../ansible/ordinary/unread-sources.js';
import type { PlaySettings } from '../../ansible/vars-files/play-settings.js';
import { rankGroups, rankOfAll } from '../../inventory/vars-files/group-ranks.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { RevisionTree } from '../../base/git/revision-tree.js';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { isNowhere, startOf, type Source, type Span } from '../../base/source/source.js';
import { standInSource } from '../../base/text/stand-in-names.js';
import { createEmptyInventory } from '../../inventory/model/empty-inventory.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { everything } from '../../inventory/resolve/select.js';
import { stateDeclarationOf } from '../../inventory/state/declaration.js';
import { readState } from '../../inventory/state/read-state.js';
import { findApplied } from '../../inventory/state/state.js';
import { markSecrets } from '../../inventory/types/sensitive-fields.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import type { LoadedInventory } from '../../inventory/pipeline.js';
import type { Side, SideName } from '../model/model.js';
import { readServiceTasks, readTemplates } from './service-files.js';
import type { Snapshot } from './snapshots.js';

/** Where a side comes from. */
export interface SideOrigin extends Snapshot {
  /** The inventory, or the place where it would be. */
  readonly target: string;
  /** Undefined if the side has no inventory. */
  readonly environment: Environment | undefined;
  /** The sources that are kept out of Git. Both sides read them from this machine, or neither does. */
  readonly privateSources?: { readonly paths: readonly string[]; readonly areRead: boolean };
}

export interface LoadOptions {
  readonly open: OpenOptions;
  /** `failOn` is the level of the gate, if there is one. */
  readonly play: PlayOptions & { readonly failOn?: string | undefined };
  /** The groups of the stand-ins in `open`. Ansible reads them first, from a made-up source. */
  readonly firstSource?: StandIn;
}

export interface LoadedSide {
  readonly name: SideName;
  readonly side: Side;
  /** Undefined if there is no inventory, or it cannot be read. */
  readonly inventory?: OpenInventory | undefined;
  /** If the side is a revision, file names are prefixed with it. */
  readonly diagnostics: readonly Diagnostic[];
  /** Those among them about sources that were not read. Beside a typed inventory, they are warnings. */
  readonly unreadSources: readonly Diagnostic[];
  /** The paths of the sources that have stand-ins, and of the changed files that these sources name. */
  readonly replacedFiles?: readonly string[];
  readonly valid: boolean;
}

export async function loadSide(
  system: System,
  origin: SideOrigin,
  options: LoadOptions,
): Promise<LoadedSide> {
  const { kind, name, commit, target, tree, environment } = origin;
  const first = environment?.typed[0] ?? environment?.sources[0] ?? target;
  const path = describeEnvironment(system, { sources: [first] });
  const otherSources = (environment?.sources.length ?? 1) - 1;
  const exists = environment !== undefined;
  const isSearchedFolder = !exists && origin.analysis.files.system.kindOf(target) === 'folder';
  const describe = (
    { value, diagnostics }: Outcome<Pick<LoadedSide, 'side' | 'inventory'>>,
    unreadSources: readonly Diagnostic[],
  ): LoadedSide => ({
    ...value,
    name: { kind, name, commit, path, otherSources, exists, isSearchedFolder },
    diagnostics: [...new Set([...unreadSources, ...diagnostics])].map((each) =>
      tree === undefined || kind !== 'revision' ? each : withRevision(each, name, tree),
    ),
    unreadSources,
    valid: !hasErrors(unreadSources) && !hasErrors(diagnostics),
  });
  const empty = { side: emptySide(target) };
  const refusals = listRefusals(origin, options.open);
  if (environment === undefined || refusals.length > 0)
    return describe({ value: empty, diagnostics: [] }, refusals);
  const opened = await openEnvironment(origin, environment, options);
  const { isSound, format } = opened.value;
  const unreadSources = listUnread(opened.value, environment);
  if (format !== 'typed' && !isSound) return describe({ ...opened, value: empty }, unreadSources);
  const { value, diagnostics } = await readSide(system, opened.value, options.play);
  const all = sortDiagnostics(opened.value, [...opened.diagnostics, ...diagnostics]);
  return describe({ value, diagnostics: all }, unreadSources);
}

/** The made-up source lies beside the first one of this side, so that it brings no other `group_vars`. */
function openEnvironment(
  { analysis }: SideOrigin,
  environment: Environment,
  { open, firstSource }: LoadOptions,
): Promise<Outcome<OpenInventory>> {
  const { system } = analysis.files;
  const playbookDir = open.playbookDir ?? findPlaybookFolder(analysis.files, environment);
  if (firstSource === undefined) return analysis.open(environment, { ...open, playbookDir });
  const first = environment.sources.find((source) => isAbsolute(source)) ?? system.cwd;
  const path = join(system.kindOf(first) === 'folder' ? first : dirname(first), standInSource);
  return analysis.open(
    { ...environment, sources: [path, ...environment.sources] },
    { ...open, playbookDir, standIns: { ...open.standIns, [path]: firstSource } },
  );
}

function listUnread(inventory: OpenInventory, { sources }: Environment): readonly Diagnostic[] {
  const read = new Set(inventory.sourceFiles.map(({ path }) => path));
  const isUnread = ({ span: { source } }: Diagnostic): boolean =>
    source.path !== '' &&
    !read.has(source.path) &&
    sources.some((path) => isWithin(path, source.path));
  return [...inventory.unreadSources, ...inventory.warnings.filter(isUnread)];
}

/** The errors that are certain before Ansible starts. A part of an environment is not compared. */
export function listRefusals(origin: SideOrigin, options: OpenOptions): readonly Diagnostic[] {
  const { environment, analysis } = origin;
  if (environment?.typed.length !== 0) return [];
  const withheld = listWithheld(origin).filter((path) => options.standIns?.[path] === undefined);
  if (withheld.length === 0)
    return findUnreadSources(analysis.files.system, environment.sources, options);
  return withheld
    .map((path) => fileStart(analysis.files.system, path))
    .map((span) =>
      diagnostic('import/ansible-failed', span, `\`${span.source.name}\` is kept out of Git`, {
        help: 'Markdown tends to be published, so only text and JSON read such an inventory',
      }),
    );
}

/** The private sources that this side may not read. */
export function listWithheld({ privateSources }: SideOrigin): readonly string[] {
  return privateSources?.areRead === false ? privateSources.paths : [];
}

/** Whether a source, or a file in a folder of sources, is missing or would have to run. */
export function hasUnreadSources(
  { environment, analysis }: SideOrigin,
  options: OpenOptions,
): boolean {
  const { system } = analysis.files;
  const { read } = findSourceFiles(system, environment?.sources ?? [], defaultIgnoredNames);
  const ordinary = read.filter((path) => environment?.typed.includes(path) === false);
  return findUnreadSources(system, ordinary, options).length > 0;
}

/** The hosts with their variables files, and what the services and exports of a typed inventory read. */
async function readSide(
  system: System,
  inventory: OpenInventory,
  play: PlayOptions,
): Promise<Outcome<Pick<LoadedSide, 'side' | 'inventory'>>> {
  const { files, loaded } = inventory;
  const whole = inventory.select(everything);
  const view = await viewAsPlayDecrypted(inventory, whole.value, play);
  const settings = inventory.readSettings(play.playbookDir);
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
  return { value: { side, inventory }, diagnostics };
}

/** The layers of a host that the inventory would list in these groups, without variables files. */
function listInlineLayers(
  inventory: OpenInventory,
  settings: PlaySettings,
  groups: readonly string[],
): readonly Layer[] {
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
  original: Diagnostic,
  revision: string,
  { system }: RevisionTree,
): Diagnostic {
  const name = ({ source, start, end }: Span): Span => ({
    source:
      isNowhere({ source, start, end }) || system.kindOf(source.path) === undefined
        ? source
        : { ...source, name: `${revision}:${source.name}` },
    start,
    end,
  });
  return {
    ...original,
    span: name(original.span),
    related: original.related.map((related) => ({ ...related, span: name(related.span) })),
  };
}
