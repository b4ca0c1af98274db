# Definitions shared by the web team's staging and production inventories.
tags:
  web:
    order: 10
    includes: [base]
    services: {nginx: {}}
    vars:
      nginx: {workers: 2}
      db_url: "postgres://app:${platform.db_password}@${platform.database.host}/shop"
services:
  nginx:
    order: 20
    binaries:
      package: {type: deb, package: nginx}
    configs:
      site:
        path: /etc/nginx/conf.d/site.conf
        mode: "0644"
        template: {inline: "server { server_name {{ inventory_hostname }}; }\n"}
    processes:
      server: {type: systemd, unit: nginx.service, restart_on: [binary.package], reload_on: [config.site]}
variables:
  database: {type: Endpoint, required: true}
