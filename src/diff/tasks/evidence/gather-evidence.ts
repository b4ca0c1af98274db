/**
 * Writes down what the comparison of tasks has done with each changed file. The ledger, which must explain every
 * edit, learns the results only from this. `Evidence` describes each field. A *step* is one task or play in the
 * trace of a playbook, and a *difference* is a call that the two sides do not make alike.
 */
import { basename } from 'node:path';
import { isAssumedSkipped } from '../../../analysis/catalog/assumed-undefined.js';
import { listLoadedPaths } from '../../../analysis/catalog/step-writes.js';
import { entryOf, listGiven } from '../../../analysis/catalog/stops.js';
import { isWork, otherHost, type Step } from '../../../analysis/traces/steps.js';
import { listNamedFiles } from '../../../analysis/playbooks/loaded-files.js';
import { isInclude } from '../../../analysis/playbooks/tasks.js';
import { inheritedKeywords } from '../../../analysis/playbooks/written-call.js';
import { findExtraValue } from '../../../ansible/vars-files/extra-vars.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../../base/data/memo.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import type { Source, Span } from '../../../base/source/source.js';
import type { Node } from '../../../formats/yaml/node.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../../model/both.js';
import type { Comparison } from '../../model/comparison.js';
import { joinFindings, keyOfPlace, type Evidence, type Finding } from '../../model/evidence.js';
import type { SideKey } from '../../model/model.js';
import type { OwnerFiles } from '../../plays/changed-folders.js';
import type { ChangedFile } from '../../plays/changed-files.js';
import { findChangedInMaps } from '../../plays/changed-names.js';
import { isOnlyOfPlays } from '../../plays/created-owners.js';
import type { PlaySide } from '../../plays/play-side.js';
import type { CatalogDiff } from '../differences.js';
import type { EditedFile, Edits } from '../reach/edits.js';
import { findingOf, judgeVisits, listVisits } from './visits.js';
import { followCauses } from './follow-causes.js';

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
  const { edits, compared } = request;
  const realPaths = mapBoth(sides, ({ inventory: { files } }) =>
    oncePerObject(({ path }: Source) => files.system.realPath(path)),
  );
  const ownerFiles = groupedBy(request.owners, (owner) => !isOnlyOfPlays(sides.new, owner));
  const kinds = findKinds(edits, new Set(listRealPaths(sides, ownerFiles.get(true))));
  const traced = mapBoth(sides, (_side, key) =>
    compared.playbooks.flatMap(({ stops }) => stops[key].map(({ step }) => step)),
  );
  const inChangedFiles = mapBoth(traced, (steps, key) =>
    traceNodes(request, key, steps, (span) => {
      const path = realPaths[key](span.source);
      return kinds.has(path) ? keyOfPlace(path, span.start) : undefined;
    }),
  );
  const steps = mapBoth(inChangedFiles, ({ findings }) => findings);
  const followed = followCauses(sides, edits, compared, request.diff.changes);
  return {
    ...followed,
    variables: new Map([...followed.variables, ...findMissingRoleInputs(compared)]),
    projects: mapBoth(sides, (side) => side.plays().project),
    areHostsKnown: sides.new.inventory.unknownHosts === undefined,
    sources: new Set(
      [
        ...request.sources,
        ...request.refused.map(({ paths }) => paths),
        ...edits.files.flatMap((file) => (isOnlyEncryptedAgain(sides, file) ? file.paths : [])),
      ].flatMap((file) =>
        sideKeys.map((key) => sides[key].inventory.files.system.realPath(file[key])),
      ),
    ),
    kinds,
    loaded: new Set([
      ...listRealPaths(sides, ownerFiles.get(false)),
      ...listLoaded(sides.old, traced.old),
      ...listLoaded(sides.new, traced.new),
    ]),
    listChoices: once(() => listChoices(sides.new)),
    nested: new Set([...listNested(sides.old, traced.old), ...listNested(sides.new, traced.new)]),
    renamed: sides.new.renamedPlaybooks,
    gained: findGained(sides, compared),
    steps,
    lone: mapBoth(realPaths, (realPath, key) => findLone(compared, key, realPath)),
    surroundings: mapBoth(inChangedFiles, ({ surroundings }) => surroundings),
    assumingRoles: findAssumingRoles(compared, edits),
    comparedKeywords: new Set(inheritedKeywords.filter((keyword) => keyword !== 'collections')),
    showsMove: compared.differences.some(({ hasMoved }) => hasMoved !== 'no'),
  };
}

