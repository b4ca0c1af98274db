---
- name: Check the names in services_only
  ansible.builtin.fail:
    msg: "`services_only` names services that no host has: {{ services_unknown | join(', ') }}"
  vars:
    services_assigned: >-
      {{ groups['all'] | map('extract', hostvars) | map(attribute='inventory_services', default=[])
         | flatten | map(attribute='name') | list }}
    services_unknown: >-
      {{ (services_only.split(',') if services_only is string else services_only) | map('string')
         | difference(services_assigned) }}
  when:
    - services_only | length > 0
    - services_unknown | length > 0
  run_once: true

- name: Render the templates and check the host
  inventory_script.core.plan_services:
    settings: "{{ services_settings }}"
  register: services_plan

- name: Show the checks that wait for packages
  ansible.builtin.debug:
    msg: "{{ services_plan.report }}"
  when: services_plan.report | length > 0

# Ansible merges equal includes of different hosts. With names as items, that could change their order.
- name: Apply the services in their order
  ansible.builtin.include_tasks: service.yml
  loop: "{{ range(services_plan.services | length) | list }}"
  loop_control:
    loop_var: services_index
    label: service {{ services_index + 1 }}
