/** Reads a YAML file of a project that no play needs, such as the manifest of a collection. */
import type { Node } from '../../formats/yaml/node.js';
import type { Project } from './model.js';

/** Undefined if the file is missing or broken, which leaves no gap in the project. */
export function readYaml({ files }: Project, path: string): Node | undefined {
  const source = files.readIf(path, () => true);
  const parsed = source && files.all.parse(source);
  return parsed?.ok === true ? parsed.value : undefined;
}
