/**
 * Finds connection settings in `group_vars` and `host_vars` that do not act as they seem to: an alias
 * wins over the inventory, and the jump through a host ignores them. It ignores the login of `ansible.cfg` too.
 */
import { subjectOf } from './vars-files.js';
import type { Files } from '../../ansible/files/files.js';
import { findConfiguredLogins } from '../../ansible/layers/configured-logins.js';
import {
  describeIgnoredByJump,
  findConnectionChanges,
  findIgnoredByJumps,
  type ConnectionChange,
  type ConnectionVariable,
} from '../../ansible/layers/connection-changes.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { positionAt } from '../../base/source/position.js';
import type { CheckResult } from './finding.js';

export function inspectConnections(
  files: Files,
  resolved: ResolvedInventory,
  inPlay: ResolvedInventory,
): readonly CheckResult[] {
  const aliases = groupedBy(
    findConnectionChanges(resolved, inPlay.hosts),
    ({ inFile, inInventory }) =>
      inInventory === undefined || inInventory.name === inFile.name
        ? undefined
        : `${describe(inFile)} ${inInventory.name}`,
  );
  const describeHosts = hostDescriber(resolved.inventory.hosts);
  const ignored = findIgnoredByJumps(resolved, () => inPlay.hosts);
  return [
    ...[...aliases.values()].map((changes) =>
      reportAlias(changes[0], describeHosts(changes.map(({ host }) => host))),
    ),
    ...ignored.map(reportJump),
    ...findConfiguredLogins(files, resolved, () => inPlay.hosts).map(
      ({ message, remedy }): CheckResult => ({
        subject: 'ansible-settings',
        level: 'warning',
        message,
        remedy,
      }),
    ),
  ];
}

function describe({ name, value: { source, start } }: ConnectionVariable): string {
  return `\`${name}\` at ${source.name}:${positionAt(source, start).line}`;
}

function reportAlias({ file, inFile, inInventory }: ConnectionChange, hosts: string): CheckResult {
  return {
    subject: subjectOf(file),
    level: 'warning',
    message: `${describe(inFile)} overrides the inventory's \`${inInventory?.name ?? ''}\` for ${hosts}, because Ansible prefers this alias`,
    remedy: `move its value to \`${inInventory?.name ?? ''}\` in the inventory`,
  };
}

function reportJump(change: ConnectionChange): CheckResult {
  const { effect, remedy } = describeIgnoredByJump(change);
  const message = `${describe(change.inFile)} ${effect}`;
  return { subject: subjectOf(change.file), level: 'warning', message, remedy };
}
