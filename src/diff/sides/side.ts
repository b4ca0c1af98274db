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
import { sortDiagnostics, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { PlayOptions } from '../../ansible/layers/play-view.js';
import { findUnreadSources } from '../../ansible/ordinary/unread-sources.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { RevisionTree } from '../../base/git/revision-tree.js';
import type { System } from '../../base/platform/system.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { isNowhere, type Span } from '../../base/source/source.js';
import { standInSource, noInventory } from '../../base/text/stand-in-names.js';
import { createEmptyInventory } from '../../inventory/model/empty-inventory.js';
import type { Side, SideName } from '../model/model.js';
import type { Snapshot } from './snapshots.js';
import { readSide } from './read-side.js';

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
