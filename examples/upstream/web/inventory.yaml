#!/usr/bin/env inventory-script
# Web servers in the network of ../network. This inventory names the directory of the network and uses its exports. All
# references and types are checked before the network exists.
#
#   inventory-script validate examples/upstream/web
#   inventory-script -i examples/upstream/web show --format text
plugin: inventory-script

upstreams:
  network: {source: ../network}

variables:
  vpc_id: {type: network.VpcId, required: true}

tags:
  web:
    services: {resolver: {}}
    vars:
      region: "${network.region}"                 # known now
      vpc_id: "${network.vpc_id}"                 # a whole value keeps its type
      shop:
        listen: 0.0.0.0:8080
        database: "postgres://${network.db.host}:${network.db.port}/shop"

services:
  resolver:
    order: 10
    configs:
      main: {path: /etc/resolv.conf, template: {inline: "nameserver ${network.dns[0]}\n"}}

hosts:
  - name: web[1:2].example.org
    tags: [web]
    transport: {user: admin, proxy_jump: "ops@${network.bastion}"}
