/** Reads and compares the template files of services, and finds what a changed template sets off. */
import { memo } from '../../base/data/memo.js';
import type { Components, Inventory, Service } from '../../inventory/model/inventory.js';
import { serviceFiles, type ServiceFile } from '../../inventory/model/service-files.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { pathFrom } from '../../base/source/path-from.js';
import { displayData, redactedDisplay } from './display.js';
import { actionOf, type Aspect, type Change, type Side, type TemplateFile } from './model.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import { findIncludedTemplates } from '../../inventory/load/included-templates.js';

/** Maps the absolute path of each template file that can be read to its content. */
export function readTemplates(
  system: System,
  { services }: Inventory,
  playbookFolder: string | undefined,
): ReadonlyMap<string, TemplateFile> {
  const templates = new Map<string, TemplateFile | undefined>();
  const toFile = (path: string, bytes: Uint8Array): TemplateFile => ({
    source: { path, name: displayName(system.cwd, path), text: decodeLeniently(bytes) },
    bytes,
  });
  for (const { components } of services.values())
    for (const path of serviceFiles(components).flatMap((file) => locate(file) ?? []))
      memo(templates, path, () => {
        const read = readBytes(system, path);
        if (!read.ok) return undefined;
        const included = [...findIncludedTemplates(system, path, playbookFolder)].map(
          ([name, { paths, bytes }]) =>
            [name, bytes && toFile(paths.at(-1) ?? name, bytes)] as const,
        );
        return { ...toFile(path, read.value), included: new Map(included) };
      });
  return new Map([...templates].flatMap(([path, file]) => (file ? [[path, file] as const] : [])));
}

function locate({ config }: ServiceFile): string | undefined {
  const file = config.template?.file;
  return file && pathFrom(file.span.source, file.value);
}

/** One change for each template file that both sides use, directly or included, with other content. */
export function compareTemplates(
  old: Side,
  current: Side,
  oldService: Service,
  newService: Service,
): Change[] {
  const before = new Map(
    serviceFiles(oldService.components).map((file) => [file.keys.join('\n'), file]),
  );
  return serviceFiles(newService.components).flatMap((newFile): Change[] => {
    const oldFile = before.get(newFile.keys.join('\n'));
    const [oldPath, newPath] = [oldFile && locate(oldFile), locate(newFile)];
    if (oldPath === undefined || newPath === undefined) return [];
    const [oldContent, newContent] = [old.templates?.get(oldPath), current.templates?.get(newPath)];
    const isSensitive = oldFile?.config.sensitive === true || newFile.config.sensitive;
    const compare = (
      keys: readonly string[],
      left?: TemplateFile,
      right?: TemplateFile,
    ): Change[] => {
      if (isSame(left, right)) return [];
      const isSecret = isSensitive || isOpaque(left) || isOpaque(right);
      return [
        {
          subject: 'service',
          action: actionOf(left, right),
          name: newService.name,
          keys: [...newFile.keys, 'template', ...keys],
          old: left && describe(left, right, isSecret),
          new: right && describe(right, left, isSecret),
          hosts: undefined,
          cause: undefined,
        },
      ];
    };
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

function describe(
  { source }: TemplateFile,
  other: TemplateFile | undefined,
  isSecret: boolean,
): Aspect {
  const start = other === undefined ? 0 : findFirstDifference(source.text, other.source.text);
  const value = isSecret ? redactedDisplay : { ...displayData(source.text), holdsPlainText: true };
  return { value, span: { source, start, end: start } };
}

function isSame(left: TemplateFile | undefined, right: TemplateFile | undefined): boolean {
  return left === undefined || right === undefined
    ? left === right
    : Buffer.compare(left.bytes, right.bytes) === 0;
}

/** Whether a file is encrypted, or is not text. */
function isOpaque(file: TemplateFile | undefined): boolean {
  return (
    file !== undefined && (file.source.text.startsWith('$ANSIBLE_VAULT;') || file.bytes.includes(0))
  );
}

/** The start of the first line of `text` that differs. */
function findFirstDifference(text: string, other: string): number {
  let length = 0;
  while (length < text.length && text[length] === other[length]) length++;
  return length === 0 ? 0 : text.lastIndexOf('\n', length - 1) + 1;
}

/** What happens to the units of a service if the template at `keys` changes; undefined for other keys. */
export function findUnitEffects(
  { processes }: Components,
  keys: readonly string[],
): Change['effects'] {
  const [kind, name = ''] = keys;
  if (!keys.slice(2).includes('template')) return undefined;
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
