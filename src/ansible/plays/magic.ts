/** The variables that Ansible sets itself, as far as they are known before a run. */
import { nowhere } from '../../base/source/source.js';
import { shortName } from '../../inventory/resolve/host-scope.js';
import { textAt } from '../playbooks/nodes.js';
import { knownValue, type Value } from '../playbooks/value.js';
import { findExtraValue } from '../vars-files/extra-vars.js';
import { noHost, otherHost, type HostView } from './hosts.js';
import { membershipAt } from './membership.js';
import type { Viewpoint } from './trace.js';

const own =
  /^(?:inventory_(?:hostname(?:_short)?|dir)|group_names|playbook_dir|role_(?:path|name))$/;

/** `-e` beats even these. */
export function readMagic(viewpoint: Viewpoint, name: string): Value | undefined {
  const { step, host } = viewpoint;
  const { project, sharing } = step.run.interpreter;
  const { inventoryFolders } = project;
  const role = step.use?.role;
  const given = own.test(name) ? findExtraValue(project.files.all, name) : undefined;
  if (given !== undefined) return knownValue(given);
  switch (name) {
    case 'inventory_hostname':
    case 'inventory_hostname_short':
      // The answer is the host itself, so no other host shares the result.
      if ([noHost, otherHost].includes(sharing.ask(String, host))) return undefined;
      return toValue(name === 'inventory_hostname' ? host : shortName(host));
    case 'group_names':
      return host === noHost ? undefined : askView(viewpoint, (view) => view.readGroupNames());
    case 'playbook_dir':
      return toValue(step.play.folder.path);
    case 'role_path':
      return toValue(role?.path);
    case 'role_name':
      return toValue(role?.collection === undefined ? role?.name : undefined);
    case 'inventory_dir':
      return toValue(inventoryFolders.length === 1 ? inventoryFolders[0] : undefined);
    default:
      return undefined;
  }
}

function toValue(text: string | undefined): Value | undefined {
  return text === undefined ? undefined : knownValue(textAt(nowhere, text));
}

/** Asks the inventory about the host, with the groups that it has at the step. */
export function askView<T>(viewpoint: Viewpoint, question: (view: HostView) => T): T {
  const { run, play } = viewpoint.step;
  const { hosts, sharing } = run.interpreter;
  const membership = membershipAt(viewpoint);
  return sharing.ask(
    (host) => question(hosts.see(play.folder, host, membership(host))),
    viewpoint.host,
  );
}
