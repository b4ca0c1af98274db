# Ansible's host patterns, and inventories that it reads together. See scripts/build/catalogue.mjs for the entry format.

ansible/host-pattern:
  severity: error
  cause: >-
    A host pattern is not valid, or a `--limit` cannot be read or selects no host. Ansible would fail on it as well, or select
    no hosts without an error.
  example: |
    tags: {web: {}}
    hosts:
      - {name: web1, tags: [web]}
  command: hosts 'web[7]'
  fix: >-
    Correct the pattern. `web[0]` is the first host of the group `web`, and a regular expression starts with `~`.
  correctedCommand: hosts 'web[0]'

ansible/name-clash:
  severity: warning
  cause: >-
    Two inventories use the same name for a host, tag or service with different values. If Ansible reads both, it merges
    the hosts or groups of that name without a warning.
  example:
    inventory.yaml: |
      hosts:
        - {name: db1, vars: {db_port: 5432}}
    legacy/inventory.yaml: |
      hosts:
        - {name: db1, vars: {db_port: 3306}}
  command: validate --recursive --together
  fix: >-
    Rename one of them, or move the definition to a file that both inventories include. Only use `--together` for
    inventories that you pass to the same play.
  corrected:
    legacy/inventory.yaml: |
      hosts:
        - {name: legacy-db1, vars: {db_port: 3306}}

ansible/leaked-variable:
  severity: warning
  cause: >-
    If Ansible reads two inventories together, a host of one gets a variable of the other. The inventories then share `all`
    and every group that has the same name in both. The hosts of such a group get its `group_vars` from beside both
    inventories, its `defaults`, and, without the plugin, the values that `group_variables` puts on it.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    staging/inventory.yaml: |
      ansible: {group_variables: true}
      vars: {reset_database: true}
      hosts: [{name: stage1}]
  command: validate --recursive --together
  fix: >-
    Set the variable in the `vars` of both inventories, move it to a group that only one of them has, or run a play for each.
  corrected:
    inventory.yaml: |
      vars: {reset_database: false}
      hosts: [{name: web1}]

ansible/shared-socket:
  severity: warning
  cause: >-
    Two hosts have one address behind different routes, but the same ssh control socket. A task for one then reuses an open
    connection to the other, and runs on the wrong machine. `lint` compares the routes in an ordinary inventory and in
    the variables files of playbooks, and `validate` those of several typed inventories.
  example:
    ansible.cfg: |
      [ssh_connection]
      ssh_args = -o ControlMaster=auto -o ControlPersist=60s -o ControlPath=~/.ssh/%C
    production/inventory.yaml: |
      plugin: inventory-script
      hosts: [{name: live1, transport: {host: 10.0.0.11, proxy_jump: gate.example.org}}]
    staging/inventory.yaml: |
      plugin: inventory-script
      hosts: [{name: stage1, transport: {host: 10.0.0.11, proxy_jump: gate.example.net}}]
  command: validate --recursive
  fix: >-
    Remove any `ControlPath` from the ssh arguments. A typed inventory then gives each route its own socket. In an ordinary
    one, give the hosts behind each jump their own `ansible_control_path`.
  corrected:
    ansible.cfg: |
      [ssh_connection]
      ssh_args = -o ControlMaster=auto -o ControlPersist=60s

ansible/no-match:
  severity: warning
  cause: >-
    A part of a host pattern matches no host and no group. Ansible only warns about it, and the play skips the hosts that
    you meant.
  example: |
    tags: {web: {}}
    hosts:
      - {name: web1, tags: [web]}
  command: hosts wbe
  fix: >-
    Correct the name. `inventory-script graph` shows all groups.
  correctedCommand: hosts web

ansible/carrier-match:
  severity: warning
  cause: >-
    A host pattern also matches the groups named `inventory_values_…`, which `variables: groups` generates to hold shared
    values. Ansible then selects their hosts too.
  example: |
    ansible: {variables: groups}
    tags: {web: {}}
    hosts:
      - {name: "web[1:2]", tags: [web]}
      - {name: invoices}
  command: hosts inv*
  fix: >-
    Use a pattern that does not fit these names.
  correctedCommand: hosts invo*

