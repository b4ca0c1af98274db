#!/usr/bin/env inventory-script
# The staging databases, reached through the network's bastion.
plugin: inventory-script
include: [../../common/*.yaml, ../common.yaml]

upstreams:
  network: {source: ../../network/staging}

host_defaults:
  tags: [staging]
  transport: {user: dba, proxy_jump: "dba@${network.bastion}"}

tags:
  staging:
    order: 50
    vars:
      stage: staging
      resolvers: "${network.resolvers}"

hosts:
  - name: db.stg.example.org
    tags: [db]

exports:
  database: {type: Endpoint, value: {host: db.stg.example.org, port: 5432}}
  db_password: {type: string, sensitive: true}   # set by `apply`, which encrypts it with the vault ID staging

# The secret is encrypted, so the state can be committed, and Git keeps its history.
state: {type: file, file: ../staging.state.json, history: 0}
