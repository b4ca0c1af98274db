#!/usr/bin/env inventory-script
# Staging: two small machines. ../common contains what it shares with production.
plugin: inventory-script
include: [../common/*.yaml]

vars:
  stage: staging

host_defaults:
  transport: {user: deploy}

tags:
  web: {amends: true, vars: {nginx: {workers: 1}}}
  db: {amends: true, vars: {postgres: {max_connections: 20}}}

hosts:
  - name: web.staging.example.org
    tags: [web]
  - name: db.staging.example.org
    tags: [db]
