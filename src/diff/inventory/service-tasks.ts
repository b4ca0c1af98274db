/** Compares the files of the roles and tasks of services. Their text is not shown, because nothing marks its secrets. */
import { byCodePoint } from '../../base/data/order.js';
import { compareContents } from './contents.js';
import type { Change, ServiceTasks, Side } from '../model/model.js';

type Contents = ServiceTasks['files'];

/** A role that only one side has installed, such as one that Git ignores, is not compared. */
export function compareServiceTasks(old: Side, current: Side, name: string): Change[] {
  const [before, after] = [old.serviceTasks?.get(name), current.serviceTasks?.get(name)];
  if (before === undefined || after === undefined) return [];
  const compare = (keys: readonly string[], left: Contents, right: Contents): Change[] =>
    [...new Set([...left.keys(), ...right.keys()])]
      .sort(byCodePoint)
      .flatMap((file) =>
        compareContents(
          { name, keys: [...keys, file], isSensitive: true },
          left.get(file),
          right.get(file),
        ),
      );
  return [
    ...compare(['tasks'], before.files, after.files),
    ...[...after.roles].flatMap(([role, files]) =>
      compare(['roles', role], before.roles.get(role) ?? files, files),
    ),
  ];
}
