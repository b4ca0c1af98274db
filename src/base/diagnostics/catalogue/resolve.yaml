# What the selected hosts get. See scripts/build/catalogue.mjs for the entry format.

resolve/marker-no-effect:
  severity: warning
  cause: >-
    A `!replace`, `!append` or `!unset` changes nothing, because no host inherits the variable from a place of lower
    precedence. The order of the tags may be the wrong way round. It is a likely mistake if an `!append` or `!unset` finds the
    variable only in a variables file or in `defaults`, which markers cannot change.
  example: |
    tags:
      web: {order: 10, vars: {ports: !append [443]}}
    hosts:
      - {name: web1, tags: [web]}
  fix: >-
    Remove the marker, or give the tag a higher `order` than the one whose value it should change. If that value is outside
    `vars`, move it there with `import --variable`.
  corrected: |
    tags:
      web: {order: 10, vars: {ports: [443]}}
    hosts:
      - {name: web1, tags: [web]}

resolve/unread-override:
  severity: warning
  cause: >-
    An expression reads a value from a variables file or from `defaults`, and a file that cannot be read, such as a vault, may
    override that value. The expression could then give a result that does not fit what the play sees.
  example:
    inventory.yaml: |
      ansible:
        keyed_groups: [{key: region, prefix: region}]
      hosts: [{name: web1}]
    group_vars/all/vars.yml: |
      region: eu
    group_vars/all/vault.yml: |
      $ANSIBLE_VAULT;1.1;AES256
      36383031
  fix: >-
    Move the variable to `vars`, which override `group_vars`. If the vault does not set it, you can also accept the finding with a comment.
  corrected:
    inventory.yaml: |
      ansible:
        keyed_groups: [{key: region, prefix: region}]
      vars: {region: eu}
      hosts: [{name: web1}]
    group_vars/all/vars.yml: |
      {}

resolve/equal-order-conflict:
  severity: error
  cause: >-
    Two tags of a host have the same `order` and set a variable, or a field of the transport, to different values. Neither
    wins, so the result would be arbitrary.
  example: |
    tags:
      web: {order: 10, vars: {timeout: 5}}
      slow: {order: 10, vars: {timeout: 60}}
    hosts:
      - {name: web1, tags: [web, slow]}
  fix: >-
    Raise the `order` of the tag that should win, or set the variable in only one of them. You can also move one value to
    a tag that leaves out the hosts of the other, with `match: "web:!slow"`.
  corrected: |
    tags:
      web: {order: 10, vars: {timeout: 5}}
      slow: {order: 20, vars: {timeout: 60}}
    hosts:
      - {name: web1, tags: [web, slow]}

resolve/vars-conflict:
  severity: error
  cause: >-
    The top-level `vars`, or `defaults`, of two files set a variable to different values. All files of an inventory have the
    same precedence, so neither value wins.
  example:
    inventory.yaml: |
      include: [site.yaml]
      vars: {timezone: UTC}
      hosts: [{name: web1}]
    site.yaml: |
      vars: {timezone: CET}
  fix: >-
    Set the variable in one of the files. To override it, set it in a tag that `host_defaults` assigns to the hosts.
  corrected:
    site.yaml: |
      vars: {site: eu}

resolve/required-variable:
  severity: error
  cause: >-
    A variable is declared as required, but nothing sets it on a host. Plays that use it would fail there.
  example: |
    variables:
      listen: {type: port, required: true}
    hosts:
      - {name: web1}
  fix: >-
    Set the variable in `vars`, in a tag, or on the host.
  corrected: |
    variables:
      listen: {type: port, required: true}
    hosts:
      - {name: web1, vars: {listen: 80}}

resolve/alias-in-defaults:
  severity: error
  cause: >-
    A variable in `defaults` is another name for a setting of a host's transport, such as `ansible_ssh_user` for `user`.
    Ansible prefers that name wherever it is set, so the default would override the transport.
  example: |
    defaults: {ansible_ssh_user: root}
    hosts:
      - {name: web1, transport: {user: deploy}}
  fix: >-
    Use the name that the transport sets.
  corrected: |
    defaults: {ansible_user: root}
    hosts:
      - {name: web1, transport: {user: deploy}}

resolve/append-to-non-list:
  severity: error
  cause: >-
    `!append` adds items to an inherited list, but the inherited value is not a list.
  example: |
    vars: {resolvers: 192.0.2.1}
    tags:
      web: {order: 10, vars: {resolvers: !append [192.0.2.2]}}
    hosts:
      - {name: web1, tags: [web]}
  fix: >-
    Make the inherited value a list, or remove `!append` to replace it.
  corrected: |
    vars: {resolvers: [192.0.2.1]}
    tags:
      web: {order: 10, vars: {resolvers: !append [192.0.2.2]}}
    hosts:
      - {name: web1, tags: [web]}

