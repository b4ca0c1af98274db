# Definitions and references, whether a host uses them or not. See scripts/build/catalogue.mjs for the entry format.

check/state:
  severity: error
  cause: >-
    The `state` section does not describe a valid storage location.
  example: |
    state: {type: s3, bucket: My_States, key: network/state.json}
    hosts: []
  fix: >-
    Correct the field that the message names. `bucket` is just the name, in lower case, `endpoint` is a URL, and a state
    file cannot be the inventory itself.
  corrected: |
    state: {type: s3, bucket: my-states, key: network/state.json}
    hosts: []

check/duplicate-definition:
  severity: error
  cause: >-
    The same name is defined twice, usually in two included files, and neither definition takes precedence. A tag may have a
    second entry in two cases: if that entry has `amends: true`, or if it is in one other file and has nothing but `hosts`.
  example:
    inventory.yaml: |
      include: [web.yaml]
      tags:
        web: {order: 10}
      hosts: []
    web.yaml: |
      tags:
        web: {order: 20}
  fix: >-
    Remove or rename one of the two. The message shows both places. To change the values of a tag, add `amends: true`.
  corrected:
    web.yaml: |
      tags:
        proxy: {order: 20}

check/host-defaults:
  severity: error
  cause: >-
    A file with hosts is included twice, with different `host_defaults`. It is ambiguous which defaults apply to its hosts.
  example:
    inventory.yaml: |
      include: [eu.yaml, us.yaml]
      tags: {eu: {}, us: {}}
    eu.yaml: |
      include: [web.yaml]
      host_defaults: {tags: [eu]}
    us.yaml: |
      include: [web.yaml]
      host_defaults: {tags: [us]}
    web.yaml: |
      hosts: [{name: web1}]
  fix: >-
    Include the file in one place only, or move the hosts into separate files.
  corrected:
    us.yaml: |
      host_defaults: {tags: [us]}

check/duplicate-host:
  severity: error
  cause: >-
    Two hosts have the same name. Ansible would merge them into one.
  example: |
    hosts:
      - {name: web1}
      - {name: web1}
  fix: >-
    Rename or remove one of them. To change one host of a range, such as `web1` of `web[1:3]`, add `amends: true` to the
    second entry.
  corrected: |
    hosts:
      - {name: web1}
      - {name: web2}

check/amended-host:
  severity: error
  cause: >-
    An entry with `amends: true` names a host that no other entry of `hosts` defines by name. Such an entry changes a host
    that is defined elsewhere, and never creates one.
  example: |
    hosts:
      - {name: "web[01:10]"}
      - {name: web3, amends: true, vars: {channel: canary}}
  fix: >-
    Correct the name, or remove the entry. If the host comes from a host source, write the name of that source instead of
    `true`.
  corrected: |
    hosts:
      - {name: "web[01:10]"}
      - {name: web03, amends: true, vars: {channel: canary}}

check/amended-tag:
  severity: error
  cause: >-
    An entry of `tags` with `amends: true` names a tag that no file defines, or has a field that it cannot have. That is `services`,
    or an `order`, `priority`, `includes` or `description` that another entry of the tag has too. Such an entry never creates a tag.
  example:
    inventory.yaml: |
      include: [tags.yaml]
      tags:
        wbe: {amends: true, vars: {workers: 8}}
      hosts:
        - {name: web1, tags: [web]}
    tags.yaml: |
      tags:
        web: {vars: {workers: 4}}
  fix: >-
    Correct the name, or include the file that defines the tag. Set any other field in the definition.
  corrected:
    inventory.yaml: |
      include: [tags.yaml]
      tags:
        web: {amends: true, vars: {workers: 8}}
      hosts:
        - {name: web1, tags: [web]}

check/listed-host:
  severity: error
  cause: >-
    The `hosts` or the `match` of a tag has a name that the inventory does not define. Naming a host in these fields does not
    create it.
  example: |
    tags:
      queue: {hosts: [mq2, mq01]}
    hosts:
      - {name: "mq[1:2]"}
  fix: >-
    Correct the name, remove it, or define the host below the top-level `hosts`.
  corrected: |
    tags:
      queue: {hosts: [mq2, mq1]}
    hosts:
      - {name: "mq[1:2]"}

