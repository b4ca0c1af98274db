---
# By default, Ansible continues without an inventory that has errors, and exits with 0.
# This play then runs on the controller, only to fail.
- name: Check the run, and gather the facts of every host
  hosts: "{{ 'all' if groups['all'] else 'localhost' }}"
  become: "{{ groups['all'] | length > 0 and services_root | default('/') is match('/+$') }}"
  gather_facts: false
  max_fail_percentage: "{{ 0 if services_serial is defined else 100 }}"
  vars:
    services_gathering: "{{ lookup('ansible.builtin.config', 'DEFAULT_GATHERING') }}"
    services_needs_facts: >-
      {{ services_gathering == 'implicit' or (services_gathering == 'smart' and 'module_setup' not in ansible_facts) }}
  tags: [always]
  tasks:
    - name: Check that there are hosts
      ansible.builtin.fail:
        msg: the inventory has no hosts, or could not be read
      when: groups['all'] | length == 0
      run_once: true

    - name: Check the run as a whole
      ansible.builtin.import_role:
        name: inventory_script.core.services
        tasks_from: check.yml

    - name: Gather facts
      ansible.builtin.gather_facts:
      when: inventory_hostname in services_rollout.hosts and services_needs_facts | bool

    # Templates may read their facts, but the run does not depend on these hosts.
    - name: Gather the facts of hosts without services  # noqa: ignore-errors
      ansible.builtin.gather_facts:
      when: inventory_hostname not in services_rollout.hosts and services_needs_facts | bool
      ignore_unreachable: true
      ignore_errors: true

    # Ansible ends a rollout if all hosts of a batch turn out to be unreachable, but not if it knew before.
    - name: Find the unreachable hosts
      ansible.builtin.ping:
      when: services_serial is defined and inventory_hostname in services_rollout.hosts and not services_needs_facts | bool

# A host without services would take a place in a batch, and could be all of the first one.
- name: Apply the services of every host
  hosts: >-
    {{ (hostvars.values() | selectattr('services_rollout', 'defined') | map(attribute='services_rollout.hosts') | first or 'all')
       if services_serial is defined and hostvars is defined else 'all' }}
  become: "{{ services_root | default('/') is match('/+$') }}"
  gather_facts: false
  serial: "{{ services_serial | default(0) }}"
  max_fail_percentage: "{{ 0 if services_serial is defined else 100 }}"
  vars:
    services_is_checked: true
  roles:
    - role: inventory_script.core.services
      when: inventory_services | default([]) | length > 0
