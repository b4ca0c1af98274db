/** What a review for people adds to the entry of a task or file: new conditions, the settings of its role, and its causes. */
import { listOpenInputs } from '../../../analysis/questions/catalog/compared-calls.js';
import type { Call } from '../../../analysis/questions/catalog/model.js';
import type { FileWrite } from '../../../analysis/questions/host-files/model.js';
import type { Step } from '../../../analysis/questions/plays/steps.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { memo, once, oncePerObject } from '../../../base/data/memo.js';
import { formatLocation } from '../../../base/source/position.js';
import { entriesOf, nodeAt } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { ChangeLine } from '../../model/change-line.js';
import type { FileChange } from '../../model/file-changes.js';
import { listChangedInputs } from './changed-inputs.js';
import { publishCondition } from '../publish-conditions.js';
import type { Publicity } from '../publicity.js';
import {
  findUncertainty,
  startsOrStops,
  type CallDescription,
  type Setting,
} from '../../model/task-changes.js';
import type { Origins } from '../../tasks/reach/causes.js';
import type { CatalogDiff, Difference } from '../../tasks/differences.js';
import { listNewConditions } from './describe-conditions.js';
import { describeEditedValues } from './describe-values.js';
import type { EditedValue } from '../../tasks/context/edited-values.js';
import type { PlayVariables } from '../../tasks/context/play-variables.js';
import { describeSettings } from './describe-settings.js';
import type { AddedRoles } from '../../tasks/context/role-settings.js';
import { describeEdit } from './skipped-edits.js';

export interface Details {
  readonly ofCall: (
    difference: Difference,
    description: CallDescription,
    isInFiles: boolean,
  ) => CallDescription;
  /** For a write of the new side. */
  readonly ofFile: (host: string, write: FileWrite) => Pick<FileChange, 'newGuards' | 'settings'>;
}

/** The values that a change gives the tasks which start to run. */
interface FoundSettings {
  readonly roles: AddedRoles;
  readonly values: readonly EditedValue[];
  /** The variables that the entries of added roles show, if these are not installed. */
  readonly playVariables: PlayVariables;
}

export function openDetails(
  compared: CatalogDiff,
  origins: Origins,
  settings: FoundSettings,
  publicity: Publicity,
): Details {
  const { differences } = compared;
  const settingsOf = describeAllSettings(compared, settings, publicity);
  const guardsOf = (difference: Difference): readonly string[] =>
    listNewConditions(difference).map((code) => publishCondition(code, 'new', publicity));
  // All hosts of a task share its edit.
  const loopEditOf = oncePerObject((old: Step) =>
    oncePerObject((current: Step) =>
      describeEditedLoop(compared, { old, new: current }, publicity),
    ),
  );
  const findWriter = indexWriters(differences);
  const numbers = new Map<string, number>();
  const numberOf = oncePerObject((node: Node) =>
    memo(numbers, keyOfValue(node), () => numbers.size),
  );
  const numberText = ({ calls }: Difference): number | undefined => {
    const task = calls.old && calls.new ? undefined : (calls.old ?? calls.new)?.step.task;
    return task && numberOf(task.node);
  };
  return {
    ofCall(difference, description, isInFiles) {
      const detailed = {
        ...description,
        newGuards: isInFiles || hasConditionLine(difference) ? [] : guardsOf(difference),
        settings: settingsOf(difference),
      };
      if (startsOrStops(detailed))
        return {
          ...detailed,
          isRepeat: difference.isRepeat === true,
          isOfItems: difference.fellow !== undefined,
          textNumber: numberText(difference),
        };
      const looksSame = findUncertainty(detailed, 'as worded') && detailed.lines.length === 0;
      const names = looksSame ? listChangedNames(difference, origins) : [];
      if (detailed.status !== 'may change' || names.length === 0) return detailed;
      const { old, new: current } = difference.calls;
      const lines = old && current ? loopEditOf(old.step)(current.step) : [];
      return { ...detailed, lines, why: { kind: 'changed inputs', names } };
    },
    ofFile(host, write) {
      const difference = findWriter(host, write);
      if (difference === undefined) return {};
      return {
        newGuards: unlessEmpty(guardsOf(difference)),
        settings: unlessEmpty(settingsOf(difference)),
      };
    },
  };
}

