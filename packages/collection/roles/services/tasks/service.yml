---
- name: Apply the components, if the host has the service
  ansible.builtin.import_tasks: components.yml
  when: services_current in services_steps.own
  vars:
    services_index: "{{ services_steps.own[services_current].index }}"
