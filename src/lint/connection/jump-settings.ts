/**
 * Finds the settings of a jump host that ssh does not use when it jumps through that host. If `web1` has
 * `proxy_jump: {host: bastion}` in a typed inventory, the ssh arguments for the jump are built from that inventory alone.
 * So they ignore an `ansible_user` in `host_vars/bastion.yml`, or a login in `ansible.cfg`.
 */
import { findConfiguredLogins } from '../../ansible/layers/configured-logins.js';
import {
  describeIgnoredByJump,
  findIgnoredByJumps,
} from '../../ansible/layers/connection-changes.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { LintedHosts } from '../inputs.js';
import { firstOfEach } from '../../base/data/distinct.js';

export function findIgnoredJumpSettings({
  inventory,
  resolved,
  views,
}: LintedHosts): readonly Foldable[] {
  const changes = views.all.flatMap((view) =>
    findIgnoredByJumps(resolved, () => view.listHosts().map(({ host }) => host)),
  );
  // The folders of several playbooks may see the same file.
  const distinct = firstOfEach(
    changes,
    ({ host, file, inFile }) => `${host} ${inFile.name} ${file.vars.source.path}`,
  );
  const inFiles = distinct.map((change) => {
    const { file, inFile } = change;
    const { effect, remedy } = describeIgnoredByJump(change);
    const span = findEntry(file.vars, inFile.name) ?? inFile.value;
    return { span, message: `\`${inFile.name}\` ${effect}`, remedy };
  });
  const inConfig = findConfiguredLogins(inventory.files, resolved, () =>
    views.listHosts().map(({ host }) => host),
  );
  return [...inFiles, ...inConfig].map(({ span, message, remedy }) => ({
    diagnostic: diagnostic('lint/ignored-by-jump', span, message, { help: remedy }),
  }));
}
