---
# The condition of each block holds for its tasks. The handlers that they load inherit it,
# so a host skips those of a role that it does not have, even if they listen to the same topic.
- name: Prepare the service
  when: services_current in services_plan.tasks
  block:
    # Other hosts may already have loaded the handlers of a role that this host gets later.
    - name: Note the roles that the host has reached
      ansible.builtin.set_fact:
        services_reached_roles: >-
          {{ services_reached_roles | default([]) + services_plan.tasks[services_current].roles }}
    - name: Run pre_tasks
      ansible.builtin.include_tasks: "{{ services_plan.tasks[services_current].pre_tasks }}"
      when: services_plan.tasks[services_current].pre_tasks is defined

- name: Run the roles of the service
  when: services_role in services_plan.roles and services_role in services_reached_roles | default([])
  block:
    - name: Run roles
      ansible.builtin.include_role:
        name: "{{ services_role }}"
        public: false
      loop: "{{ services_plan.tasks[services_current].roles }}"
      loop_control:
        loop_var: services_role

- name: Apply the components
  ansible.builtin.import_tasks: components.yml

- name: Run the handlers of the roles
  ansible.builtin.meta: flush_handlers

- name: Finish the service
  when: services_current in services_plan.tasks
  block:
    - name: Run post_tasks
      ansible.builtin.include_tasks: "{{ services_plan.tasks[services_current].post_tasks }}"
      when: services_plan.tasks[services_current].post_tasks is defined

- name: Run the handlers that post_tasks notified
  ansible.builtin.meta: flush_handlers
