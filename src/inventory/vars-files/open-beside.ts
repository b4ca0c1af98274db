/**
 * Gives the phases what they ask about `defaults`, and about the variables files that Ansible loads beside the inventory
 * (`docs/ansible.md`, "The files beside the inventory"). Those beside a playbook are left to `lint`.
 * Loads late: an inventory without such values does not need it.
 */
import { dirname } from 'node:path';
import { memo, once } from '../../base/data/memo.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { spanOf } from '../../base/source/source.js';
import { mentionsRoute } from '../../base/text/ssh-options.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import type { DescribeHosts } from '../resolve/host-list.js';
import { warningCollector } from '../resolve/host-warnings.js';
import type { ResolvedHost } from '../resolve/resolved-host.js';
import type { SshFiles, ValuesBeside } from '../resolve/values-beside.js';
import { defaultsOrderChecker } from './defaults-order.js';
import { openFilesBeside, readProjectSettings, type FilesBeside } from './files-beside.js';
import { lossChecker } from './lost-values.js';
import { vaultOrderChecker } from './vault-order.js';
import { viewHosts, type HostView, type HostViews } from './view-hosts.js';

export function openBeside(system: System, inventory: string): ValuesBeside {
  const files = openFilesBeside(system, inventory);
  const names = new Map<string, boolean>();
  return {
    findSshFiles: once(() => findSshFiles(files)),
    isOnlySearched: (path) => files.isOnlySearched(path),
    view: (resolved) => viewHosts(files, resolved).viewOf,
    check: (resolved, describeHosts) =>
      checkHosts(resolved.hosts, viewHosts(files, resolved), describeHosts),
    findHostWithMore(resolved) {
      const { viewOf } = viewHosts(files, resolved);
      return resolved.hosts.find((host) => getsMore(viewOf(host)));
    },
    listFiles: () => files.listAll(),
    isInAnyFile: (name) =>
      memo(names, name, () => files.listAll().some(({ vars }) => findEntry(vars, name))),
    isVarsFile: (source) => files.hasRead(source),
  };
}

function findSshFiles(all: FilesBeside): SshFiles | undefined {
  const files = all.narrow(
    (text) => /ansible_(?:ssh_\w*args|control_path)/.test(text) || mentionsRoute(text),
  );
  if (files === undefined) return undefined;
  const kinds = new Map(files.listAll().map(({ vars, kind }) => [vars.source, kind]));
  return {
    view: (resolved) => viewHosts(files, resolved).viewOf,
    mentionsRoute: [...kinds.keys()].some(({ text }) => mentionsRoute(text)),
    kindOf: (source) => kinds.get(source),
  };
}

/** Whether the project of the inventory at this path sets `hash_behaviour = merge`. */
export function projectMergesMaps(system: System, inventory: string): boolean {
  return readProjectSettings(system, dirname(inventory)).mergesMaps;
}

function getsMore(view: HostView): boolean {
  const wins = (name: string): boolean => view.findPossibleWinner(name) !== undefined;
  const { below, above } = view;
  return below.listNames().some(wins) || above.listNames().some(wins) || !!view.findUnread();
}

/** What the gate of `diff` says, since each of these codes has other causes too. */
const causes: Partial<Record<Diagnostic['code'], string>> = {
  'import/unused-value': 'A value in the `group_vars` of a narrower group loses to `vars`.',
  'import/replaced-map': 'A map in `vars` drops keys of a variables file or of `defaults`.',
  'resolve/marker-no-effect':
    'A marker cannot change a value in a variables file or in `defaults`.',
};

function checkHosts(
  hosts: readonly ResolvedHost[],
  views: HostViews,
  describeHosts: DescribeHosts,
): Outcome<ReadonlySet<Node>> {
  const { warn, diagnostics } = warningCollector(() => true);
  const losses = { warn, markers: new Set<Node>(), hidden: new Set<Node>() };
  const checks = [
    lossChecker(views, losses),
    vaultOrderChecker(views, warn),
    defaultsOrderChecker(views, warn),
  ];
  for (const host of hosts) {
    const view = views.viewOf(host);
    for (const check of checks) check(host, view);
  }
  const secrets = [[...losses.hidden].map(spanOf)];
  const complete = (finding: Diagnostic): Diagnostic => {
    const cause = causes[finding.code];
    return cause === undefined ? finding : { ...finding, secrets, forGate: { cause } };
  };
  return { value: losses.markers, diagnostics: diagnostics(describeHosts).map(complete) };
}
