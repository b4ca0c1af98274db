---
- name: Create the account, with a group of the same name
  ansible.builtin.user:
    name: "{{ account_name }}"
    home: "{{ account_home }}"
    shell: /usr/sbin/nologin
    system: true
