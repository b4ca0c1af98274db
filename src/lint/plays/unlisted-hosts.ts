/**
 * Finds a variable of a typed inventory that a play reads on a host which the inventory does not list: the implicit
 * `localhost`, or a host from `add_host`. A typed inventory merges its values for each listed host, so such a host gets
 * another value, or none. An example is a play with `hosts: localhost` that reads `domain` from the inventory's `vars`.
 */
import { isPassed } from '../../analysis/names/unseen-setters.js';
import {
  listDifferences,
  listUnlisted,
  type Difference,
} from '../../analysis/traces/unlisted-hosts.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { scanScope } from '../../analysis/playbooks/reads.js';
import { listDistinctScopes } from '../../analysis/playbooks/scope-files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf, type Span } from '../../base/source/source.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listDefinitions } from '../../analysis/names/setters.js';

export function findUnlistedHosts(
  files: LintedFiles,
  { inventory, resolved, unread }: LintedHosts,
): readonly Foldable[] {
  // Another source of the inventory, whether it is merged in or could not be read, may list the host.
  if (inventory.format !== 'typed' || inventory.merged || unread !== undefined) return [];
  const { project } = files;
  // Maps each name to its reads in a play and its roles.
  const indexReads = oncePerObject((play: Play) => {
    const reads = listDistinctScopes(project, [play])
      .flatMap((scope) => scanScope(project, scope))
      .flatMap((ofFile) => ofFile.listNamed());
    return groupedBy(reads, ({ name }) => name);
  });
  // The host may get the variable from a play, a variables file or `-e`. The default of a role is no such remedy.
  const isSetElsewhere = (name: string): boolean =>
    listDefinitions(files, name).some(({ kind }) => !/^(?:inventory|role_defaults)$/.test(kind)) ||
    isPassed(project, name);
  const findings = new Map<string, Foldable>();
  // Each unlisted host has a `label` for the message, and the `tag` into whose group `add_host` puts it. A difference is
  // a variable that it gets with another value than a listed host would, or not at all.
  for (const { label, tag, plays } of listUnlisted(project, inventory, resolved))
    for (const difference of listDifferences(inventory, resolved, tag)) {
      const { name } = difference;
      const read = plays.map((play) => indexReads(play).get(name)?.[0].span).find(Boolean);
      if (read === undefined || isSetElsewhere(name)) continue;
      // Only the first finding for each host and variable is kept.
      memo(findings, `${label}\n${name}`, () => report(difference, label, read));
    }
  return [...findings.values()];
}

/** `hasOther` is true if the host gets another value, and false if it gets none. */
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
