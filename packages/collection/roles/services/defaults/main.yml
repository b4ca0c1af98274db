---
# meta/argument_specs.yml describes these.
services_root: /
services_only: []
services_package_manager: auto
services_service_manager: auto
services_restart_if_no_reload: false
