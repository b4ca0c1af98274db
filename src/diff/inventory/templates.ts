/**
 * Compares the content of the files that a service templates or copies, and finds the units that restart or reload if
 * such a file changes. Services are defined in an `inventory.yaml` of this tool. If the template of `configs.main` is
 * edited, the change has the keys `configs.main.template.content`, and restarts each process whose `restart_on` has
 * `config.main`.
 */
import { locate } from '../sides/service-files.js';
import { compareContents } from './contents.js';
import type { Components, Config, Service } from '../../inventory/model/inventory.js';
import {
  hidesContent,
  serviceFiles,
  type ServiceFile,
} from '../../inventory/model/service-files.js';
import type { Change, Side, TemplateFile } from '../model/model.js';
import { mapBoth, type Both } from '../model/both.js';
import { isOnBothSides } from './pair-lists.js';

/** Gives one change for each file that both sides use, directly or through an include, with different content. */
export function compareTemplates(sides: Both<Side>, services: Both<Service>): Change[] {
  // Two files are only compared if both are copied, both are template files, or both are inline templates.
  const identify = ({ keys, config }: ServiceFile): string =>
    [...keys, fieldOf(config), config.template?.inline === undefined].join('\n');
  const oldConfigs = new Map(
    serviceFiles(services.old.components).map((file) => [identify(file), file.config]),
  );
  return serviceFiles(services.new.components).flatMap((file) => {
    const configs = { old: oldConfigs.get(identify(file)), new: file.config };
    // `locate` gives the key under which a side has stored the content in its `templates`.
    const storageKeys = mapBoth(configs, (config) => config && locate(config));
    if (!isOnBothSides(storageKeys)) return [];
    const contents = mapBoth(storageKeys, (storageKey, side) =>
      sides[side].templates?.get(storageKey),
    );
    const isSensitive = [configs.old, configs.new].some((config) => config && hidesContent(config));
    const compare = (keys: readonly string[], files: Both<TemplateFile | undefined>): Change[] =>
      compareContents(
        services.new.name,
        [...file.keys, fieldOf(file.config), ...keys],
        files,
        isSensitive,
      );
    const sharedIncludes = [...(contents.new?.included?.keys() ?? [])].filter((name) =>
      contents.old?.included?.has(name),
    );
    return [
      ...compare(['content'], contents),
      ...sharedIncludes.flatMap((name) =>
        compare(
          ['includes', name],
          mapBoth(contents, (content) => content?.included?.get(name)),
        ),
      ),
    ];
  });
}

function fieldOf({ copy }: Config): string {
  return copy === undefined ? 'template' : 'copy';
}

/**
 * The units that restart or reload after a change at `keys` in a service. Undefined unless the change is in the
 * `template`, `copy` or `state` of a file, which has one of these paths:
 *
 *     configs.NAME
 *     processes.NAME.KEY
 *     processes.NAME.overrides.NAME
 */
export function findUnitEffects(
  { processes }: Components,
  keys: readonly string[],
): Change['effects'] {
  const [kind, name = ''] = keys;
  if (kind !== 'configs' && kind !== 'processes') return undefined;
  // The `field` is the key that follows the path of the file.
  const depthInProcess = keys[2] === 'overrides' ? 4 : 3;
  const field = keys[kind === 'configs' ? 2 : depthInProcess];
  if (field !== 'template' && field !== 'copy' && field !== 'state') return undefined;
  const running = processes.filter(({ state }) => state === 'running');
  const trigger = kind === 'configs' ? `config.${name}` : undefined;
  // A process restarts if it watches the changed config, or if the changed file is one of its own.
  const restarted = running.filter(
    (process) =>
      process.restartOn.some((on) => on.name === trigger) ||
      (kind === 'processes' && process.name === name),
  );
  const reloaded = running.filter(
    (process) => !restarted.includes(process) && process.reloadOn.some((on) => on.name === trigger),
  );
  const nameUnits = (list: Components['processes']): readonly string[] =>
    list.map((process) => process.unit?.value ?? process.name);
  return { restarts: nameUnits(restarted), reloads: nameUnits(reloaded) };
}
