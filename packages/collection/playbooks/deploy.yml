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
    # `--start-at-task` may skip the check.
    services_has_work: >-
      {{ inventory_hostname in services_rollout.hosts if services_rollout is defined
         else inventory_services | default([]) | length > 0 }}
  tasks:
    - name: Check that there are hosts
      ansible.builtin.fail:
        msg: the inventory has no hosts, or could not be read
      when: groups['all'] | length == 0
      run_once: true
      tags: &any_tags
        - "{{ ['untagged'] if 'tagged' in ansible_skip_tags else ansible_run_tags | difference(ansible_skip_tags) }}"

    - name: Check the run as a whole
      ansible.builtin.import_role:
        name: inventory_script.core.services
        tasks_from: check.yml

    # Only a play reads these settings by itself. Newer cores no longer have them.
    - name: Gather facts
      ansible.builtin.gather_facts: &fact_settings
        fact_path: "{{ query('ansible.builtin.config', 'DEFAULT_FACT_PATH', on_missing='skip') | first | default(omit, true) }}"
        gather_subset: "{{ query('ansible.builtin.config', 'DEFAULT_GATHER_SUBSET', on_missing='skip') | first | default(omit, true) }}"
        gather_timeout: "{{ query('ansible.builtin.config', 'DEFAULT_GATHER_TIMEOUT', on_missing='skip') | first | default(omit, true) }}"
      when: services_has_work | bool and services_needs_facts | bool
      tags: [always]

    # Templates may read their facts, but the run does not depend on these hosts.
    - name: Gather the facts of hosts without services  # noqa: ignore-errors
      ansible.builtin.gather_facts: *fact_settings
      when: not services_has_work | bool and services_needs_facts | bool
      ignore_unreachable: true
      ignore_errors: true
      tags: [always]

    # Ansible ends a rollout if all hosts of a batch turn out to be unreachable, but not if it knew before.
    - name: Find the unreachable hosts
      ansible.builtin.ping:
      when:
        - services_serial is defined and services_has_work | bool
        - not services_needs_facts | bool or 'always' in ansible_skip_tags
      tags: *any_tags

# A host without services would take a place in a batch, and could be all of the first one.
- name: Apply the services of every host
  hosts: >-
    {{ (hostvars.values() | selectattr('services_rollout', 'defined') | map(attribute='services_rollout.hosts') | first or 'all')
       if services_serial is defined and hostvars is defined else 'all' }}
  become: "{{ services_root | default('/') is match('/+$') }}"
  # Only if `--start-at-task` skipped the first play.
  gather_facts: >-
    {{ hostvars is defined and lookup('ansible.builtin.config', 'DEFAULT_GATHERING') != 'explicit'
       and ansible_play_hosts_all | length > 0 and 'services_rollout' not in hostvars[ansible_play_hosts_all[0]] }}
  serial: "{{ services_serial | default(0) }}"
  max_fail_percentage: "{{ 0 if services_serial is defined else 100 }}"
  vars:
    services_is_checked: true
  pre_tasks:
    # With forced handlers, `max_fail_percentage` may miss a failure. Here, a host that failed
    # cannot be told from one that became unreachable during its batch.
    - name: End the rollout if an earlier batch failed
      ansible.builtin.meta: end_play
      when:
        - services_serial is defined and services_rollout.forces_handlers | default(true)
        - >-
          ansible_play_hosts_all | difference(ansible_play_hosts) | map('extract', hostvars)
          | map('list') | flatten | intersect(['services_plan', 'services_steps']) | length > 0
      tags: *any_tags
  roles:
    - role: inventory_script.core.services
      when: inventory_services | default([]) | length > 0
