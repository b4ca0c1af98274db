---
# Every host of the batch runs this file.
- name: Note the handlers of the host, before a service that it lacks loads any
  ansible.builtin.set_fact:
    services_handlers: "{{ query('inventory_script.core.host_handlers', 'list') }}"
  when: services_current not in services_steps.present
  tags: &any_tags
    - "{{ ['untagged'] if 'tagged' in ansible_skip_tags else ansible_run_tags | difference(ansible_skip_tags) }}"

# Handlers inherit the condition of the block that loads them, so a host runs them if it has this
# service, or got their role from an earlier one. The lookup also knows the roles that were not foreseen.
- name: Prepare the service
  when: &has_role >-
    services_current in services_steps.present
    or role_path | realpath in services_steps.reached[services_current] | default([])
    or lookup('inventory_script.core.host_handlers', 'may_run')
  block:
    - name: Run pre_tasks
      ansible.builtin.include_tasks: "{{ services_steps.own[services_current].pre_tasks }}"
      when: services_steps.own[services_current].pre_tasks is defined
      tags: *any_tags

    # One loop loads the handlers of all roles before the first role runs.
    - name: Run roles
      ansible.builtin.include_role:
        name: "{{ services_role }}"
        public: false
      loop: "{{ services_steps.own[services_current].roles | default([]) }}"
      loop_control:
        loop_var: services_role
      tags: *any_tags

# The roles report no change in the next run, so their handlers have to run in this one.
- name: Apply the components, and postpone a failure
  any_errors_fatal: false
  block:
    - name: Apply the components
      ansible.builtin.import_tasks: service.yml
  rescue:
    - name: Postpone the failure
      ansible.builtin.debug:
        msg: the host fails when the handlers of {{ services_current }} have run

- name: Run the handlers of the roles
  ansible.builtin.meta: flush_handlers
  tags: *any_tags

# No include may follow a flush: core 2.14 lets a host without handlers run its next task early.
- name: Note whether the components failed
  ansible.builtin.set_fact:
    services_has_failed: "{{ services_applied | default({}) is failed }}"
  tags: *any_tags

- name: Finish the service
  when: *has_role
  block:
    - name: Run post_tasks
      ansible.builtin.include_tasks: "{{ services_steps.own[services_current].post_tasks }}"
      when: services_steps.own[services_current].post_tasks is defined and not services_has_failed
      tags: *any_tags

- name: Run the handlers that post_tasks notified
  ansible.builtin.meta: flush_handlers
  tags: *any_tags

- name: Fail if the components failed
  ansible.builtin.fail:
    msg: the service {{ services_current }} failed; the task "Apply a service" shows why
  when: services_has_failed
  tags: *any_tags
