/** Compares the template files of services, and finds what a changed template sets off. */
import { locate } from '../sides/service-files.js';
import { compareContents } from './contents.js';
import type { Components, Config, Service } from '../../inventory/model/inventory.js';
import {
  hidesContent,
  serviceFiles,
  type ServiceFile,
} from '../../inventory/model/service-files.js';
import type { Change, Side, TemplateFile } from '../model/model.js';

/** One change for each file that both sides use, directly or included, with other content. */
export function compareTemplates(
  old: Side,
  current: Side,
  oldService: Service,
  newService: Service,
): Change[] {
  const nameOf = ({ keys, config }: ServiceFile): string =>
    [...keys, fieldOf(config), config.template?.inline === undefined].join('\n');
  const before = new Map(serviceFiles(oldService.components).map((file) => [nameOf(file), file]));
  return serviceFiles(newService.components).flatMap((newFile): Change[] => {
    const oldFile = before.get(nameOf(newFile));
    const [oldPath, newPath] = [oldFile && locate(oldFile.config), locate(newFile.config)];
    if (oldPath === undefined || newPath === undefined) return [];
    const [oldContent, newContent] = [old.templates?.get(oldPath), current.templates?.get(newPath)];
    const isSensitive = [oldFile, newFile].some((file) => file && hidesContent(file.config));
    const compare = (
      keys: readonly string[],
      left?: TemplateFile,
      right?: TemplateFile,
    ): Change[] =>
      compareContents(
        {
          name: newService.name,
          keys: [...newFile.keys, fieldOf(newFile.config), ...keys],
          isSensitive,
        },
        left,
        right,
      );
    return [
      ...compare(['content'], oldContent, newContent),
      ...[...(newContent?.included ?? [])]
        .filter(([name]) => oldContent?.included?.has(name) === true)
        .flatMap(([name, file]) =>
          compare(['includes', name], oldContent?.included?.get(name), file),
        ),
    ];
  });
}

function fieldOf({ copy }: Config): string {
  return copy === undefined ? 'template' : 'copy';
}

/** What happens to the units of a service if the content of the file at `keys` changes; undefined for other keys. */
export function findUnitEffects(
  { processes }: Components,
  keys: readonly string[],
): Change['effects'] {
  const [kind, name = ''] = keys;
  const field = keys[kind === 'configs' ? 2 : 3 + Number(keys[2] === 'overrides')];
  if (!/^(?:configs|processes) (?:template|copy|state)$/.test(`${kind} ${field}`)) return undefined;
  const running = processes.filter(({ state }) => state === 'running');
  const trigger = kind === 'configs' ? `config.${name}` : undefined;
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
