/**
 * Finds the *causes* that a review prints beside a task or file: the changed variables and files that explain its
 * difference. If `port` and `motd` both change, and a task renders only `{{ port }}`, the review says "from port".
 *
 * The comparison knows which edits may reach a task. This file keeps those that the task has really read, by looking at
 * its old and new *call*: the task on one host, with its evaluated arguments.
 */
import { resolve } from 'node:path';
import { listOpenInputs } from '../../../analysis/catalog/compared-calls.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { inputsOfContent } from '../../../analysis/host-files/model.js';
import { listInputs } from '../../../formats/jinja/template-files.js';
import { inputsOfArguments } from '../../files/call-parts.js';
import { inHostOrder, type PlaySide } from '../../plays/play-side.js';
import type { Difference } from '../../tasks/differences.js';
import type { Causes, Origin } from '../../tasks/reach/causes.js';
import type { Edits } from '../../tasks/reach/edits.js';
import { unite } from '../../model/lists.js';
import { latestOf, isOnBothSides } from '../../inventory/pair-lists.js';

/** Returns a function that gives the names of the causes of a difference. */
export function createCauseFinder({
  origins,
  files,
  changedVariables,
}: Edits): (difference: Difference) => readonly string[] {
  const pathsByName = new Map(files.map(({ name, paths }) => [name, [paths.old, paths.new]]));
  const inventoryVariables = new Set(changedVariables);
  const editsByMask = new Map<Causes, readonly Origin[]>();
  return ({ calls, causes, fellow }) => {
    // `causes` is a bit mask. `origins` turns it into the edits that may reach the task, each with a kind and a
    // name.
    const reachingEdits = memo(editsByMask, causes, () => origins.list(causes));
    if (reachingEdits.length === 0) return [];
    const call = latestOf(calls);
    // What the two calls read differently, or all that the call reads if only one side makes it.
    const readNames = listDifferingReads(call)(calls.old ?? call);
    const isRead = (name: string): boolean => readNames.has(name);
    /** A changed file is a cause if the call reads it. Which variables are causes depends on the cases below. */
    const nameCauses = (isVariableCause: (name: string) => boolean): readonly string[] =>
      unite(
        reachingEdits.filter(({ kind, name }) =>
          kind === 'variable' ? isVariableCause(name) : pathsByName.get(name)?.some(isRead),
        ),
        ({ name }) => name,
      );
    // The task runs on both sides, or only an item of its loop has changed. A `fellow` is a call that the other side
    // makes at the same task, for another item.
    if (isOnBothSides(calls) || (fellow && reachingEdits.some(({ name }) => isRead(name))))
      return nameCauses(isRead);
    // The task starts or stops because it is edited itself, or because its host now runs other tasks altogether. The
    // defaults of a role come and go with its tasks, so only variables of the inventory count.
    if (!fellow && reachingEdits.some(({ kind }) => kind === 'task' || kind === 'host'))
      return nameCauses((name) => isRead(name) && inventoryVariables.has(name));
    // Otherwise any variable may have started or stopped the task through a condition, which the call does not show.
    return nameCauses(() => true);
  };
}

/**
 * The names of the variables, and the real paths of the files, that two calls read differently, and always the template
 * or copied file of `call`. Given one call twice, it lists all that the call reads. The result is cached for each pair
 * of calls, since many hosts have the same pair.
 */
const listDifferingReads = oncePerObject((call: Call) =>
  oncePerObject((other: Call): ReadonlySet<string> => {
    const ofCall = indexInputs(call);
    const ofOther = call === other ? new Map<string, never>() : indexInputs(other);
    const differing = [...ofCall, ...ofOther].filter(
      ([key]) => ofCall.has(key) !== ofOther.has(key),
    );
    const sources = call.files.flatMap(({ source }) =>
      source === undefined ? [] : realPathOf(call, source),
    );
    return new Set([...differing.flatMap(([, names]) => names), ...sources]);
  }),
);

/**
 * Maps each value or file that a call reads to the names under which it may be a cause: the path of the file, or the
 * words of a name such as `hostvars.db1.port`. The key includes the text, so it differs if the value does.
 */
function indexInputs(call: Call): ReadonlyMap<string, readonly string[]> {
  const contents = call.files.map(({ content }) => inputsOfContent(content));
  const inputs = listInputs([inputsOfArguments(call), contents, listOpenInputs(call)]);
  return new Map(
    inputs.map(({ kind, name, text }) => [
      `${kind} ${name}\n${text}`,
      kind === 'file' ? [realPathOf(call, name)] : name.split(/\W+/),
    ]),
  );
}

function realPathOf({ step }: Call, path: string): string {
  const { files, root } = step.run.project;
  return files.system.realPath(resolve(root, path));
}

/** Puts the collected hosts of an entry in the order of the inventory, and removes repeated hosts and causes. */
export function orderRecipients<Entry extends Record<'hosts' | 'causes', readonly string[]>>(
  side: PlaySide,
  entry: Entry,
): Entry {
  return { ...entry, hosts: inHostOrder(side, entry.hosts), causes: [...new Set(entry.causes)] };
}