resolve/duplicate-assignment:
  severity: error
  cause: >-
    A host gets the same service from two tags. The two may disagree about its state, so exactly one tag must decide.
  example: |
    services:
      nginx: {order: 10, binaries: {package: {type: deb, package: nginx}}}
    tags:
      web: {services: {nginx: {}}}
      proxy: {services: {nginx: {}}}
    hosts:
      - {name: web1, tags: [web, proxy]}
  fix: >-
    Assign the service in one of the tags. If both need it, move it to a third tag that both include.
  corrected: |
    services:
      nginx: {order: 10, binaries: {package: {type: deb, package: nginx}}}
    tags:
      nginx: {order: -10, services: {nginx: {}}}
      web: {includes: [nginx]}
      proxy: {includes: [nginx]}
    hosts:
      - {name: web1, tags: [web, proxy]}

resolve/equal-service-order:
  severity: error
  cause: >-
    Two services of a host have the same `order`, so it is ambiguous which of them is set up first.
  example: |
    services:
      nginx: {order: 10, binaries: {package: {type: deb, package: nginx}}}
      redis: {order: 10, binaries: {package: {type: deb, package: redis}}}
    tags:
      web: {services: {nginx: {}, redis: {}}}
    hosts:
      - {name: web1, tags: [web]}
  fix: >-
    Give each service a different `order`.
  corrected: |
    services:
      nginx: {order: 20, binaries: {package: {type: deb, package: nginx}}}
      redis: {order: 10, binaries: {package: {type: deb, package: redis}}}
    tags:
      web: {services: {nginx: {}, redis: {}}}
    hosts:
      - {name: web1, tags: [web]}

resolve/ownership-conflict:
  severity: error
  cause: >-
    Two services of a host own the same package, file or systemd unit. Each would undo the changes of the other.
  example: |
    services:
      web: {order: 10, binaries: {package: {type: deb, package: nginx}}}
      proxy: {order: 20, binaries: {package: {type: deb, package: nginx}}}
    tags:
      edge: {services: {web: {}, proxy: {}}}
    hosts:
      - {name: edge1, tags: [edge]}
  fix: >-
    Let one service own it. If both need it, move it to a service of its own.
  corrected: |
    services:
      nginx: {order: 5, binaries: {package: {type: deb, package: nginx}}}
      proxy: {order: 20, binaries: {package: {type: deb, package: haproxy}}}
    tags:
      edge: {services: {nginx: {}, proxy: {}}}
    hosts:
      - {name: edge1, tags: [edge]}

resolve/shared-unit-removed:
  severity: warning
  cause: >-
    Removing a service from a host would stop a systemd unit that another service of that host still uses with `shared: true`.
    The role that applies services therefore refuses to run on that host.
  example: |
    tags:
      web: {services: {nginx: {state: absent}, shop: {}}}
    services:
      nginx:
        order: 10
        binaries: {main: {type: deb, package: nginx}}
        processes: {main: {type: systemd, unit: nginx.service}}
      shop:
        order: 20
        processes: {nginx: {type: systemd, unit: nginx.service, shared: true}}
    hosts:
      - {name: web1, tags: [web]}
  fix: >-
    Give `state: absent` to the services that share the unit too, or keep the service that owns the unit.
  corrected: |
    tags:
      web: {services: {nginx: {state: absent}, shop: {state: absent}}}
    services:
      nginx:
        order: 10
        binaries: {main: {type: deb, package: nginx}}
        processes: {main: {type: systemd, unit: nginx.service}}
      shop:
        order: 20
        processes: {nginx: {type: systemd, unit: nginx.service, shared: true}}
    hosts:
      - {name: web1, tags: [web]}

resolve/expression:
  severity: error
  cause: >-
    An expression fails on a host, or gives a result that cannot be used. Most failures are only errors with `strict`, and
    otherwise just skip the host. It is always an error if the expression uses something that this program does not support,
    exceeds a limit, or gives a result such as infinity.
  example: |
    ansible:
      strict: true
      compose: {ansible_host: address}
    hosts:
      - {name: web1}
  fix: >-
    Add a default for values that may be missing, or remove `strict: true` to skip such hosts.
  corrected: |
    ansible:
      strict: true
      compose: {ansible_host: address | default(inventory_hostname)}
    hosts:
      - {name: web1}

resolve/not-a-condition:
  severity: warning
  cause: >-
    The condition of a group is neither true nor false on some hosts. These hosts would silently be missing from the group.
  example: |
    ansible:
      groups: {large: size}
    hosts:
      - {name: web1, vars: {size: xl}}
  fix: >-
    Compare the value, or append `is truthy`.
  corrected: |
    ansible:
      groups: {large: size == 'xl'}
    hosts:
      - {name: web1, vars: {size: xl}}

