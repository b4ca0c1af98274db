---
services_settings:
  root: "{{ services_root }}"
  only: "{{ services_only }}"
  package_manager: "{{ services_package_manager }}"
  service_manager: "{{ services_service_manager }}"
  restart_if_no_reload: "{{ services_restart_if_no_reload }}"
  settle: "{{ services_settle }}"
