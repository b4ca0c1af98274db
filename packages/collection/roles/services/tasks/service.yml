---
# Includes with different items run one after the other, which keeps the handlers of services apart.
- name: Choose the steps of the service
  ansible.builtin.include_tasks: "{{ 'with-tasks.yml' if services_current else 'components.yml' }}"
  loop: ["{{ services_next if services_next in services_plan.tasks else '' }}"]
  loop_control:
    loop_var: services_current
  vars:
    services_next: "{{ services_plan.services[services_index] }}"
