configs:
  page: {path: /var/www/docs/index.html, mode: "0644", copy: {file: files/index.html}}
  site:
    path: /etc/nginx/conf.d/docs.conf
    template: {file: templates/docs.conf.j2}
    validate: nginx -t
processes:
  nginx: {type: systemd, unit: nginx.service, shared: true, reload_on: [config.site]}
