# Definitions shared by the platform team's staging and production inventories.
tags:
  db:
    order: 10
    includes: [base]
    services: {postgres: {}}
    vars:
      postgres: {port: 5432, max_connections: 50}
services:
  postgres:
    order: 20
    binaries:
      package: {type: deb, package: postgresql}
    configs:
      settings:
        path: /etc/postgresql/16/main/conf.d/company.conf
        mode: "0644"
        template: {inline: "port = {{ postgres.port }}\nmax_connections = {{ postgres.max_connections }}\n"}
    processes:
      server: {type: systemd, unit: postgresql.service, restart_on: [binary.package, config.settings]}