resolve/expression-skipped:
  severity: warning
  cause: >-
    An expression fails on every host and therefore has no effect. It is an error if it reads a name that nothing sets, and that
    is one letter away from one that is set.
  example: |
    ansible:
      groups: {large: "memroy > 64"}
    hosts:
      - {name: web1, vars: {memory: 128}}
  fix: >-
    Correct the expression, or remove it.
  corrected: |
    ansible:
      groups: {large: "memory > 64"}
    hosts:
      - {name: web1, vars: {memory: 128}}

resolve/condition-skipped:
  severity: warning
  cause: >-
    The condition of `--where` fails on some hosts. These hosts are missing from the result.
  example: |
    hosts:
      - {name: web1, vars: {memory: 128}}
  command: hosts --where 'memroy > 64'
  fix: >-
    Correct the condition. For variables that only some hosts have, use `default`: `memory | default(0) > 64`.
  correctedCommand: hosts --where 'memory > 64'

resolve/condition-not-known:
  severity: warning
  cause: >-
    The condition of `--where` needs an upstream value that is not known yet. The affected hosts are missing from the
    result.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      hosts:
        - {name: web1, vars: {zone: "${network.zone}"}}
    network/inventory.yaml: |
      exports: {zone: {type: string}}
      hosts: []
  command: hosts --where 'zone == "a"'
  fix: >-
    Apply the upstream first: `inventory-script -i network apply --set zone=a`.

resolve/compose-and-transport:
  severity: error
  cause: >-
    An expression in `compose` and the transport of a host set the same variable.
  example: |
    ansible:
      compose: {ansible_host: inventory_hostname}
    hosts:
      - {name: web1, transport: {host: 192.0.2.7}}
  fix: >-
    Keep one of the two.
  corrected: |
    hosts:
      - {name: web1, transport: {host: 192.0.2.7}}

resolve/transport-alias:
  severity: warning
  cause: >-
    A transport and a variable set the same connection setting under different names, such as `user` and `ansible_ssh_user`.
    Ansible would prefer the variable, so this program gives the variable the value of the transport. An option inside
    `ansible_ssh_args` is the exception: it is left as it is, and wins over the transport.
  example: |
    vars: {ansible_ssh_user: root}
    hosts:
      - {name: web1, transport: {user: deploy}}
  fix: >-
    Use the name that the transport sets, or remove one of the two.
  corrected: |
    vars: {ansible_user: root}
    hosts:
      - {name: web1, transport: {user: deploy}}

resolve/transport-wins:
  severity: warning
  cause: >-
    A connection variable has no effect, because a transport overrides it. The transport of `host_defaults` or of any tag
    overrides the `vars` of every tag, whatever their `order`. A `proxy_jump` also replaces the whole of
    `ansible_ssh_common_args`, with any other arguments in it.
  example: |
    host_defaults: {transport: {type: ssh}}
    tags:
      windows: {vars: {ansible_connection: winrm}}
    hosts:
      - {name: dc1, tags: [windows]}
  fix: >-
    Write the value in the `transport` of the tag. If you need other ssh arguments together with a `proxy_jump`, move them to
    `ansible_ssh_args`.
  corrected: |
    host_defaults: {transport: {type: ssh}}
    tags:
      windows: {transport: {type: plugin, connection: winrm}}
    hosts:
      - {name: dc1, tags: [windows]}

resolve/transport-replaced:
  severity: warning
  cause: >-
    A host gets transports for different kinds of connection, so a setting is dropped or goes to the wrong connection. The
    transport of higher precedence replaces the other one entirely, which can drop a `proxy_jump`, the host's address, the
    connection that a tag chose, or the options of a plugin whose name is spelled differently in the two. The warning is also
    given if a tag's transport has no `type`, and its user or port goes to a connection plugin that was chosen elsewhere.
  example: |
    tags:
      eu: {order: 10, transport: {proxy_jump: gate.example.org}}
      windows: {order: 20, transport: {type: plugin, connection: winrm}}
    hosts:
      - {name: dc1, tags: [eu, windows]}
  fix: >-
    If the jump host is not needed, confirm that with `proxy_jump: null`. If an entry with `amends` drops the address, repeat
    the address in that entry. To keep the transport of a tag, omit `type` on the host. Give a tag that chooses a connection
    plugin a higher `order` than a tag that sets the ssh user or port.
  corrected: |
    tags:
      eu: {order: 10, transport: {proxy_jump: gate.example.org}}
      windows: {order: 20, transport: {type: plugin, connection: winrm, proxy_jump: null}}
    hosts:
      - {name: dc1, tags: [eu, windows]}

