# Unused and questionable configuration. See scripts/build/catalogue.mjs for the entry format.

lint/unused-tag:
  severity: hint
  cause: >-
    No host has this tag, so nothing in it has any effect. With `group_variables`, a tag counts as used if `group_by` or
    `add_host` may put a host into its group.
  example: |
    tags:
      web: {}
      db: {}
    hosts:
      - {name: web1, tags: [web]}
  fix: >-
    Remove the tag, or give it to a host. `inventory-script lint --fix` removes it.
  corrected: |
    tags:
      web: {}
    hosts:
      - {name: web1, tags: [web]}

lint/unused-service:
  severity: hint
  cause: >-
    No host gets this service.
  example: |
    services:
      nginx: {order: 10, binaries: {package: {type: deb, package: nginx}}}
    hosts:
      - {name: web1}
  fix: >-
    Remove the service, or assign it in a tag.
  corrected: |
    hosts:
      - {name: web1}

lint/unincluded-hosts:
  severity: warning
  cause: >-
    A file lists hosts and lies where an inventory keeps such files, but no inventory includes it. Ansible does not get its hosts.
  example:
    inventory.yaml: |
      include: [hosts/web.yml]
    hosts/web.yml: |
      hosts: [{name: web1}]
    hosts/db.yml: |
      hosts: [{name: db1}]
  fix: >-
    Add the file to `include`, or remove it. If it is an inventory of its own, start it with `plugin: inventory-script`.
  corrected:
    inventory.yaml: |
      include: [hosts/web.yml, hosts/db.yml]

lint/missing-template:
  severity: warning
  cause: >-
    A template, a file to copy or a task file of a service cannot be read. A deployment fails before it changes the host. It
    is an error if a host gets the service, and Git does not ignore the file.
  example: |
    tags: {web: {services: {app: {}}}}
    hosts:
      - {name: web1, tags: [web]}
    services:
      app: {order: 1, configs: {main: {path: /etc/app.conf, template: {file: app.j2}}}}
  fix: >-
    Create the file, or correct the path. It is relative to the file in which it is written.
  corrected:
    app.j2: |
      port = 80

lint/unused-secret-source:
  severity: hint
  cause: >-
    No variable or service template refers to this secret source. Plays may still use it, but the program cannot check
    them.
  example: |
    secret_sources:
      legacy: {type: yaml, file: secrets/legacy.yaml}
    hosts:
      - {name: web1}
  fix: >-
    Remove it, unless a play uses it.
  corrected: |
    hosts:
      - {name: web1}

lint/unused-type:
  severity: hint
  cause: >-
    A type is declared, but no declaration uses it.
  example: |
    types:
      VpcId: {type: string, pattern: "^vpc-"}
    hosts:
      - {name: web1}
  fix: >-
    Remove the type.
  corrected: |
    hosts:
      - {name: web1}

lint/unused-export:
  severity: hint
  cause: >-
    No known consumer of this inventory refers to the export.
  example:
    inventory.yaml: |
      exports:
        vpc_id: {type: string}
        dns: {value: 192.0.2.53}
      hosts:
        - {name: gateway1}
    web/inventory.yaml: |
      upstreams: {network: {source: ..}}
      hosts:
        - {name: web1, vars: {vpc: "${network.vpc_id}"}}
  command: lint --consumers web
  fix: >-
    Remove the export, unless something else reads it, such as a script that runs `inventory-script exports`.
  corrected:
    inventory.yaml: |
      exports:
        vpc_id: {type: string}
      hosts:
        - {name: gateway1}

lint/unset-variable:
  severity: hint
  cause: >-
    A variable is declared, but nothing sets it.
  example: |
    variables:
      replicas: integer
    hosts:
      - {name: web1}
  fix: >-
    Remove the declaration, or set the variable. If it must be set on every host, add `required: true`.
  corrected: |
    hosts:
      - {name: web1}

lint/overridden-value:
  severity: hint
  cause: >-
    Every host that could get this value gets a different one from a higher layer, so the value has no effect.
  example: |
    tags:
      web: {order: 10, vars: {timeout: 5}}
    hosts:
      - {name: web1, tags: [web], vars: {timeout: 60}}
  fix: >-
    Remove the value, or raise the `order` of the tag that should win.
  corrected: |
    tags:
      web: {order: 10}
    hosts:
      - {name: web1, tags: [web], vars: {timeout: 60}}

lint/redundant-value:
  severity: hint
  cause: >-
    A value is redundant: its hosts get the same one from a lower layer anyway.
  example: |
    vars: {timeout: 5}
    hosts:
      - {name: web1, vars: {timeout: 5}}
  fix: >-
    Remove the value. If it should stay the same even when the lower layer changes, silence the message with a comment:
    `# inventory-script: ignore lint/redundant-value`.
  corrected: |
    vars: {timeout: 5}
    hosts:
      - {name: web1}

lint/similar-key:
  severity: hint
  cause: >-
    A key differs by one letter from a key that several other layers set at the same place. Inside a map, it may also be the
    singular or plural of a key that one other layer sets. It is probably misspelled, and its value is then ignored.
  example: |
    vars: {database: {replicas: 1}}
    tags:
      db: {order: 10, vars: {database: {replicas: 2}}}
      large: {order: 20, vars: {database: {replikas: 3}}}
    hosts:
      - {name: db1, tags: [db]}
      - {name: db2, tags: [db, large]}
      - {name: web1}
  fix: >-
    Correct the key. If both are intended, declare both in `variables`.
  corrected: |
    vars: {database: {replicas: 1}}
    tags:
      db: {order: 10, vars: {database: {replicas: 2}}}
      large: {order: 20, vars: {database: {replicas: 3}}}
    hosts:
      - {name: db1, tags: [db]}
      - {name: db2, tags: [db, large]}
      - {name: web1}

lint/same-address:
  severity: warning
  cause: >-
    Two hosts have the same address and port. A play would change one machine twice, possibly at the same time.
  example: |
    hosts:
      - {name: web1, transport: {host: 192.0.2.7}}
      - {name: web2, transport: {host: 192.0.2.7}}
  fix: >-
    Correct the address, or remove one of the hosts.
  corrected: |
    hosts:
      - {name: web1, transport: {host: 192.0.2.7}}
      - {name: web2, transport: {host: 192.0.2.8}}

