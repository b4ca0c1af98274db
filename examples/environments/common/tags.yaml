# Tags of both environments. An inventory that includes this file can add tags, and amend these.
tags:
  base:
    order: 0
    description: all machines
    services: {chrony: {}}
    vars:
      dns: [192.0.2.53]
      chrony: {servers: [ntp.example.org]}

  web:
    order: 10
    includes: [base]
    services: {nginx: {}}
    vars:
      nginx:
        workers: 2
        access_log: true

  db:
    order: 10
    includes: [base]
    services: {postgres: {}}
    vars:
      postgres: {port: 5432, max_connections: 100}
