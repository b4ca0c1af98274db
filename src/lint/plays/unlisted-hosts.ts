/** Finds the variables of a typed inventory that a play reads on a host which the inventory does not list. */
import { findDefinitions } from '../../analysis/search/definitions.js';
import { isPassed } from '../../analysis/names/unseen-setters.js';
import {
  listDifferences,
  listUnlisted,
  type Difference,
} from '../../analysis/traces/unlisted-hosts.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { listReadsOfScope } from '../../analysis/playbooks/reads.js';
import { listDistinctScopes } from '../../analysis/playbooks/scope-files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf, type Span } from '../../base/source/source.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';

export function findUnlistedHosts(
  { use: { project }, sources }: LintedFiles,
  { inventory, resolved, unread }: LintedHosts,
): readonly Foldable[] {
  if (inventory.format !== 'typed' || inventory.merged || unread !== undefined) return [];
  const readsOf = oncePerObject((play: Play) => indexReads(project, play));
  const isSetElsewhere = (name: string): boolean =>
    findDefinitions(project, name, sources).definitions.some(
      ({ kind }) => !/^(?:inventory|role_defaults)$/.test(kind),
    ) || isPassed(project, name);
  const findings = new Map<string, Foldable>();
  for (const { label, tag, plays } of listUnlisted(project, inventory, resolved))
    for (const difference of listDifferences(inventory, resolved, tag)) {
      const { name } = difference;
      const read = plays.map((play) => readsOf(play).get(name)?.[0]?.span).find(Boolean);
      if (read === undefined || isSetElsewhere(name)) continue;
      memo(findings, `${label}\n${name}`, () => report(difference, label, read));
    }
  return [...findings.values()];
}

function indexReads(
  project: Project,
  play: Play,
): ReadonlyMap<string, readonly { readonly span: Span }[]> {
  const reads = listDistinctScopes(project, [play]).flatMap((scope) =>
    listReadsOfScope(project, scope),
  );
  return groupedBy(
    reads.flatMap((ofFile) => ofFile.listNamed()),
    ({ name }) => name,
  );
}

function report({ name, entry, hasOther }: Difference, host: string, read: Span): Foldable {
  const message = hasOther
    ? `${host} gets another value of \`${name}\` than the listed hosts, since Ansible does not merge the values of groups`
    : `${host} does not get \`${name}\`, since the inventory does not list it`;
  return {
    diagnostic: diagnostic('lint/unlisted-host', read, message, {
      help: hasOther
        ? 'write the whole value in the tag, or pass it to `add_host`'
        : 'set `ansible: {group_variables: true}`, or list the host',
      related: [{ span: spanOf(entry), message: `\`${name}\` is set here` }],
    }),
  };
}
