/** Finds a setting of a jump host in `group_vars` or `host_vars`, such as its user, that a jump through it ignores. */
import {
  describeIgnoredByJump,
  findIgnoredByJumps,
} from '../../ansible/layers/connection-changes.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { LintedHosts } from '../inputs.js';

export function findIgnoredJumpSettings({ resolved, views }: LintedHosts): readonly Foldable[] {
  const changes = views.all.flatMap((view) =>
    findIgnoredByJumps(resolved, () => view.listHosts().map(({ host }) => host)),
  );
  // The folders of several playbooks may see the same file.
  const distinct = groupedBy(
    changes,
    ({ host, file, inFile }) => `${host} ${inFile.name} ${file.vars.source.path}`,
  );
  return [...distinct.values()].map(([change]) => {
    const { file, inFile } = change;
    const { effect, remedy } = describeIgnoredByJump(change);
    const span = spanOf(findEntry(file.vars, inFile.name) ?? inFile.value);
    const message = `\`${inFile.name}\` ${effect}`;
    return { diagnostic: diagnostic('lint/ignored-by-jump', span, message, { help: remedy }) };
  });
}
