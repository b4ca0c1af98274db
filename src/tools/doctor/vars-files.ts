/**
 * Compares `group_vars/` and `host_vars/` next to the inventory or a playbook with the variables in
 * the inventory. For Ansible, merged variables are host variables: they override every `group_vars`
 * file, and every `host_vars` file overrides them. Variables stored in groups (`variables: groups`)
 * are overridden by both.
 */
import { dirname } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { System } from '../../base/platform/system.js';
import type { AnsibleView } from './ansible-view.js';
import { ok, type CheckResult } from './finding.js';
import { listVarsEntries, type VarsEntry, type VarsEntries } from './vars-entries.js';
import { findRepeated, inspectRepeated } from './repeated-vars.js';
import { listParentFolders, type PlaySettings } from '../../ansible/vars-files/play-settings.js';
import { openVarsFolders, type VarsFolder } from '../../ansible/vars-files/vars-folder.js';

/**
 * Checks the folders that a play reads; `view` is undefined if the inventory is not valid, in which case only
 * unreadable files are reported.
 */
export function inspectVarsFiles(
  system: System,
  settings: PlaySettings,
  view: AnsibleView | undefined,
): readonly CheckResult[] {
  const folders = openVarsFolders(system, listParentFolders(settings), settings.extensions);
  const findings = [...groupedBy(folders, ({ path }) => dirname(path)).values()].flatMap(
    (siblings) => inspectFolders(system, siblings, view),
  );
  const hasProblem = findings.some(
    ({ subject, level }) => subject === 'group-vars' && level !== 'ok',
  );
  const isFirst = (finding: CheckResult): boolean =>
    findings.find(({ level }) => level === 'ok') === finding;
  return findings.filter((finding) => finding.level !== 'ok' || (!hasProblem && isFirst(finding)));
}

function inspectFolders(
  system: System,
  siblings: readonly VarsFolder[],
  view: AnsibleView | undefined,
): readonly CheckResult[] {
  const files = {
    groups: listVarsEntries(
      system,
      siblings.find(({ kind }) => kind === 'group_vars'),
    ),
    hosts: listVarsEntries(
      system,
      siblings.find(({ kind }) => kind === 'host_vars'),
    ),
  };
  const unreadable = [
    ...files.groups.unreadable.map((detail) => unreadableFinding('group-vars', detail)),
    ...files.hosts.unreadable.map((detail) => unreadableFinding('host-vars', detail)),
  ];
  if (view === undefined) return unreadable;
  const repeated = findRepeated(files, view);
  return [
    ...unreadable,
    ...inspectRepeated(system, files, repeated),
    ...inspectGroups(files.groups.owners, view, repeated),
    ...inspectHosts(files.hosts.owners, view, repeated),
  ];
}

/** An unreadable file is an error, because Ansible aborts on it. */
function unreadableFinding(subject: CheckResult['subject'], message: string): CheckResult {
  return {
    subject,
    level: 'error',
    message,
    remedy: 'make it readable for the user who runs Ansible',
  };
}

function inspectGroups(
  owners: VarsEntries['owners'],
  view: AnsibleView,
  repeated: ReadonlySet<VarsEntry>,
): readonly CheckResult[] {
  if (owners.size === 0) return [];
  const findings: CheckResult[] = [];
  for (const [group, variables] of owners) {
    const hosts = view.groups.get(group);
    if (hosts === undefined) {
      findings.push({
        subject: 'group-vars',
        level: 'note',
        message: `\`group_vars/${group}\` is unused: the group is not in this inventory`,
      });
      continue;
    }
    for (const variable of variables) {
      if (repeated.has(variable)) continue;
      const { name } = variable;
      const merged = hosts.filter((host) => view.hostVariables.get(host)?.has(name) === true);
      const hostsWithGroupValue = merged.filter((host) => view.carriedBy(host).has(name));
      const hostsWithHostValue = merged.filter((host) => !hostsWithGroupValue.includes(host));
      if (hostsWithHostValue.length > 0)
        findings.push(overriddenFinding(variable, hostsWithHostValue, hosts));
      if (hostsWithGroupValue.length > 0)
        findings.push(overridingFinding(variable, hostsWithGroupValue, hosts));
    }
  }
  return findings.length === 0 && repeated.size === 0
    ? [ok('group-vars', 'no variable in `group_vars` is also set in the inventory')]
    : findings;
}

function overriddenFinding(
  { name, position }: VarsEntry,
  hosts: readonly string[],
  groupHosts: readonly string[],
): CheckResult {
  return {
    subject: 'group-vars',
    level: 'warning',
    message: `\`${name}\` at ${position} is overridden by the inventory for ${hostsText(hosts, groupHosts)}`,
    remedy:
      'remove it, or move it to a tag in the inventory or to `host_vars` (which overrides the inventory)',
  };
}

function overridingFinding(
  { name, position }: VarsEntry,
  hosts: readonly string[],
  groupHosts: readonly string[],
): CheckResult {
  return {
    subject: 'group-vars',
    level: 'warning',
    message: `\`${name}\` at ${position} overrides the inventory for ${hostsText(hosts, groupHosts)}, because the value is stored in a group (\`variables: groups\`)`,
    remedy: 'move it to a tag in the inventory, or remove it',
  };
}

/** Describes which hosts of a group are affected. */
function hostsText(hosts: readonly string[], groupHosts: readonly string[]): string {
  if (hosts.length === groupHosts.length) return 'every host of the group';
  const hostList = hosts
    .slice(0, 3)
    .map((host) => `\`${host}\``)
    .join(', ');
  return `${hostList}${hosts.length > 3 ? ` and ${hosts.length - 3} more` : ''}`;
}

function inspectHosts(
  owners: VarsEntries['owners'],
  view: AnsibleView,
  repeated: ReadonlySet<VarsEntry>,
): readonly CheckResult[] {
  const findings: CheckResult[] = [];
  for (const [host, variables] of owners) {
    const merged = view.hostVariables.get(host);
    if (merged === undefined) {
      findings.push({
        subject: 'host-vars',
        level: 'warning',
        message: `\`host_vars/${host}\` is unused: the host is not in this inventory`,
        remedy: 'rename it to match a host, or remove it',
      });
    }
    for (const variable of variables) {
      const { name, position } = variable;
      if (merged?.has(name) === true && !repeated.has(variable))
        findings.push({
          subject: 'host-vars',
          level: 'note',
          message: `\`${name}\` at ${position} overrides the inventory for \`${host}\``,
        });
    }
  }
  return findings;
}