resolve/jump-setting:
  severity: warning
  cause: >-
    Ansible connects to a jump host with a password, a key that is not in a file, or a plugin other than ssh. When ssh jumps
    through that host, it cannot use any of these.
  example: |
    hosts:
      - {name: gw, vars: {ansible_password: "{{ gw_password }}"}}
      - {name: web1, transport: {proxy_jump: {host: gw}}}
  fix: >-
    Give the jump host an ssh transport with an `identity_file`, or write `proxy_jump` as a string, such as `admin@192.0.2.1`.
  corrected: |
    hosts:
      - {name: gw, transport: {identity_file: ~/.ssh/gw}}
      - {name: web1, transport: {proxy_jump: {host: gw}}}

resolve/defaults-order:
  severity: warning
  cause: >-
    Two tags of a host have different `defaults` for a variable, and the tag with the lower `order` wins. Ansible ranks
    `defaults` by depth, `priority` and name, and never sees `order`.
  example: |
    tags:
      web: {order: 10, defaults: {db_host: db.test.example.org}}
      prod: {order: 20, defaults: {db_host: db.example.org}}
    hosts: [{name: web1, tags: [web, prod]}]
  fix: >-
    Give the tag that should win the higher `priority`. If the tags have different depths, move the variable to their `vars`.
  corrected: |
    tags:
      web: {order: 10, defaults: {db_host: db.test.example.org}}
      prod: {order: 20, priority: 2, defaults: {db_host: db.example.org}}
    hosts: [{name: web1, tags: [web, prod]}]

resolve/shared-socket:
  severity: warning
  cause: >-
    Two hosts have the same address behind different jump hosts, and the same path for their ssh control socket. Tasks for one can
    then run on the other. The path comes from the inventory, a variables file or `ansible.cfg`.
  example: |
    vars: {ansible_control_path: "%(directory)s/%%h-%%r"}
    hosts:
      - {name: a, transport: {host: 10.0.0.1, proxy_jump: gw-a}}
      - {name: b, transport: {host: 10.0.0.1, proxy_jump: gw-b}}
  fix: >-
    Remove the `ansible_control_path`, and any `ControlPath` in the ssh arguments. Each route then gets its own socket.
  corrected: |
    hosts:
      - {name: a, transport: {host: 10.0.0.1, proxy_jump: gw-a}}
      - {name: b, transport: {host: 10.0.0.1, proxy_jump: gw-b}}

resolve/keyed-group:
  severity: error
  cause: >-
    The `key` or `parent_group` of a keyed group gives a value that cannot name a group: a number, true or false, an empty
    string or a secret.
  example: |
    ansible:
      keyed_groups: [{key: rack, prefix: rack}]
    hosts:
      - {name: web1, vars: {rack: 7}}
  fix: >-
    Convert the value to a string, or name the group after another variable.
  corrected: |
    ansible:
      keyed_groups: [{key: rack | string, prefix: rack}]
    hosts:
      - {name: web1, vars: {rack: 7}}

resolve/group-collision:
  severity: error
  cause: >-
    An expression creates a group whose name already belongs to a tag, a service, a host or Ansible. The expression would
    add hosts that do not belong there.
  example: |
    tags: {web: {}}
    ansible:
      keyed_groups: [{key: role, separator: ""}]
    hosts:
      - {name: db1, vars: {role: web}}
  fix: >-
    Give the groups a `prefix`.
  corrected: |
    tags: {web: {}}
    ansible:
      keyed_groups: [{key: role, prefix: role}]
    hosts:
      - {name: db1, vars: {role: web}}

resolve/group-cycle:
  severity: error
  cause: >-
    Groups that expressions create would contain each other. Ansible rejects such an inventory.
  example: |
    ansible:
      keyed_groups:
        - {key: "'east'", separator: "", parent_group: west}
        - {key: "'west'", separator: "", parent_group: east}
    hosts:
      - {name: web1}
  fix: >-
    Remove one `parent_group`.
  corrected: |
    ansible:
      keyed_groups:
        - {key: "'east'", separator: "", parent_group: west}
    hosts:
      - {name: web1}

resolve/unknown-selection:
  severity: error
  cause: >-
    The command line names a host, tag, service, variable or position in a file that the inventory does not have.
  example: |
    tags: {web: {}}
    hosts:
      - {name: web1, tags: [web]}
  command: validate --tag wbe
  fix: >-
    Correct the name. `inventory-script graph` shows all tags and hosts.
  correctedCommand: validate --tag web

resolve/disabled-host:
  severity: error
  cause: >-
    The command line names a host that is disabled. A disabled host is left out of the inventory that Ansible receives.
  example: |
    hosts:
      - {name: web1, disabled: new disk}
  command: show --host web1
  fix: >-
    Add `--include-disabled` to ask about it anyway, or remove `disabled` to bring it back.
  correctedCommand: show --host web1 --include-disabled
