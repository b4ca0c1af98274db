#!/usr/bin/env inventory-script
# The staging network: its bastion, its routers, and the values that other teams use.
plugin: inventory-script
include: [../../common/*.yaml, ../common.yaml]

host_defaults:
  tags: [staging]
  transport: {user: netops, proxy_jump: {host: bastion.stg.example.org}}

tags:
  staging:
    order: 50
    vars: {stage: staging}

hosts:
  - name: bastion.stg.example.org          # reached directly: a jump host does not jump through itself
    tags: [bastion]
  - name: router.stg.example.org
    tags: [router]

exports:
  bastion: {type: hostname, value: bastion.stg.example.org}
  resolvers: {type: list<ip>, value: [192.0.2.53]}
