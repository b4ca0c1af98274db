/**
 * Finds the templates that a template includes, imports or extends by a literal name. Like the role,
 * looks in the folder of the playbooks, in and above that of the outermost template, and beside the
 * declaring file and the inventory, each after its `templates` subfolder.
 */
import { dirname, join } from 'node:path';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import type { Template } from '../model/inventory.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { resolveDeclared } from '../../base/source/path-from.js';

interface IncludedTemplate {
  /** The paths that were tried; the last one is the file, if it exists. */
  readonly paths: readonly string[];
  readonly bytes: Uint8Array | undefined;
}

interface ProjectFolders {
  readonly inventoryFolder: string;
  readonly playbookFolder: string | undefined;
}

/** The result has every depth, by the name as it is written. */
export function findIncludedTemplates(
  system: System,
  outer: Template,
  project: ProjectFolders,
): ReadonlyMap<string, IncludedTemplate> {
  const { file, inline } = outer;
  const path = file && resolveDeclared(file);
  const folders = listIncludeFolders(outer, project);
  const outermost =
    path === undefined ? Buffer.from(inline?.value ?? '') : findFirst(system, [path]).bytes;
  const names = new Set(outermost ? listNames(outermost) : []);
  const included = new Map<string, IncludedTemplate>();
  // Iterating over a set includes the items that are added meanwhile.
  for (const name of names) {
    const template = findFirst(
      system,
      folders.map((folder) => join(folder, name)),
    );
    included.set(name, template);
    for (const inner of template.bytes ? listNames(template.bytes) : []) names.add(inner);
  }
  return included;
}

export function listIncludeFolders(
  { file, source }: Pick<Template, 'file' | 'source'>,
  { inventoryFolder, playbookFolder }: ProjectFolders,
): readonly string[] {
  const path = file && resolveDeclared(file);
  return [
    ...new Set([
      ...(playbookFolder === undefined ? [] : [playbookFolder]),
      ...(path === undefined ? [] : listFoldersAbove(path, inventoryFolder)),
      dirname(source.path),
      inventoryFolder,
    ]),
  ].flatMap((folder) => [join(folder, 'templates'), folder]);
}

/** The folders above a file, up to the first that holds the inventory too. */
function listFoldersAbove(path: string, inventoryFolder: string): readonly string[] {
  const folders = pathAndParents(dirname(path));
  const shared = new Set(pathAndParents(inventoryFolder));
  return folders.slice(0, folders.findIndex((folder) => shared.has(folder)) + 1);
}

function findFirst(system: System, paths: readonly string[]): IncludedTemplate {
  for (const [index, path] of paths.entries()) {
    const read = readBytes(system, path);
    if (read.ok) return { paths: paths.slice(0, index + 1), bytes: read.value };
  }
  return { paths, bytes: undefined };
}

/** A statement with one name, or with a list of alternatives. */
const statement =
  /\{%[-+]?\s*(?:include|import|from|extends)\b\s*("[^"\n]*"|'[^'\n]*'|\[[^[\]]*\])/g;

/** Jinja refuses names that leave their folder. */
function listNames(bytes: Uint8Array): readonly string[] {
  return [...decodeLeniently(bytes).matchAll(statement)]
    .flatMap(([, operand = '']) => operand.match(/"[^"]+"|'[^']+'/g) ?? [])
    .map((quoted) => quoted.slice(1, -1))
    .filter((name) => !name.split('/').includes('..'));
}
