roles: [account]
configs:
  program:
    path: /opt/app/app.py
    group: app
    mode: "0640"
    copy: {file: files/app.py}
    validate: python3 -m ast %s
processes:
  server:
    type: systemd
    unit: app.service
    enabled: true
    restart_on: [config.program]
    unit_file: {template: {file: templates/app.service.j2}}
post_tasks: tasks/check-app.yml
