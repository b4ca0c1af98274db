# The timer starts the job, so a deployment neither starts nor stops it.
processes:
  job:
    type: systemd
    unit: backup.service
    unit_file:
      template:
        inline: |
          [Service]
          Type=oneshot
          ExecStart=tar --create --file /var/backups/app.tar --directory /var/lib app
  timer:
    type: systemd
    unit: backup.timer
    enabled: true
    unit_file:
      template:
        inline: |
          [Timer]
          OnCalendar=daily
          [Install]
          WantedBy=timers.target
