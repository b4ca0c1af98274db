configs:
  site:
    path: /etc/nginx/conf.d/app.conf
    template: {file: templates/app.conf.j2}
    validate: nginx -t
processes:
  nginx: {type: systemd, unit: nginx.service, shared: true, reload_on: [config.site]}
