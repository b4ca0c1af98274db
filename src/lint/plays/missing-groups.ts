/**
 * Finds a read such as `groups['web']` that fails because no such group exists. Optional groups are common, so a read
 * is reported only if a play with hosts evaluates it, and it has no guard such as `default`. Nothing is reported if a
 * source of the inventory was not read, if another inventory may have the group, or if a task may create it.
 */
import { openCatalog } from '../../analysis/catalog/catalog.js';
import { openFailingReads, type FailingStep } from '../../analysis/names/failing-reads.js';
import { expectsUnset, type KeyRead } from '../../analysis/names/reads.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { isMissingEverywhere, isReportedAsSlip } from './unmatched-names.js';
import { readsOf, playsOf } from './ask-project.js';
import { encloses } from '../../base/source/ranges.js';

export function findMissingGroups(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  if (hosts.unread !== undefined) return [];
  const { project } = files;
  const reads = readsOf(files, 'groups')
    .flatMap(({ keys }) => keys.slice(0, 1))
    .filter(({ guard }) => !expectsUnset(guard));
  // Given the place of a read and its group, the search evaluates the plays, and finds a task and a host on which it
  // fails.
  const openSearch = once(() =>
    openFailingReads(openCatalog(playsOf(project, hosts), {}), files.sources),
  );
  return [...groupedBy(reads, ({ key }) => key)]
    .filter(
      ([group]) =>
        isMissingEverywhere(files, hosts, group) && !isReportedAsSlip(files, hosts, group),
    )
    .flatMap(([, readsOfGroup]) => readsOfGroup)
    .flatMap((read) => {
      const failing = openSearch()(read.span, read.key);
      return failing ? report(read, failing) : [];
    });
}

function report({ key, span }: KeyRead, { step, host }: FailingStep): Foldable {
  const message = `there is no group \`${key}\`, so this read fails`;
  const { source, start } = step.node;
  const reader = { source, start, end: start };
  return {
    diagnostic: diagnostic('lint/missing-group', span, message, {
      help: 'correct the name; if the group is optional, declare it without hosts, or add `| default([])`',
      related: encloses(step.node, span)
        ? []
        : [{ span: reader, message: `this task needs it on \`${host || 'localhost'}\`` }],
    }),
    fold: {
      key,
      name: key,
      describe: ({ length }) => `there is no group \`${key}\`, so ${length} reads of it fail`,
    },
  };
}
