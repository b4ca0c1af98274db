# A wrapper of the role `inventory_script.core.services` that writes to a folder by default.
- name: Check where files are placed
  ansible.builtin.assert:
    that: apply_prefix is match('/')
    fail_msg: "apply_prefix must be an absolute path; `/` is the host's own file system"
    quiet: true

- name: Apply services
  ansible.builtin.import_role:
    name: inventory_script.core.services
  vars:
    services_root: "{{ apply_prefix }}"
    services_package_manager: "{{ apply_package_manager if apply_package_manager in ['apt', 'dnf', 'dnf5', 'yum'] else 'none' }}"
    services_service_manager: "{{ 'systemd' if apply_service_manager == 'systemd' else 'none' }}"
    services_restart_if_no_reload: true
