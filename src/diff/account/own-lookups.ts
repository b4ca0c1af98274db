/**
 * Finds the lookup plugins that the project itself has, such as `lookup_plugins/secret.py`. Their code may read any
 * variable, so the review cannot tell whether a changed variable affects their results.
 */
import { indexNames, passesNone } from '../../analysis/search/name-index.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listOwnPlugins } from '../../analysis/playbooks/own-plugins.js';
import { byCodePoint } from '../../base/data/order.js';

/** The names of the plugins that some file calls. */
export function listOwnLookups(project: Project): readonly string[] {
  const { files } = project;
  const isCalled = (name: string): boolean => {
    // Matches `lookup('secret'`, `query("acme.tools.secret"`, `q('secret'` and `with_secret:`. The quote may be escaped
    // or doubled, as inside a YAML string.
    const call = new RegExp(
      String.raw`\b(?:lookup|query|q)\s*\(\s*\\?["']{1,2}(?:\w+\.\w+\.)?${name}\b|\bwith_${name}:`,
    );
    // Only the files that have the name as a word are searched.
    return indexNames(project)
      .list(name, passesNone)
      .some((path) => files.readIf(path, (text) => call.test(text)) !== undefined);
  };
  return [...listOwnPlugins(project).lookups].filter(isCalled).sort(byCodePoint);
}
