/**
 * `lint --fix`: removes unused and redundant configuration from the files of an inventory in this tool's own format. It
 * returns the new texts, and writes no file.
 *
 * One removal can reveal another: once an unused tag is gone, the service that only it had is unused too. So fixing
 * runs in rounds until nothing more is found. Each round is verified against this inventory and its *neighbours*, the
 * known inventories that share its files. Their output must stay the same, except for the empty groups of removed tags
 * and services. A removal that changes anything else is rejected, and the others are still made.
 *
 * The rules offer no fix for a tag whose group a play may read, or which may get hosts from a play or another source.
 * Text that cannot be removed cleanly stays too, such as an anchor that an alias needs.
 */
import { emitList } from '../ansible/output/list.js';
import { editableFiles } from '../inventory/fix/editable-files.js';
import { editedFiles, type FixedFile, type EditedFiles } from '../inventory/fix/edited-files.js';
import { safeSubset } from '../inventory/fix/safe-subset.js';
import { validatePath, type Resolution } from '../inventory/pipeline.js';
import type { ResolvedInventory } from '../inventory/resolve/resolve.js';
import type { System } from '../base/platform/system.js';
import type { TextEdit } from '../base/source/edits.js';
import { byCodePoint } from '../base/data/order.js';
import type { Span } from '../base/source/source.js';
import { findingsWithAdopted } from './lint.js';
import type { Finding, Fix } from './finding.js';
import type { ProjectRules } from './linted.js';
import { lintOptionsFor, type RelatedInventories } from './neighbours.js';
import { editsFor } from './removal-edits.js';
import { withDisabledHosts } from './with-disabled.js';

export interface Fixed {
  readonly files: readonly FixedFile[];
  readonly edited: EditedFiles;
  /** The removals in file order, each with its original position and the title of its fix. */
  readonly done: readonly { readonly span: Span; readonly title: string }[];
  /** The inventory after the edits. */
  readonly resolution: Resolution;
}

type FixableFinding = Finding & { readonly fix: Fix };

/** One fix can reveal another, but no real inventory needs this many rounds. */
const maxRounds = 50;

/** The state of a run over several inventories, including the edits made for earlier ones. */
interface FixRun {
  readonly peers: RelatedInventories;
  readonly edited: EditedFiles;
}

/**
 * Computes the fixed files of the inventory at `path`. `consumers` are the paths of the inventories that use its
 * exports. If `run` is given, `system` must already reflect its earlier edits, and the result includes them.
 */
export function fixInventory(
  system: System,
  path: string,
  consumers: readonly string[],
  { run, project }: { readonly run?: FixRun | undefined; readonly project?: ProjectRules } = {},
): Fixed {
  let files = run?.edited ?? editedFiles(system);
  const done: Fixed['done'][number][] = [];
  // The keys of the findings whose fix would change the output.
  const refused = new Set<string>();
  // The inventory and its neighbours before the first edit.
  let before: readonly Resolution[] | undefined;
  const isEditable = editableFiles(system, path, consumers);
  for (let round = 0; ; round++) {
    const resolution = validatePath(files.system, path);
    // `files.system` shows the files with all edits so far. Before the first round, `system` has the same contents, and
    // only with that object can the cached resolutions of `run.peers` be used.
    const currentSystem = round === 0 ? system : files.system;
    const options = lintOptionsFor(currentSystem, resolution, consumers, run?.peers);
    const findings = findingsWithAdopted(resolution, { ...options, project });
    const mayTry = (finding: Finding): finding is FixableFinding => {
      if (finding.fix === undefined || refused.has(keyOf(finding, files))) return false;
      const edits = editsOf([finding], resolution);
      return edits?.every(({ source }) => isEditable(source.path)) === true;
    };
    const candidates = round < maxRounds && resolution.valid ? findings.filter(mayTry) : [];
    if (candidates.length === 0)
      return {
        files: files.changed(),
        edited: files,
        done: done.sort(byLocation),
        resolution,
      };
    const originals = (before ??= [resolution, ...options.neighbours.resolutions]);
    // `safeSubset` tries all candidates together, and halves the list until it has found those that fail the test.
    const accepted = safeSubset(candidates, (subset) => {
      const edits = editsOf(subset, resolution);
      return edits !== undefined && changesNothing(originals, files.withEdits(edits).system);
    });
    const acceptedSet = new Set(accepted);
    for (const candidate of candidates)
      if (!acceptedSet.has(candidate)) refused.add(keyOf(candidate, files));
    for (const { diagnostic, fix } of accepted)
      done.push({ span: files.originalSpan(diagnostic.span), title: fix.title });
    files = files.withEdits(editsOf(accepted, resolution) ?? []);
  }
}

function byLocation(
  { span: left }: Fixed['done'][number],
  { span: right }: Fixed['done'][number],
): number {
  return byCodePoint(left.source.path, right.source.path) || left.start - right.start;
}

/** Identifies a finding across rounds by its position in the original text. */
function keyOf({ diagnostic, fix }: Finding, files: EditedFiles): string {
  const { code, message } = diagnostic;
  const span = files.originalSpan(diagnostic.span);
  return [code, span.source.path, span.start, message, fix?.title].join(' ');
}

/** The edits that make the removals of all findings. Undefined if some text cannot be removed cleanly. */
function editsOf(
  findings: readonly Finding[],
  { loaded }: Resolution,
): readonly TextEdit[] | undefined {
  return editsFor(
    findings.flatMap(({ fix }) => fix?.removals ?? []),
    loaded.workspace.documents,
  );
}

/** Whether the inventories in `before` are still valid, and give the same output, if they are read from `fixedSystem`. */
function changesNothing(before: readonly Resolution[], fixedSystem: System): boolean {
  return before.every((original) => {
    const after = validatePath(fixedSystem, original.loaded.inventory.path);
    return (
      after.valid &&
      isSameList(withDisabledHosts(original).resolved, withDisabledHosts(after).resolved)
    );
  });
}

/**
 * Whether the output of `--list` is unchanged, apart from the groups of removed tags and services.
 */
function isSameList(before: ResolvedInventory, after: ResolvedInventory): boolean {
  const intersect = <T>(
    definitions: ReadonlyMap<string, T>,
    present: ReadonlyMap<string, unknown>,
  ): ReadonlyMap<string, T> => new Map([...definitions].filter(([name]) => present.has(name)));
  const reduced = {
    ...before.inventory,
    tags: intersect(before.inventory.tags, after.inventory.tags),
    services: intersect(before.inventory.services, after.inventory.services),
  };
  const expected = emitList({ ...before, inventory: reduced }, true);
  const actual = emitList(after, true);
  // The outputs can be large, so they are compared chunk by chunk.
  for (;;) {
    const chunk = expected.next();
    if (chunk.value !== actual.next().value) return false;
    if (chunk.done === true) return true;
  }
}
