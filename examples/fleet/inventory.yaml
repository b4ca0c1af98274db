#!/usr/bin/env inventory-script
plugin: inventory-script

host_sources:
  cmdb:
    type: csv
    file: cmdb.csv
    fields:
      name: hostname
      site: {enum: [eu, us]}
      os: {enum: [linux, windows, switch]}
      address: ip

tags:
  # A site has its bastion. A kind of machine has a higher order, and says what differs.
  eu:
    order: 10
    transport: {user: admin, proxy_jump: {host: gate-eu}}
  us:
    order: 10
    transport: {user: admin, proxy_jump: {host: gate-us}}
  linux: {order: 20}
  windows:
    order: 20
    transport:
      type: plugin
      connection: winrm
      options: {ansible_user: Administrator, ansible_port: 5986}
      proxy_jump: null
  switch:
    order: 20
    transport:
      type: plugin
      connection: ansible.netcommon.network_cli
      options: {ansible_user: netops, ansible_network_os: arista.eos.eos}
      proxy_jump: null
  web: {order: 30, includes: [linux], vars: {channel: stable}}
  # No host names this tag. It chooses its hosts by a pattern, also among those of the CMDB.
  eu_linux: {order: 25, match: "eu:&linux:!gate-*", vars: {mirror: ftp.example.eu}}

hosts:
  - {name: gate-eu, tags: [eu, linux], transport: {host: 192.0.2.2}}
  - {name: gate-us, tags: [us, linux], transport: {host: 198.51.100.2}}
  - {name: "web[01:04]", tags: [eu, web], transport: {host: "10.0.0.[11:14]"}}
  - each: cmdb
    name: ${cmdb.name}
    tags: ["${cmdb.site}", "${cmdb.os}"]
    transport: {host: "${cmdb.address}"}

  - {name: web02, amends: true, vars: {channel: canary}}
  - {name: web03, amends: true, disabled: "new disk, ticket 412"}
  - {name: dc1, amends: cmdb, transport: {port: 5985}}
