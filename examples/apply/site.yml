# Applies the services of every host. Files are written to the folder `made` next to this file, or to the host's own file
# system with `-e apply_prefix=/`.
- name: Apply services
  hosts: all
  become: "{{ apply_prefix | default('made') is match('/+$') }}"
  gather_facts: true
  gather_subset: ['!all', '!min', pkg_mgr, service_mgr]
  roles:
    - services
