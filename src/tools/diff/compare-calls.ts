/**
 * What the comparison of the catalogs finds: the tasks, the files on hosts, and their shorter views.
 * Loads late: only `--tasks`, `--files`, and a change that other hosts may read, need it.
 */
import type { Call } from '../../ansible/analysis/catalog/model.js';
import type { FileWrite } from '../../ansible/analysis/host-files/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { inputsOf } from '../../inventory/expr/template-files.js';
import { withoutCovered } from './account/covered-files.js';
import { splitUnpicked } from './account/unpicked-files.js';
import { listAssumptions } from './account/assumptions.js';
import { listRetaggedFiles } from './account/retagged-tasks.js';
import { mapBoth, type Both } from './both.js';
import { doubtUncompared, type Comparison, type Doubt, type LineHiding } from './comparison.js';
import type { Evidence } from './evidence.js';
import { openFileEdits } from './files/delivered-files.js';
import type { Diff, SideKey, UncomparedFile } from './model.js';
import type { ChangedFile } from './plays/changed-files.js';
import type { PlaySide } from './plays/play-side.js';
import { listSecretsOfCall } from './publish/publish-arguments.js';
import { listExposedSides, openPublicity } from './publish/publicity.js';
import { findReplacedInLines, type EditedText } from './publish/replaced-lines.js';
import { createPathPrinter } from './publish/rendered-secrets.js';
import { findLabelledNames } from './secrets/find-labelled.js';
import { listTemplates } from './secrets/list-templates.js';
import { nameGuests } from './stand-ins/name-guests.js';
import {
  createFileTest,
  describeWrites,
  listContents,
  listDoubtfulWrites,
  listExposedByFiles,
  listSecretsOfFiles,
} from './tasks/changed-writes.js';
import { compareCatalogs, type WorkRequest } from './tasks/compare-catalogs.js';
import { inputsOfArguments, pairArguments } from './tasks/describe-calls.js';
import { describeRenames } from './tasks/describe-renames.js';
import { openDetails } from './tasks/details.js';
import { listWrites, type CatalogDiff } from './tasks/differences.js';
import { findEditedValues, type EditedValue } from './tasks/edited-values.js';
import { findEdits, type EditedFile, type EditRequest, type Edits } from './tasks/edits.js';
import { gatherEvidence } from './tasks/gather-evidence.js';
import { listLeftOut, listOtherTasks, listReaders } from './tasks/list-briefly.js';
import { listCallChanges, listTaskNotices, type Presentation } from './tasks/list-changes.js';
import {
  findPlayVariables,
  selectMissingRoles,
  type PlayVariables,
} from './tasks/play-variables.js';
import { findTasksOfMovedHosts, type FindTask } from './tasks/moved-hosts.js';
import { listUnreadChanges } from './tasks/unread-changes.js';
import { listRefusedChanges } from './failures/refused-changes.js';
import { findAddedRoles, type AddedRoles } from './tasks/role-settings.js';
import { listSetNames } from './tasks/skipped-edits.js';
import { describeSkippedTasks } from './tasks/skipped-tasks.js';
import { doubtBumped } from './versions/doubt-entries.js';
import type { Bump } from './versions/find-bumps.js';
import { listLoadFailures } from './failures/load-failures.js';
import { addFailures } from './failures/add-failures.js';
import { listConditionalFailures } from './warnings/conditional-failures.js';
import { listLostValues } from './warnings/lost-values.js';
import type { GateWarning } from './gate-warning.js';
import { listUnparsableFiles } from './warnings/unparsable-files.js';
import { pairChangedWrites } from './tasks/pair-writes.js';
import type { WritePair } from './files/pair-files.js';
import { listEditedFacts } from './tasks/edited-facts.js';

export interface CallRequest extends EditRequest, WorkRequest, Pick<Comparison, 'secrets'> {
  /** The changes of the inventory and of the plays' variables. */
  readonly diff: Diff;
  /** All changed files, also those of the inventory. */
  readonly all: readonly ChangedFile[];
  /** Those of them that are the inventory's own. */
  readonly sources: readonly ChangedFile[];
  /** The changed files whose effect is not known so far. */
  readonly uncompared: readonly UncomparedFile[];
  readonly bumps: readonly Bump[];
  /** True for `--fail-on warning`. */
  readonly findsWarnings?: boolean;
}

