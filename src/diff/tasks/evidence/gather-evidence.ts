/**
 * Writes down what the comparison of tasks has done with each changed file: whether a play has loaded it, and whether
 * its tasks differ, are equal or were skipped. `diff/ledger/` must explain every edit of a change, and takes from this
 * `Evidence` reasons such as "every host skips it". The type `Evidence` describes each field.
 *
 * A `Step` is a task, or the start of a play, role or file. The `stops` of a playbook list its steps on each side.
 */
import { basename } from 'node:path';
import { isAssumedSkipped } from '../../../analysis/catalog/assumed-undefined.js';
import { listLoadedPaths } from '../../../analysis/catalog/step-writes.js';
import { entryOf, listGiven } from '../../../analysis/catalog/stops.js';
import { isWork, otherHost, type Step } from '../../../analysis/traces/steps.js';
import { listNamedFiles } from '../../../analysis/playbooks/loaded-files.js';
import { isInclude } from '../../../analysis/playbooks/tasks.js';
import { findExtraValue } from '../../../ansible/vars-files/extra-vars.js';
import { once, oncePerObject } from '../../../base/data/memo.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { type Source, type Span, textAt } from '../../../base/source/source.js';
import { mapBoth, otherOf, sideKeys, type Both, listPresent } from '../../model/both.js';
import type { Comparison } from '../../model/comparison.js';
import { keyOfPlace, type Evidence, type Finding } from '../../model/evidence.js';
import type { SideKey } from '../../model/model.js';
import type { OwnerFiles } from '../../plays/changed-folders.js';
import type { ChangedFile } from '../../plays/changed-files.js';
import { findChangedInMaps } from '../../plays/changed-names.js';
import { isOnlyOfPlays } from '../../plays/created-owners.js';
import { type PlaySide, areHostsKnown, realPathOn, parseOn } from '../../plays/play-side.js';
import type { CatalogDiff } from '../differences.js';
import type { EditedFile, Edits } from '../reach/edits.js';
import { findingOf } from './visits.js';
import { followCauses } from './follow-causes.js';
import type { FileUse } from '../../../analysis/file-users/loaded-places.js';
import { entriesOf } from '../../../formats/yaml/look-up.js';
import { listUnpaired } from '../../inventory/pair-lists.js';
import { judgeNodes } from './judge-nodes.js';
import { unite } from '../../model/lists.js';
import { inheritedKeywords } from '../../../analysis/playbooks/written-call.js';
import { readText } from '../../../ansible/files/read-text.js';

interface EvidenceRequest {
  readonly edits: Edits;
  readonly compared: CatalogDiff;
  /** The changed files that are the inventory's own, and its changed `group_vars` and `host_vars`. */
  readonly sources: readonly ChangedFile[];
  readonly owners: readonly OwnerFiles[];
  readonly diff: Pick<Comparison, 'changes'>;

  /** The skipped steps that the review lists, because they may run. */
  readonly doubtful: ReadonlySet<Step>;
  /** The files that the review lists, because Ansible refuses them on one side. */
  readonly refused: readonly EditedFile[];
}

