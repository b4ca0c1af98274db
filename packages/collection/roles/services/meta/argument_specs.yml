---
argument_specs:
  main:
    short_description: Apply the services of each host
    description:
      - Installs or removes the packages, files and systemd units of the host's services, in ascending order.
      - An absent service deletes only the files that it created, and brings back those that it replaced.
      - Runs the roles and task files of present services.
      - Renders all templates and checks the host before it changes anything.
    author: The inventory-script authors
    options:
      services_root:
        description:
          - An absolute path on the host, below which files are written.
          - With any folder but C(/), packages, units, owners, groups and SELinux contexts stay unchanged.
          - Roles, task files and C(validate) commands do not run there.
        type: str
        default: /
      services_only:
        description: The names of the services to apply. An empty list selects all.
        type: list
        elements: str
        default: []
      services_package_manager:
        description: The only package manager to use. Packages of another kind are skipped.
        type: str
        choices: [auto, apt, dnf, dnf5, yum, none]
        default: auto
      services_service_manager:
        description: With C(none), units are skipped. With C(systemd), they are managed even below I(services_root).
        type: str
        choices: [auto, systemd, none]
        default: auto
      services_restart_if_no_reload:
        description: Restart a unit that has C(reload_on) but cannot reload, instead of failing.
        type: bool
        default: false
      services_settle:
        description:
          - The seconds to wait after a service has started or restarted daemons. The host fails unless they keep running.
          - The default is 10 if the play has several batches, and otherwise 0.
        type: float