export interface CallFindings extends Pick<
  Comparison,
  'files' | 'tasks' | 'loadFailures' | 'taskNotices' | 'readers' | 'doubts' | 'secrets'
> {
  /** Set with `--tasks`. */
  readonly evidence: Evidence | undefined;
  /** The changed files that only fit a computed name, and that no host picks. */
  readonly unpicked?: readonly EditedFile[];
  readonly hiding?: LineHiding;
  /** Empty unless the request `findsWarnings`. */
  readonly warnings?: readonly GateWarning[];
}

interface ComparedChange {
  readonly request: CallRequest;
  readonly edits: Edits;
  readonly compared: CatalogDiff;
  readonly writes: readonly WritePair[];
  readonly editedValues: readonly EditedValue[];
}

export function compareCalls(sides: Both<PlaySide>, request: CallRequest): CallFindings {
  const edits = findEdits(sides, request);
  const compared = compareCatalogs(sides, edits, request);
  if (request.extent === 'readers') return findReaders(sides, request, compared);
  const judged = addFailures(sides, compared, request);
  const writes = pairChangedWrites(sides, judged);
  const editedValues =
    request.extent === 'tasks' ? findEditedValues(sides, edits, judged, request.diff.changes) : [];
  return findFilesAndTasks(sides, { request, edits, compared: judged, writes, editedValues });
}

function findReaders(
  sides: Both<PlaySide>,
  { diff, secrets, uncompared }: CallRequest,
  compared: CatalogDiff,
): CallFindings {
  const touched = new Set(diff.changes.flatMap(({ hosts }) => hosts ?? []));
  const ofOthers = compared.differences.filter(({ host }) => !touched.has(host));
  const writes = ofOthers.flatMap(listWrites).filter(hasComputedPath);
  const inPaths = secrets && [...secrets, ...listSecretsOfFiles(writes)];
  const showPath = createPathPrinter(openPublicity(sides, { diff, secrets: inPaths }, []), false);
  const readers = [...listReaders(sides, ofOthers, showPath), ...listLeftOut(sides, compared)];
  return {
    files: [],
    tasks: [],
    loadFailures: [],
    taskNotices: [],
    readers,
    doubts: doubtUncompared(uncompared),
    secrets,
    evidence: undefined,
  };
}

function hasComputedPath({ dest = [] }: FileWrite): boolean {
  return dest.some(({ kind }) => kind === 'value');
}

function findFilesAndTasks(sides: Both<PlaySide>, change: ComparedChange): CallFindings {
  const { request, edits, compared } = change;
  const { differences, digests } = compared;
  const hasTasks = request.extent === 'tasks';
  const pairs = [
    ...change.writes,
    ...(hasTasks ? [] : differences.flatMap((difference) => listDoubtfulWrites(sides, difference))),
  ];
  const { secrets, replacedTexts, noted, ...ofCalls } = openPresentation(sides, change, pairs);
  const { publicity, details } = ofCalls;
  const showPath = createPathPrinter(publicity, hasTasks);
  const { files, shownFailures } = describeWrites(
    sides,
    pairs,
    { ...publicity, digests, showPath },
    { details, differences },
  );
  const skipped = hasTasks ? describeSkippedTasks(sides, compared, publicity) : undefined;
  const refused = hasTasks ? listRefusedChanges(sides, edits, compared) : undefined;
  const tasks =
    skipped && refused
      ? [
          ...refused.changes,
          ...describeRenames(sides),
          ...listCallChanges(sides, compared, { ...ofCalls, shownFailures }),
          ...listEditedFacts(sides, compared, edits.origins, publicity),
          ...skipped.changes,
          ...listUnreadChanges(sides, edits, compared),
        ]
      : [];
  const others = [...listOtherTasks(sides, differences, showPath), ...listLeftOut(sides, compared)];
  const entries = doubtBumped({ files, tasks }, differences, request.bumps, edits.origins);
  return {
    files: nameGuests(entries.files, differences),
    tasks: nameGuests(entries.tasks, differences),
    loadFailures: hasTasks ? listLoadFailures(sides, edits, differences) : [],
    taskNotices: skipped ? [...listTaskNotices(compared), ...skipped.notices] : [],
    warnings: request.findsWarnings
      ? [
          ...listConditionalFailures(differences),
          ...listLostValues(sides, differences),
          ...listUnparsableFiles(sides, pairs, showPath),
        ]
      : [],
    readers: [],
    ...listDoubts(sides, change, others, tasks),
    secrets,
    hiding: { replacedTexts, hiddenSides: [...noted], describeWith: describeAgain(sides, change) },
    evidence:
      skipped &&
      gatherEvidence(sides, {
        ...request,
        ...change,
        entries: { files, tasks },
        doubtful: skipped.doubtful,
        refused: refused?.files ?? [],
      }),
  };
}

