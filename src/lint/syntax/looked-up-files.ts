/**
 * Lists the files that the lookups `file` and `template` need, as in `lookup('file', 'keys/deploy.pub')`, so that a
 * rule can check that they exist. Only a path that is a string literal counts.
 */
import { spanOfNode, collectFromExpressions } from '../../analysis/jinja/parse-code.js';
import { stringOf } from '../../formats/jinja/expressions.js';
import { findLookup, ignoresErrors } from '../../analysis/jinja/read-access.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { JinjaNode, JinjaStatement } from '../../formats/jinja/template-files.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { mayBeAbsent, testsExistence, type NamedFile } from '../plays/absent-files.js';
import { listParsedJinja } from './parsed-jinja.js';
import { keyOfRealSpan } from '../../analysis/playbooks/model.js';

const subfolders: ReadonlyMap<string | undefined, NamedFile['subfolder']> = new Map([
  ['file', 'files'],
  ['template', 'templates'],
]);

const namesLookup = /\b(?:lookup|query|q)\s*\(\s*["'][\w.]*(?:file|template)["']/;

/**
 * Lists the files that lookups name, once for each place. Omits the lookups whose task or expression is prepared for a
 * missing file.
 */
export function listLookedUpFiles(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): readonly NamedFile[] {
  const byPlace = new Map<string, NamedFile>();
  for (const parsed of listParsedJinja(files, hosts)) {
    const { value, form, usage } = parsed.text;
    if (!namesLookup.test(value) || testsExistence(value)) continue;
    if (usage.task !== undefined && mayBeAbsent(usage.task)) continue;
    for (const { term, subfolder } of listTerms(parsed.statements)) {
      const name = stringOf(term);
      // A file that no task certainly renders may only be copied.
      if (name === undefined || (form === 'file' && !usage.isReached())) continue;
      const span = spanOfNode(parsed.text, term);
      const place = `${keyOfRealSpan(files.project, span)} ${name}`;
      memo(byPlace, place, () => ({ name, subfolder, span, owner: usage.task?.node ?? span }));
    }
  }
  return [...byPlace.values()];
}

/** An argument of a lookup that names a file. */
interface Term {
  readonly term: JinjaNode;
  readonly subfolder: NamedFile['subfolder'];
}

const listTerms = oncePerObject((statements: readonly JinjaStatement[]) =>
  collectFromExpressions<Term>(statements, (node) => {
    const subfolder = subfolders.get(findLookup(node));
    if (subfolder === undefined || node.type !== 'call' || ignoresErrors(node)) return [];
    return node.args.positional.slice(1).map((term) => ({ term, subfolder }));
  }),
);
