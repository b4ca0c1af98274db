/** The variable `groups` as a step reads it. The hosts of a group that an earlier task may fill are not known. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ReadInventory } from '../output/read-back.js';
import { listAt, undecided } from '../playbooks/resolve-name.js';
import { canCreate, listCreated, runsBefore, type Created } from '../playbooks/run-time.js';
import { hasFixedOrder } from '../templates/magic-variables.js';
import { listOwn } from './earlier-steps.js';
import { isHandler } from './handler-files.js';
import { groupings, listJoinsOf } from './joined-groups.js';
import type { Run, Step } from './run.js';

const members = oncePerObject((_read: ReadInventory) => new Map<string, Node>());

/** Undefined if there is no such group. The start of a play reads the groups that decide its hosts. */
export function readGroup(
  anyHost: Run,
  read: ReadInventory,
  step: Step,
  group: string,
): Node | undefined {
  const [{ play, kind, node }, { project }] = [step, anyHost];
  const created = listCreated(project).filter(
    (task) =>
      (kind !== 'play' && task.play === play && task.span !== node) ||
      runsBefore(project, task.play, play),
  );
  const isLater = ({ how, isOpen, play: own, span }: Created): boolean => {
    if (!isOpen || how !== 'group_by' || own !== play || runsBefore(project, play, play))
      return false;
    const { steps, unordered, gaps } = listOwn(anyHost, step, groupings);
    const mayHaveRun =
      isHandler(project, play, span) || steps.some((other) => other.step.node === span);
    return !mayHaveRun && unordered.length + gaps.length === 0;
  };
  const named = created
    .filter((task) => !isLater(task))
    .flatMap((task) =>
      task.isOpen
        ? (listJoinsOf(anyHost, task, task.play === play ? step.position : undefined) ?? task)
        : task,
    );
  const below = new Set([group]);
  for (const name of created.length === 0 ? [] : below)
    for (const child of read.groups.get(name)?.children ?? []) below.add(child);
  const changes = (task: Created): boolean => {
    if (group === 'all') return task.kind === 'host';
    return (
      group === 'ungrouped' ||
      (task.kind === 'group' && (task.isOpen || [...below].some((name) => canCreate(task, name))))
    );
  };
  if (named.some(changes) || !hasFixedOrder(read, group)) return undecided;
  return read.groups.has(group)
    ? memo(members(read), group, () => listAt(nowhere, read.membersOf(group)))
    : undefined;
}
