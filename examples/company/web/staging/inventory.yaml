#!/usr/bin/env inventory-script
# The staging web servers use the platform's database, and are reached through the network's bastion.
plugin: inventory-script
include: [../../common/*.yaml, ../common.yaml]

upstreams:
  network: {source: ../../network/staging}
  platform: {source: ../../platform/staging}

host_defaults:
  tags: [staging]
  transport: {user: deploy, proxy_jump: "deploy@${network.bastion}"}

tags:
  staging:
    order: 50
    vars:
      stage: staging
      database: "${platform.database}"

hosts:
  - name: web.stg.example.org
    tags: [web]
