/**
 * Reads a YAML file that no play needs, such as the manifest of a collection. If it is missing or broken, nothing is
 * reported.
 */
import type { Node, MapNode } from '../../formats/yaml/node.js';
import type { Project } from './model.js';
import type { Source } from '../../base/source/source.js';
import type { Files } from '../../ansible/files/files.js';
import { findKind } from '../../ansible/files/file-kind.js';
import { isTemplateFile } from '../../ansible/files/path-kind.js';

/** Undefined if the file is missing, broken or outside the project. */
export function readYaml({ files }: Pick<Project, 'files'>, path: string): Node | undefined {
  const source = files.readIf(path);
  return source && parseQuietly(files.all, source);
}

/** Undefined if the text is not valid YAML. */
export function parseQuietly(all: Files, source: Source): Node | undefined {
  const parsed = all.parse(source);
  return parsed.ok ? parsed.value : undefined;
}

/** Like `parseQuietly`, but undefined for a template, even if that is valid YAML. */
export function parseUnlessTemplate(project: Project, source: Source): Node | undefined {
  return isTemplateFile(project, source.path) ? undefined : parseQuietly(project.files.all, source);
}

/** The map in a file of an inventory, if that is typed, configures a plugin, or is of no known kind. */
export function parseInventoryMap(all: Files, source: Source): MapNode | undefined {
  const root = ['typed', 'dynamic', 'other'].includes(findKind(source))
    ? all.texts.parseTyped(source).value.root
    : undefined;
  return root?.kind === 'map' ? root : undefined;
}
