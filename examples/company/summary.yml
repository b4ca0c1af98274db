# Prints a summary of each host, without connecting to it:
#   ansible-playbook -i examples/company/web/staging/inventory.yaml examples/company/summary.yml
- name: Summarise each host
  hosts: all
  gather_facts: false
  tasks:
    - name: Print stage, tags and jump host
      ansible.builtin.debug:
        msg: "{{ stage }}: {{ inventory_tags | join(', ') }}; {{ ansible_ssh_common_args | default('directly') }}"

    - name: Read the secrets, with --vault-password-file
      ansible.builtin.include_vars:
        file: "{{ inventory_secret_sources.default.file }}"
        name: secrets
      when: read_secrets | default(false) | bool
      no_log: true
