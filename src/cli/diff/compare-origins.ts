/** Loads both sides of one inventory, compares them, and reports their errors. */
import { comparePlays } from '../../tools/diff/plays/compare-plays.js';
import type { PlaybookOptions } from '../../ansible/playbooks/named-plays.js';
import { join } from 'node:path';
import { compareInventories } from '../../tools/diff/compare.js';
import type { Compared } from '../../tools/diff/render-several.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { formatLocation } from '../../base/source/position.js';
import { escapeControls } from '../../base/text/terminal.js';
import { diagnosticsText, notAppliedText } from '../terminal/report-failure.js';
import { findUses } from '../../tools/diff/consumers.js';
import { findEntry, loadSide, type LoadedSide, type SideOrigin } from '../../tools/diff/side.js';
import { ok, type Result } from '../../base/data/result.js';
import { memo } from '../../base/data/memo.js';
import type { RevisionTree } from '../../base/git/revision-tree.js';
import { openUnignored } from '../../base/git/unignored-tree.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import type { OpenSide } from '../../tools/diff/plays/play-side.js';
import type { Files } from '../../ansible/files/files.js';

export interface Origins {
  readonly old: SideOrigin;
  readonly new: SideOrigin;
}

export interface CompareSettings {
  /** The files on this machine. */
  readonly machine: Files;
  /** Folders of inventories that may use the exports; undefined if not requested. */
  readonly consumers: readonly string[] | undefined;
  readonly play: PlaybookOptions;
  /** The work trees that were opened in this run, by their roots. */
  readonly workTrees: Map<string, Promise<RevisionTree | undefined>>;
  /** Loads a side of an inventory that is not in our format. */
  readonly load?: ((origin: SideOrigin, machine: Files) => Promise<LoadedSide>) | undefined;
}

export type SideOutcome = Pick<LoadedSide, 'name' | 'valid' | 'diagnostics'>;

interface ComparedSides {
  readonly result: Compared | 'errors';
  /** The old side comes first. */
  readonly sides: readonly SideOutcome[];
  /** The paths of the inventory's own files. */
  readonly files: readonly string[];
}

/** Undefined if the inventory does not exist on either side. */
export async function compareOrigins(
  system: System,
  origins: Origins,
  settings: CompareSettings,
): Promise<Result<ComparedSides, GitFailure> | undefined> {
  const visible = await withoutIgnored(system, origins, settings);
  const loaded = await loadSides(system, visible, settings);
  if (!loaded.ok) return loaded;
  const [before, after] = loaded.value;
  const path = after.path ?? before.path;
  if (path === undefined) return undefined;
  const { machine, consumers } = settings;
  const sides = [before, after].map(({ name, valid, diagnostics }) => ({
    name,
    valid,
    diagnostics,
  }));
  if (!before.valid || !after.valid) return ok({ result: 'errors', sides, files: [] });
  const uses =
    consumers && (await findUses(machine, { folders: consumers, tree: origins.new.tree }, path));
  if (uses?.ok === false) return uses;
  const [old, current] = [openSide(before, visible.old), openSide(after, visible.new)];
  const inPlays =
    old && current && (await comparePlays(system, { old, new: current }, settings.play));
  const listed = compareInventories(before.side, after.side, uses?.value);
  const diff = inPlays?.amend(listed) ?? listed;
  const warned = { name: after.name, valid: true, diagnostics: inPlays?.warnings ?? [] };
  return ok({
    result: { diff, names: { old: before.name, new: after.name } },
    sides: [...sides, warned],
    files: [before, after].flatMap(({ side }) => side.documents.map(({ source }) => source.path)),
  });
}

function openSide({ side, inventory }: LoadedSide, { tree }: SideOrigin): OpenSide | undefined {
  return inventory && { side, inventory, tree };
}

/**
 * Beside a revision, the working tree lacks the files that Git ignores, so that a clean one has no
 * differences. An ignored inventory is only read if the revision's side names another path.
 */
async function withoutIgnored(
  system: System,
  origins: Origins,
  { workTrees }: CompareSettings,
): Promise<Origins> {
  const hide = async (origin: SideOrigin, other: SideOrigin): Promise<SideOrigin> => {
    if (origin.kind !== 'working tree' || other.kind !== 'revision') return origin;
    const root = pathAndParents(origin.target).find(
      (folder) => system.kindOf(join(folder, '.git')) !== undefined,
    );
    if (root === undefined) return origin;
    const tree = await memo(workTrees, root, () => openUnignored(system, root));
    const isNamed =
      origin.target !== other.target && tree?.system.kindOf(origin.target) === undefined;
    return isNamed ? origin : { ...origin, tree };
  };
  return { old: await hide(origins.old, origins.new), new: await hide(origins.new, origins.old) };
}

async function loadSides(
  system: System,
  origins: Origins,
  { machine, play, load }: CompareSettings,
): Promise<Result<readonly [LoadedSide, LoadedSide], GitFailure>> {
  if (load !== undefined)
    return ok([await load(origins.old, machine), await load(origins.new, machine)]);
  const [oldEntry, newEntry] = [findEntry(system, origins.old), findEntry(system, origins.new)];
  if (!oldEntry.ok) return oldEntry;
  if (!newEntry.ok) return newEntry;
  return ok([
    await loadSide(machine, origins.old, oldEntry.value, play),
    await loadSide(machine, origins.new, newEntry.value, play),
  ]);
}

/**
 * Formats the errors of all sides, without duplicates. If there are none, warns about unapplied
 * upstreams and unread files.
 */
export function sideMessages(
  system: System,
  sides: readonly SideOutcome[],
  colour: boolean | undefined,
): string {
  const invalid = sides.filter(({ valid }) => !valid);
  if (invalid.length === 0) return warnings(system, sides, colour);
  const printed = new Set<string>();
  const texts = invalid.map(({ name, diagnostics }) => {
    const errors = diagnostics.filter(({ severity, span, message }) => {
      const key = `${formatLocation(span)} ${message}`;
      const isNew = severity === 'error' && !printed.has(key);
      printed.add(key);
      return isNew;
    });
    const label =
      name.kind === 'revision' ? `\`${name.path}\` in ${name.name}` : `\`${name.path}\``;
    return `inventory-script: ${escapeControls(label)} has errors\n${diagnosticsText(system, errors, colour)}`;
  });
  return texts.join('');
}

/** Gives each warning once, even if both sides are affected. */
function warnings(
  system: System,
  sides: readonly SideOutcome[],
  colour: boolean | undefined,
): string {
  const diagnosticsByMessage = new Map(
    sides
      .flatMap(({ diagnostics }) => [...diagnostics].reverse())
      .map((diagnostic) => [`${diagnostic.code} ${diagnostic.message}`, diagnostic]),
  );
  return notAppliedText(
    system,
    [...diagnosticsByMessage.values()].sort((a, b) =>
      formatLocation(a.span) < formatLocation(b.span) ? -1 : 1,
    ),
    colour,
  );
}
