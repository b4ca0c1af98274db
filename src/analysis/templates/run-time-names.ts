/**
 * The variables that only a running play has: facts, and those that Ansible sets itself. `fact-keys.ts` has the keys of
 * `ansible_facts`. There are four tests for the name of a fact, each narrower than the one before:
 *
 *     looksLikeFact     has the prefix of a fact, as even the setting `ansible_user` has
 *     isFact            is no known setting or variable of a play: `ansible_local`
 *     isInjectedFact    is a variable only with `inject_facts_as_vars`: `ansible_memtotal_mb`
 *     isCommonFact      is sometimes set by inventories too: `ansible_hostname`
 */
import { connectionPlugins, findAliases } from '../../inventory/model/connection.js';
import type { HostVariables, Obstacle } from './template-inventory.js';

/** Settings that stay undefined in a task unless the user sets them. */
const optionalSetting = new RegExp(
  '^ansible_(?:(?:ssh_)?(?:user|port|pass|password|private_key_file|(?:common|extra)_args)' +
    '|become(?:_\\w+)?|sudo_pass|\\w+_interpreter|network_os|group_priority|(?:winrm|psrp|httpapi)_\\w+)$',
);

/** The variables that Ansible sets itself while a play runs, such as `item` and `ansible_play_hosts`. */
const setByPlay = new RegExp(
  '^(?:item|environment|play_hosts|playbook_dir|role_(?:names?|path|uuid)|inventory_(?:dir|file)' +
    '|inventory_(?:service|secret)_\\w+' +
    '|ansible_(?:(?:check|diff)_mode|config_file|connection|forks|(?:ssh_)?host|index_var|inventory_sources|limit' +
    '|loop\\w*|managed|play_\\w+|playbook_python|\\w*role_\\w+|(?:run|skip)_tags|search_path|verbosity|version))$',
);

/** The starts of the names of facts. Many other names start with `ansible_` too. */
const factPrefix =
  /^(?:ansible_|facter_|ohai_|getent_|discovered_interpreter_|gather_subset$|module_setup$)/;

/** Gathered facts that inventories sometimes set too. The fact wins. */
const commonFact =
  /^ansible_(?:architecture|default_ipv[46]|distribution\w*|domain|fqdn|hostname|nodename|os_family|pkg_mgr|service_mgr|system)$/;

/**
 * Why a name that the inventory does not set may still have a value in a play. Undefined if the name stays unset.
 *
 * `taskVariables` is undefined for a read through `hostvars`. Only in a task does Ansible copy a connection setting to
 * its aliases, such as `ansible_user` to `ansible_ssh_user`.
 */
export function findRunTimeObstacle(
  name: string,
  taskVariables: HostVariables | undefined,
): Obstacle | undefined {
  const isCopiedFromAlias = taskVariables !== undefined && hasAlias(name, taskVariables);
  if (!isCopiedFromAlias && optionalSetting.test(name)) return undefined;
  // A task gets defaults for `ansible_host` and `ansible_connection`, but `hostvars` does not.
  if (taskVariables === undefined && /^ansible_(?:(?:ssh_)?host|connection)$/.test(name))
    return undefined;
  if (isCopiedFromAlias || setByPlay.test(name))
    return {
      kind: 'run-time',
      message: `\`${name}\` is only set while a play runs`,
      subject: name,
    };
  return looksLikeFact(name) ? describeFact(name) : undefined;
}

export function describeFact(name: string): Obstacle {
  return { kind: 'fact', message: `\`${name}\` is a fact`, subject: name };
}

/** Whether a name is that of a fact, and not one that Ansible or the user sets. */
export function isFact(name: string): boolean {
  return factPrefix.test(name) && !optionalSetting.test(name) && !setByPlay.test(name);
}

/** Names that look like facts, but that Ansible or a connection sets. `ansible_local` is a variable with any setting. */
const notInjected = new RegExp(
  '^ansible_(?:facts|local|collection_name|(?:failed|delegated|current|connection|shell|async|module)_\\w+' +
    '|ssh_(?!host_key_\\w+_public)\\w+|(?:su|sudo|scp|sftp|paramiko|control|private_key|remote)_\\w+' +
    '|pipelining|timeout|host_key_checking|\\w+_(?:pass|password|host|port|timeout))$',
);

/** Whether a fact is a variable only because of the setting `inject_facts_as_vars`. */
export function isInjectedFact(name: string): boolean {
  return isFact(name) && !notInjected.test(name);
}

/** Whether another variable holds the same connection setting. */
export function hasAlias(name: string, variables: HostVariables): boolean {
  const { weaker, stronger } = findAliases(connectionPlugins.ssh, name);
  return [...weaker, ...stronger].some((alias) => variables.get(alias) !== undefined);
}

/** Whether gathering facts replaces a variable of this name. */
export function isCommonFact(name: string): boolean {
  return commonFact.test(name);
}

/** Whether the name starts as those of facts do. It may still be a setting, or a variable of the project. */
export function looksLikeFact(name: string): boolean {
  return factPrefix.test(name);
}

/** Whether Ansible sets the variable itself while a play runs. */
export function isSetByPlay(name: string): boolean {
  return setByPlay.test(name);
}
