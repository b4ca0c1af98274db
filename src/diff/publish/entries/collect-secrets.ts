/** Collects the secrets in all that a review will print of tasks and files, since what is a secret in one entry is hidden in all. */
import type { Call } from '../../../analysis/questions/catalog/model.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { inputsOf } from '../../../formats/jinja/template-files.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { Comparison } from '../../model/comparison.js';
import type { SideKey } from '../../model/model.js';
import type { ChangedFile } from '../../plays/changed-files.js';
import type { PlaySide } from '../../plays/play-side.js';
import { listSecretsOfCall } from '../publish-arguments.js';
import { listExposedSides } from '../publicity.js';
import { findReplacedInLines, type EditedText } from '../replaced-lines.js';
import { findSuspectedValues } from '../suspected-values.js';
import { findLabelledNames } from '../../secrets/find-labelled.js';
import { listTemplates } from '../../secrets/list-templates.js';
import {
  createFileTest,
  listContents,
  listExposedByFiles,
  listSecretsOfFiles,
} from './changed-writes.js';
import { inputsOfArguments } from '../../tasks/context/call-inputs.js';
import { pairArguments } from './describe-calls.js';
import { listWrites, type CatalogDiff } from '../../tasks/differences.js';
import { findTasksOfMovedHosts, type FindTask } from './moved-hosts.js';
import type { AddedRoles } from '../../tasks/context/role-settings.js';
import { listSetNames } from './skipped-edits.js';
import type { WritePair } from '../../files/pair-files.js';
import type { ComparedCalls } from '../../compare/compare-calls.js';

/** What must be hidden in the whole review because of some tasks and files. */
export interface LineSecrets extends Pick<Comparison, 'secrets' | 'replacedTexts'> {
  /** The sides that lack a secret which a file or a play of the other side reads. */
  readonly exposed: readonly SideKey[];
}

/** The result includes what is hidden because of the variables. */
export function collectSecrets(change: ComparedCalls): LineSecrets {
  const { sides, request, edits, compared, writes, addedRoles, editedValues } = change;
  const differences = [...compared.differences, ...compared.dormant];
  const ofPlays = [...change.playVariables.values()];
  const secrets = request.secrets && [
    ...request.secrets,
    ...(addedRoles
      ? listSecretsOfSettings(sides, request.all, compared, { ofPlays, addedRoles, editedValues })
      : []),
    ...listPrintedSecrets(writes, differences, createFileTest(sides, writes)),
  ];
  const edited = listEditedTexts(
    writes,
    [...differences.map(({ calls }) => calls), ...ofPlays],
    () => findTasksOfMovedHosts(compared, edits.origins),
  );
  const replacedTexts = [
    ...request.diff.replacedTexts,
    ...findSuspectedValues(sides, edits.files, request.diff.exposedSides),
    ...findReplacedInLines([...edited, ...joinRoleInputs(compared, ofPlays)]),
  ];
  const exposed = [
    ...listExposedByFiles(writes),
    ...ofPlays.flatMap((calls) => listExposedSides(mapBoth(calls, inputsOfArguments))),
  ];
  return { secrets, replacedTexts, exposed };
}

/**
 * Joins the parameters of missing roles and the variables of their plays into one text for each side. A change may move
 * a value from the one to the other, and the role still gets it.
 */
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

/** Lists each pair of calls once. Many hosts have the same pair. */
function listDistinct(calls: readonly Both<Call | undefined>[]): readonly Both<Call | undefined>[] {
  return [...groupedBy(calls, ({ old }) => old ?? null).values()].flatMap((same) =>
    Array.from(groupedBy(same, (pair) => pair.new ?? null).values(), ([first]) => first),
  );
}

/**
 * The files and arguments that differ, each once. Usually the list is empty: it is only needed if one side of a pair
 * reads a secret that the other does not.
 */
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

/** The secrets among the parameters of missing and added roles, the variables of their plays, and those of skipped tasks. */
function listSecretsOfSettings(
  sides: Both<PlaySide>,
  changed: readonly ChangedFile[],
  compared: CatalogDiff,
  {
    ofPlays,
    addedRoles,
    editedValues,
  }: Pick<ComparedCalls, 'editedValues'> & {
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
    ).secrets,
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
