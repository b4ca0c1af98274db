/**
 * The files that `init` creates: a small example inventory, Ansible's settings for it, and a
 * `.gitignore`.
 */
import { enablingLine } from '../../base/text/collection-names.js';

export const starterInventory = `#!/usr/bin/env inventory-script
# An inventory for Ansible: hosts, and the tags that give them variables and services.
#
#   ./inventory.yaml validate                    check the inventory
#   ./inventory.yaml explain web1                show where each value comes from
#   ansible-inventory -i inventory.yaml --graph  show what Ansible sees
#
# The next line gives this file to the plugin of inventory-script, and keeps Ansible's other inventory plugins from reading it.
# Without that plugin, Ansible runs the file as a script, because of its first line.
plugin: inventory-script

ansible:
  child_order: written  # a play visits the groups of tags in the order in which they are defined
  group_variables: true # plays on \`localhost\`, and hosts that a play adds, get \`vars\` too

# Variables of all hosts. They have the lowest precedence.
vars:
  timezone: UTC

# A tag is a group of hosts with variables. If two tags of a host set the same variable, the higher \`order\` wins:
# lists and scalars are replaced, maps are merged. Different values in tags with the same \`order\` are an error.
tags:
  base:
    order: 0
    description: settings of all our servers
    vars:
      ntp:
        servers: [ntp.example.org]
        drift_file: /var/lib/ntp/drift

  home:
    order: 10
    includes: [base]            # hosts with the tag \`home\` also get \`base\`
    description: the servers at home
    vars:
      timezone: Europe/Berlin
      ntp:
        servers: [192.0.2.1]    # replaces the list from \`base\`; \`drift_file\` is kept
        # servers: !append [192.0.2.1]   would append to it instead

  office:
    order: 10
    includes: [base]
    description: the rack in the office

hosts:
  - name: web1
    tags: [home]
    transport: {type: local}    # this machine

  - name: db1
    tags: [office]
    transport:                  # Ansible connects with ssh, unless a play says \`connection: local\`
      host: 192.0.2.7
      user: admin
    vars:                       # variables of a host have the highest precedence
      rack: a3

  # Many similar hosts: web01.example.org to web12.example.org.
  # - name: web[01:12].example.org
  #   tags: [office]

# A service describes what hosts should run: packages, configuration files and systemd units. Ansible gets a group
# \`service_web\` with its hosts, and the definition as a variable. Assign it with a tag: \`services: {web: {}}\`.
#
# services:
#   web:
#     order: 20                 # services of a host are handled in this order
#     binaries:
#       package: {type: deb, package: nginx}
#     configs:
#       main:
#         path: /etc/nginx/nginx.conf
#         mode: "0644"          # quoted: 0644 without quotes is the number 420
#         template: {file: templates/nginx.conf.j2}
#     processes:
#       web:
#         type: systemd
#         unit: nginx.service
#         reload_on: [config.main]
`;

export const starterConfig = `[inventory]
# Stop if inventory-script cannot be started. By default, Ansible only warns and continues without hosts.
any_unparsed_is_failed = true
`;

/** More lines for the section `[inventory]`. The comment quotes Ansible's warning on a machine without the collection. */
export const pluginLines = [
  "# With the first plugin, plays on many hosts start faster. The other names are Ansible's default.",
  '# If Ansible warns "Failed to load inventory plugin", run `inventory-script collection install`.',
  enablingLine,
];

export const pluginSettings = pluginLines.map((line) => `${line}\n`).join('');

/** The settings for a folder that has no playbook and no other inventory. */
export const newProjectConfig = `[defaults]
# The inventory of commands without -i.
inventory = inventory.yaml

${starterConfig}`;

/** The `.gitignore` patterns for state files with their default names. */
export const stateIgnore = ['.*.state.json*', '.*.state.history/'] as const;

export const starterIgnore = `# Files that Ansible creates.
*.retry
.ansible/
# Vault passwords.
.vault-password
.vault_pass*
# Applied values, which may contain secrets. Remove these lines to commit a state without secrets.
${stateIgnore.map((line) => `${line}\n`).join('')}# Temporary files.
*state.json.lock
*~
`;
