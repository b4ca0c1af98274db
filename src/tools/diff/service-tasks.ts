/** Reads and compares the files of the roles and tasks of services. Their text is not shown, because nothing marks its secrets. */
import { dirname } from 'node:path';
import { findServiceCode } from '../../ansible/playbooks/service-code.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { compareContents, toFile } from './contents.js';
import type { Change, ServiceTasks, Side, TemplateFile } from './model.js';

type Files = ServiceTasks['files'];

/** By the name of the service. */
export function readServiceTasks(
  system: System,
  { path, services }: Inventory,
): ReadonlyMap<string, ServiceTasks> {
  const contents = new Map<string, TemplateFile | undefined>();
  const read = (folder: string, paths: readonly string[]): Files =>
    new Map(
      paths
        .filter((file) => !file.endsWith('.pyc'))
        .map((file) => [
          relativePath(system.realPath(folder), system.realPath(file)),
          memo(contents, file, () => {
            const bytes = readBytes(system, file);
            return bytes.ok ? toFile(system, file, bytes.value) : undefined;
          }),
        ]),
    );
  return new Map(
    findServiceCode(system, path, [...services.values()]).map(({ service, roles, files }) => [
      service.name,
      {
        roles: new Map(roles.map((role) => [role.name, read(role.path, role.files())])),
        files: read(dirname(path), files),
      },
    ]),
  );
}

/** A role that only one side has installed, such as one that Git ignores, is not compared. */
export function compareServiceTasks(old: Side, current: Side, name: string): Change[] {
  const [before, after] = [old.serviceTasks?.get(name), current.serviceTasks?.get(name)];
  if (before === undefined || after === undefined) return [];
  const compare = (keys: readonly string[], left: Files, right: Files): Change[] =>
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
