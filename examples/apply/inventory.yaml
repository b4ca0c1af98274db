#!/usr/bin/env inventory-script
# Two hosts whose services `site.yml` applies. Both use a local connection, so that the example runs on your own machine.
# It writes to the folder `made` next to this file:
#
#   ansible-playbook -i inventory.yaml site.yml
plugin: inventory-script

tags:
  hypervisor:
    order: 10
    description: runs virtual machines behind Vmango
    services:
      vmango-repository: {}
      vmango: {}
    vars:
      vmango:
        listen: "127.0.0.1:8080"
        libvirt_uri: qemu:///system
      # Ansible templates are passed on unchanged. This one reads the secret source below, during the play.
      vmango_token: "{{ lookup('inventory_script.core.secret', 'vmango_token') }}"

  home:
    order: 20
    vars: {vmango: {cloud_name: Home}}

  net:
    order: 20
    vars: {vmango: {cloud_name: Net}}
    # Removes the service. Without this line, plays would leave it installed.
    services: {legacy-proxy: {state: absent}}

services:
  vmango-repository: {order: 10, file: services/vmango-repository.yaml}
  vmango: {order: 20, file: services/vmango.yaml}
  legacy-proxy: {order: 30, file: services/legacy-proxy.yaml}

# A file encrypted with ansible-vault. Only plays read it.
secret_sources:
  default: {type: yaml, file: secrets/default.yaml}

hosts:
  - name: gena
    tags: [home, hypervisor]
    transport: {type: local}
  - name: lanst
    tags: [net, hypervisor]
    transport: {type: local}
