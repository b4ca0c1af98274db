/** Reports a variable that nothing reads if its twin is read. */
import { findDefinitions } from '../../../ansible/analysis/definitions.js';
import { indexNames } from '../../../ansible/analysis/name-index.js';
import { listMissing } from '../../../ansible/analysis/project-gaps.js';
import { findWrittenUses, isCertain } from '../../../ansible/analysis/uses.js';
import { memo, once, oncePerObject } from '../../../base/data/memo.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { spanOf, type Span } from '../../../base/source/source.js';
import { didYouMean } from '../../../base/text/suggest.js';
import { findTwins } from '../../../base/text/twins.js';
import { findEntry, type MapNode } from '../../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { asHint } from '../seriousness.js';
import type { Variable } from './inventory-variables.js';
import { missingCodeTester, missingRoleTester } from './unread-tests.js';

/** Shorter names, such as `ip` and `id`, are twins by chance. */
const minLength = 5;

export function openTwinCheck(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
  variables: readonly Variable[],
  isUnread: (variable: Variable) => boolean,
): (variable: Variable) => readonly Foldable[] {
  const { project } = files.use;
  const names = new Set(variables.flatMap(({ name }) => (name.length < minLength ? [] : name)));
  const twins = findTwins(names, names.size === 0 ? [] : indexNames(project).listWords());
  const reads = new Map<string, Span | undefined>();
  const mayBeRead = doubtTester(files, hosts);
  const isOfMissingRole = missingRoleTester(project);
  return (variable) => {
    const { name, layer, entry } = variable;
    for (const twin of twins.has(name) && isUnread(variable) ? (twins.get(name) ?? []) : []) {
      const isPrivate = twin === `_${name}` || name === `_${twin}`;
      const span = isPrivate ? undefined : memo(reads, twin, () => findRead(files, twin));
      const isOpen = span !== undefined && mayBeRead(variable, twin);
      if (span === undefined || (isOpen && isOfMissingRole(name))) continue;
      const message = `nothing reads \`${name}\`${isOpen ? ', unless a role that is not installed does' : ''}`;
      const finding = diagnostic('lint/unread-variable', spanOf(entry), message, {
        help: didYouMean(twin),
        related: [{ span, message: `\`${twin}\` is read here` }],
      });
      // Who sets both names in one place has not confused them.
      if (isOpen || findEntry(layer.vars, twin)) return [{ diagnostic: asHint(finding) }];
      // A value that needs the twin has a finding of its own, which names this variable.
      return [
        {
          diagnostic: finding,
          explainedBy: [{ ...finding, code: 'lint/undefined-variable', span }],
        },
      ];
    }
    return [];
  };
}

/** What only tasks set is not meant to be set by the inventory, and does not count. */
function findRead({ use: { project }, sources }: LintedFiles, name: string): Span | undefined {
  const read = findWrittenUses(project, name, sources).find(isCertain);
  const definitions = read ? findDefinitions(project, name, sources).definitions : [];
  const isOfTasks = definitions.every(({ kind }) => /^(?:register|loop_var|set_fact)$/.test(kind));
  return isOfTasks && definitions.length > 0 ? undefined : read?.span;
}

/** A role that is missing may read any name, but hardly one with a word that the project has nowhere else. */
function doubtTester(
  { use: { project } }: LintedFiles,
  hosts: LintedHosts | undefined,
): (variable: Variable, twin: string) => boolean {
  const counts = once(() => {
    const byWord = new Map<string, number>();
    for (const name of indexNames(project).listWords())
      for (const word of new Set(name.split('_'))) byWord.set(word, (byWord.get(word) ?? 0) + 1);
    return byWord;
  });
  const meetsMissing = hosts && missingCodeTester(project, hosts);
  const reachesMissing = oncePerObject((vars: MapNode) =>
    hosts === undefined || hosts.findUnread('host_vars', 'any host') !== undefined
      ? listMissing(project).length > 0
      : hosts.views.all
          .flatMap((view) => view.listHosts())
          .some(
            ({ name, layers }) => layers.some((own) => own.vars === vars) && meetsMissing?.(name),
          ),
  );
  return ({ name, layer }, twin) =>
    reachesMissing(layer.vars) &&
    name
      .split('_')
      .every((word) => twin.split('_').includes(word) || (counts().get(word) ?? 0) > 1);
}
