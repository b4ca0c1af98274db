/** The files that the lookups `file` and `template` need, where their paths are written out. */
import { spanOfNode } from '../../analysis/jinja/parse-code.js';
import { stringOf } from '../../formats/jinja/expressions.js';
import { findLookup, ignoresErrors } from '../../analysis/jinja/read-access.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import {
  walkExpressions,
  type JinjaNode,
  type JinjaStatement,
} from '../../formats/jinja/template-files.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { mayBeAbsent, testsExistence, type NamedFile } from '../plays/absent-files.js';
import { listParsedJinja } from './parsed-jinja.js';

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
  const { system } = files.use.project.files;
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
      const place = `${system.realPath(span.source.path)}:${span.start} ${name}`;
      memo(byPlace, place, () => ({ name, subfolder, span, owner: usage.task?.node ?? span }));
    }
  }
  return [...byPlace.values()];
}

interface Term {
  readonly term: JinjaNode;
  readonly subfolder: NamedFile['subfolder'];
}

const listTerms = oncePerObject((statements: readonly JinjaStatement[]): readonly Term[] => {
  const terms: Term[] = [];
  walkExpressions(statements, (node) => {
    const subfolder = subfolders.get(findLookup(node));
    if (subfolder === undefined || node.type !== 'call' || ignoresErrors(node)) return;
    for (const term of node.args.positional.slice(1)) terms.push({ term, subfolder });
  });
  return terms;
});