lint/jump-host-name:
  severity: hint
  cause: >-
    A `proxy_jump` string is the name of a host of the inventory. ssh gets only the name, and none of that host's settings.
  example: |
    hosts:
      - {name: gw, transport: {host: 192.0.2.1}}
      - {name: web1, transport: {proxy_jump: gw}}
  fix: >-
    Write `{host: NAME}`.
  corrected: |
    hosts:
      - {name: gw, transport: {host: 192.0.2.1}}
      - {name: web1, transport: {proxy_jump: {host: gw}}}

lint/foreign-template:
  severity: hint
  cause: >-
    A template of a service looks like one for another engine, such as Go's. Ansible renders templates as Jinja.
  example: |
    services:
      app: {order: 1, configs: {main: {path: /etc/app.conf, template: {file: app.gotmpl}}}}
    tags: {web: {services: {app: {}}}}
    hosts: [{name: web1, tags: [web]}]
  fix: >-
    Rewrite the template in Jinja.
  corrected:
    inventory.yaml: |
      services:
        app: {order: 1, configs: {main: {path: /etc/app.conf, template: {file: app.j2}}}}
      tags: {web: {services: {app: {}}}}
      hosts: [{name: web1, tags: [web]}]
    app.j2: |
      port = {{ port | default(80) }}

lint/empty-section:
  severity: hint
  cause: >-
    A section or field is empty and has no effect.
  example: |
    include: []
    hosts:
      - {name: web1}
  fix: >-
    Remove it.
  corrected: |
    hosts:
      - {name: web1}

lint/empty-group:
  severity: hint
  cause: >-
    The condition of a group is not true for any host. Plays for that group do nothing.
  example: |
    ansible:
      groups: {large: "memory > 512"}
    hosts:
      - {name: web1, vars: {memory: 128}}
  fix: >-
    Correct the condition, or remove the group.
  corrected: |
    ansible:
      groups: {large: "memory > 64"}
    hosts:
      - {name: web1, vars: {memory: 128}}

lint/literal-reference:
  severity: hint
  cause: >-
    Text looks like a reference to another inventory, but this inventory declares no `upstreams`. Ansible receives the text
    as it is.
  example: |
    hosts:
      - {name: web1, vars: {vpc: "${network.vpc_id}"}}
  fix: >-
    Declare the other inventory in `upstreams`. If the text is intended, silence the message with a comment.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      hosts:
        - {name: web1, vars: {vpc: "${network.vpc_id}"}}
    network/inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []

lint/shared-values:
  severity: hint
  cause: >-
    `--list` prints at least 5 MB, most of it values that hosts share. Ansible is slow to read them.
  example: |
    plugin: inventory-script
    vars:
      line: &line "a line of the banner that every host shows"
      part: &part [*line, *line, *line, *line, *line, *line, *line, *line, *line, *line]
      banner: [*part, *part, *part, *part, *part, *part, *part, *part, *part, *part]
    tags: {web: {}}
    hosts:
      - {name: "web[0001:1000]", tags: [web]}
  fix: >-
    Run `inventory-script init --plugin`, which installs and enables the inventory plugin. Plays then start sooner,
    with the same variables.
  corrected:
    ansible.cfg: |
      [inventory]
      enable_plugins = inventory_script.core.inventory, host_list, script, auto, yaml, ini, toml

lint/unknown-name:
  severity: hint
  cause: >-
    An expression uses an unknown name, which is probably misspelled. Either a variable is neither set nor declared, or
    a comparison names a tag, service, group, host or enum value that does not exist.
  example: |
    ansible: {groups: {at_edge: "'egde' in inventory_tags"}}
    tags: {edge: {}}
    hosts: [{name: web1, tags: [edge]}]
  fix: >-
    Correct the name.
  corrected: |
    ansible: {groups: {at_edge: "'edge' in inventory_tags"}}
    tags: {edge: {}}
    hosts: [{name: web1, tags: [edge]}]

lint/option-like-value:
  severity: hint
  cause: >-
    The value of an `ansible_*` variable starts with `-`. A program such as ssh may read it as an option.
  example: |
    hosts: [{name: web1, vars: {ansible_user: -admin}}]
  fix: >-
    Correct the value. Options for ssh belong in `ansible_ssh_extra_args`.
  corrected: |
    hosts: [{name: web1, vars: {ansible_user: admin}}]

lint/version-as-number:
  severity: hint
  cause: >-
    A version such as `1.10` is a number in YAML, and its trailing zero is lost: Ansible gets 1.1. The variables of
    the inventory, of plays and of roles are checked.
  example: |
    hosts: [{name: web1, vars: {app_version: 1.10}}]
  fix: >-
    Write the version in quotes.
  corrected: |
    hosts: [{name: web1, vars: {app_version: "1.10"}}]

lint/plain-secret:
  severity: hint
  cause: >-
    A variable's name suggests a secret, as in `db_password`, but its value is not encrypted.
  example: |
    hosts: [{name: db1, vars: {db_password: hunter2}}]
  fix: >-
    Encrypt the value with `ansible-vault encrypt_string`, and write the `!vault` value that it prints.
  corrected: |
    hosts: [{name: db1, vars: {db_password: "{{ vaulted_db_password }}"}}]

lint/mixed-scripts:
  severity: hint
  cause: >-
    A host name mixes letters from several alphabets. Some of these letters look alike, so the name is easy to mistype.
  example: |
    hosts: [{name: wеb1}]
  fix: >-
    Write the name with letters from one alphabet.
  corrected: |
    hosts: [{name: web1}]

lint/overridden-by-play:
  severity: warning
  cause: >-
    A play reads a variable, but not the value that the inventory gives to a host or group. The play's `vars` and
    `vars_files`, a role's `vars/` and role parameters all win over the inventory. It is a hint if another play sees the value.
  example:
    inventory.yaml: |
      hosts: [{name: web1, vars: {app_port: 8443}}]
    site.yml: |
      - hosts: all
        vars: {app_port: 8000}
        tasks: [{debug: {var: app_port}}]
  fix: >-
    Move the winning value to a place that the inventory overrides, such as a role's `defaults/` or the variables of `all`.
  corrected:
    site.yml: |
      - hosts: all
        tasks: [{debug: {var: app_port}}]

lint/unread-variable:
  severity: warning
  cause: >-
    Nothing in the project reads a variable, although it is named like those of a role, or almost like one that is read. If
    it is misspelled, or the role has renamed it, the default stays in force. Of two similar names, the finding points at the one
    that fewer places use.
  example:
    inventory.yaml: |
      hosts: [{name: web1, vars: {app_prot: 8080}}]
    site.yml: |
      - {hosts: all, roles: [app]}
    roles/app/defaults/main.yml: |
      {app_port: 80, app_user: app, app_home: /srv/app}
    roles/app/tasks/main.yml: |
      - debug: {var: app_port}
  fix: >-
    Correct the name, or remove the variable.
  corrected:
    inventory.yaml: |
      hosts: [{name: web1, vars: {app_port: 8080}}]

