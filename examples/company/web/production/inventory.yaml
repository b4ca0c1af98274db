#!/usr/bin/env inventory-script
# The production web servers use the platform's database, and are reached through the network's bastion.
plugin: inventory-script
include: [../../common/*.yaml, ../common.yaml]

upstreams:
  network: {source: ../../network/production}
  platform: {source: ../../platform/production}

host_defaults:
  tags: [production]
  transport: {user: deploy, proxy_jump: "deploy@${network.bastion}"}

tags:
  production:
    order: 50
    vars:
      stage: production
      database: "${platform.database}"
      nginx: {workers: 8}

hosts:
  - name: web[01:04].prod.example.org
    tags: [web]
