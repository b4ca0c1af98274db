#!/usr/bin/env inventory-script
plugin: inventory-script

tags:
  web:
    services: {nginx: {}, app: {}, docs-site: {}, app-site: {}, backup: {}}
    vars:
      account_name: app
      app_port: 8000
      docs_expires: 1h

services:
  nginx: {order: 10, file: services/nginx.yaml}
  app: {order: 20, file: services/app.yaml}
  docs-site: {order: 30, file: services/docs-site.yaml}
  app-site: {order: 31, file: services/app-site.yaml}
  backup: {order: 40, file: services/backup.yaml}

hosts:
  - {name: web1, tags: [web], transport: {host: 192.0.2.7, user: root}}