check/match:
  severity: error
  cause: >-
    The `match` of a tag is not a valid pattern, has a subscript such as `[0]`, or names a group that is not a tag. The
    pattern is evaluated before variables and services, so it cannot use the groups that are made from them.
  example: |
    tags:
      web: {}
      eu: {}
      web_eu: {match: "web&eu"}
    hosts:
      - {name: web1, tags: [web, eu]}
  fix: >-
    Separate tags, hosts and wildcards with `:`, and start each with at most one `&` or `!`. To select hosts by their
    variables, use `ansible.groups`.
  corrected: |
    tags:
      web: {}
      eu: {}
      web_eu: {match: "web:&eu"}
    hosts:
      - {name: web1, tags: [web, eu]}

check/match-cycle:
  severity: error
  cause: >-
    The `match` of a tag depends on that tag itself, through the patterns of other tags or through `includes`. Its hosts
    therefore cannot be determined.
  example: |
    tags:
      web: {}
      eu: {}
      web_eu: {order: 10, match: "web:eu", includes: [web]}
    hosts:
      - {name: web1, tags: [web, eu]}
  fix: >-
    Remove a part of the pattern, or an item of `includes`. A tag may include one that its pattern demands of every host, as
    `web:&eu` demands `web`.
  corrected: |
    tags:
      web: {}
      eu: {}
      web_eu: {order: 10, match: "web:&eu", includes: [web]}
    hosts:
      - {name: web1, tags: [web, eu]}

check/match-wildcard:
  severity: warning
  cause: >-
    A wildcard or regular expression in the `match` of a tag has a range, matches no host, or matches the name of another tag. Ansible
    would also compare it with the names of groups, but `match` compares it only with the names of hosts.
  example: |
    tags:
      site_fra: {}
      europe: {match: "site_*"}
    hosts:
      - {name: web1, tags: [site_fra]}
  fix: >-
    Name the tags that you mean, or write a pattern that matches only the names of hosts.
  corrected: |
    tags:
      site_fra: {}
      europe: {match: site_fra}
    hosts:
      - {name: web1, tags: [site_fra]}

check/disabled:
  severity: error
  cause: >-
    `disabled` has a misleading value, or is on an entry that cannot be disabled. Any text counts as the reason and disables
    the host, even `"false"` or a template. An entry with `each` cannot be disabled, and neither can `localhost`, because
    Ansible would use its implicit `localhost` instead.
  example: |
    hosts:
      - {name: web1, disabled: "false"}
  fix: >-
    Write `true`, `false` or a reason in plain words. To leave out hosts of a host source, use `where` in the source, or
    disable one of them in an entry with `amends`.
  corrected: |
    hosts:
      - {name: web1, disabled: false}

check/host-range:
  severity: error
  cause: >-
    A range in a host name is not valid, or the ranges expand to too many hosts.
  example: |
    hosts:
      - name: web[3:1]
  fix: >-
    Write the lower bound first: `[1:3]`, `[01:12]`, `[a:f]`, or `[0:20:5]` with a step. Both ends of a padded range
    have the same number of digits.
  corrected: |
    hosts:
      - name: web[1:3]

check/misplaced-transport:
  severity: warning
  cause: >-
    A transport stands below `vars` or `defaults`, where it is an ordinary variable. Ansible connects without its user, key and jump.
  example: |
    defaults:
      transport: {user: admin, proxy_jump: gate.example.org}
    hosts: [{name: web1}]
  fix: >-
    Write it below `host_defaults`, or as the `transport` of a tag or host.
  corrected: |
    host_defaults:
      transport: {user: admin, proxy_jump: gate.example.org}
    hosts: [{name: web1}]

check/range-in-variable:
  severity: warning
  cause: >-
    `ansible_host` has a range. A range is not expanded in a variable, so each host gets that text as its address.
  example: |
    hosts:
      - {name: "web[1:4]", vars: {ansible_host: "192.0.2.[11:14]"}}
  fix: >-
    Write the range as the `host` of the `transport`. There it is expanded, and the first name gets the first address, the
    second name the second, and so on.
  corrected: |
    hosts:
      - {name: "web[1:4]", transport: {host: "192.0.2.[11:14]"}}

check/unknown-tag:
  severity: error
  cause: >-
    A host or a tag names a tag that is not defined. The host would not get the variables and services that you expect.
  example: |
    tags:
      web: {}
    hosts:
      - {name: web1, tags: [wbe]}
  fix: >-
    Correct the name, or define the tag in `tags`.
  corrected: |
    tags:
      web: {}
    hosts:
      - {name: web1, tags: [web]}

