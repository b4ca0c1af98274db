# The folder to which files are written. The default is next to the playbook, so that trying the example does not change
# the machine. With `-e apply_prefix=/`, files go to the host's own file system. With any other folder, packages and units
# are skipped, and owner, group and SELinux context are not set: nothing outside the folder changes.
apply_prefix: "{{ playbook_dir }}/made/{{ inventory_hostname }}"

# The package manager and service manager of the host; `none` skips packages or units.
apply_package_manager: "{{ ansible_facts['pkg_mgr'] if apply_prefix is match('/+$') else 'none' }}"
apply_service_manager: "{{ ansible_facts['service_mgr'] if apply_prefix is match('/+$') else 'none' }}"
