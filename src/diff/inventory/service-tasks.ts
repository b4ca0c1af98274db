/**
 * Finds the changed files among the roles and task files that one service of a typed inventory (this tool's own format)
 * runs. Their text is not shown, because nothing marks its secrets.
 */
import { compareContents } from './contents.js';
import type { Change, ServiceTasks, Side } from '../model/model.js';
import { mapBoth, type Both } from '../model/both.js';
import { pairByName, isOnBothSides } from './pair-lists.js';

/** A role that only one side has installed, such as one that Git ignores, is skipped. */
export function compareServiceTasks(sides: Both<Side>, serviceName: string): Change[] {
  const tasks = mapBoth(sides, ({ serviceTasks }) => serviceTasks?.get(serviceName));
  if (!isOnBothSides(tasks)) return [];
  const compareFiles = (
    keys: readonly string[],
    old: ServiceTasks['files'],
    current: ServiceTasks['files'],
  ): Change[] =>
    pairByName({ old, new: current }).flatMap(([path, files]) =>
      // `true` marks the file as sensitive.
      compareContents(serviceName, [...keys, path], files, true),
    );
  return [
    ...compareFiles(['tasks'], tasks.old.files, tasks.new.files),
    ...[...tasks.new.roles].flatMap(([role, files]) =>
      // A role that the old side lacks is compared with itself, which gives no change.
      compareFiles(['roles', role], tasks.old.roles.get(role) ?? files, files),
    ),
  ];
}
