/**
 * Loads one side of `diff`: reads the sources of its inventory, whatever their formats, and resolves the hosts with
 * their variables. All files of a revision come from its commit. Only a state file that Git does not track is read from
 * this machine.
 *
 * A *typed* inventory is an `inventory.yaml` of this tool, and an *ordinary* one has Ansible's own formats. An
 * *environment* is the list of sources that Ansible merges for a run.
 */
import { dirname, isAbsolute, join, resolve } from 'node:path';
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
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { isNowhere, startOf, type Span } from '../../base/source/source.js';
import { standInSource, noInventory } from '../../base/text/stand-in-names.js';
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
  /**
   * The groups of the made-up hosts that stand in for unknown ones. Ansible reads them first, from a made-up source.
   */
  readonly firstSource?: StandIn;
}

export interface LoadedSide {
  readonly name: SideName;
  /** What is compared. It has no hosts if there is no inventory, or it cannot be read. */
  readonly side: Side;
  /** Undefined if there is no inventory, or it cannot be read. */
  readonly inventory?: OpenInventory | undefined;
  /** If the side is a revision, file names are prefixed with it. */
  readonly diagnostics: readonly Diagnostic[];
  /** The diagnostics about sources that were not read. Beside a typed inventory, they are only warnings. */
  readonly unreadSources: readonly Diagnostic[];
  /** The paths of the sources that made-up hosts replace, and of the changed files that these sources name. */
  readonly replacedFiles?: readonly string[];
  /** True if none of the diagnostics is an error. */
  readonly valid: boolean;
}

/** The path that names an environment: its typed inventory, or else its first source. */
export function mainSourceOf(environment: Environment | undefined): string | undefined {
  return environment?.typed[0] ?? environment?.sources[0];
}

export async function loadSide(
  system: System,
  origin: SideOrigin,
  options: LoadOptions,
): Promise<LoadedSide> {
  const { kind, name, commit, target, tree, environment } = origin;
  const { diagnostics, ...content } = await readOrigin(system, origin, options);
  const all = [...new Set([...content.unreadSources, ...diagnostics])];
  const exists = environment !== undefined;
  return {
    ...content,
    name: {
      kind,
      name,
      commit,
      path: describeEnvironment(system, { sources: [mainSourceOf(environment) ?? target] }),
      otherSources: (environment?.sources.length ?? 1) - 1,
      exists,
      isSearchedFolder: !exists && systemOf(origin).kindOf(target) === 'folder',
    },
    diagnostics:
      tree && kind === 'revision' ? all.map((each) => withRevision(each, name, tree)) : all,
    valid: !hasErrors(all),
  };
}

/** The side is empty if it has no inventory, or an ordinary one that Ansible cannot read. */
async function readOrigin(
  system: System,
  origin: SideOrigin,
  options: LoadOptions,
): Promise<Omit<LoadedSide, 'name' | 'valid'>> {
  const { environment, target } = origin;
  const refusals = listRefusals(origin, options.open);
  if (environment === undefined || refusals.length > 0)
    return { side: emptySide(target), diagnostics: [], unreadSources: refusals };
  const { value: inventory, diagnostics } = await openEnvironment(origin, environment, options);
  const unreadSources = listUnread(inventory, environment);
  if (inventory.format !== 'typed' && !inventory.isSound)
    return { side: emptySide(target), diagnostics, unreadSources };
  const side = await readSide(system, inventory, options.play);
  return {
    side: side.value,
    inventory,
    diagnostics: sortDiagnostics(inventory, [...diagnostics, ...side.diagnostics]),
    unreadSources,
  };
}

/**
 * Opens the inventory. A made-up `firstSource` is put beside the first real source, so that it brings no other
 * `group_vars`.
 */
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

/**
 * The diagnostics about the sources that were not read, including the warnings about such a file in a folder of
 * sources.
 */
function listUnread(inventory: OpenInventory, { sources }: Environment): readonly Diagnostic[] {
  const read = new Set(inventory.sourceFiles.map(({ path }) => path));
  const isUnread = ({ span: { source } }: Diagnostic): boolean =>
    source.path !== '' &&
    !read.has(source.path) &&
    sources.some((path) => isWithin(path, source.path));
  return [...inventory.unreadSources, ...inventory.warnings.filter(isUnread)];
}

/**
 * The errors of an ordinary inventory that are certain without asking Ansible, such as a source that is missing or
 * withheld. With any of them, the side is not loaded at all.
 */
export function listRefusals(origin: SideOrigin, options: OpenOptions): readonly Diagnostic[] {
  const { environment, analysis } = origin;
  // Nothing is refused without an inventory, or if it has a typed source.
  if (environment?.typed.length !== 0) return [];
  // A withheld source is no error if made-up hosts stand in for it.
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

/**
 * Reads all that is compared: the hosts with their variables files, and the exports and the files of services of a
 * typed inventory.
 */
async function readSide(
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
  // The host is made up, so it needs no name: any name has these groups.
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
  const prefix = (span: Span): Span => {
    const { source, start, end } = span;
    if (isNowhere(span) || system.kindOf(source.path) === undefined) return span;
    return { source: { ...source, name: `${revision}:${source.name}` }, start, end };
  };
  return {
    ...original,
    span: prefix(original.span),
    related: original.related.map((related) => ({ ...related, span: prefix(related.span) })),
  };
}

/**
 * The name of a side in the output: the path of its inventory, `target`, if that lies below the operand `word`, and
 * otherwise the operand.
 */
export function nameSide(system: System, word: string, target: string): string {
  const folder = resolve(system.cwd, word);
  const isInside = isWithin(folder, target) && !target.endsWith(noInventory);
  return isInside ? join(word, relativePath(folder, target)) : word;
}

/** The file system as one side sees it, such as that of a revision. */
export function systemOf({ analysis }: SideOrigin): System {
  return analysis.files.system;
}
