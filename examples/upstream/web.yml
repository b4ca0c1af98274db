# Configures the web servers. Tasks that need the network are skipped until `network.yml` has run:
#   ansible-playbook -i web/inventory.yaml web.yml
# It does not connect to the servers, but writes their files to made/.
- name: Configure web servers
  hosts: web
  gather_facts: false
  vars:
    made: "{{ playbook_dir }}/made/{{ inventory_hostname }}"
    definition: "{{ (inventory_services | selectattr('name', 'equalto', 'resolver') | first).definition }}"
    resolver: "{{ lookup('ansible.builtin.vars', definition).configs.main }}"
  tasks:
    - name: Create the folder of the server
      ansible.builtin.file:
        path: "{{ made }}"
        state: directory
        mode: "0755"
      delegate_to: localhost

    - name: Write the resolver configuration
      ansible.builtin.copy:
        content: "{{ resolver.template.inline }}"
        dest: "{{ made }}/{{ resolver.path | basename }}"
        mode: "0644"
      delegate_to: localhost

    - name: Configure the shop
      ansible.builtin.copy:
        content: |
          listen = {{ shop.listen }}
          database = {{ shop.database }}
          network = {{ vpc_id }} in {{ region }}
        dest: "{{ made }}/shop.conf"
        mode: "0644"
      delegate_to: localhost
      when: inventory_unknown is not defined

    - name: Report missing values
      ansible.builtin.debug:
        msg: "{{ inventory_hostname }} waits for {{ inventory_unknown.values() | unique | join(', ') }}"
      when: inventory_unknown is defined
