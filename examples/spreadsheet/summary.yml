- name: Show what the table gives each host
  hosts: all
  gather_facts: false
  tasks:
    - name: Print a summary, without connecting
      ansible.builtin.debug:
        msg: "{{ inventory_hostname }} at {{ ansible_host }} in rack {{ rack }} runs {{ workers }} workers"