lint/unmatched-name:
  severity: warning
  cause: >-
    A pattern, `groups[…]` or `in group_names` names a group or host that the inventory lacks and no task creates. The
    inventory has almost the same name, so one of the two is probably misspelled.
  example:
    inventory.yaml: |
      tags: {databse: {}}
      hosts: [{name: db1, tags: [databse]}]
    site.yml: |
      - {hosts: database, tasks: []}
  fix: >-
    Correct the name in the inventory or in the play. If the group is optional, declare it without hosts.
  corrected:
    inventory.yaml: |
      tags: {database: {}}
      hosts: [{name: db1, tags: [database]}]

lint/missing-group:
  severity: warning
  cause: >-
    A play reads a group that does not exist, as in `groups['web']`, and fails. It is reported only if all sources were read,
    no other inventory of the project may have the group, and no `add_host` or `group_by` may create it. A read is
    optional before `default`, and behind `'web' in groups` or `'web' in group_names`.
  example:
    inventory.yaml: |
      tags: {frontend: {}}
      hosts: [{name: web1, tags: [frontend]}]
    site.yml: |
      - hosts: all
        tasks: [{debug: {msg: "{{ groups['web'] }}"}}]
  fix: >-
    Correct the name. If the group is optional, declare it without hosts, or add `| default([])`.
  corrected:
    site.yml: |
      - hosts: all
        tasks: [{debug: {msg: "{{ groups['frontend'] }}"}}]

lint/self-reference:
  severity: warning
  cause: >-
    A value reads its own variable, directly or through others. Ansible evaluates it only when a task reads it, so it never
    sees the value that it replaces, and the task fails.
  example:
    inventory.yaml: |
      hosts: [{name: web1, vars: {packages: "{{ packages + ['nginx'] }}"}}]
  fix: >-
    Give one of the two values another name.
  corrected:
    inventory.yaml: |
      hosts: [{name: web1, vars: {base_packages: [git], packages: "{{ base_packages + ['nginx'] }}"}}]

lint/undefined-variable:
  severity: warning
  cause: >-
    A value of the inventory needs a variable that no file, task or fact sets for the host. It is a warning if another
    environment sets it, or if a similar variable is never read. Otherwise it is a hint, because it may come from `-e`.
  example:
    inventory.yaml: |
      hosts: [{name: web1, vars: {shop_java_version: 21, shop_home: "/opt/{{ java_version }}"}}]
  fix: >-
    Correct the name, or set the variable. If it is to come from `-e`, add the filter `mandatory`.
  corrected:
    inventory.yaml: |
      hosts: [{name: web1, vars: {shop_java_version: 21, shop_home: "/opt/{{ shop_java_version }}"}}]

lint/duplicate-key:
  severity: warning
  cause: >-
    A map in a YAML file has the same key twice, or an INI host line has the same variable twice. Ansible keeps only the last one,
    in inventories, `group_vars`, `host_vars`, plays and tasks alike. It is a hint if nothing is lost.
  example:
    hosts.yml: |
      web: {hosts: {web1: }}
      web: {hosts: {web2: }}
  command: lint hosts.yml
  fix: >-
    Merge the two entries.
  corrected:
    hosts.yml: |
      web: {hosts: {web1: , web2: }}

lint/ignored-port:
  severity: warning
  cause: >-
    A host is listed again as `name:port`, and that port is ignored. Ansible identifies a host by its name, and uses only the port of its first mention.
  example:
    hosts: |
      127.0.0.1:2223
      127.0.0.1:2224
  command: lint hosts
  fix: >-
    Give each machine its own name, and set `ansible_host` and `ansible_port`.
  corrected:
    hosts: |
      vm1 ansible_host=127.0.0.1 ansible_port=2223
      vm2 ansible_host=127.0.0.1 ansible_port=2224

lint/false-as-string:
  severity: warning
  cause: >-
    In an INI inventory, `false`, `no` and `off` are strings, which conditions treat as true. It is a hint if the project only
    uses the variable in other ways, and is not reported if every use has `| bool`. In a typed inventory, such a string is
    reported if a condition tests it.
  example:
    hosts: |
      web1 use_tls=false
  command: lint hosts
  fix: >-
    Write `False`.
  corrected:
    hosts: |
      web1 use_tls=False

lint/comment-in-value:
  severity: warning
  cause: >-
    In a `:vars` section of an INI inventory, a comment after an unquoted string becomes part of the value.
  example:
    hosts: |
      web1
      [all:vars]
      zone=north # since the move
  command: lint hosts
  fix: >-
    Move the comment to its own line. If the text belongs to the value, put the whole value in quotes.
  corrected:
    hosts: |
      web1
      [all:vars]
      # since the move
      zone=north

lint/lost-text:
  severity: warning
  cause: >-
    A value in an INI inventory loses a part of its text. Ansible splits a host's line as a shell does: outside quotes, it drops
    backslashes, `#` starts a comment even inside a word, and a list such as `['a','b']` loses its quotes. In a
    `:vars` section, a quoted value is a string of Python, so `"C:\temp"` contains a tab.
  example:
    hosts: |
      win1 ansible_user=CORP\deploy location=rack#4
  command: lint hosts
  fix: >-
    On a host's line, put the whole value in quotes. In a `:vars` section, write a value with backslashes without quotes.
  corrected:
    hosts: |
      win1 ansible_user='CORP\deploy' location='rack#4'

lint/host-in-vars:
  severity: warning
  cause: >-
    A host line stands in a `:vars` section of an INI inventory. Ansible reads it as one variable with a space in its name,
    and does not add the host.
  example:
    hosts: |
      [web]
      web1
      [web:vars]
      web2 ansible_host=192.0.2.2
  command: lint hosts
  fix: >-
    Move the line to the section of the group's hosts.
  corrected:
    hosts: |
      [web]
      web1
      web2 ansible_host=192.0.2.2

