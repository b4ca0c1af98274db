/**
 * `--fix`: removes unused and redundant configuration from the files of an inventory, in rounds
 * until nothing more is found, because one removal can reveal another. Each round is verified
 * before it is reported: with the new texts, this inventory and all known inventories that read the
 * same files must print the same output, except for groups of removed tags and services that have
 * no hosts. Removals that change anything else are rejected individually. Does not write files.
 */
import { emitList } from '../ansible/list.js';
import { editableFiles } from '../fix/editable-files.js';
import { editedFiles, type FixedFile, type EditedFiles } from '../fix/edited-files.js';
import { safeSubset } from '../fix/safe-subset.js';
import { validatePath, type Resolution } from '../pipeline.js';
import type { ResolvedInventory } from '../resolve/resolve.js';
import type { System } from '../system.js';
import type { TextEdit } from '../text/edits.js';
import { byCodePoint } from '../text/order.js';
import type { Span } from '../text/source.js';
import { findingsWithAdopted } from './lint.js';
import type { Finding, Fix } from './finding.js';
import { lintOptionsFor, type RelatedInventories } from './known.js';
import { editsFor } from './take-out.js';

export interface Fixed {
  readonly files: readonly FixedFile[];
  readonly edited: EditedFiles;
  /** The removals in file order, each with its original position and the title of its fix. */
  readonly done: readonly { readonly span: Span; readonly title: string }[];
  /** The inventory with the new texts. */
  readonly resolution: Resolution;
  /** The remaining findings. */
  readonly left: readonly Finding[];
}

type FixableFinding = Finding & { readonly fix: Fix };

/** A fix may show another; no inventory has that many in a row. */
const maxRounds = 50;

/** A run over several inventories, with the edits for those before this one. */
export interface FixRun {
  readonly peers: RelatedInventories;
  readonly edited: EditedFiles;
}

/** With `run`, `system` must read the edited texts, and the resulting files include those edits. */
export function fixInventory(
  system: System,
  path: string,
  consumers: readonly string[],
  run?: FixRun,
): Fixed {
  let files = run?.edited ?? editedFiles(system);
  const placeOf = ({ diagnostic }: Finding): Span => files.originalPlace(diagnostic.span);
  const done: Fixed['done'][number][] = [];
  const refused = new Set<string>();
  let before: readonly Resolution[] | undefined;
  const isEditable = editableFiles(system, path);
  for (let round = 0; ; round++) {
    const resolution = validatePath(files.system, path);
    const options = lintOptionsFor(
      round === 0 ? system : files.system,
      resolution,
      consumers,
      run?.peers,
    );
    const left = findingsWithAdopted(resolution, options);
    const wanted =
      round === maxRounds || !resolution.valid
        ? []
        : left.filter(
            (leftover): leftover is FixableFinding =>
              leftover.fix !== undefined &&
              !refused.has(keyOf(leftover, placeOf(leftover))) &&
              editsFor(leftover.fix.removals, resolution.loaded.workspace.documents)?.every(
                ({ source }) => isEditable(source.path),
              ) === true,
          );
    before ??= [resolution, ...options.neighbours.resolutions];
    const trial = { files, before, resolution };
    const accepted = safeSubset(wanted, (chosen) => changesNothing(chosen, trial));
    const isAccepted = new Set(accepted);
    for (const candidate of wanted)
      if (!isAccepted.has(candidate)) refused.add(keyOf(candidate, placeOf(candidate)));
    if (wanted.length === 0)
      return { files: files.changed(), edited: files, done: done.sort(byPlace), resolution, left };
    for (const candidate of accepted)
      done.push({ span: placeOf(candidate), title: candidate.fix.title });
    files = files.withEdits(editsOf(accepted, resolution) ?? []);
  }
}

function byPlace(
  { span: left }: Fixed['done'][number],
  { span: right }: Fixed['done'][number],
): number {
  return byCodePoint(left.source.path, right.source.path) || left.start - right.start;
}

/** Identifies a finding across rounds by its position in the original text. */
function keyOf(finding: Finding, span: Span): string {
  const { diagnostic, fix } = finding;
  const { code, message } = diagnostic;
  return [code, span.source.path, span.start, message, fix?.title].join(' ');
}

function editsOf(
  chosen: readonly FixableFinding[],
  { loaded }: Resolution,
): readonly TextEdit[] | undefined {
  return editsFor(
    chosen.flatMap(({ fix }) => fix.removals),
    loaded.workspace.documents,
  );
}

/** What is to be proven in a round. */
interface Trial {
  /** The texts as earlier rounds left them, and the inventory with these texts. */
  readonly files: EditedFiles;
  readonly resolution: Resolution;
  /** The inventory and its neighbours before anything was changed. */
  readonly before: readonly Resolution[];
}

function changesNothing(
  chosen: readonly FixableFinding[],
  { files, before, resolution }: Trial,
): boolean {
  const edits = editsOf(chosen, resolution);
  if (edits === undefined) return false;
  const fixedSystem = files.withEdits(edits).system;
  return before.every((original) => {
    const after = validatePath(fixedSystem, original.loaded.inventory.path);
    return after.valid && isSameList(original.resolved, after.resolved);
  });
}

/** Whether Ansible gets the same, apart from the groups of tags and services that are no longer there. */
function isSameList(
  before: ResolvedInventory,
  { inventory, ...after }: ResolvedInventory,
): boolean {
  const kept = <T>(
    definitions: ReadonlyMap<string, T>,
    present: ReadonlyMap<string, unknown>,
  ): ReadonlyMap<string, T> => new Map([...definitions].filter(([name]) => present.has(name)));
  const reduced = {
    ...before.inventory,
    tags: kept(before.inventory.tags, inventory.tags),
    services: kept(before.inventory.services, inventory.services),
  };
  const expected = emitList({ ...before, inventory: reduced }, true);
  const actual = emitList({ inventory, ...after }, true);
  for (;;) {
    const [mine, theirs] = [expected.next(), actual.next()];
    if (mine.done === true || theirs.done === true) return mine.done === theirs.done;
    if (mine.value !== theirs.value) return false;
  }
}
