/** The variables that Ansible sets itself, and which values of a project they hide. Observed with ansible-core 2.14 and 2.22. */
import type { Layer } from '../../inventory/resolve/layer.js';
import { findDecidingLayer } from './fold.js';

/** From where a variable is read: `task` is outside any role. */
export type Reader = 'hostvars' | 'task' | 'role';

function names(text: string): ReadonlySet<string> {
  return new Set(text.split(/\s+/));
}

const ofRun =
  names(`groups playbook_dir ansible_check_mode ansible_config_file ansible_diff_mode ansible_facts
  ansible_forks ansible_inventory_sources ansible_playbook_python ansible_run_tags ansible_skip_tags ansible_verbosity
  ansible_version`);

const ofTask =
  names(`environment hostvars vars play_hosts role_names ansible_dependent_role_names ansible_play_batch
  ansible_play_hosts ansible_play_hosts_all ansible_play_name ansible_play_role_names ansible_role_names
  ansible_search_path`);

const ofRole = names('role_name role_path role_uuid ansible_collection_name ansible_role_name');

/** These are variables of the host, and so lose to `host_vars` and to the play. */
const ofHost = names('group_names inventory_hostname inventory_hostname_short');

/** These also lose to a value in the host's own definition. */
const ofSource = names('inventory_dir inventory_file');

const belowHost: ReadonlySet<string> = names(
  'role_defaults inventory tag group group_vars unattributed',
);
const inDefinition: ReadonlySet<string> = names('host host_defaults compose groups keyed_groups');

/** Whether Ansible sets a variable above all layers. */
export function isSetOnTop(name: string, reader: Reader): boolean {
  return (
    ofRun.has(name) ||
    (reader !== 'hostvars' && ofTask.has(name)) ||
    (reader === 'role' && ofRole.has(name))
  );
}

/** Whether the reader gets Ansible's value in place of the one that the layers give. */
export function isHiddenByAnsible(
  name: string,
  reader: Reader,
  listLayers: () => readonly Layer[],
): boolean {
  if (!isReplaceable(name)) return isSetOnTop(name, reader);
  const kind = findDecidingLayer(listLayers(), name)?.kind;
  return kind === undefined || belowHost.has(kind) || (ofHost.has(name) && inDefinition.has(kind));
}

/** Whether a name is one of Ansible's that a value of the project can replace. */
export function isReplaceable(name: string): boolean {
  return ofHost.has(name) || ofSource.has(name);
}

export function isOwnName(name: string): boolean {
  return isSetOnTop(name, 'role') || isReplaceable(name);
}

export function listOwnNames(): readonly string[] {
  return [ofRun, ofTask, ofRole, ofHost, ofSource].flatMap((own) => [...own]);
}
