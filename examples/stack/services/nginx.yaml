# This service owns nginx. The sites only reload it.
binaries:
  nginx: {type: deb, package: nginx}
configs:
  default-site: {path: /etc/nginx/sites-enabled/default, state: absent, validate: nginx -t}
processes:
  nginx: {type: systemd, unit: nginx.service, enabled: true, timeout: 30s, reload_on: [config.default-site]}
