#!/usr/bin/env inventory-script
# Staging: two small machines. ../common contains what it shares with production.
plugin: inventory-script
include: [../common/*.yaml]

vars:
  stage: staging

host_defaults:
  tags: [debugging]
  transport: {user: deploy}

tags:
  debugging:
    order: 20
    vars:
      nginx: {workers: 1}
      postgres: {max_connections: 20}

hosts:
  - name: web.staging.example.org
    tags: [web]
  - name: db.staging.example.org
    tags: [db]