ansible/unfixed-order:
  severity: warning
  cause: >-
    A subscript, as in `groups.choir[0]` or the pattern `choir[0]`, picks a host from a group whose order Ansible does not
    guarantee. The group gets these hosts from the children of its child groups, so another run may pick another host. For the
    group `all`, `lint` gives only a hint.
  example:
    hosts: |
      [choir:children]
      high
      low
      [high:children]
      altos
      [low:children]
      basses
      [altos]
      alto1
      [basses]
      bass1
  command: hosts -i hosts choir[0]
  fix: >-
    The hosts that a group lists directly come first, in a fixed order, so list the first host in the group itself. In a template,
    `groups.choir | sort | first` works too. A typed inventory fixes the order by itself.
  corrected:
    hosts: |
      [choir]
      alto1
      [choir:children]
      high
      low
      [high:children]
      altos
      [low:children]
      basses
      [altos]
      alto1
      [basses]
      bass1

ansible/not-on-group:
  severity: warning
  cause: >-
    `group_variables` cannot put a variable on its group, because a host of the inventory would then get a value that it
    should not have. This happens if the variable has an `!unset` somewhere, or a `!replace` while `hash_behaviour` is
    `merge`, or if its tag is the `parent_group` of `keyed_groups`. The implicit `localhost` and the hosts that a play adds therefore lack the variable.
  example: |
    ansible: {group_variables: true}
    vars: {proxy: proxy.example.org}
    hosts:
      - {name: gateway, vars: {proxy: !unset }}
  fix: >-
    Set another value instead of `!unset`, or set the variable in the play. For `keyed_groups`, choose a `parent_group` that
    is not a tag with variables.
  corrected: |
    ansible: {group_variables: true}
    vars: {proxy: proxy.example.org}
    hosts:
      - {name: gateway, vars: {proxy: ""}}

ansible/unread-vars-file:
  severity: warning
  cause: >-
    A file in `group_vars` or `host_vars` is encrypted, invalid or unreadable, so its variables are unknown. A play may get
    other values than those shown. For `lint`, it is an error if Ansible cannot load the file either.
  example:
    inventory.yaml: |
      hosts:
        - {name: web1, vars: {workers: 2}}
    host_vars/web1.yml: |
      - workers: 4
  command: get web1 workers
  fix: >-
    Correct the file. For an encrypted file, pass `--vault-password-file` or `--vault-id`. A password file that
    `ansible.cfg` names is used too, unless it is a program.
  corrected:
    host_vars/web1.yml: |
      workers: 4

ansible/vars-file-type:
  severity: warning
  cause: >-
    A host gets a value from `group_vars` or `host_vars` that does not fit the declarations in `variables`, or a vault lacks a required one. This is a
    likely mistake if the file is beside the inventory.
  example:
    inventory.yaml: |
      variables: {workers: integer}
      hosts:
        - {name: web1, vars: {workers: 2}}
    host_vars/web1.yml: |
      workers: many
  fix: >-
    Correct the value, or its declaration.
  corrected:
    host_vars/web1.yml: |
      workers: 4

ansible/unread-play-file:
  severity: warning
  cause: >-
    A playbook, role or file that a play needs is missing, encrypted, invalid or outside the project. The play may set
    variables there, and get other values than those shown.
  example:
    inventory.yaml: |
      hosts:
        - {name: web1, vars: {workers: 2}}
    site.yml: |
      - {hosts: all, roles: [tuning]}
  command: get web1 workers --playbook site.yml
  fix: >-
    Install the role or collection with `ansible-galaxy`, or correct the file. For an encrypted file, pass
    `--vault-password-file` or `--vault-id`.
  corrected:
    roles/tuning/defaults/main.yml: |
      workers: 1

ansible/uncertain-value:
  severity: warning
  cause: >-
    A play may get other values than those shown. With `--playbook`, a value can depend on the play, on the version of
    Ansible, or on a task such as `set_fact` whose result is only known during a run. The warning is also given if this
    program cannot fully follow a setting such as `playbook_vars_root`, or had to leave out an input, such as an inventory
    source that it could not merge with the others.
  example:
    inventory.yaml: |
      hosts:
        - {name: web1, vars: {workers: 2}}
    site.yml: |
      - hosts: all
        tasks:
          - set_fact: {workers: 8}
            when: ansible_facts.processor_vcpus > 4
  command: get web1 workers --playbook site.yml
  fix: >-
    Run `explain` with the same arguments to see each candidate. If the value does not depend on the run, set it in
    the inventory or in the play's `vars`.
  corrected:
    site.yml: |
      - hosts: all
        vars: {workers: 8}
