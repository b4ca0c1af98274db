---
# meta/argument_specs.yml describes these.
services_root: /
services_only: []
services_package_manager: auto
services_service_manager: auto
services_restart_if_no_reload: false
services_settle: "{{ 10 if ansible_play_batch | length < ansible_play_hosts | length else 0 }}"