check/repeated-tag:
  severity: error
  cause: >-
    A list of tags names the same tag twice. One of the entries was probably meant to be another tag.
  example: |
    tags:
      web: {}
    hosts:
      - {name: web1, tags: [web, web]}
  fix: >-
    Remove or correct one of them.
  corrected: |
    tags:
      web: {}
    hosts:
      - {name: web1, tags: [web]}

check/unknown-service:
  severity: error
  cause: >-
    A tag assigns a service that is not defined.
  example: |
    services:
      nginx: {order: 10, binaries: {package: {type: deb, package: nginx}}}
    tags:
      web: {services: {ngnix: {}}}
    hosts: []
  fix: >-
    Correct the name, or define the service in `services`.
  corrected: |
    services:
      nginx: {order: 10, binaries: {package: {type: deb, package: nginx}}}
    tags:
      web: {services: {nginx: {}}}
    hosts: []

check/include-cycle:
  severity: error
  cause: >-
    Tags include each other in a cycle.
  example: |
    tags:
      web: {includes: [base]}
      base: {includes: [web]}
    hosts: []
  fix: >-
    Remove one of the entries in `includes`.
  corrected: |
    tags:
      web: {order: 10, includes: [base]}
      base: {}
    hosts: []

check/group-variables:
  severity: error
  cause: >-
    The section `ansible` has `variables: groups`, which cannot be combined with `group_variables` or with `defaults`. With `variables:
    groups`, hosts get their merged values from generated groups. The other two would put the variables of each tag
    on its group, where they could override the merged values.
  example: |
    ansible: {variables: groups, group_variables: true}
    hosts:
      - {name: web1}
  fix: >-
    Remove one of them. The inventory plugin starts large inventories quickly without `variables: groups`.
  corrected: |
    ansible: {group_variables: true}
    hosts:
      - {name: web1}

check/include-order:
  severity: warning
  cause: >-
    A tag includes another tag whose `order` is not lower. The including tag therefore cannot override the values of the
    included tag. Two tags without an order are not reported while one of them has no `vars`, transport or services.
  example: |
    tags:
      base: {order: 10}
      web: {order: 10, includes: [base]}
    hosts: []
  fix: >-
    Give the included tag a lower `order`.
  corrected: |
    tags:
      base: {order: 0}
      web: {order: 10, includes: [base]}
    hosts: []

check/service-file:
  severity: error
  cause: >-
    A service is defined both in a `file` and inline, or its file has fields that do not belong there.
  example:
    inventory.yaml: |
      services:
        nginx: {order: 10, file: nginx.yaml}
      hosts: []
    nginx.yaml: |
      nginx:
        binaries: {package: {type: deb, package: nginx}}
  fix: >-
    Keep only `binaries`, `configs` and `processes` in the file, at its top level. Everything else stays where the service is
    declared.
  corrected:
    nginx.yaml: |
      binaries: {package: {type: deb, package: nginx}}

check/empty-service:
  severity: error
  cause: >-
    A service has no packages, files, processes, roles or tasks, so it would do nothing.
  example: |
    services:
      nginx: {order: 10}
    hosts: []
  fix: >-
    Add an entry to `binaries`, `configs`, `processes` or `roles`, name a task file, or remove the service.
  corrected: |
    services:
      nginx: {order: 10, binaries: {package: {type: deb, package: nginx}}}
    hosts: []

check/template:
  severity: error
  cause: >-
    A file of a service does not have exactly one source for its content. Either its `template` has both `file` and `inline`
    or neither of them, or the file has both `template` and `copy`.
  example: |
    services:
      motd:
        order: 10
        configs:
          main: {path: /etc/motd, template: {file: motd.j2, inline: hello}}
    hosts: []
  fix: >-
    Keep one of the two. For an empty file, write `inline: ""`.
  corrected: |
    services:
      motd:
        order: 10
        configs:
          main: {path: /etc/motd, template: {file: motd.j2}}
    hosts: []

check/path:
  severity: error
  cause: >-
    A path cannot be used. It is not absolute, names a folder, contains a NUL character, or differs from the path that its
    systemd unit requires.
  example: |
    services:
      motd:
        order: 10
        configs:
          main: {path: etc/motd, template: {inline: hello}}
    hosts: []
  fix: >-
    Write an absolute file path. For unit files and drop-ins you can omit `path`.
  corrected: |
    services:
      motd:
        order: 10
        configs:
          main: {path: /etc/motd, template: {inline: hello}}
    hosts: []