/** Whether both sides could decrypt a file of variables, and it has the same values. */
function isOnlyEncryptedAgain(sides: Both<PlaySide>, { kind, paths, hidden }: EditedFile): boolean {
  if (kind !== 'variables' || hidden !== undefined || paths.old === '' || paths.new === '')
    return false;
  const { old, new: current } = mapBoth(paths, (path, key) => {
    const { inventory, plays } = sides[key];
    const source = inventory.files.read(path);
    if (!source.ok || !isVaultText(source.value.text)) return undefined;
    return inventory.varsFiles.get(path)?.vars ?? plays().project.files.parseIf(path).root;
  });
  if (old?.kind !== 'map' || current?.kind !== 'map') return false;
  return findChangedInMaps({ old: [old], new: [current] }).length === 0;
}

function listRealPaths(
  sides: Both<PlaySide>,
  owners: readonly OwnerFiles[] = [],
): readonly string[] {
  return owners.flatMap(({ paths }) =>
    sideKeys.flatMap((key) =>
      paths[key].map((path) => sides[key].inventory.files.system.realPath(path)),
    ),
  );
}

/** What each changed file is used as, by its real path on either side. */
function findKinds({ files }: Edits, ofInventory: ReadonlySet<string>): Evidence['kinds'] {
  return new Map(
    files.flatMap(({ paths, kind }) =>
      [paths.old, paths.new].map(
        (path) => [path, kind !== 'content' && ofInventory.has(path) ? 'inventory' : kind] as const,
      ),
    ),
  );
}

/**
 * Gives each task, block, role entry and play of the changed files a finding, and notes the nodes around it. One that
 * holds several steps gets the finding with the highest `reach` among them. `keyOf` gives undefined outside the changed
 * files.
 */
function traceNodes(
  { compared, doubtful }: EvidenceRequest,
  key: SideKey,
  steps: readonly Step[],
  keyOf: (span: Span) => string | undefined,
): { readonly findings: Map<string, Finding>; readonly surroundings: Map<string, Set<Node>> } {
  const findings = new Map<string, Finding>();
  const surroundings = new Map<string, Set<Node>>();
  const moves = new Set(compared.differences.map(({ move }) => move));
  const differing = new Set([
    ...compared.differences.map(({ calls }) => calls[key]?.step),
    ...[...moves]
      .flatMap((move) => (move && 'tasks' in move ? move.tasks : []))
      .map((task) => task[key]),
  ]);
  const listNodes = (step: Step): readonly Node[] => [
    ...step.scope.keywords,
    ...(step.task?.blocks ?? []),
    step.node,
  ];
  const listKeys: (step: Step) => readonly string[] = oncePerObject((step: Step) => [
    ...new Set([
      ...(step.parent ? listKeys(step.parent) : []),
      ...listNodes(step).flatMap((node) => keyOf(node) ?? []),
    ]),
  ]);
  for (const step of new Set(steps)) {
    if (listKeys(step).length === 0) continue;
    const finding =
      differing.has(step) || doubtful.has(step)
        ? findingOf('differs')
        : judgeVisits(listVisits(compared, key, step));
    for (const place of listKeys(step))
      findings.set(place, joinFindings(findings.get(place), finding));
    const nodes = [...new Set(listNodes(step))];
    for (const [depth, node] of nodes.entries()) {
      const place = keyOf(node);
      for (const outer of place === undefined ? [] : nodes.slice(0, depth))
        memo(surroundings, place ?? '', () => new Set()).add(outer);
    }
  }
  // The entry of a role that is not installed has no steps.
  for (const { calls } of compared.differences) {
    const call = calls[key];
    const entry = call?.gap && entryOf(call.gap, call.step);
    const place = entry && keyOf(entry);
    if (place !== undefined) findings.set(place, findingOf('differs'));
  }
  return { findings, surroundings };
}

