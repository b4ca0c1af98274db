/** Reads of facts, conditions and settings, with what `lint` says of each. Real Ansible gets the same rows. */

/** An expression, and a part of its finding. With a finding it is undefined in Ansible, and without one it is defined. */
export type ReadRow = readonly [expression: string, finding?: string];

export const keyRows: readonly ReadRow[] = [
  ["ansible_facts['ansible_lsb']", "write `ansible_facts['lsb']`"],
  ['ansible_facts.ansible_kernel', 'its keys lack the prefix'],
  ["ansible_facts.get('ansible_kernel', missing)", "write `ansible_facts['kernel']`"],
  ["ansible_facts['local']", "write `ansible_facts['ansible_local']`"],
  ["ansible_facts['date_time.year']", "write `ansible_facts['date_time']['year']`"],
  ["ansible_facts['ansible_python.version.major']", "['python']['version']['major']`"],
  ["ansible_facts['user']", 'a connection variable is no fact (write `ansible_user`'],
  ['ansible_facts.ansible_user', 'write `ansible_user`'],
  ['ansible_facts.connection', 'write `ansible_connection`'],
  ['ansible_facts.python_interpreter', 'write `ansible_python_interpreter`'],
  ['ansible_facts.ssh_common_args', 'write `ansible_ssh_common_args`'],
  ['ansible_facts.become_user', 'write `ansible_become_user`'],
  ['ansible_facts.check_mode', 'write `ansible_check_mode`'],
  ['ansible_facts.inventory_hostname', 'write `inventory_hostname`'],
  ["hostvars['web1']['ansible_facts']['user']", 'write `hostvars[…].ansible_user`'],
  ['hostvars[inventory_hostname].ansible_facts.ansible_lsb', "hostvars[…].ansible_facts['lsb']"],
  ["hostvars.web1.get('ansible_facts').local", 'local facts keep their prefix'],
  ["'web1' | extract(hostvars, ['ansible_facts', 'user'])", 'a connection variable'],
  // `set_fact` sets these, but only `cacheable` adds a key, and that loses its prefix too.
  ['ansible_facts.timeout', 'write `ansible_timeout`'],
  ['ansible_facts.ansible_rack', "write `ansible_facts['rack']`"],
  ['ansible_facts.rack'],
  ['ansible_facts.version'],
  ['ansible_facts.port'],
  ['ansible_facts.limit'],
  ['ansible_facts.ansible_local'],
  ['ansible_facts.user_id'],
  ['ansible_facts.module_setup'],
  ['ansible_facts.python_version'],
  ["ansible_facts['eth0.100']"],
  ["ansible_facts['date_time']['year']"],
  ['survey.ansible_facts.ansible_kernel'],
  ["[survey] | map(attribute='ansible_facts.ansible_kernel') | first"],
];

/** For `inject_facts_as_vars = false`. */
export const variableRows: readonly ReadRow[] = [
  ['ansible_kernel', "write `ansible_facts['kernel']`"],
  ['ansible_date_time.year', "write `ansible_facts['date_time']`"],
  ['getent_passwd', "write `ansible_facts['getent_passwd']`"],
  ['hostvars.web1.ansible_kernel', "write `hostvars[…].ansible_facts['kernel']`"],
  ["'web1' | extract(hostvars, 'ansible_user_id')", '`ansible_user_id` is not defined'],
  ['ansible_facts.kernel'],
  ['ansible_user'],
  ['ansible_connection'],
  ['ansible_play_batch'],
  ['ansible_version'],
  ['ansible_local'],
  ['ansible_domain'],
  ['ansible_fqdn'],
  ['survey.ansible_facts.ansible_kernel'],
];

const siteModule = `#!/bin/sh
echo '{"ansible_facts": {"limit": 3, "eth0.100": {}}}'
`;

/** A project that prints whether each expression is defined. Row N is in `rows/N.yml`. */
export function projectOfReads(rows: readonly ReadRow[], settings = ''): Record<string, string> {
  const fileOf = (index: number): string => `rows/${index}.yml`;
  const tasks = rows.map(([expression], index): [string, string] => [
    fileOf(index),
    `- debug:\n    msg: "row ${index} {{ (${expression}) is defined }}"\n`,
  ]);
  return {
    ...Object.fromEntries(tasks),
    'ansible.cfg': `[defaults]\ninventory = inventory.yaml\n${settings}\n`,
    'inventory.yaml': 'hosts: [{name: web1}]\n',
    'library/site_facts': siteModule,
    'site.yml': `- hosts: all
  gather_facts: false
  vars: {ansible_user: deploy, ansible_domain: example.org}
  tasks:
    - setup: {gather_subset: ['!all']}
      register: survey
    - getent: {database: passwd, key: root}
    - site_facts: {}
    - set_fact: {ansible_rack: 4, version: 2, cacheable: true}
    - set_fact: port=8080 cacheable=yes
    - set_fact: {timeout: 5, ansible_fqdn: web1.example.org}
${rows.map((_, index) => `    - import_tasks: ${fileOf(index)}\n`).join('')}`,
  };
}

/** A keyword of a task, and whether the newest Ansible warns of it. */
export const deprecationRows: readonly (readonly [task: string, isDeprecated: boolean])[] = [
  ['when: play_hosts | length > 0', true],
  ['when: ansible_play_batch | length > 0', false],
  ['when: "{{ port > 80 }}"', true],
  ['when: "{{ enabled }}"', true],
  ['changed_when: ["{{ not enabled }}"]', true],
  [`when: "site == '{{ site }}'"`, true],
  ['when: "{{ expression }}"', false],
  ['when: port > 80', false],
];

/** Row N is on line N + 5. */
export const deprecationPlaybook = `- hosts: all
  gather_facts: false
  vars: {port: 443, enabled: true, site: north, expression: port > 80}
  tasks:
${deprecationRows.map(([keyword]) => `    - {debug: {}, ${keyword}}\n`).join('')}`;

/** An `ansible.cfg`, the text that it tries to set, its finding without Ansible, and the first minor version that ignores it. */
export type SettingRow = readonly [text: string, value: string, finding?: string, since?: number];

export const settingRows: readonly SettingRow[] = [
  ['[defaults]\nresult_format = yaml', 'yaml', 'write `callback_result_format`'],
  ['[callback_default]\nresult_format: yaml', 'yaml', 'callback_result_format` below `[defaults]`'],
  ['[defaults]\nCollections_Paths = /shelf', '/shelf', '2.19 and later ignore', 19],
  ['[defaults]\ncallback_whitelist = junit', 'junit', 'write `callbacks_enabled`', 15],
  ['\n[default]\nforks = 77', '77', 'write `[defaults]`'],
  ['[defaults]\n[Defaults]\nforks = 77', '77', 'move its lines to `[defaults]`'],
  ['[defaults]\nresult_format = yaml\ncallback_result_format = yaml', 'yaml'],
  ['[defaults]\ncollections_paths = /shelf\ncollections_path = /shelf', '/shelf'],
  ['[defaults]\ncallback_whitelist = junit\ncallbacks_enabled = junit', 'junit'],
  ['[DEFAULT]\nforks = 77\n[defaults]', '77'],
  ['[default]\nforks = 77\n[defaults]\nforks = 77', '77'],
];