/** The texts that other inventories of a review hide are known only after all of them are compared. */
function describeAgain(sides: Both<PlaySide>, change: ComparedChange): LineHiding['describeWith'] {
  const { request } = change;
  return (texts) => {
    const diff = { ...request.diff, replacedTexts: [...request.diff.replacedTexts, ...texts] };
    const { files, tasks } = findFilesAndTasks(sides, { ...change, request: { ...request, diff } });
    return { files, tasks };
  };
}

/** Collects the secrets in all that will be printed, since what is a secret in one entry is hidden in all. */
function openPresentation(
  sides: Both<PlaySide>,
  { request, edits, compared, editedValues }: ComparedChange,
  pairs: readonly WritePair[],
): Omit<Presentation, 'shownFailures'> &
  Pick<Comparison, 'secrets' | 'replacedTexts'> & { readonly noted: ReadonlySet<SideKey> } {
  const differences = [...compared.differences, ...compared.dormant];
  const hasTasks = request.extent === 'tasks';
  const isInFiles = createFileTest(sides, pairs);
  const playVariables: PlayVariables = hasTasks
    ? findPlayVariables(compared, edits, request.diff.changes, selectMissingRoles(compared))
    : new Map();
  const ofPlays = [...playVariables.values()];
  const addedRoles =
    hasTasks && request.secrets ? findAddedRoles(compared, edits, request.diff.changes) : undefined;
  const secrets = request.secrets && [
    ...request.secrets,
    ...(addedRoles
      ? listSecretsOfSettings(sides, request.all, compared, { ofPlays, addedRoles, editedValues })
      : []),
    ...listPrintedSecrets(pairs, hasTasks ? differences : [], isInFiles),
  ];
  const edited = listEditedTexts(
    pairs,
    [...(hasTasks ? differences.map(({ calls }) => calls) : []), ...ofPlays],
    () => findTasksOfMovedHosts(compared, edits.origins),
  );
  const replacedTexts = [
    ...request.diff.replacedTexts,
    ...findReplacedInLines([...edited, ...joinRoleInputs(compared, ofPlays)]),
  ];
  const exposed = [
    ...listExposedByFiles(pairs),
    ...ofPlays.flatMap((calls) => listExposedSides(mapBoth(calls, inputsOfArguments))),
  ];
  const noted = new Set<SideKey>();
  const diff = { ...request.diff, replacedTexts };
  const publicity = {
    ...openPublicity(sides, { diff, secrets }, request.all, { exposed, noted }),
    ...openFileEdits(sides, edits.files),
  };
  const details =
    addedRoles &&
    openDetails(
      compared,
      edits.origins,
      { roles: addedRoles, values: editedValues, playVariables },
      publicity,
    );
  return { secrets, replacedTexts, noted, publicity, isInFiles, playVariables, details };
}

/** A role that is not installed may take the same value as a parameter or as a variable of its play, so all these count as one text. */
function joinRoleInputs(
  { differences }: CatalogDiff,
  ofPlays: readonly Both<Call>[],
): readonly EditedText[] {
  if (ofPlays.length === 0) return [];
  const roles = listDistinct(
    differences
      .map(({ calls }) => calls)
      .filter((calls) => (calls.new ?? calls.old)?.gap?.kind === 'missing-role'),
  );
  const parts = [...roles, ...listDistinct(ofPlays)].flatMap(pairArguments);
  const contents = mapBoth({ old: parts, new: parts }, (ofSide, key) =>
    ofSide.flatMap((part) => part.contents[key]),
  );
  return [{ label: '', contents }];
}

/** Many hosts have the same pair of calls. */
function listDistinct(calls: readonly Both<Call | undefined>[]): readonly Both<Call | undefined>[] {
  return [...groupedBy(calls, ({ old }) => old ?? null).values()].flatMap((same) =>
    Array.from(groupedBy(same, (pair) => pair.new ?? null).values(), ([first]) => first),
  );
}

