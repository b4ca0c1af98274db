/** Compares the files of the roles and tasks of services. Their text is not shown, because nothing marks its secrets. */
import { compareContents } from './contents.js';
import type { Change, ServiceTasks, Side } from '../model/model.js';
import { mapBoth, type Both } from '../model/both.js';
import { pairByName, isOnBothSides } from './pair-lists.js';

/** A role that only one side has installed, such as one that Git ignores, is skipped. */
export function compareServiceTasks(sides: Both<Side>, name: string): Change[] {
  const tasks = mapBoth(sides, ({ serviceTasks }) => serviceTasks?.get(name));
  if (!isOnBothSides(tasks)) return [];
  const compare = (
    keys: readonly string[],
    old: ServiceTasks['files'],
    current: ServiceTasks['files'],
  ): Change[] =>
    pairByName({ old, new: current }).flatMap(([path, files]) =>
      // Every file counts as sensitive.
      compareContents(name, [...keys, path], files, true),
    );
  return [
    ...compare(['tasks'], tasks.old.files, tasks.new.files),
    ...[...tasks.new.roles].flatMap(([role, files]) =>
      // A role that the old side lacks is compared with itself, which gives no change.
      compare(['roles', role], tasks.old.roles.get(role) ?? files, files),
    ),
  ];
}