check/unit:
  severity: error
  cause: >-
    A process of a service has an invalid systemd `unit`, or a setting that is not allowed for its unit. The unit must be a
    service, timer or socket that systemd can start, and its unit file cannot be marked as absent. A process with `shared:
    true` uses a unit that belongs to something else, so it cannot stop or disable that unit, or write its unit file.
  example: |
    services:
      nginx:
        order: 10
        processes:
          web: {type: systemd, unit: nginx}
    hosts: []
  fix: >-
    Write the full name, such as `nginx.service`. For a template unit, name an instance: `app@one.service`.
  corrected: |
    services:
      nginx:
        order: 10
        processes:
          web: {type: systemd, unit: nginx.service}
    hosts: []

check/foreign-unit:
  severity: warning
  cause: >-
    Removing a service would stop and disable a systemd unit that the service did not install. The service has `state:
    absent`, but no unit file, package or role that could have installed the unit. The unit therefore probably belongs to the
    system.
  example: |
    tags:
      old: {services: {backup: {state: absent}}}
    services:
      backup:
        order: 10
        processes:
          cron: {type: systemd, unit: cron.service}
    hosts: []
  fix: >-
    Mark the process as `shared`. The service's files are then removed, and the unit keeps running.
  corrected: |
    tags:
      old: {services: {backup: {state: absent}}}
    services:
      backup:
        order: 10
        processes:
          cron: {type: systemd, unit: cron.service, shared: true}
    hosts: []

check/service-task:
  severity: error
  cause: >-
    A role, a task file, a file to copy or a `validate` command of a service cannot be used as it is written. None of them can
    come from a `${…}` reference or a template, a role must be given by its name and not by a path, and a command runs without
    a shell. The names in the `vars` of a role may only have letters, digits and `_`.
  example: |
    services:
      web: {order: 10, roles: ["{{ web_role }}"]}
    hosts: []
  fix: >-
    Write the name or path as plain text. If hosts need different roles, give them different services.
  corrected: |
    services:
      web: {order: 10, roles: [nginx]}
    hosts: []

check/override-name:
  severity: error
  cause: >-
    The name of a systemd drop-in is not a plain file name that ends in `.conf`. Systemd ignores other files.
  example: |
    services:
      nginx:
        order: 10
        processes:
          web:
            type: systemd
            unit: nginx.service
            overrides: {restart: {template: {inline: "[Service]\nRestart=always\n"}}}
    hosts: []
  fix: >-
    Add the extension, and remove slashes.
  corrected: |
    services:
      nginx:
        order: 10
        processes:
          web:
            type: systemd
            unit: nginx.service
            overrides: {restart.conf: {template: {inline: "[Service]\nRestart=always\n"}}}
    hosts: []

check/owner:
  severity: error
  cause: >-
    The `owner` or `group` of a file is not a valid account name.
  example: |
    services:
      motd:
        order: 10
        configs:
          main: {path: /etc/motd, owner: "root:root", template: {inline: hello}}
    hosts: []
  fix: >-
    Write a single account name or numeric ID. `owner` and `group` are separate fields.
  corrected: |
    services:
      motd:
        order: 10
        configs:
          main: {path: /etc/motd, owner: root, group: root, template: {inline: hello}}
    hosts: []

check/package:
  severity: error
  cause: >-
    `package` is not the name of a single package. Lists, options, patterns, files and URLs are not allowed, since the package
    manager would treat them differently.
  example: |
    services:
      tools:
        order: 10
        binaries:
          net: {type: deb, package: "curl, wget"}
    hosts: []
  fix: >-
    Give each package an entry of its own in `binaries`.
  corrected: |
    services:
      tools:
        order: 10
        binaries:
          curl: {type: deb, package: curl}
          wget: {type: deb, package: wget}
    hosts: []

