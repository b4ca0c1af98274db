/**
 * Finds the changed files that no host gets, which are called *unpicked*. Either no task names such a file, or it only fits a computed
 * name: `keys/{{ item }}.pub` fits every key in that folder, but the evaluated tasks read only those of the users in their list.
 *
 * A *call* is what a task does on one host. A *namer* is a place in a file that may name the changed file. The *causes*
 * are the edits for which a task was evaluated.
 */
import { isOpaque } from '../../analysis/catalog/compared-calls.js';
import type { Call } from '../../analysis/catalog/model.js';
import { sourceKey } from '../../analysis/catalog/named-files.js';
import { mayReadFile } from '../../analysis/catalog/open-sources.js';
import type { Namer } from '../../analysis/file-users/file-namers.js';
import { listLeaves } from '../../analysis/host-files/arguments.js';
import { knownText } from '../../analysis/host-files/model.js';
import { liesIn } from '../../ansible/files/path-kind.js';
import { listInputs } from '../../formats/jinja/template-files.js';
import { inputsOfArguments } from '../files/call-parts.js';
import { sideKeys } from '../model/both.js';
import type { SideKey, UncomparedFile } from '../model/model.js';
import { commonOf, noCauses, type Causes } from '../tasks/reach/causes.js';
import type { CatalogDiff } from '../tasks/differences.js';
import type { EditedFile, Edits } from '../tasks/reach/edits.js';
import { namesOf } from '../model/lists.js';
import { areHostsKnown } from '../plays/play-side.js';

/**
 * Splits the `uncovered` files, which no compared call is known to read, into those that no host picks and those that
 * remain uncompared.
 */
export function splitUnpicked(
  uncovered: readonly UncomparedFile[],
  edits: Edits,
  compared: CatalogDiff,
): { readonly uncompared: readonly UncomparedFile[]; readonly unpicked: readonly EditedFile[] } {
  const names = new Set(uncovered.flatMap(({ file, reason }) => (reason ? [] : file)));
  const candidates = edits.files.filter(({ name }) => names.has(name));
  const unpicked = listUnpicked(candidates, edits, compared);
  const dropped = new Set(namesOf(unpicked));
  return { uncompared: uncovered.filter(({ file }) => !dropped.has(file)), unpicked };
}

/**
 * The candidates that no call reads, although every task that computes a fitting name was evaluated. Empty if the
 * comparison has left out any host, task or playbook.
 */
function listUnpicked(
  candidates: readonly EditedFile[],
  { origins }: Edits,
  compared: CatalogDiff,
): readonly EditedFile[] {
  const { catalogs, leftOut, lookupReaders } = compared;
  const { plays } = catalogs.new;
  // Nothing may be missing: no host beyond a limit, no task that only a lookup reaches, no unknown hosts, and no
  // playbook that `--playbook` leaves out.
  const isComplete =
    leftOut.size + lookupReaders.size === 0 && areHostsKnown(plays) && !plays.project.isNamed;
  return (isComplete ? candidates : []).filter((file) => {
    // Only the files that tasks copy or render can be unpicked.
    if (file.kind !== 'content') return false;
    const causes = origins.select(({ kind, name }) => kind.endsWith('file') && name === file.name);
    const visits = listVisits(compared, causes);
    if (visits.some((visit) => mayReadUnseen(visit, file))) return false;
    // If no computed name fits the file, it must be in the `files/` or `templates/` of a role. Ansible loads the other
    // parts of a role by itself, such as its plugins.
    if (!file.computedNamers?.length)
      return (
        file.role !== undefined &&
        liesIn(plays.project, file.paths.new, 'files', 'templates') &&
        visits.every(({ call }) => hasFoundSources(call))
      );
    // Each computed name must have been evaluated, and always with a known result.
    return file.computedNamers.every((namer) => {
      const calls = visits.filter(({ call }) => evaluatesName(call, namer));
      return calls.length > 0 && calls.every(({ call }) => hasFoundSources(call));
    });
  });
}

interface Visit {
  readonly key: SideKey;
  readonly host: string;
  readonly call: Call;
}

/** The calls that were evaluated because these causes reach them. */
function listVisits({ reached, causes: ofSteps }: CatalogDiff, causes: Causes): readonly Visit[] {
  return sideKeys.flatMap((key) =>
    [...reached[key]]
      .filter(([step]) => commonOf(ofSteps.get(step) ?? noCauses, causes) !== noCauses)
      .flatMap(([, byHost]) => [...byHost])
      .flatMap(([host, calls]) => calls.map((call) => ({ key, host, call }))),
  );
}

/**
 * Whether a call may read the file in a part that was not evaluated. A missing role does not count: it is taken to read
 * only the files that a variable names. Neither does a template that is merely unreadable.
 */
function mayReadUnseen({ key, host, call }: Visit, { paths }: EditedFile): boolean {
  const hasSources =
    call.files.length > 0 && call.files.every(({ source }) => source !== undefined);
  return (
    call.gap?.kind !== 'missing-role' &&
    !hasSources &&
    isOpaque(call) &&
    mayReadFile(call, host, paths[key])
  );
}

/** Whether a call evaluates a computed name: the name is written in its task, or in a template that it has rendered. */
function evaluatesName({ step: { node }, used }: Call, { file, range }: Namer): boolean {
  const isInRange = range === undefined || (range.start <= node.start && node.start < range.end);
  return used.has(file) || (node.source.path === file && isInRange);
}

/** Whether a call has read files of the project, and knows all its sources. */
function hasFoundSources(call: Call): boolean {
  const { args, module, used } = call;
  const sources = [...args].filter(([key]) => sourceKey.test(key) || module === 'script');
  const hasRead =
    used.size > 0 || listInputs(inputsOfArguments(call)).some(({ kind }) => kind === 'file');
  return (
    hasRead &&
    sources.flatMap(([, value]) => listLeaves(value)).every((leaf) => knownText(leaf) !== undefined)
  );
}