/** The files and arguments that differ, each once. Empty unless one of them reads a secret, which is the usual case. */
function listEditedTexts(
  pairs: readonly WritePair[],
  calls: readonly Both<Call | undefined>[],
  findTasks: () => FindTask,
): readonly EditedText[] {
  const listSegments = (writes: readonly WritePair[]): readonly EditedText['contents'][] =>
    listContents(writes).map((pair) => mapBoth(pair, (segments) => segments ?? []));
  const distinct = listDistinct(calls);
  const inputs = [
    ...listSegments(pairs).map((pair) => mapBoth(pair, inputsOf)),
    ...distinct.map((pair) => mapBoth(pair, (call) => (call ? inputsOfArguments(call) : []))),
  ];
  if (inputs.every((pair) => listExposedSides(pair).length === 0)) return [];
  const taskOf = findTasks();
  const byTask = groupedBy(pairs, ({ writes }) => taskOf(mapBoth(writes, (write) => write?.span)));
  return [
    ...[...byTask].flatMap(([task, writes]) =>
      listSegments(writes).map((contents) => ({ label: '', contents, task })),
    ),
    ...distinct.flatMap((pair) =>
      pairArguments(pair).map((text) => ({ ...text, task: taskOf(pair) })),
    ),
  ];
}

function listDoubts(
  sides: Both<PlaySide>,
  { request, edits, compared }: ComparedChange,
  others: CallFindings['readers'],
  tasks: CallFindings['tasks'],
): Pick<CallFindings, 'doubts' | 'unpicked'> {
  const uncovered = withoutCovered(request.uncompared, edits, compared);
  const { uncompared, unpicked } = splitUnpicked(uncovered, edits, compared);
  const listed = new Set(uncompared.map(({ file }) => file));
  const retagged = listRetaggedFiles(sides, edits, compared).filter(
    ({ file }) => !listed.has(file),
  );
  const doubts = [
    ...doubtUncompared([...uncompared, ...retagged]),
    ...others.map((task): Doubt => ({ kind: 'other-task', ...task })),
    ...listAssumptions(sides, edits, compared, new Set(tasks.flatMap(({ hosts }) => hosts))),
  ];
  return { doubts, unpicked };
}

/** The secrets among the parameters of missing and added roles, the variables of their plays, and those of skipped tasks. */
function listSecretsOfSettings(
  sides: Both<PlaySide>,
  changed: readonly ChangedFile[],
  compared: CatalogDiff,
  {
    ofPlays,
    addedRoles,
    editedValues,
  }: Pick<ComparedChange, 'editedValues'> & {
    ofPlays: readonly Both<Call>[];
    addedRoles: AddedRoles;
  },
): NonNullable<Comparison['secrets']> {
  const variables = [...ofPlays, ...addedRoles.playVariables.values()].flatMap((calls) => [
    calls.old,
    calls.new,
  ]);
  const roles = compared.differences
    .flatMap(({ calls, suspects }) => (suspects ? [] : [calls.old ?? [], calls.new ?? []].flat()))
    .filter(({ gap }) => gap?.kind === 'missing-role');
  const names = [...new Set([...roles, ...variables])].flatMap(({ args }) => [...args.keys()]);
  return [
    ...variables.flatMap(listSecretsOfCall),
    ...findLabelledNames(
      [
        ...names,
        ...addedRoles.names,
        ...editedValues.map(({ entry }) => entry.key),
        ...listSetNames(compared),
      ],
      () => listTemplates(sides, changed),
    ),
  ];
}

/** The secrets that the review would print with these files and calls. */
function listPrintedSecrets(
  pairs: readonly WritePair[],
  differences: CatalogDiff['differences'],
  isInFiles: ReturnType<typeof createFileTest>,
): NonNullable<Comparison['secrets']> {
  const ofCalls = differences.filter(
    (difference) => !difference.suspects && !isInFiles(difference),
  );
  const printed = differences.flatMap(({ calls }) => [calls.old ?? [], calls.new ?? []].flat());
  return [
    ...listSecretsOfFiles([
      ...pairs.flatMap(({ writes }) => [writes.old, writes.new]),
      ...ofCalls.flatMap(listWrites),
    ]),
    ...[...new Set(printed)].flatMap(listSecretsOfCall),
  ];
}
