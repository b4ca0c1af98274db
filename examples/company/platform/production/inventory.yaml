#!/usr/bin/env inventory-script
# The production databases, reached through the network's bastion.
plugin: inventory-script
include: [../../common/*.yaml, ../common.yaml]

upstreams:
  network: {source: ../../network/production}

host_defaults:
  tags: [production]
  transport: {user: dba, proxy_jump: "dba@${network.bastion}"}

tags:
  production:
    order: 50
    vars:
      stage: production
      resolvers: "${network.resolvers}"
      postgres: {max_connections: 400}

hosts:
  - name: db[1:2].prod.example.org
    tags: [db]

exports:
  database: {type: Endpoint, value: {host: db1.prod.example.org, port: 5432}}
  db_password: {type: string, sensitive: true}   # set by `apply`, which encrypts it with the vault ID production

# The secret is encrypted, so the state can be committed, and Git keeps its history.
state: {type: file, file: ../production.state.json, history: 0}
