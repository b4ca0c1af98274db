---
# `any_tags` selects a task whatever `--tags` and `--skip-tags` say, so that they reach the tasks
# of roles. `always` would not do: it is often skipped. Components have no tags.

# The playbook `deploy` does this once, before the first batch.
- name: Check the run as a whole
  ansible.builtin.include_tasks: check.yml
  when: services_is_checked is not defined
  tags: &any_tags
    - "{{ ['untagged'] if 'tagged' in ansible_skip_tags else ansible_run_tags | difference(ansible_skip_tags) }}"

- name: Render the templates and check the host
  inventory_script.core.plan_services:
    settings: "{{ services_settings }}"
  register: services_plan

- name: Show the notes of the plan
  ansible.builtin.debug:
    msg: "{{ services_plan.report }}"
  when: services_plan.report | length > 0

- name: Order the services of the batch
  inventory_script.core.order_services:
    settings: "{{ services_settings }}"
  when: services_rollout.has_tasks | default(true)
  register: services_steps
  tags: *any_tags

# Without roles and task files, hosts need not wait for each other's services.
# Ansible merges equal includes of different hosts. With names as items, that could change their order.
- name: Apply the services in their order
  ansible.builtin.include_tasks: components.yml
  loop: "{{ [] if services_steps.batch | default([]) else range(services_plan.services | length) | list }}"
  loop_control:
    loop_var: services_index
    label: service {{ services_index + 1 }}

# All hosts have the same items. With a condition here, their order would be that of the results.
- name: Apply the services of the batch in their order
  ansible.builtin.include_tasks: "{{ 'with-tasks.yml' if services_turn.has_tasks else 'service.yml' }}"
  loop: "{{ services_steps.batch | default([]) }}"
  loop_control:
    loop_var: services_turn
    label: "{{ services_turn.name }}"
  vars:
    services_current: "{{ services_turn.name }}"
  tags: *any_tags
