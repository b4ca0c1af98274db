# Prints the variables and services of each host, without connecting to it:
#   ansible-playbook -i examples/inventory/richt.yaml examples/inventory/summary.yml
- name: Summarize each host
  hosts: hypervisor
  gather_facts: false
  tasks:
    - name: Print the cloud and its services
      ansible.builtin.debug:
        msg: "{{ vmango.cloud_name }} listens on {{ vmango.listen }}: {{ inventory_services | map(attribute='name') | join(', ') }}"