/** The places of the tasks and plays whose calls only this side makes, and of the variables that imports give those plays. */
function findLone(
  { differences }: CatalogDiff,
  key: SideKey,
  realPath: (source: Source) => string,
): ReadonlySet<string> {
  const steps = new Set(
    differences.flatMap(({ calls }) => (calls[otherOf(key)] ? [] : (calls[key]?.step ?? []))),
  );
  const nodes = [...steps].flatMap(({ node, task, play }): readonly Span[] =>
    task ? [node] : [node, ...play.importVars.flatMap(({ entries }) => entries)],
  );
  return new Set(nodes.map(({ source, start }) => keyOfPlace(realPath(source), start)));
}

/** A role that is not installed may read all that its entry gives it. */
function findMissingRoleInputs({ differences }: CatalogDiff): readonly [string, Finding][] {
  const calls = new Set(differences.flatMap(({ calls: both }) => [both.old, both.new]));
  return [...calls]
    .flatMap((call) =>
      call?.gap?.isRole ? listGiven(call.step, entryOf(call.gap, call.step)) : [],
    )
    .map(({ key }) => [key, findingOf('differs')]);
}

function listLoaded({ inventory: { files } }: PlaySide, steps: readonly Step[]): readonly string[] {
  const paths = steps.flatMap((step) =>
    [step.node.source.path, step.path ?? [], isWork(step) ? [] : listLoadedPaths(step).all].flat(),
  );
  return [...new Set(paths)].map((path) => files.system.realPath(path));
}

/** A name that reads a variable of `-e` is chosen already. */
function listChoices({ plays, inventory }: PlaySide): ReadonlySet<string> {
  const isChosen = (name: string): boolean =>
    (name.match(/\w+/g) ?? []).some((word) => findExtraValue(inventory.files, word));
  return new Set(
    listNamedFiles(plays().project).flatMap(({ how, isTemplated, text, paths }) =>
      how === 'include_vars' && isTemplated && !isChosen(text) ? paths : [],
    ),
  );
}

/** The files that `include_vars` loads under a `name`. */
function listNested({ inventory: { files } }: PlaySide, steps: readonly Step[]): readonly string[] {
  return steps
    .filter(({ task }) => task?.action === 'include_vars')
    .flatMap((step) => listLoadedPaths(step).holds)
    .map((path) => files.system.realPath(path));
}

/** For each side, the files with tasks that a playbook reaches only there. */
function findGained(sides: Both<PlaySide>, { playbooks }: CatalogDiff): Evidence['gained'] {
  const byPlaybook = playbooks.map(({ stops }) =>
    mapBoth(stops, (list, key) => {
      const { inventory, identify } = sides[key];
      const paths = new Set(list.map(({ step }) => step.node.source.path));
      return new Map(
        [...paths]
          .map((path) => inventory.files.system.realPath(path))
          .map((path) => [identify(path), path]),
      );
    }),
  );
  return mapBoth(
    sides,
    (_side, key) =>
      new Set(
        byPlaybook.flatMap((paths) =>
          [...paths[key]].flatMap(([name, path]) => (paths[otherOf(key)].has(name) ? [] : path)),
        ),
      ),
  );
}

/**
 * Finds the roles with a changed file for which a host skips an include only because a name is taken for undefined.
 * Undefined stands for the files outside roles. Only the includes that can lead to a changed file are looked at: those
 * in its role or playbook, and those that name its role.
 */
function findAssumingRoles(
  { playbooks, catalogs }: CatalogDiff,
  { files, plays }: Edits,
): Evidence['assumingRoles'] {
  const roles = new Set(
    files.filter(({ kind }) => kind === 'tasks' || kind === 'variables').map(({ role }) => role),
  );
  const assuming = new Set<string | undefined>();
  for (const { stops, hosts, standIn } of playbooks)
    for (const { step } of standIn === undefined ? stops.new : []) {
      const { task, use, play, node } = step;
      if (
        task === undefined ||
        !plays.has(play) ||
        !(isInclude(task) || task.action === 'include_vars')
      )
        continue;
      const text = node.source.text.slice(node.start, node.end);
      const targets = task.action.endsWith('_role')
        ? [...roles].filter((role) => role !== undefined && text.includes(basename(role)))
        : [use?.role.path].filter((role) => roles.has(role));
      const isOpen = targets.some((role) => !assuming.has(role));
      if (
        isOpen &&
        hosts.some((host) => host !== otherHost && isAssumedSkipped(catalogs.new, step, host))
      )
        for (const role of targets) assuming.add(role);
    }
  return assuming;
}