lint/impossible-name:
  severity: warning
  cause: >-
    Ansible takes a text for the name of one host, group or variable, although it was meant as something else. In YAML, hosts
    without colons become one host with spaces in its name. In INI, `ansible_host=…` on a line of its own becomes a host.
  example:
    hosts.yml: |
      web:
        hosts:
          web1
          web2
  command: lint hosts.yml
  fix: >-
    Write each host on a line of its own, with a colon in YAML. Write a variable with its host, or among the `vars` of the group.
  corrected:
    hosts.yml: |
      web:
        hosts:
          web1:
          web2:

lint/ineffective-priority:
  severity: warning
  cause: >-
    `ansible_group_priority` does not have the intended effect. Ansible only uses it if the inventory file sets it on a group,
    and only to order groups of the same depth.
  example:
    hosts: |
      [web]
      web1
    group_vars/web.yml: |
      ansible_group_priority: 10
  command: lint hosts
  fix: >-
    Set it among the group's variables in the inventory file, or as `priority` on the tag of a typed inventory. To win over a
    deeper group, set the value on that group, on one of its children, or on the host.
  corrected:
    hosts: |
      [web]
      web1
      [web:vars]
      ansible_group_priority=10
    group_vars/web.yml: |
      {}

lint/shallow-match:
  severity: warning
  cause: >-
    A tag matches a part of a deeper tag, and the `group_vars` of both set a variable. Ansible prefers the deeper group, so the
    value for the part loses on every host, whatever `order` and `priority` say.
  example:
    inventory.yaml: |
      tags:
        linux: {}
        web: {order: 10, includes: [linux], hosts: [web1, web2]}
        canary: {order: 20, match: "web:&*1"}
      hosts: [{name: web1}, {name: web2}]
    group_vars/web.yml: |
      workers: 4
    group_vars/canary.yml: |
      workers: 16
  fix: >-
    Let the tag include the one that its pattern demands. That makes it deeper, and adds no host to either.
  corrected:
    inventory.yaml: |
      tags:
        linux: {}
        web: {order: 10, includes: [linux], hosts: [web1, web2]}
        canary: {order: 20, includes: [web], match: "web:&*1"}
      hosts: [{name: web1}, {name: web2}]

lint/vault-order:
  severity: warning
  cause: >-
    Two tags of a host set a login or user name differently, and Ansible prefers the encrypted `group_vars` of the tag with the
    lower `order`. The order ranks only `vars` and transports, so the host gets the user of one tag with the password of the other.
  example:
    inventory.yaml: |
      tags:
        db: {order: 20, vars: {db_user: postgres}}
        web: {order: 10, vars: {db_user: www}}
      hosts: [{name: app1, tags: [db, web]}]
    group_vars/db.yml: |
      $ANSIBLE_VAULT;1.1;AES256
      36383031
    group_vars/web.yml: |
      $ANSIBLE_VAULT;1.1;AES256
      62316534
  fix: >-
    Give the tag with the higher `order` a higher `priority` too. If the other tag is deeper, move the passwords to the `vars`
    of the tags as `!vault` text.
  corrected:
    inventory.yaml: |
      tags:
        db: {order: 20, priority: 2, vars: {db_user: postgres}}
        web: {order: 10, vars: {db_user: www}}
      hosts: [{name: app1, tags: [db, web]}]

lint/duplicate-host:
  severity: warning
  cause: >-
    A group lists a host twice, and Ansible makes one host of both. It is a warning if the copies have different variables, or if a numbered list has `web2` twice in a row and
    lacks `web3`. Otherwise it is a hint.
  example:
    hosts: |
      [web]
      web1
      web1
      web3
  command: lint hosts
  fix: >-
    Correct the name if you meant another host. Otherwise merge the two lines.
  corrected:
    hosts: |
      [web]
      web1
      web2
      web3

lint/vault-in-ini:
  severity: warning
  cause: >-
    An INI inventory has a `!vault` value. Ansible decrypts such values only in YAML, so plays get the text as it is written.
  example:
    hosts: |
      web1
      [all:vars]
      motto=!vault |
  command: lint hosts
  fix: >-
    Move the value to a YAML file in `group_vars` or `host_vars`.
  corrected:
    hosts: |
      web1

lint/replaced-by-ansible:
  severity: warning
  cause: >-
    A variable has the name of one that Ansible sets itself, such as `environment` or `groups`, so tasks get Ansible's value.
  example:
    hosts: |
      web1 environment=production
  command: lint hosts
  fix: >-
    Give the variable another name.
  corrected:
    hosts: |
      web1 stage=production

lint/missing-prefix:
  severity: warning
  cause: >-
    A variable is named like a setting of Ansible without `ansible_`, such as `become_user`, and nothing in the project reads it.
  example:
    hosts: |
      web1 become_user=app
  command: lint hosts
  fix: >-
    Add the prefix, or remove the variable. With the prefix, it also wins over the keyword of that name in plays and tasks.
  corrected:
    hosts: |
      web1 ansible_become_user=app

lint/misspelled-setting:
  severity: warning
  cause: >-
    A variable is one slip away from a setting of Ansible, such as `ansible_hots`, and nothing in the project reads it. Ansible
    ignores it, and connects with the default.
  example:
    hosts: |
      db1 ansible_hots=192.0.2.31
  command: lint hosts
  fix: >-
    Correct the name.
  corrected:
    hosts: |
      db1 ansible_host=192.0.2.31

lint/impossible-address:
  severity: warning
  cause: >-
    The address of a host looks like an IP address, but is none. A number is too large, missing or octal, or a port or the length
    of a network follows.
  example:
    hosts: |
      db1 ansible_host=192.0.2.333
  command: lint hosts
  fix: >-
    Correct the address. A port belongs in `ansible_port`.
  corrected:
    hosts: |
      db1 ansible_host=192.0.2.33

lint/alias-wins:
  severity: warning
  cause: >-
    A host gets one setting under two names, such as `ansible_user` and `ansible_ssh_user`, and the value that seems to win is
    ignored. The connection plugin prefers its own name, wherever that is set. It is a hint if a template or a vault hides whether
    the values differ.
  example:
    hosts: |
      web1 ansible_user=deploy

      [all:vars]
      ansible_ssh_user=root
  command: lint hosts
  fix: >-
    Use the same name in both places.
  corrected:
    hosts: |
      web1 ansible_user=deploy

      [all:vars]
      ansible_user=root

lint/merged-group:
  severity: warning
  cause: >-
    A YAML inventory nests one group below several parents, with other members below each. Ansible makes one group of them, so
    each parent gets all its hosts.
  example:
    hosts.yml: |
      staging:
        children:
          web: {hosts: {test1: {}}}
      production:
        children:
          web: {hosts: {live1: {}}}
  command: lint hosts.yml
  fix: >-
    Give each group its own name. If plays need the common name, make it a parent of these groups.
  corrected:
    hosts.yml: |
      staging:
        children:
          staging_web: {hosts: {test1: {}}}
      production:
        children:
          production_web: {hosts: {live1: {}}}
      web:
        children: {staging_web: {}, production_web: {}}

