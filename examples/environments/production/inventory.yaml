#!/usr/bin/env inventory-script
# Production: web servers at two sites behind jump hosts. ../common contains what it shares with staging.
plugin: inventory-script
include: [../common/*.yaml]

vars:
  stage: production

host_defaults:
  transport: {user: deploy}

tags:
  # An amendment changes single values of a shared tag.
  web: {amends: true, vars: {nginx: {workers: 8}}}
  db: {amends: true, vars: {postgres: {max_connections: 400}}}
  north:
    order: 20
    vars: {site: north, dns: !append [198.51.100.53]}
  south:
    order: 20
    vars: {site: south, dns: !append [203.0.113.53]}

hosts:
  - name: web[01:02].north.example.org
    tags: [web, north]
    transport: {proxy_jump: jump.north.example.org}
  - name: web[01:02].south.example.org
    tags: [web, south]
    transport: {proxy_jump: jump.south.example.org}
  - name: db.north.example.org
    tags: [db, north]
    transport: {proxy_jump: jump.north.example.org}
    vars:
      postgres: {max_connections: 800}     # variables of a host override all tags
  - name: replica.north.example.org
    tags: [db, north]
    transport: {proxy_jump: jump.north.example.org}