check/version:
  severity: error
  cause: >-
    A package version is incomplete or not valid. Only a full version installs the same package everywhere.
  example: |
    services:
      nginx:
        order: 10
        binaries:
          package: {type: rpm, package: nginx, version: "1.26"}
    hosts: []
  fix: >-
    For rpm, write `epoch:version-release.arch`, as `dnf repoquery --qf '%{epoch}:%{version}-%{release}.%{arch}' nginx` prints
    it. For deb, copy the version from `apt-cache policy nginx`.
  corrected: |
    services:
      nginx:
        order: 10
        binaries:
          package: {type: rpm, package: nginx, version: "1:1.26.2-1.el9.x86_64"}
    hosts: []

check/timeout:
  severity: error
  cause: >-
    A timeout is not a positive duration, or is too long.
  example: |
    services:
      nginx:
        order: 10
        processes:
          web: {type: systemd, unit: nginx.service, timeout: 10 s}
    hosts: []
  fix: >-
    Write a number and its unit without a space: `10s`, `1m30s`, `300ms`.
  corrected: |
    services:
      nginx:
        order: 10
        processes:
          web: {type: systemd, unit: nginx.service, timeout: 10s}
    hosts: []

check/unknown-component:
  severity: error
  cause: >-
    A process refers to a component, such as a package or a file, that its service does not have.
  example: |
    services:
      nginx:
        order: 10
        binaries: {package: {type: deb, package: nginx}}
        processes:
          web: {type: systemd, unit: nginx.service, restart_on: [binary.nginx]}
    hosts: []
  fix: >-
    Write the kind and the name of a component of the same service, such as `binary.package` or `config.main`.
  corrected: |
    services:
      nginx:
        order: 10
        binaries: {package: {type: deb, package: nginx}}
        processes:
          web: {type: systemd, unit: nginx.service, restart_on: [binary.package]}
    hosts: []

check/repeated-reference:
  severity: error
  cause: >-
    A list names the same component twice. One of the entries was probably meant to be another component.
  example: |
    services:
      nginx:
        order: 10
        binaries: {package: {type: deb, package: nginx}}
        processes:
          web: {type: systemd, unit: nginx.service, restart_on: [binary.package, binary.package]}
    hosts: []
  fix: >-
    Remove or correct one of them.
  corrected: |
    services:
      nginx:
        order: 10
        binaries: {package: {type: deb, package: nginx}}
        processes:
          web: {type: systemd, unit: nginx.service, restart_on: [binary.package]}
    hosts: []

check/process-cycle:
  severity: error
  cause: >-
    Processes of a service wait for each other in a cycle, so none of them could start first.
  example: |
    services:
      shop:
        order: 10
        processes:
          web: {type: systemd, unit: web.service, after: [app]}
          app: {type: systemd, unit: app.service, after: [web]}
    hosts: []
  fix: >-
    Remove one of the entries in `after`.
  corrected: |
    services:
      shop:
        order: 10
        processes:
          web: {type: systemd, unit: web.service, after: [app]}
          app: {type: systemd, unit: app.service}
    hosts: []

check/repeated-resource:
  severity: error
  cause: >-
    Two components of a service manage the same package, file or systemd unit.
  example: |
    services:
      motd:
        order: 10
        configs:
          main: {path: /etc/motd, template: {inline: hello}}
          extra: {path: /etc/motd, template: {inline: welcome}}
    hosts: []
  fix: >-
    Remove one of them, or correct its path or name.
  corrected: |
    services:
      motd:
        order: 10
        configs:
          main: {path: /etc/motd, template: {inline: hello}}
          extra: {path: /etc/issue, template: {inline: welcome}}
    hosts: []

