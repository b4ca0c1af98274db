/** The files of a service: its configs, and the unit files and overrides of its processes. */
import type { Components, Config } from './inventory.js';

export interface ServiceFile {
  /** The keys that lead to it in the data of the components. */
  readonly keys: readonly string[];
  readonly config: Config;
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
