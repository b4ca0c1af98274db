/**
 * Finds the changed files that no host gets, which are called *unpicked*. Either no task names such a file, or it only
 * fits a computed name that never leads to it:
 *
 *     - copy: {src: "keys/{{ item }}.pub", dest: /etc/keys/}
 *       loop: [ann, bob]
 *
 * An edit of `keys/eve.pub` fits this `src`, but changes no host. The proof is in the *calls*: what each task does on
 * each host, with its evaluated arguments.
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
 * Splits the `uncovered` files, which no compared call is known to read, into the unpicked ones and those that remain
 * uncompared. A file that already has a `reason` to be uncompared remains so.
 */
export function splitUnpicked(
  uncovered: readonly UncomparedFile[],
  edits: Edits,
  compared: CatalogDiff,
): { readonly uncompared: readonly UncomparedFile[]; readonly unpicked: readonly EditedFile[] } {
  const namesWithoutReason = new Set(uncovered.flatMap(({ file, reason }) => (reason ? [] : file)));
  const unpicked = hasComparedAll(compared)
    ? edits.files.filter(
        (file) => namesWithoutReason.has(file.name) && isUnpicked(file, edits, compared),
      )
    : [];
  const unpickedNames = new Set(namesOf(unpicked));
  return { uncompared: uncovered.filter(({ file }) => !unpickedNames.has(file)), unpicked };
}

/**
 * Whether the comparison has covered all hosts, tasks and playbooks. `leftOut` and `lookupReaders` have the hosts whose
 * tasks were not all evaluated, to save work. `isNamed` means that `--playbook` has chosen the playbooks.
 */
function hasComparedAll({ catalogs, leftOut, lookupReaders }: CatalogDiff): boolean {
  const { plays } = catalogs.new;
  return leftOut.size + lookupReaders.size === 0 && areHostsKnown(plays) && !plays.project.isNamed;
}

/** Whether no call reads the file, although every task that computes a fitting name was evaluated. */
function isUnpicked(file: EditedFile, { origins }: Edits, compared: CatalogDiff): boolean {
  // Only the files that tasks copy or render can be unpicked.
  if (file.kind !== 'content') return false;
  // `origins` lists the parts of the change. This selects the edit of this file, as a bit mask.
  const causes = origins.select(({ kind, name }) => kind.endsWith('file') && name === file.name);
  const visits = listVisits(compared, causes);
  if (visits.some((visit) => mayReadUnseen(visit, file))) return false;
  // A *namer* is a place with a computed name that fits the file, such as the `src` above. Each must have been
  // evaluated, and always with a known result.
  if (file.computedNamers?.length)
    return file.computedNamers.every((namer) => {
      const evaluating = visits.filter(({ call }) => evaluatesName(call, namer));
      return evaluating.length > 0 && evaluating.every(hasFoundSources);
    });
  // If no computed name fits the file, it must be in the `files/` or `templates/` of a role. Ansible loads the other
  // parts of a role by itself, such as its plugins.
  return (
    file.role !== undefined &&
    liesIn(compared.catalogs.new.plays.project, file.paths.new, 'files', 'templates') &&
    visits.every(hasFoundSources)
  );
}

/** A call, with the side (`key`) and the host that make it. */
interface Visit {
  readonly key: SideKey;
  readonly host: string;
  readonly call: Call;
}

/**
 * The calls of all tasks that the parts of the change in `causes` may affect. `reached` has the calls of each side by
 * task and host, and `causesByTask` says which parts of the change reach each task.
 */
function listVisits(
  { reached, causes: causesByTask }: CatalogDiff,
  causes: Causes,
): readonly Visit[] {
  return sideKeys.flatMap((key) =>
    [...reached[key]]
      .filter(([step]) => commonOf(causesByTask.get(step) ?? noCauses, causes) !== noCauses)
      .flatMap(([, byHost]) => [...byHost])
      .flatMap(([host, calls]) => calls.map((call) => ({ key, host, call }))),
  );
}

/**
 * Whether a call has a part that was not evaluated (`isOpaque`), and that part may read the file. Two kinds of calls do
 * not count:
 * - A call that stands for a missing role. Such a role is taken to read only the files that a variable names.
 * - A call that knows the source of each file that it writes, even if that source is an unreadable template.
 */
function mayReadUnseen({ key, host, call }: Visit, { paths }: EditedFile): boolean {
  const writesFromKnownFiles =
    call.files.length > 0 && call.files.every(({ source }) => source !== undefined);
  return (
    call.gap?.kind !== 'missing-role' &&
    !writesFromKnownFiles &&
    isOpaque(call) &&
    mayReadFile(call, host, paths[key])
  );
}

/**
 * Whether a call evaluates a computed name. The name must be written in one of the files that the call has read
 * (`used`), such as its template, or else in the `range` of the file in which its task stands.
 */
function evaluatesName({ step: { node }, used }: Call, { file, range }: Namer): boolean {
  const isInRange = range === undefined || (range.start <= node.start && node.start < range.end);
  return used.has(file) || (node.source.path === file && isInRange);
}

/** Whether a call has read files of the project, and knows all its sources. */
function hasFoundSources({ call }: Visit): boolean {
  const { args, module, used } = call;
  const sources = [...args].filter(([key]) => sourceKey.test(key) || module === 'script');
  const hasRead =
    used.size > 0 || listInputs(inputsOfArguments(call)).some(({ kind }) => kind === 'file');
  return (
    hasRead &&
    sources.flatMap(([, value]) => listLeaves(value)).every((leaf) => knownText(leaf) !== undefined)
  );
}
