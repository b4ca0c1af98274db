# The web interface, and the agent that it connects to.
binaries:
  package:            # on hosts that install with dnf
    type: rpm
    package: vmango
    version: "0:0.14.1-1.el9.x86_64"
  deb:                # on hosts that install with apt
    type: deb
    package: vmango
    version: "0.14.1-1"

configs:
  main:
    path: /etc/vmango/vmango.conf
    owner: root
    group: root
    mode: "0640"
    selinux: system_u:object_r:etc_t:s0
    template:
      file: templates/vmango.conf.j2
  token:
    path: /etc/vmango/token
    owner: root
    group: root
    mode: "0600"
    sensitive: true   # neither shown with --diff nor logged
    template:
      inline: |
        {{ vmango_token }}
  banner:
    path: /etc/vmango/banner.txt
    mode: "0644"
    template:
      inline: |
        Welcome to {{ vmango.cloud_name }}.

processes:
  web:
    type: systemd
    unit: vmango-web.service
    enabled: true
    timeout: 1m30s
    restart_on: [binary.package, binary.deb, config.main]
    reload_on: [config.banner]
    after: [agent]
    unit_file:
      mode: "0644"
      template:
        file: templates/vmango-web.service.j2
    overrides:
      10-limits.conf:
        mode: "0644"
        template:
          inline: |
            [Service]
            LimitNOFILE=65536
  agent:
    type: systemd
    unit: vmango-agent.service
    enabled: true
    restart_on: [binary.package, binary.deb, config.token]