function describeAllSettings(
  compared: CatalogDiff,
  { roles, values, playVariables }: FoundSettings,
  publicity: Publicity,
): (difference: Difference) => readonly Setting[] {
  // An added role already shows the changed variables of its play.
  const ofPlays = new Set(
    [...roles.playVariables.values(), ...playVariables.values()].flatMap((calls) => [
      ...calls.new.args.keys(),
    ]),
  );
  const others = values.filter(({ entry }) => !ofPlays.has(entry.key));
  const ofRoles = describeSettings(compared, roles, publicity);
  const ofValues = describeEditedValues(compared, others, publicity);
  return (difference) => [...ofRoles(difference), ...ofValues(difference)];
}

/** Returns a function that gives the difference whose new call writes a file on a host. */
function indexWriters(
  differences: readonly Difference[],
): (host: string, write: FileWrite) => Difference | undefined {
  const keyOfWrite = oncePerObject(
    ({ path, span }: FileWrite) => `\n${path}\n${formatLocation(span)}`,
  );
  const byWrite = once(() => {
    const writers = new Map<string, Difference>();
    for (const difference of differences)
      for (const write of difference.calls.new?.files ?? [])
        writers.set((write.target ?? difference.host) + keyOfWrite(write), difference);
    return writers;
  });
  return (host, write) => byWrite().get(host + keyOfWrite(write));
}

/** Whether the lines of a task say how its `when` changes. */
function hasConditionLine({ calls, comparer: { digests }, editedCondition }: Difference): boolean {
  return calls.old && calls.new
    ? digests.ofConditions(calls.old.conditions) !== digests.ofConditions(calls.new.conditions)
    : editedCondition !== undefined;
}

/** For two calls that differ only in what their unknown parts depend on: the inputs that differ, or else the causes. */
function listChangedNames(
  { calls: { old, new: current }, causes }: Difference,
  origins: Origins,
): readonly string[] {
  if (!old || !current) return [];
  const inputs = changedInputsOf(old)(current);
  if (inputs.length > 0) return inputs;
  // A cause of the kind `task` may have the name of the variable that an edited task registers.
  const named = origins
    .list(causes)
    .filter(({ kind, name }) =>
      kind === 'task'
        ? /^\w+$/.test(name)
        : kind === 'variable' || kind === 'group' || kind === 'file',
    );
  const names = named.map(({ kind, name }) => (kind === 'group' ? `the group ${name}` : name));
  const feeders = listEditedFeeders({ old: old.step, new: current.step }).map(
    (key) => `its ${key}`,
  );
  return [...new Set([...feeders, ...names])];
}

/** The edited keywords that give values to the arguments of a task, such as `loop`. */
function listEditedFeeders(steps: Both<Step>): readonly string[] {
  return entriesOf(steps.new.task?.node).flatMap(({ key, value }) => {
    if (!/^(?:vars$|loop|with_)/.test(key)) return [];
    const before = nodeAt(steps.old.node, key);
    return before && keyOfValue(before) === keyOfValue(value) ? [] : key;
  });
}

/** The edit of a loop whose items only a run knows. An edit of `vars` is left out, since no call says which are secrets. */
function describeEditedLoop(
  compared: CatalogDiff,
  steps: Both<Step>,
  publicity: Publicity,
): readonly ChangeLine[] {
  const edited = listEditedFeeders(steps);
  if (edited.length === 0 || edited.includes('vars')) return [];
  return describeEdit(compared, steps, publicity);
}

const changedInputsOf = oncePerObject((old: Call) =>
  oncePerObject((current: Call) =>
    listChangedInputs(mapBoth({ old, new: current }, listOpenInputs)),
  ),
);

function unlessEmpty<Item>(items: readonly Item[]): readonly Item[] | undefined {
  return items.length === 0 ? undefined : items;
}
