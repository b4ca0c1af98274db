/** Reads and compares the files of the roles and tasks of services. Their text is not shown, because nothing marks its secrets. */
import { dirname } from 'node:path';
import { findServiceCode } from '../../ansible/playbooks/service-code.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { compareContents, toFile } from './contents.js';
import type { Change, ServiceTasks, Side, TemplateFile } from './model.js';
import type { Files } from '../../ansible/files/files.js';

type Contents = ServiceTasks['files'];

/** By the name of the service. */
export function readServiceTasks(
  all: Files,
  { path, services }: Inventory,
): ReadonlyMap<string, ServiceTasks> {
  const { system } = all;
  const contents = new Map<string, TemplateFile | undefined>();
  const read = (folder: string, paths: readonly string[]): Contents =>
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
    findServiceCode(all, path, [...services.values()]).map(({ service, roles, files }) => [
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
