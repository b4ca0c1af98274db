/** The files of a service: its configs, the unit files and overrides of its processes, and its tasks. */
import { dirname, join } from 'node:path';
import type { Spanned } from '../../base/source/source.js';
import type { Components, Config } from './inventory.js';

export interface ServiceFile {
  /** The keys that lead to it in the data of the components. */
  readonly keys: readonly string[];
  readonly config: Config;
}

/** The task files of a service, by their keys. */
export function taskFiles({
  preTasks,
  postTasks,
}: Components): ReadonlyMap<string, Spanned<string>> {
  const files = new Map<string, Spanned<string>>();
  if (preTasks !== undefined) files.set('pre_tasks', preTasks);
  if (postTasks !== undefined) files.set('post_tasks', postTasks);
  return files;
}

/** The folder in which the roles of services are looked up before Ansible's own paths. */
export function rolesFolder(inventoryPath: string): string {
  return join(dirname(inventoryPath), 'roles');
}

/** Lists the configs first, then the unit file and overrides of each process. */
export function serviceFiles({ configs, processes }: Components): readonly ServiceFile[] {
  return [
    ...configs.map((config) => ({ keys: ['configs', config.name], config })),
    ...processes.flatMap(({ name, unitFile, overrides }) => [
      ...(unitFile ? [{ keys: ['processes', name, 'unit_file'], config: unitFile }] : []),
      ...overrides.map((config) => ({
        keys: ['processes', name, 'overrides', config.name],
        config,
      })),
    ]),
  ];
}

/** Whether the content of the file must not be shown, whatever its template reads. */
export function hidesContent({ sensitive, template }: Config): boolean {
  return sensitive || template?.protectedText !== undefined;
}