lint/range-in-pattern:
  severity: warning
  cause: >-
    The `hosts` of a play has a range of names, such as `node[05:12]`, which only an inventory expands. In a pattern, brackets at
    the end count positions in a group, from 0, and others stand for one character. It is a hint if positions may be meant.
  example:
    hosts: |
      [node]
      node[05:20]
    site.yml: |
      - hosts: node[05:12]
        tasks: []
  command: lint hosts
  fix: >-
    Put the range into a group of the inventory and name that group, or list the hosts with commas.
  corrected:
    hosts: |
      [node]
      node[05:20]

      [first_rack]
      node[05:12]
    site.yml: |
      - hosts: first_rack
        tasks: []

lint/missing-vars-file:
  severity: warning
  cause: >-
    A file in the `vars_files` of a play does not exist. ansible-core 2.14 stops there, but 2.16 and newer run the play
    without the file, and print no warning.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        vars_files: [vars/app.yml]
  fix: >-
    Correct the path, or remove the entry. If everybody creates the file for themselves, add it to `.gitignore`.
  corrected:
    vars/app.yml: |
      app_port: 8000

lint/missing-handler:
  severity: warning
  cause: >-
    A task notifies a handler that its play does not have. Ansible fails only on the day on which the task changes something.
    It is a hint if the task has a condition and another play has the handler.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks: [{command: make, notify: reload proxy}]
        handlers: [{name: Reload proxy, ping: {}}]
  fix: >-
    Correct the name, or add the handler or its role to the play.
  corrected:
    site.yml: |
      - hosts: all
        tasks: [{command: make, notify: Reload proxy}]
        handlers: [{name: Reload proxy, ping: {}}]

lint/never-set:
  severity: warning
  cause: >-
    A task, template or default reads a name that nothing in the project sets or mentions, and the name looks like a mistake.
    It is read as the result of a task, or a similar name is set. It is a hint if every read has a `default`, if the
    similar name is more than one edit away, or if a missing role may register the result.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - {command: make, register: app_built}
          - {ping: {}, when: built.changed}
  fix: >-
    Correct the name. If it comes from `-e` or from an encrypted file, mention it in a comment or in the README.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - {command: make, register: app_built}
          - {ping: {}, when: app_built.changed}

lint/overwritten-result:
  severity: warning
  cause: >-
    Two tasks with different conditions register the same name. A skipped task registers a result too, so the first result is
    lost before a later task reads it.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - {command: make old, register: built, when: flavour == 'old'}
          - {command: make new, register: built, when: flavour == 'new'}
          - {ping: {}, when: built is changed}
  fix: >-
    Register two names, and read both.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - {command: make old, register: old, when: flavour == 'old'}
          - {command: make new, register: new, when: flavour == 'new'}
          - {ping: {}, when: old is changed or new is changed}

lint/missing-file:
  severity: warning
  cause: >-
    Ansible does not find a task file, playbook, template or file of `include_vars`. A template that lies in `files/` is
    missing too, since `template` does not search there. It is an error if a play needs the file without a condition, but
    always a hint for the source of `copy`.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks: [{template: {src: motd.j2, dest: /etc/motd}}]
  fix: >-
    Correct the path, or remove the task. If everybody creates the file for themselves, add it to `.gitignore`.
  corrected:
    templates/motd.j2: |
      Welcome

lint/refused-file:
  severity: warning
  cause: >-
    Ansible refuses to load a playbook, a file of tasks or the metadata of a role. A keyword is misspelled, stands in the
    wrong place or has a value of the wrong kind, a task has two modules or none, a quote or template is not closed, or a
    task uses `include`, which ansible-core 2.16 removed. It is an error if a play loads the file and no supported version
    accepts it, and a hint if the installed version may.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - file:
              path: /srv/keys
            mode: "0700"
  fix: >-
    Correct the spelling or the indentation of the key.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - file:
              path: /srv/keys
              mode: "0700"

lint/broken-playbook:
  severity: warning
  cause: >-
    A playbook of the project is not valid YAML, or is not UTF-8 text. Ansible cannot run it, and `lint` cannot check its
    plays. It is an error, unless the file looks like a test, a sample or a skeleton.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: hello
  fix: >-
    Correct the syntax. If you pass the playbook to `lint`, it shows the place of the error.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: hello}

lint/unloaded-vars:
  severity: warning
  cause: >-
    `group_vars` or `host_vars` lies in the top folder of the project, while the inventory and all plays are in other folders.
    Ansible loads these folders only beside the inventory and beside the file that has the play, so no play gets these values. A
    playbook in the top folder that only imports others does not change that.
  situation: >-
    A project has `group_vars/web.yml`, `inventory/hosts.ini` and `playbooks/site.yml`.
  fix: >-
    Move the folder beside the inventory, or beside the playbooks.

lint/misspelled-path:
  severity: warning
  cause: >-
    A role or file does not exist, and its name is one slip from one that does. This covers roles, the source of `copy`,
    and the paths that are written out in the lookups `file` and `template`.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    files/banner.txt: |
      Welcome
    site.yml: |
      - hosts: all
        tasks: [{copy: {src: bannre.txt, dest: /etc/motd}}]
  fix: >-
    Correct the name. If it is right, add the role to the requirements, or the private file to `.gitignore`.
  corrected:
    site.yml: |
      - hosts: all
        tasks: [{copy: {src: banner.txt, dest: /etc/motd}}]

lint/misspelled-key:
  severity: warning
  cause: >-
    A key of a map is probably misspelled: the maps beside it have a similar key instead, and nothing in the project mentions this
    one. An example is `shel` in one entry of a list of users, where the others have `shell`.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    group_vars/all.yml: |
      accounts: [{shell: zsh}, {shell: zsh}, {shell: fish}, {shlel: zsh}]
  fix: >-
    Correct the key.
  corrected:
    group_vars/all.yml: |
      accounts: [{shell: zsh}, {shell: zsh}, {shell: fish}, {shell: zsh}]

