---
# The loop shows the name of each host's service.
- name: Apply a service
  inventory_script.core.apply_service:
    service: "{{ services_name }}"
    settings: "{{ services_settings }}"
  loop: ["{{ services_plan.services[services_index | int] }}"]
  loop_control:
    loop_var: services_name
  register: services_applied

- name: Show its steps
  ansible.builtin.debug:
    msg: "{{ services_step }}"
  loop: "{{ services_applied.results[0].report }}"
  loop_control:
    loop_var: services_step
    label: "{{ services_plan.services[services_index | int] }}"
