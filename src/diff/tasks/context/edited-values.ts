/**
 * Finds the edited variables whose edit no comparison of an old and a new call shows. Such a variable is used only by a
 * part that was not read or evaluated, such as a role that is not installed or `{{ limit + ansible_memtotal_mb }}`, or
 * only by tasks that start to run and so have no old call:
 *
 *     # defaults/main.yml
 *     has_limit: true    # was false, so every host skipped the task that reads `limit`
 *     limit: 1260        # was 1180
 *
 * The variables of the inventory are left out, because the review lists all their changes.
 */
import { listOpenInputs } from '../../../analysis/questions/catalog/compared-calls.js';
import { listReads } from '../../../analysis/questions/catalog/flows.js';
import type { Call } from '../../../analysis/questions/catalog/model.js';
import { listLayersAt } from '../../../analysis/questions/catalog/stops.js';
import { findGivenValue } from '../../../analysis/questions/plays/given-value.js';
import { listChain, type Step } from '../../../analysis/questions/plays/steps.js';
import { mapsOf } from '../../../analysis/playbooks/fields.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { Source } from '../../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../../formats/yaml/node.js';
import { listInputs } from '../../../formats/jinja/template-files.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { Change, SideKey } from '../../model/model.js';
import type { PlaySide } from '../../plays/play-side.js';
import { inputsOfCall, variableOf } from './call-inputs.js';
import type { CatalogDiff, Difference } from '../differences.js';
import type { EditedFile, Edits } from '../reach/edits.js';

/** One edited definition. It may hold a secret. */
interface Edit {
  readonly entry: Entry;
  /** Undefined if the change adds the definition. */
  readonly old: Node | undefined;
}

export interface EditedValue extends Edit {
  /** The differences whose new calls read it. */
  readonly readers: Difference[];
}

/**
 * Lists the edited definitions with the calls that read them. The variables in `listed` are left out, because the
 * review shows them already.
 */
export function findEditedValues(
  sides: Both<PlaySide>,
  { files }: Edits,
  { differences }: CatalogDiff,
  listed: readonly Change[],
): readonly EditedValue[] {
  const readers = differences.filter(
    (difference) =>
      difference.suspects ?? (hasOpenParts(difference) || startsWithoutShownValues(difference)),
  );
  if (readers.length === 0 || files.length === 0) return [];
  const listEdited = openEditedDefinitions(sides, files);
  const inReview = new Set(listed.map(({ subject, keys }) => subject === 'variable' && keys[0]));
  const values = new Map<Entry, EditedValue>();
  for (const difference of readers) {
    const { host, calls, suspects } = difference;
    if (calls.new === undefined) continue;
    for (const { entry, old } of listEdited(difference, calls.new.step)) {
      const isRead =
        suspects?.includes(entry.key) ??
        (calls.old ? listOpenNames : listReadNames)(calls.new).has(entry.key);
      if (!isRead || inReview.has(entry.key)) continue;
      const { span: winner } = findGivenValue(calls.new.step, host, entry.key) ?? {};
      if (winner?.source !== entry.source || winner.start !== entry.start) continue;
      memo(values, entry, () => ({ entry, old, readers: [] })).readers.push(difference);
    }
  }
  if (values.size === 0) return [];
  const shown = listComparedNames(differences);
  return [...values.values()].filter(({ entry }) => !shown.has(entry.key));
}

function hasOpenParts({ calls }: Difference): boolean {
  return calls.old !== undefined && calls.new !== undefined && listOpenNames(calls.new).size > 0;
}

/**
 * Whether a call starts to run, and its entry does not show the values that it reads. An entry shows the arguments if
 * they are newly written or belong to new items of a loop, but never the content of a new file.
 */
function startsWithoutShownValues({
  calls,
  comparer,
  switches,
  editedCondition,
  fellow,
}: Difference): boolean {
  const { old, new: current } = calls;
  if (old !== undefined || current?.step.task === undefined || current.gap || switches)
    return false;
  if (current.files.length > 0 || editedCondition?.isOnlyEdit === true) return true;
  return fellow === undefined && !comparer.isEdited(current.step, 'new');
}

