- name: Show how Ansible would reach each host
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Print a summary, without connecting
      ansible.builtin.debug:
        msg: "{{ item }}: {{ host.ansible_connection | default('ssh') }} to {{ host.ansible_host }} as {{ host.ansible_user }}"
      vars:
        host: "{{ hostvars[item] }}"
      loop: "{{ groups['all'] }}"
