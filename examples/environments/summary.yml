# Prints the tags and services of each host, without connecting to it:
#   ansible-playbook -i examples/environments/staging/inventory.yaml examples/environments/summary.yml
- name: Summarize each host
  hosts: all
  gather_facts: false
  tasks:
    - name: Print stage, tags and services
      ansible.builtin.debug:
        msg: "{{ stage }}: {{ inventory_tags | join(', ') }}; {{ inventory_services | map(attribute='name') | join(', ') }}"
