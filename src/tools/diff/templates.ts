/** Reads and compares the template files of services, and finds what a changed template sets off. */
import { dirname } from 'node:path';
import { ok } from '../../base/data/result.js';
import { compareContents, toFile } from './contents.js';
import { memo } from '../../base/data/memo.js';
import type { Components, Config, Inventory, Service } from '../../inventory/model/inventory.js';
import { serviceFiles, type ServiceFile } from '../../inventory/model/service-files.js';
import type { System } from '../../base/platform/system.js';
import { pathFrom } from '../../base/source/path-from.js';
import type { Change, Side, TemplateFile } from './model.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import { findIncludedTemplates } from '../../inventory/load/included-templates.js';

/** Reads the templates and the files to copy, by the keys that `locate` gives. */
export function readTemplates(
  system: System,
  { path: inventoryPath, services }: Inventory,
  playbookFolder: string | undefined,
): ReadonlyMap<string, TemplateFile> {
  const templates = new Map<string, TemplateFile | undefined>();
  const folders = { playbookFolder, inventoryFolder: dirname(inventoryPath) };
  const read = ({ template }: Config, key: string): TemplateFile | undefined => {
    const content = template?.inline ? ok(new Uint8Array()) : readBytes(system, key);
    if (!content.ok) return undefined;
    const included = [...(template ? findIncludedTemplates(system, template, folders) : [])].map(
      ([name, { paths, bytes }]) =>
        [name, bytes && toFile(system, paths.at(-1) ?? name, bytes)] as const,
    );
    return { ...toFile(system, key, content.value), included: new Map(included) };
  };
  for (const { components } of services.values())
    for (const { config } of serviceFiles(components)) {
      const key = locate(config);
      if (key !== undefined) memo(templates, key, () => read(config, key));
    }
  return new Map([...templates].flatMap(([path, file]) => (file ? [[path, file] as const] : [])));
}

/** The absolute path of the file. An inline template, of which only the includes are read, is known by its position. */
export function locate({ template, copy }: Config): string | undefined {
  const file = template?.file ?? copy;
  if (template?.inline) return `${template.source.path}\n${template.start}`;
  return file && pathFrom(file.span.source, file.value);
}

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
    const isSensitive = oldFile?.config.sensitive === true || newFile.config.sensitive;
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
