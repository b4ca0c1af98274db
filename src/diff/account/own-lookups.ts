/** Finds the lookup plugins of the project itself, whose code may read any variable. */
import { indexNames } from '../../analysis/search/name-index.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listOwnPlugins } from '../../analysis/playbooks/own-plugins.js';
import { byCodePoint } from '../../base/data/order.js';

/** The names of those that some file calls. */
export function listOwnLookups(project: Project): readonly string[] {
  const { files } = project;
  const isCalled = (name: string): boolean => {
    const call = new RegExp(
      String.raw`\b(?:lookup|query|q)\s*\(\s*\\?["']{1,2}(?:\w+\.\w+\.)?${name}\b|\bwith_${name}:`,
    );
    return indexNames(project)
      .list(name, nothingElse)
      .some((path) => files.readIf(path, (text) => call.test(text)) !== undefined);
  };
  return [...listOwnPlugins(project).lookups].filter(isCalled).sort(byCodePoint);
}

const nothingElse = (): boolean => false;
