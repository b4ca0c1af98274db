#!/usr/bin/env inventory-script
# The production network: its bastion, its routers, and the values that other teams use.
plugin: inventory-script
include: [../../common/*.yaml, ../common.yaml]

host_defaults:
  tags: [production]
  transport: {user: netops, proxy_jump: {host: bastion.prod.example.org}}

tags:
  production:
    order: 50
    vars: {stage: production}

hosts:
  - name: bastion.prod.example.org          # reached directly: a jump host does not jump through itself
    tags: [bastion]
  - name: router[1:2].prod.example.org
    tags: [router]

exports:
  bastion: {type: hostname, value: bastion.prod.example.org}
  resolvers: {type: list<ip>, value: [198.51.100.53, 203.0.113.53]}
