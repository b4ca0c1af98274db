/**
 * Reads a YAML file that no play needs, such as the manifest of a collection. If it is missing or broken, nothing is
 * reported.
 */
import type { Node } from '../../formats/yaml/node.js';
import type { Project } from './model.js';
import type { Source } from '../../base/source/source.js';
import type { ProjectFiles } from './project-files.js';

/** Undefined if the file is missing, broken or outside the project. */
export function readYaml({ files }: Pick<Project, 'files'>, path: string): Node | undefined {
  const source = files.readIf(path);
  return source && parseQuietly(files, source);
}

/** Undefined if the text is not valid YAML. */
export function parseQuietly({ all }: ProjectFiles, source: Source): Node | undefined {
  const parsed = all.parse(source);
  return parsed.ok ? parsed.value : undefined;
}
