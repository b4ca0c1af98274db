---
# By default, Ansible continues without an inventory that has errors, and exits with 0.
# This play then runs on the controller, only to fail.
- name: Apply the services of every host
  hosts: "{{ 'all' if groups['all'] else 'localhost' }}"
  become: "{{ groups['all'] | length > 0 and services_root | default('/') is match('/+$') }}"
  pre_tasks:
    - name: Check that there are hosts
      ansible.builtin.fail:
        msg: the inventory has no hosts, or could not be read
      when: groups['all'] | length == 0
      run_once: true
  roles:
    - inventory_script.core.services