export function gatherEvidence(sides: Both<PlaySide>, request: EvidenceRequest): Evidence {
  const { edits, compared, owners } = request;
  const collectRealPaths = (listPaths: (key: SideKey) => readonly string[]): ReadonlySet<string> =>
    new Set(
      sideKeys.flatMap((key) =>
        [...new Set(listPaths(key))].map((path) => realPathOn(sides[key], path)),
      ),
    );
  // An *owner* is the group or host of some files in `group_vars` or `host_vars`. If it gets hosts only during a play,
  // as through `group_by`, its files count as loaded by that play. The others count as the inventory's.
  const ownersOfPlays = new Set(owners.filter((owner) => isOnlyOfPlays(sides.new, owner)));
  const inventoryPaths = collectRealPaths((key) =>
    owners.flatMap((owner) => (ownersOfPlays.has(owner) ? [] : owner.paths[key])),
  );
  const kinds = findKinds(edits, inventoryPaths);
  const allSteps = mapBoth(sides, (_side, key) =>
    compared.playbooks.flatMap(({ stops }) => stops[key].map(({ step }) => step)),
  );
  // The findings for the tasks, blocks and plays of the changed files, by their file and offset. `judgeNodes` passes
  // over a node for which it gets no place, and `kinds` has only the changed files.
  const stepEvidence = mapBoth(sides, (side, key) => {
    const realPathOf = oncePerObject(({ path }: Source) => realPathOn(side, path));
    const placeOf = ({ source, start }: Span): string => keyOfPlace(realPathOf(source), start);
    return {
      ...judgeNodes(request, key, allSteps[key], (span) =>
        kinds.has(realPathOf(span.source)) ? placeOf(span) : undefined,
      ),
      lone: new Set(listLoneNodes(compared, key).map(placeOf)),
    };
  });
  // The single edits in these files need no explanation.
  const comparedAsWhole = [
    ...request.refused,
    ...edits.files.filter((file) => isOnlyEncryptedAgain(sides, file)),
  ];
  // What has become of the tasks that read each changed variable and file.
  const readerEvidence = followCauses(sides, edits, compared, request.diff.changes);
  return {
    ...readerEvidence,
    variables: new Map([...readerEvidence.variables, ...findMissingRoleInputs(compared)]),
    projects: mapBoth(sides, (side) => side.project()),
    areHostsKnown: areHostsKnown(sides.new),
    sources: collectRealPaths((key) =>
      [...request.sources, ...comparedAsWhole.map(({ paths }) => paths)].map((file) => file[key]),
    ),
    kinds,
    loaded: collectRealPaths((key) => [
      ...[...ownersOfPlays].flatMap(({ paths }) => paths[key]),
      ...allSteps[key].flatMap((step) => [step.node.source.path, ...listLoadedBy(step)]),
    ]),
    listChoices: once(() => listChoices(sides.new)),
    nested: collectRealPaths((key) => allSteps[key].flatMap(listNestedFiles)),
    renamed: sides.new.renamedPlaybooks,
    gained: findGained(sides, compared),
    steps: stepEvidence,
    assumingRoles: findAssumingRoles(compared, edits),
    comparedKeywords: new Set(inheritedKeywords.filter((keyword) => keyword !== 'collections')),
    showsMove: compared.differences.some(({ hasMoved }) => hasMoved !== 'no'),
  };
}

/** What each changed file is used as, by its real path on either side. */
function findKinds({ files }: Edits, inventoryPaths: ReadonlySet<string>): Evidence['kinds'] {
  const kinds = new Map<string, FileUse['kind'] | 'inventory'>();
  for (const { paths, kind } of files)
    for (const path of [paths.old, paths.new])
      kinds.set(path, kind !== 'content' && inventoryPaths.has(path) ? 'inventory' : kind);
  return kinds;
}

/** The files that `include_vars` loads under a `name`, so that one variable holds the whole file. */
function listNestedFiles(step: Step): readonly string[] {
  return step.task?.action === 'include_vars' ? listLoadedPaths(step).holds : [];
}

/** Whether both sides could decrypt a file of variables, and it has the same values. */
function isOnlyEncryptedAgain(sides: Both<PlaySide>, { kind, paths, hidden }: EditedFile): boolean {
  // `hidden` is set if a side cannot read the file, and a path is empty on a side that lacks the file.
  if (kind !== 'variables' || hidden !== undefined || paths.old === '' || paths.new === '')
    return false;
  const { old, new: current } = mapBoth(paths, (path, key) => {
    const { inventory, files } = sides[key];
    if (!isVaultText(readText(files, path))) return undefined;
    return inventory.varsFiles.get(path)?.vars ?? parseOn(sides[key], path);
  });
  if (old?.kind !== 'map' || current?.kind !== 'map') return false;
  return findChangedInMaps({ old: [old], new: [current] }).length === 0;
}

