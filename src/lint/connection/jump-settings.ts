/** Finds a setting of a jump host in `group_vars`, `host_vars` or `ansible.cfg`, such as its user, that a jump through it ignores. */
import { findConfiguredLogins } from '../../ansible/layers/configured-logins.js';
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

export function findIgnoredJumpSettings({
  inventory,
  resolved,
  views,
}: LintedHosts): readonly Foldable[] {
  const changes = views.all.flatMap((view) =>
    findIgnoredByJumps(resolved, () => view.listHosts().map(({ host }) => host)),
  );
  // The folders of several playbooks may see the same file.
  const distinct = groupedBy(
    changes,
    ({ host, file, inFile }) => `${host} ${inFile.name} ${file.vars.source.path}`,
  );
  const ofFiles = [...distinct.values()].map(([change]) => {
    const { file, inFile } = change;
    const { effect, remedy } = describeIgnoredByJump(change);
    const span = spanOf(findEntry(file.vars, inFile.name) ?? inFile.value);
    const message = `\`${inFile.name}\` ${effect}`;
    return { diagnostic: diagnostic('lint/ignored-by-jump', span, message, { help: remedy }) };
  });
  const listInPlay = () => views.all.flatMap((view) => view.listHosts().map(({ host }) => host));
  const ofSettings = findConfiguredLogins(inventory.files, resolved, listInPlay).map(
    ({ span, message, remedy }) => ({
      diagnostic: diagnostic('lint/ignored-by-jump', spanOf(span), message, { help: remedy }),
    }),
  );
  return [...ofFiles, ...ofSettings];
}
