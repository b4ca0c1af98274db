---
# The playbook `deploy` does this once, before the first batch.
- name: Check the run as a whole
  ansible.builtin.include_tasks: check.yml
  when: services_is_checked is not defined

- name: Render the templates and check the host
  inventory_script.core.plan_services:
    settings: "{{ services_settings }}"
  register: services_plan

- name: Show the notes of the plan
  ansible.builtin.debug:
    msg: "{{ services_plan.report }}"
  when: services_plan.report | length > 0

# Ansible merges equal includes of different hosts. With names as items, that could change their order.
- name: Apply the services in their order
  ansible.builtin.include_tasks: "{{ 'service.yml' if services_rollout.has_tasks else 'components.yml' }}"
  loop: "{{ range(services_plan.services | length) | list }}"
  loop_control:
    loop_var: services_index
    label: service {{ services_index + 1 }}
