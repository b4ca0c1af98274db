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
  tags: &any_tags
    - "{{ ['untagged'] if 'tagged' in ansible_skip_tags else ansible_run_tags | difference(ansible_skip_tags) }}"

# Delegated, so that it does not depend on the connection settings of the first host.
- name: Check the roles and task files of all hosts
  inventory_script.core.check_rollout:
    settings: "{{ services_settings }}"
  register: services_rollout
  delegate_to: localhost
  run_once: true
  tags: *any_tags
