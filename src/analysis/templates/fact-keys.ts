/**
 * The keys of `ansible_facts`: which variable each stands for, and which of them gathering never gives.
 *
 *     ansible_hostname     ansible_facts['hostname']
 *     ansible_local        ansible_facts['ansible_local']
 *     getent_passwd        ansible_facts['getent_passwd']
 *     ansible_user         no key, since it is no fact
 */
import { isInHostvars } from './magic-variables.js';
import { isSetByPlay, looksLikeFact } from './run-time-names.js';
import { settingNames } from './setting-names.js';

/** The variable that stands for a key of `ansible_facts`. */
export function nameOfFact(key: string): string {
  return looksLikeFact(key) ? key : `ansible_${key}`;
}

/** The key under which `ansible_facts` has the fact of this name. */
export function keyOfFact(name: string): string {
  return name === 'ansible_local' ? name : name.replace(/^ansible_/, '');
}

/** The facts of `setup` that are maps. Network interfaces are left out, because `eth0.100` is the name of one. */
const mapKeys: ReadonlySet<string> = new Set(
  `ansible_local apparmor cmdline date_time default_ipv4 default_ipv6 device_links devices dns env loadavg
  locally_reachable_ips lsb lvm memory_mb proc_cmdline python selinux systemd`.split(/\s+/),
);

/** The other facts of `setup`, also on Windows. */
const otherKeys: ReadonlySet<string> = new Set(
  `all_ipv4_addresses all_ipv6_addresses architecture architecture2 bios_date bios_vendor bios_version board_asset_tag
  board_name board_serial board_vendor board_version chassis_asset_tag chassis_serial chassis_vendor chassis_version
  distribution distribution_file_parsed distribution_file_path distribution_file_variety distribution_major_version
  distribution_minor_version distribution_release distribution_version domain effective_group_id effective_user_id
  fibre_channel_wwn fips flags form_factor fqdn hostname hostnqn interfaces ip_addresses is_chroot iscsi_iqn kernel
  kernel_version lastboot machine machine_id memfree_mb memtotal_mb mounts netbios_name nodename os_family
  os_installation_type os_name os_product_type pkg_mgr powershell_version processor processor_cores processor_count
  processor_nproc processor_threads_per_core processor_vcpus product_name product_serial product_uuid product_version
  python_version real_group_id real_user_id reboot_pending selinux_python_present service_mgr swapfree_mb swaptotal_mb
  system system_capabilities system_capabilities_enforced system_vendor uptime_seconds user_dir user_gecos user_gid
  user_id user_shell user_uid userspace_architecture userspace_bits virtualization_role virtualization_tech_guest
  virtualization_tech_host virtualization_type windows_domain windows_domain_member windows_domain_role`.split(
    /\s+/,
  ),
);

/** The variables for the facts of `setup`, without those of network interfaces. */
export function listFactNames(): readonly string[] {
  return [...mapKeys, ...otherKeys].map(nameOfFact);
}

/** Host keys, the usual names of network interfaces, and the facts of `getent`, EC2, Facter, Ohai and interpreter discovery. */
const factFamilies = new RegExp(
  '^(?:ansible_(?:ssh_host_key_\\w+_public\\w*|lo|(?:eth|en[ops]?|em|wlan|bond|br|tun|wg|docker)\\d\\w*|ec2_\\w+)' +
    '|(?:getent|facter|ohai)_\\w+|discovered_interpreter_python)$',
);

/**
 * Whether the variable is a well-known fact that only `inject_facts_as_vars` makes a variable. It may miss a fact,
 * whereas `isInjectedFact` also accepts names such as `ansible_vault_file`, which a user may pass.
 */
export function isKnownInjectedFact(name: string): boolean {
  const key = keyOfFact(name);
  return (key !== name && (otherKeys.has(key) || mapKeys.has(key))) || factFamilies.test(name);
}

/** Why `ansible_facts` lacks a key, and where the value is: in a variable, or below a path of other keys. */
export type WrongKey =
  | { readonly cause: 'connection' | 'magic'; readonly variable: string }
  | { readonly cause: 'prefix' | 'local' | 'dotted'; readonly path: readonly string[] };

/**
 * Says why gathering never gives a key of `ansible_facts`. Undefined for any other key than these five kinds, since a
 * cacheable `set_fact` or a module can add any key without the prefix.
 *
 *     the key               the cause     where the value is
 *     lsb.codename          dotted        ansible_facts['lsb']['codename']
 *     local                 local         ansible_facts['ansible_local']
 *     user                  connection    ansible_user
 *     inventory_hostname    magic         inventory_hostname
 *     ansible_hostname      prefix        ansible_facts['hostname']
 */
export function explainWrongKey(key: string): WrongKey | undefined {
  const [head = '', ...below] = key.split('.');
  // `lsb` and `ansible_lsb` both give `lsb`, and `local` gives `ansible_local`.
  const correctHead = keyOfFact(nameOfFact(head));
  if (below.length > 0 && mapKeys.has(correctHead))
    return { cause: 'dotted', path: [correctHead, ...below] };
  if (key === 'local') return { cause: 'local', path: [correctHead] };
  // `isInHostvars` is true for the magic variables of a host, such as `inventory_hostname`, which get no prefix.
  const variable = isInHostvars(key) ? key : nameOfFact(key);
  if (settingNames.has(variable)) return { cause: 'connection', variable };
  if (isInHostvars(variable) || isSetByPlay(variable)) return { cause: 'magic', variable };
  return keyOfFact(key) === key ? undefined : { cause: 'prefix', path: [keyOfFact(key)] };
}

/** The expression for a path of keys, such as `ansible_facts['lsb']['codename']`. */
export function writeFactPath(path: readonly string[]): string {
  return `ansible_facts${path.map((key) => `['${key}']`).join('')}`;
}

/** The variable that has the same value as a key of `ansible_facts`. Undefined for a key that gathering never gives. */
export function findFactName(key: string): string | undefined {
  return explainWrongKey(key) === undefined ? nameOfFact(key) : undefined;
}

/** Gives all facts in some code one spelling: `ansible_facts['lsb']['id']` becomes `ansible_lsb.id`. */
export function respellFacts(code: string): string {
  return code.replaceAll(/\bansible_\w+(?:\.\w+|\[["']\w+["']\])+/g, (path) => {
    const [variable, key = '', ...below] = path.match(/\w+/g) ?? [];
    const fact = variable === 'ansible_facts' ? findFactName(key) : undefined;
    return [fact ?? `${variable}.${key}`, ...below].join('.');
  });
}