lint/read-without-host:
  severity: warning
  cause: >-
    A variable that only the inventory sets is read in `hosts`, `serial`, or the name of a role or import. Ansible evaluates these
    without a host, so the play fails or takes the `default`.
  example:
    inventory.yaml: |
      hosts: [{name: web1, vars: {batch: 1}}]
    site.yml: |
      - {hosts: all, serial: "{{ batch | default(0) }}"}
  fix: >-
    Set the variable in the play, or pass it with `-e`. For an import, use `include_tasks` or `include_role`.
  corrected:
    site.yml: |
      - {hosts: all, serial: "{{ batch | default(0) }}", vars: {batch: 1}}

lint/unlisted-host:
  severity: warning
  cause: >-
    A play reads a variable on a host that the inventory does not list, and that lacks the variable or gets another value. Such
    hosts are the implicit `localhost` and those of `add_host`.
  example:
    inventory.yaml: |
      vars: {region: eu1}
      hosts: [{name: web1}]
    site.yml: |
      - hosts: localhost
        tasks: [{debug: {var: region}}]
  fix: >-
    Set `group_variables: true`, or list the host. Ansible does not merge the maps of groups, or the lists of two groups, so pass
    such a value to `add_host`.
  corrected:
    inventory.yaml: |
      ansible: {group_variables: true}
      vars: {region: eu1}
      hosts: [{name: web1}]

lint/lost-keyword:
  severity: hint
  cause: >-
    A connection variable of the inventory beats a keyword with another value, as `ansible_become_user` beats `become_user`.
  example:
    inventory.yaml: |
      hosts: [{name: db1, vars: {ansible_become_user: admin}}]
    site.yml: |
      - hosts: all
        tasks: [{command: psql -l, become: true, become_user: postgres}]
  fix: >-
    Set the variable in the `vars` of the task or play, or remove it from the inventory.
  corrected:
    site.yml: |
      - hosts: all
        tasks: [{command: psql -l, become: true, vars: {ansible_become_user: postgres}}]

lint/local-task-on-host:
  severity: warning
  cause: >-
    A play or task has `connection: local`, but runs on the host. The `type` of the host's transport sets `ansible_connection`,
    which beats that keyword.
  example:
    inventory.yaml: |
      hosts: [{name: web1, transport: {type: ssh, proxy_jump: gate.example.org}}]
    site.yml: |
      - hosts: all
        tasks: [{command: make bundle, connection: local}]
  fix: >-
    Remove `type: ssh`, which a transport does not need. For a plugin, write `delegate_to: localhost` instead of the keyword.
  corrected:
    inventory.yaml: |
      hosts: [{name: web1, transport: {proxy_jump: gate.example.org}}]

lint/ignored-by-jump:
  severity: warning
  cause: >-
    `ansible.cfg` or a variables file sets how Ansible reaches a jump host, but a jump through that host does not use the setting.
    Outside the inventory, it reads only the address, port, user and key file in the unencrypted files beside it.
  example:
    inventory.yaml: |
      hosts: [{name: gate}, {name: web1, transport: {proxy_jump: {host: gate}}}]
    host_vars/gate.yml: |
      ansible_ssh_extra_args: -o AddressFamily=inet
  fix: >-
    Give the jump host that value in the inventory.
  corrected:
    inventory.yaml: |
      hosts: [{name: gate, vars: {ansible_ssh_extra_args: -o AddressFamily=inet}}, {name: web1, transport: {proxy_jump: {host: gate}}}]

lint/disabled-host:
  severity: warning
  cause: >-
    A task is delegated to a disabled host, or a template names it in `hostvars`. Ansible does not know that host, and still runs
    the task on a machine of that name, but without the address, user and jump host from the inventory. It is also reported if
    another source in `ansible.cfg` lists the host, because Ansible then gets it from there.
  example:
    inventory.yaml: |
      hosts: [{name: web1}, {name: db1, disabled: new disk}, {name: db2}]
    site.yml: |
      - hosts: web1
        tasks: [{command: createdb shop, delegate_to: db1}]
  fix: >-
    Name another host. If others still need this one, give it a tag such as `maintenance` instead, and exclude that tag from plays.
  corrected:
    site.yml: |
      - hosts: web1
        tasks: [{command: createdb shop, delegate_to: db2}]

lint/misdirected-task:
  severity: hint
  cause: >-
    A task is delegated to a host whose `ansible_host` reads `inventory_hostname`. In a delegated task, that is the name of the
    original host, so the task reaches the wrong machine.
  example:
    inventory.yaml: |
      vars: {ansible_host: "{{ inventory_hostname }}.example.org"}
      hosts: [{name: web1}, {name: db1}]
    site.yml: |
      - hosts: web1
        tasks: [{command: createdb shop, delegate_to: db1}]
  fix: >-
    Compute the address with `compose`, or write it down for the host.
  corrected:
    inventory.yaml: |
      ansible:
        compose: {ansible_host: "inventory_hostname ~ '.example.org'"}
      hosts: [{name: web1}, {name: db1}]

lint/broken-jinja:
  severity: warning
  cause: >-
    Jinja cannot parse a template, a condition, an argument or a variable, so the task that uses it fails. Text of another
    language is a common cause, such as `${#list[@]}` in a shell script, in which `{#` opens a comment. It is an error,
    unless the task is prepared for a failure.
  example:
    inventory.yaml: |
      hosts: [{name: web1, vars: {domain: example.org, site: "shop.{{ domain }"}}]
    site.yml: |
      - hosts: all
        tasks: [debug: {var: site}]
  fix: >-
    Correct the syntax. Put text that is not Jinja between `{% raw %}` and `{% endraw %}`, or mark the value as `!unsafe`.
  corrected:
    inventory.yaml: |
      hosts: [{name: web1, vars: {domain: example.org, site: "shop.{{ domain }}"}}]

lint/literal-jinja:
  severity: warning
  cause: >-
    A field that is plain text has Jinja that names a variable. The values of exports and the fields of services, such as
    `path`, keep their braces.
  example: |
    vars: {domain: example.org}
    hosts: [{name: dns1}]
    exports:
      domain: {value: "{{ domain }}"}
  fix: >-
    Write the value itself, or share it through a YAML anchor. A file whose path differs between hosts needs one service
    for each path, or a task in `post_tasks`.
  corrected: |
    vars: {domain: &domain example.org}
    hosts: [{name: dns1}]
    exports:
      domain: {value: *domain}

lint/not-executable:
  severity: warning
  cause: >-
    The inventory has a shebang, but is not executable, and the inventory plugin is not enabled. Ansible cannot read it.
  situation: >-
    The file has lost its mode in an archive or a copy.
  fix: >-
    Run `chmod +x inventory.yaml`, and commit the new mode.