check/transport-host:
  severity: error
  cause: >-
    The address of a host or jump host is not valid, or would not be used. With an invalid address, Ansible would connect to
    the wrong place, or ssh would read it as an option. An address is not used if a tag or `host_defaults` gives the host a
    transport with `type: local`.
  example: |
    hosts:
      - {name: web1, transport: {host: ""}}
  fix: >-
    Write one host name or IP address, or remove the field to use the host's name as its address. If the host inherits `type:
    local` but should be reached at its address, add `type: ssh`.
  corrected: |
    hosts:
      - {name: web1, transport: {host: 192.0.2.7}}

check/jump-host:
  severity: error
  cause: >-
    A `proxy_jump` names a host that cannot be used as a jump host. That host is not in the inventory, is not reached by ssh,
    or is part of a route with too many jumps. A disabled host cannot be used if its address, user or key comes from a
    template, `!vault` or `compose`, because a play would have to read these from its `hostvars`.
  example: |
    hosts:
      - {name: bastion, transport: {host: 192.0.2.1}}
      - {name: web1, transport: {proxy_jump: {host: bastoin}}}
  fix: >-
    Write the name of a host of this inventory. For other hosts, write a string in the format of `ssh -J`.
  corrected: |
    hosts:
      - {name: bastion, transport: {host: 192.0.2.1}}
      - {name: web1, transport: {proxy_jump: {host: bastion}}}

check/jump-cycle:
  severity: error
  cause: >-
    Hosts are reached through each other in a cycle, so no connection can start.
  example: |
    hosts:
      - {name: web1, transport: {proxy_jump: {host: web2}}}
      - {name: web2, transport: {proxy_jump: {host: web1}}}
  fix: >-
    Remove `proxy_jump` from one of the hosts.
  corrected: |
    hosts:
      - {name: web1, transport: {proxy_jump: {host: web2}}}
      - {name: web2}

check/transport-user:
  severity: error
  cause: >-
    The `user` of a transport is not a valid account name.
  example: |
    hosts:
      - {name: web1, transport: {user: " admin"}}
  fix: >-
    Write the name without spaces or a leading `-`.
  corrected: |
    hosts:
      - {name: web1, transport: {user: admin}}

check/transport-option:
  severity: error
  cause: >-
    The `options` of a transport have a name that is not allowed there. Each option must be an `ansible_*` variable, or the
    connection plugin would not see it. `ansible_connection` is not allowed, because the field `connection` sets it.
  example: |
    hosts:
      - name: win1
        transport: {type: plugin, connection: winrm, options: {winrm_scheme: https}}
  fix: >-
    Use the name of the variable from the documentation of the connection plugin.
  corrected: |
    hosts:
      - name: win1
        transport: {type: plugin, connection: winrm, options: {ansible_winrm_scheme: https}}

check/transport-and-vars:
  severity: error
  cause: >-
    The transport of a host and its own `vars` set the same variable.
  example: |
    hosts:
      - name: web1
        transport: {user: admin}
        vars: {ansible_user: root}
  fix: >-
    Keep one of the two.
  corrected: |
    hosts:
      - name: web1
        transport: {user: admin}

check/damaged-vault:
  severity: warning
  cause: >-
    A value with the tag `!vault` is not complete vault text, so every play that uses it fails. The tag marks text that
    is already encrypted; it does not encrypt.
  situation: >-
    `password: !vault hunter2`, or vault text whose last line was not copied.
  fix: >-
    Replace the value with the whole output of `ansible-vault encrypt_string`.

check/misplaced-marker:
  severity: error
  cause: >-
    A `!replace`, `!append` or `!unset` is used where nothing is merged: outside variables, in `defaults`, or inside a list.
  example: |
    vars: !replace {timeout: 5}
    hosts: []
  fix: >-
    Put it on a variable, or on a key inside a variable.
  corrected: |
    vars: {timeout: 5}
    hosts: []

check/merge-overlap:
  severity: warning
  cause: >-
    A merge key `<<` merges maps that set the same key to different values. Which of them wins depends on the version of
    PyYAML that Ansible uses.
  example: |
    vars:
      fast: &fast {timeout: 5}
      slow: &slow {timeout: 60}
      app: {<<: [*fast, *slow]}
    hosts: []
  fix: >-
    Set the key explicitly, next to `<<`. That value wins in every version.
  corrected: |
    vars:
      fast: &fast {timeout: 5}
      slow: &slow {timeout: 60}
      app: {<<: [*fast, *slow], timeout: 5}
    hosts: []

check/reserved-variable:
  severity: error
  cause: >-
    A variable, or a key inside one, has a name that this program sets itself, or that Ansible reserves for its own values.
  example: |
    vars: {inventory_tags: [web]}
    hosts: []
  fix: >-
    Choose another name.
  corrected: |
    vars: {site_tags: [web]}
    hosts: []

check/ignored-variable:
  severity: warning
  cause: >-
    A variable has a name that Ansible reserves, or that has no effect in an inventory. For a reserved name, plays see
    Ansible's own value, or Ansible prints a warning on every run. `services_serial` only works if you pass it with `-e`.
  example: |
    vars: {environment: production}
    hosts: []
  fix: >-
    Choose another name.
  corrected: |
    vars: {stage: production}
    hosts: []

check/variable-name:
  severity: warning
  cause: >-
    A variable has a name that Ansible cannot use in plays. Ansible receives it with `_` in place of the invalid characters.
  example: |
    vars: {http-port: 80}
    hosts: []
  fix: >-
    Write the name with letters, digits and `_` only. A dot does not nest: for `nginx.workers`, write `nginx: {workers: 8}`.
  corrected: |
    vars: {http_port: 80}
    hosts: []

check/variable-collision:
  severity: error
  cause: >-
    Two variables end up with the same name in Ansible, because invalid characters are replaced with `_`.
  example: |
    vars: {http-port: 80, http_port: 8080}
    hosts: []
  fix: >-
    Rename or remove one of them.
  corrected: |
    vars: {http_port: 8080}
    hosts: []

check/undeclared-variable:
  severity: error
  cause: >-
    A variable is not declared, and this inventory allows only declared variables (`"*": false`). It is probably misspelled.
  example: |
    variables:
      replicas: integer
      "*": false
    vars: {repicas: 3}
    hosts: []
  fix: >-
    Correct the name, or declare the variable in `variables`.
  corrected: |
    variables:
      replicas: integer
      "*": false
    vars: {replicas: 3}
    hosts: []

check/similar-variable:
  severity: warning
  cause: >-
    Two variables, or two keys of one map, have almost the same name. One of them is probably misspelled, and its value is
    then ignored. A singular and its plural, such as `port` and `ports`, are only reported if one of them is declared in
    `variables`.
  example: |
    tags:
      web: {vars: {cloud_name: a}}
      db: {vars: {cluod_name: b}}
    hosts: []
  fix: >-
    Correct the name. If both are intended, declare both in `variables`.
  corrected: |
    tags:
      web: {vars: {cloud_name: a}}
      db: {vars: {cloud_name: b}}
    hosts: []

check/group-collision:
  severity: error
  cause: >-
    Two groups, or a group and a host, end up with the same name in Ansible. Characters that are invalid in group names
    are replaced with `_`.
  example: |
    tags:
      web-eu: {}
      web_eu: {}
    hosts: []
  fix: >-
    Rename one of them.
  corrected: |
    tags:
      web-eu: {}
      web_us: {}
    hosts: []

check/group-like-host:
  severity: warning
  cause: >-
    A group has the same name as its only host. That works, but Ansible prints a warning about it in every run.
  example: |
    ansible: {group_names: verbatim}
    tags: {db: {}}
    hosts: [{name: db, tags: [db]}]
  fix: >-
    Rename the tag or the host, unless plays need both names.
  corrected: |
    ansible: {group_names: verbatim}
    tags: {databases: {}}
    hosts: [{name: db, tags: [databases]}]

check/expression:
  severity: error
  cause: >-
    An expression is not valid Jinja, or uses something that is not available in an inventory, such as `lookup`, random numbers
    or the current time.
  example: |
    ansible:
      compose: {rack: "lookup('env', 'RACK')"}
    hosts: []
  fix: >-
    Correct the expression, and use only variables of the inventory. Anything that depends on external state belongs in
    a play.
  corrected: |
    ansible:
      compose: {rack: "inventory_hostname[:2]"}
    hosts: []

check/compose-name:
  severity: error
  cause: >-
    A key of `compose` is not a name that Ansible can use for a variable.
  example: |
    ansible:
      compose: {short-name: inventory_hostname_short}
    hosts: []
  fix: >-
    Write the name with letters, digits and `_` only.
  corrected: |
    ansible:
      compose: {short_name: inventory_hostname_short}
    hosts: []

check/keyed-group:
  severity: error
  cause: >-
    A keyed group has both `default_value` and `trailing_separator`. Ansible accepts only one of them.
  example: |
    ansible:
      keyed_groups:
        - {key: region, prefix: region, default_value: none, trailing_separator: false}
    hosts: []
  fix: >-
    Remove one of the two.
  corrected: |
    ansible:
      keyed_groups:
        - {key: region, prefix: region, default_value: none}
    hosts: []

check/reserved-group:
  severity: error
  cause: >-
    A tag, a host or a conditional group has the name of a group that Ansible creates itself, such as `all`.
  example: |
    tags:
      all: {}
    hosts: []
  fix: >-
    Choose another name. To set variables for all hosts, use `vars` at the top level.
  corrected: |
    tags:
      common: {}
    hosts: []