/** Returns a function that lists the edited definitions among the variables that plays and roles give a step. */
function openEditedDefinitions(
  sides: Both<PlaySide>,
  files: readonly EditedFile[],
): (difference: Difference, step: Step) => readonly Edit[] {
  const byPath = mapBoth(
    sides,
    (_side, key) => new Map(files.map((file) => [file.paths[key], file])),
  );
  const findFile = mapBoth(sides, ({ inventory }, key) =>
    oncePerObject(({ path }: Source) => byPath[key].get(inventory.files.system.realPath(path))),
  );
  const listLayers = (step: Step, host: string, key: SideKey): readonly Layer[] => {
    const { below, above } = listLayersAt(step, host);
    // `role-settings.ts` shows what the entry of a role gives it.
    const ofRoles = new Set(
      listChain(step).flatMap(({ use }) => (use ? [...use.vars, use.params] : [])),
    );
    return [...below, ...above].filter(
      ({ vars }) => findFile[key](vars.source) && !ofRoles.has(vars),
    );
  };
  const compare = (
    { kind, vars }: Layer,
    { calls, findOldStep, host }: Difference,
  ): readonly Edit[] => {
    const file = findFile.new(vars.source);
    if (file?.kind === 'variables') {
      const { root } = sides.old.plays().project.files.parseIf(file.paths.old);
      return root === undefined ? [] : compareMaps(mapsOf(root), vars);
    }
    const oldStep = calls.old?.step ?? findOldStep?.();
    if (oldStep === undefined) return [];
    const oldMaps = listLayers(oldStep, host, 'old')
      .filter((layer) => layer.kind === kind && findFile.old(layer.vars.source) === file)
      .map((layer) => layer.vars);
    // The old step is in the same play, but may be in another block or include. A name that it lacks therefore counts
    // as added only in the `vars` of the play.
    return compareMaps(oldMaps, vars).filter(
      ({ old }) => old !== undefined || kind === 'play_vars',
    );
  };
  const editsByMap = new Map<MapNode, readonly Edit[]>();
  return (difference, step) =>
    listLayers(step, difference.host, 'new').flatMap((layer) =>
      memo(editsByMap, layer.vars, () => compare(layer, difference)),
    );
}

function compareMaps(oldMaps: readonly MapNode[], { entries }: MapNode): readonly Edit[] {
  const oldValues = new Map(
    oldMaps.flatMap((map) => map.entries).map(({ key, value }) => [key, value]),
  );
  return entries.flatMap((entry) => {
    const old = oldValues.get(entry.key);
    return old && keyOfValue(old) === keyOfValue(entry.value) ? [] : { entry, old };
  });
}

/** The variables whose values end up in the arguments and files of a call, also through other variables. */
const listUsedNames = oncePerObject((call: Call): readonly string[] =>
  listInputs(inputsOfCall(call)).map(variableOf),
);

/** The variables in the parts of a call that only a run can evaluate. No entry shows their values. */
const listOpenNames = oncePerObject(
  (call: Call): ReadonlySet<string> => new Set(listInputs(listOpenInputs(call)).map(variableOf)),
);

/** The variables that a call uses, and those that its task and the includes around it only mention, as in `when`. */
const listReadNames = oncePerObject(
  (call: Call): ReadonlySet<string> =>
    new Set([...listUsedNames(call), ...listChain(call.step).flatMap(listReads).flat()]),
);

/**
 * The variables in the evaluated parts of the calls that have an old counterpart. The entry of such a call shows their edit, or hides it
 * for a reason.
 */
function listComparedNames(differences: readonly Difference[]): ReadonlySet<string> {
  const calls = new Set(
    differences.flatMap(({ calls, suspects }) =>
      calls.old && calls.new && !suspects ? calls.new : [],
    ),
  );
  return new Set(
    [...calls].flatMap((call) =>
      listUsedNames(call).filter((name) => !listOpenNames(call).has(name)),
    ),
  );
}