lint/broken-condition:
  severity: warning
  cause: >-
    A condition gives a list, a string or another value that is not a boolean, which is an error since ansible-core 2.19. It is
    a hint if only the left side of `and` or `or` is no boolean, and the project does not show whether that side becomes the result.
  example:
    inventory.yaml: |
      hosts: [{name: web1, vars: {packages: [git]}}]
    site.yml: |
      - hosts: all
        tasks: [{debug: {var: packages}, when: packages}]
  fix: >-
    Write `(X) is truthy`, which keeps the meaning on all versions. With `| bool`, a list and most strings are false.
  corrected:
    site.yml: |
      - hosts: all
        tasks: [{debug: {var: packages}, when: (packages) is truthy}]

lint/always-true-condition:
  severity: warning
  cause: >-
    A condition gives a string that is true although it was not meant to be, such as a quoted comparison or the word `no`. Since
    ansible-core 2.19, it is an error.
  example:
    inventory.yaml: |
      hosts: [{name: web1, vars: {stage: test}}]
    site.yml: |
      - hosts: all
        tasks: [{ping: {}, when: "'stage == 1'"}]
  fix: >-
    Remove the inner quotes, or make the value a boolean. Then check what the task does, because it has always run so far.
  corrected:
    site.yml: |
      - hosts: all
        tasks: [{ping: {}, when: stage == 1}]

lint/installed-condition:
  severity: hint
  cause: >-
    Installed roles or collections have conditions that are an error since ansible-core 2.19. One hint counts them, and points
    at the first.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - {hosts: all, roles: [example.mail]}
    roles/example.mail/meta/.galaxy_install_info: |
      version: 1.0.0
    roles/example.mail/tasks/main.yml: |
      - {ping: {}, when: group_names | length}
  fix: >-
    Update the roles before you update Ansible.

lint/broken-file:
  severity: warning
  cause: >-
    A file of tasks, handlers or variables is not valid YAML, or is not UTF-8 text. Every run that loads it fails. It is an
    error if a play loads it, and a warning otherwise.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        roles: [app]
    roles/app/tasks/main.yml: |
      - debug: {msg: hello
  fix: >-
    Correct the syntax.
  corrected:
    roles/app/tasks/main.yml: |
      - debug: {msg: hello}

lint/unknown-argument:
  severity: warning
  cause: >-
    A builtin module gets an argument that it does not have, so the task fails. The argument may be misspelled, or a newer
    ansible-core has removed it, like `warn` of `command`. It is an error if a play runs the task and no version has the
    argument, and a warning for a keyword such as `when` among the arguments of a collection's module.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - file: {path: /srv/app, state: directory, onwer: app}
  fix: >-
    Correct the name of the argument, or remove it.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - file: {path: /srv/app, state: directory, owner: app}

lint/unknown-choice:
  severity: warning
  cause: >-
    An argument of a builtin module has a value that is not among its choices, so the task fails. It is an error if a play
    runs the task, and no version has the choice.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - service: {name: nginx, state: restart}
  fix: >-
    Write one of the choices that the finding lists.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - service: {name: nginx, state: restarted}

lint/unknown-module:
  severity: warning
  cause: >-
    A task names a module that does not exist. `ansible.builtin` has no module of that name, or a short name is one slip
    from a builtin module, and neither the project nor a collection that it searches has it. It is an error if a play loads
    the task, and no version has the module.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - lineinflie: {path: /etc/motd, line: hello}
  fix: >-
    Correct the name. If a collection has the module, write its full name.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - lineinfile: {path: /etc/motd, line: hello}

lint/unknown-filter:
  severity: warning
  cause: >-
    An expression uses a filter or test that does not exist, so it fails. The name is one slip from a builtin one, or it is
    a test that is written as a filter, as in `result | failed`. It is an error if a play evaluates the expression, and no version
    accepts it.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ port | defualt(80) }}"}
  fix: >-
    Correct the name. Write a test with `is`, as in `result is failed`.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ port | default(80) }}"}

lint/decimal-mode:
  severity: warning
  cause: >-
    The `mode` of a file is a number without a leading zero. Ansible reads it as decimal, so `644` gives the mode 1204.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - file: {path: /etc/motd, state: touch, mode: 644}
  fix: >-
    Write the mode in quotes.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - file: {path: /etc/motd, state: touch, mode: "0644"}

lint/dotted-name:
  severity: warning
  cause: >-
    The name of a variable has a dot, as if it were a key of another variable. Ansible makes a separate variable of it, and the key
    keeps its value.
  example:
    inventory.yaml: |
      vars: {shop: {port: 80}}
      hosts: [{name: web1}]
    host_vars/web1.yml: |
      shop.port: 8443
    site.yml: |
      - hosts: all
        tasks:
          - debug: {var: shop.port}
  fix: >-
    Give the key a variable of its own, and read that in the map. If you set the map again instead, repeat its other keys, since
    Ansible replaces a map as a whole.
  corrected:
    inventory.yaml: |
      vars: {shop_port: 80, shop: {port: "{{ shop_port }}"}}
      hosts: [{name: web1}]
    host_vars/web1.yml: |
      shop_port: 8443

lint/list-as-text:
  severity: warning
  cause: >-
    A template builds a list between literal brackets, and something reads the result as a list. From ansible-core 2.19 on, the
    result stays text, so a loop fails or runs over its characters.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ ports | join(',') }}"}
            vars:
              ports: "[{% for n in [1, 2] %}{{ 8080 + n }},{% endfor %}]"
  fix: >-
    Build the list with an expression, or parse the text with `from_yaml` where it is read.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ ports | from_yaml | join(',') }}"}
            vars:
              ports: "[{% for n in [1, 2] %}{{ 8080 + n }},{% endfor %}]"

lint/unusable-argument:
  severity: warning
  cause: >-
    An argument of a builtin module or of a role cannot work. It is an error if a play runs a task whose `validate` lacks the `%s` for
    the file to check, whose path is null, as an unquoted `~` is, or whose `shell` command cannot be parsed, or a role whose
    `argument_specs` refuse a choice, or text for an `int`. It is a warning if `command` or `validate` has an
    operator such as `|` or `>`, which no shell reads there.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - command: ls /srv | wc -l
  fix: >-
    Add `%s`, use the module `shell`, or write the path. Put an operator in quotes if the program is meant to get it.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - shell: ls /srv | wc -l