/** The tasks and plays that a host runs only on this side, and the `vars` that `import_playbook` gives those plays. */
function listLoneNodes({ differences }: CatalogDiff, key: SideKey): readonly Span[] {
  const lone = listUnpaired(
    differences.map(({ calls }) => calls),
    key,
  );
  return unite(lone, ({ step }) => step).flatMap(({ node, task, play }): readonly Span[] =>
    task ? [node] : [node, ...play.importVars.flatMap(entriesOf)],
  );
}

/**
 * Marks as differing the variables that are given to a missing role whose call differs. A role that is not installed
 * may read all that it is given. A call with a `gap` stands for such a role, or for a file that was not read.
 */
function findMissingRoleInputs({ differences }: CatalogDiff): readonly [string, Finding][] {
  const calls = unite(differences, (difference) => listPresent(difference.calls));
  return calls
    .flatMap((call) => (call.gap?.isRole ? listGiven(call.step, entryOf(call.gap, call.step)) : []))
    .map(({ key }) => [key, findingOf('differs')]);
}

/**
 * The files that fit a computed name of `include_vars`. A name that reads a variable of `-e` is left out, since its
 * file is chosen already.
 */
function listChoices({ project, files }: PlaySide): ReadonlySet<string> {
  const isChosen = (name: string): boolean =>
    (name.match(/\w+/g) ?? []).some((word) => findExtraValue(files, word));
  return new Set(
    listNamedFiles(project()).flatMap(({ how, isTemplated, text, paths }) =>
      how === 'include_vars' && isTemplated && !isChosen(text) ? paths : [],
    ),
  );
}

/** For each side, the files with tasks that a playbook reaches only there. */
function findGained(sides: Both<PlaySide>, { playbooks }: CatalogDiff): Evidence['gained'] {
  const gained = mapBoth(sides, () => new Set<string>());
  for (const { stops } of playbooks) {
    // `identify` gives a file the same name on both sides, even in two copies of a project or for a renamed playbook.
    const byName = mapBoth(sides, (side, key) => {
      const paths = new Set(stops[key].map(({ step }) => step.node.source.path));
      return new Map(
        [...paths].map((path) => realPathOn(side, path)).map((path) => [side.identify(path), path]),
      );
    });
    for (const key of sideKeys)
      for (const [name, path] of byName[key])
        if (!byName[otherOf(key)].has(name)) gained[key].add(path);
  }
  return gained;
}

/**
 * Finds the roles with a changed file in which a host skips an include only because a name seems undefined, as with
 * `when: backup_key is defined`. An unread vault may set it. `undefined` stands for the files outside roles. Only the
 * includes that can lead to a changed file are looked at: those in its role or playbook, and those that name its role.
 */
function findAssumingRoles(
  { playbooks, catalogs }: CatalogDiff,
  { files, plays }: Edits,
): Evidence['assumingRoles'] {
  const changedRoles = new Set(
    files.filter(({ kind }) => kind === 'tasks' || kind === 'variables').map(({ role }) => role),
  );
  const assuming = new Set<string | undefined>();
  for (const { stops, hosts, standIn } of playbooks)
    // `standIn` is set for a play without real hosts, which is left out.
    for (const { step } of standIn === undefined ? stops.new : []) {
      const { task, use, play, node } = step;
      const loadsFile = task !== undefined && (isInclude(task) || task.action === 'include_vars');
      // `plays` has the plays that use an edited file.
      if (!loadsFile || !plays.has(play)) continue;
      const text = textAt(node);
      // The changed roles to which this include may lead: those that it names, or else the role that it is in.
      const targetRoles = task.action.endsWith('_role')
        ? [...changedRoles].filter((role) => role !== undefined && text.includes(basename(role)))
        : [use?.role.path].filter((role) => changedRoles.has(role));
      if (targetRoles.every((role) => assuming.has(role))) continue;
      if (hosts.some((host) => host !== otherHost && isAssumedSkipped(catalogs.new, step, host)))
        for (const role of targetRoles) assuming.add(role);
    }
  return assuming;
}

/** The file that a step includes, and the files of variables that it loads. */
export function listLoadedBy(step: Step): readonly string[] {
  // A task that acts on a host (`isWork`) loads no variables.
  return [step.path ?? [], isWork(step) ? [] : listLoadedPaths(step).all].flat();
}
