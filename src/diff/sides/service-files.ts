/**
 * Reads the files that the services of a typed inventory (this tool's own format) use on one side of `diff`: their
 * templates, the files that they copy, and their roles and task files. `inventory/` compares the contents.
 */
import { dirname } from 'node:path';
import type { Files } from '../../ansible/files/files.js';
import { findServiceCode } from '../../analysis/playbooks/service-code.js';
import { memo } from '../../base/data/memo.js';
import { ok } from '../../base/data/result.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import { relativePath } from '../../base/source/relative-path.js';
import { findIncludedTemplates } from '../../inventory/load/included-templates.js';
import type { Config, Inventory } from '../../inventory/model/inventory.js';
import { serviceFiles } from '../../inventory/model/service-files.js';
import type { ServiceTasks, TemplateFile } from '../model/model.js';

/** Reads the templates and the files to copy, by the keys that `locate` gives. */
export function readTemplates(
  system: System,
  { path: inventoryPath, services }: Inventory,
  playbookFolder: string | undefined,
): ReadonlyMap<string, TemplateFile> {
  const templates = new Map<string, TemplateFile>();
  const folders = { playbookFolder, inventoryFolder: dirname(inventoryPath) };
  for (const { components } of services.values())
    for (const { config } of serviceFiles(components)) {
      const key = locate(config);
      if (key === undefined || templates.has(key)) continue;
      const { template } = config;
      // An inline template has no file to read. It gets an empty entry, which only holds the templates that it
      // includes.
      const content = template?.inline ? ok(new Uint8Array()) : readBytes(system, key);
      if (!content.ok) continue;
      const included = new Map<string, TemplateFile | undefined>();
      if (template)
        for (const [name, { paths, bytes }] of findIncludedTemplates(system, template, folders))
          included.set(name, bytes && toFile(system, paths.at(-1) ?? name, bytes));
      templates.set(key, { ...toFile(system, key, content.value), included });
    }
  return templates;
}

/**
 * The key of a template or copied file in `Side.templates`: its absolute path. For an inline template, of which only
 * the includes are read, the key is its position.
 */
export function locate({ template, copy }: Config): string | undefined {
  const file = template?.file ?? copy;
  if (template?.inline) return `${template.source.path}\n${template.start}`;
  return file && resolveDeclared(file);
}

/** Maps the name of each service to the contents of its roles and task files. */
export function readServiceTasks(
  projectFiles: Files,
  { path, services }: Inventory,
): ReadonlyMap<string, ServiceTasks> {
  const { system } = projectFiles;
  const contents = new Map<string, TemplateFile | undefined>();
  /** Maps the path of each file below `folder` to its content. A file that several services use is read once. */
  const readBelow = (folder: string, paths: readonly string[]): ServiceTasks['files'] =>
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
    findServiceCode(projectFiles, path, [...services.values()]).map(({ service, roles, files }) => [
      service.name,
      {
        roles: new Map(roles.map((role) => [role.name, readBelow(role.path, role.files())])),
        files: readBelow(dirname(path), files),
      },
    ]),
  );
}

function toFile(system: System, path: string, bytes: Uint8Array): TemplateFile {
  return {
    source: { path, name: displayName(system, path), text: decodeLeniently(bytes) },
    bytes,
  };
}