lint/misread-result:
  severity: warning
  cause: >-
    A part of a condition reads a registered result, but cannot depend on what the task did. After `failed_when: false`, a
    result without `timeout` or `until` never counts as failed, and after `changed_when: false` never as changed. A whole
    result is always true, also as an operand of `or`.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - {command: which git, register: probe, failed_when: false}
          - {package: {name: git}, when: probe is failed}
  fix: >-
    Test a key of the result, such as `rc`. After `ignore_errors: true`, `is failed` works too.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - {command: which git, register: probe, failed_when: false}
          - {package: {name: git}, when: probe.rc != 0}

lint/damaged-template:
  severity: warning
  cause: >-
    A template file has split braces, as a formatter leaves them, or the markers of an unfinished merge. Ansible writes both to the
    host as they are.
    It is an error if Jinja cannot parse a file with such markers.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - template: {src: motd.j2, dest: /etc/motd}
    templates/motd.j2: |
      Welcome to { { inventory_hostname } }
  fix: >-
    Join the braces, or finish the merge. If the braces are meant, put them between `{% raw %}` and `{% endraw %}`.
  corrected:
    templates/motd.j2: |
      Welcome to {{ inventory_hostname }}

lint/wrong-fact-key:
  severity: warning
  cause: >-
    `ansible_facts` never has this key, so the expression fails, or always takes its `default`. Its keys lack the prefix `ansible_`,
    except `ansible_local`. A dot in a key does not lead into a map, and connection variables are no facts.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ ansible_facts['ansible_hostname'] }}"}
  fix: >-
    Write the key or the variable that the finding names.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ ansible_facts['hostname'] }}"}

lint/dead-setting:
  severity: warning
  cause: >-
    Ansible ignores a setting or a section of `ansible.cfg`. The setting has another name, or its section is called `[default]`.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    ansible.cfg: |
      [defaults]
      inventory = inventory.yaml
      result_format = yaml
  fix: >-
    Write the name that the finding gives.
  corrected:
    ansible.cfg: |
      [defaults]
      inventory = inventory.yaml
      callback_result_format = yaml

lint/injected-fact:
  severity: hint
  cause: >-
    A fact is read as a variable, such as `ansible_hostname`. From ansible-core 2.24 on, facts are no variables by default. One hint
    stands for all such places, unless `inject_facts_as_vars` is off: then they already fail, and are warnings.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ ansible_hostname }}"}
  fix: >-
    Read the fact from `ansible_facts`, or set `inject_facts_as_vars = true` in `ansible.cfg`.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ ansible_facts['hostname'] }}"}

lint/deprecated:
  severity: hint
  cause: >-
    The project uses something that a newer Ansible drops. That is `stdout_callback = yaml`, the setting `ansible_managed`, the variable
    `play_hosts`, or `{{ }}` in a condition. One hint stands for all places of a kind.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ play_hosts }}"}
  fix: >-
    Write what the finding suggests, before you upgrade Ansible.
  corrected:
    site.yml: |
      - hosts: all
        tasks:
          - debug: {msg: "{{ ansible_play_batch }}"}

lint/left-undefined:
  severity: warning
  cause: >-
    A change leaves a variable without a visible definition, although a play reads it. Only `diff --fail-on warning` reports it.
  situation: >-
    A commit deletes or renames the only definition of a variable, deletes a default that only some hosts override, or misspells
    a name in a task.
  fix: >-
    Define the variable, or correct its name. If a vault, a missing role or `-e` sets it, accept the finding with a comment.

lint/conditional-failure:
  severity: warning
  cause: >-
    After a change, a task fails if it runs, and only a run decides its condition. Only `diff --fail-on warning` reports it.
  situation: >-
    A new task that runs only on Debian reads a key that its map lacks.
  fix: >-
    Correct the task. The review shows the error and the condition.

lint/unparsable-output:
  severity: warning
  cause: >-
    A YAML or JSON file that a task writes could be parsed before a change, and no longer can. Only `diff --fail-on warning` reports
    it.
  situation: >-
    A commit indents a line in the template of `docker-compose.yml` wrongly.
  fix: >-
    Correct the template. `inventory-script render HOST` shows the file.

lint/uncommitted-role:
  severity: warning
  cause: >-
    A change uses a role that is not in Git, not installed, and not in the project's requirements. Only `diff --fail-on warning`
    reports it.
  situation: >-
    A commit adds a role to a play, and its author forgets `git add` for the folder of the role.
  fix: >-
    Commit the role, add it to `requirements.yml`, or correct its name.

lint/lost-inventory:
  severity: warning
  cause: >-
    After a change, `ansible.cfg` no longer leads Ansible to the inventory that it named, so plays find none of its hosts. Only
    `diff --fail-on warning` reports it.
  situation: >-
    A commit misspells `[defaults]`, the key `inventory` or its path, or removes the line or the file.
  fix: >-
    Correct the setting `inventory`. If every run is meant to name its inventory with `-i`, set this code to `hint`.

lint/not-checked:
  severity: hint
  cause: >-
    `lint` could not read a part of the project, such as a role that is not installed. It does not report variables that this
    part may read. You also get this hint if a role is not on Ansible's search path, and `lint`
    has read a folder of that name elsewhere in the project.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    site.yml: |
      - {hosts: all, roles: [example.mail]}
  fix: >-
    Install the roles and collections that the playbooks use.

lint/not-written:
  severity: error
  cause: >-
    `validate --fix` or `lint --fix` cannot write a file that it needs to change. The file is unchanged.
  situation: >-
    The inventory is read-only, or belongs to another user.
  fix: >-
    Make the file writable, or make the suggested change by hand.

lint/unused-ignore:
  severity: hint
  cause: >-
    A comment silences a message that is not reported on that line. It would hide a future problem.
  example: |
    # inventory-script: ignore lint/unused-tag
    tags:
      web: {}
    hosts:
      - {name: web1, tags: [web]}
  fix: >-
    Remove the code from the comment, or remove the whole comment.
  corrected: |
    tags:
      web: {}
    hosts:
      - {name: web1, tags: [web]}

lint/unknown-code:
  severity: warning
  cause: >-
    A comment or `ansible.lint` names a code that does not exist, or that cannot be changed there. Errors, for example, cannot
    be silenced.
  example: |
    ansible:
      lint: {lint/unused-tags: off}
    hosts:
      - {name: web1}
  fix: >-
    Correct the code, or remove it. `inventory-script explain CODE` describes each code.
  corrected: |
    ansible:
      lint: {lint/unused-tag: off}
    hosts:
      - {name: web1}
