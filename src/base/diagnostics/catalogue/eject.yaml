# Turning a typed inventory into an ordinary one. See scripts/build/catalogue.mjs for the entry format.

eject/not-written:
  severity: error
  cause: >-
    The ordinary inventory cannot be written, or a file of `group_vars` or `host_vars` cannot be copied. `eject` only writes
    to a folder that is new or empty, and replaces no file. For a YAML name, it writes one new YAML file, which must be in
    a folder where Ansible finds the same `group_vars` and `host_vars` as before.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    plain/hosts.yml: |
      all: {}
  command: eject --output plain
  fix: >-
    Choose a new folder, or move the existing files away. A YAML file must be new, and beside the typed inventory.
  correctedCommand: eject --output ordinary

eject/mismatch:
  severity: error
  cause: >-
    With the inventory that `eject` would write, a host would get another value, or the hosts of a group would be in another
    order. The usual cause is a value in the `group_vars` beside the playbooks. The typed inventory overrides that value, but
    an ordinary inventory does not.
  example:
    inventory.yaml: |
      vars: {port: 8080}
      hosts: [{name: web1}]
    group_vars/all.yml: |
      port: 80
      zone: eu
  command: eject --output plain
  fix: >-
    Remove the overridden value from that file. If some hosts need it, give it to them in the inventory.
  corrected:
    group_vars/all.yml: |
      zone: eu

eject/unprotected:
  severity: error
  cause: >-
    `eject` would copy text from a file that Git ignores or git-crypt encrypts to a path that Git would commit unencrypted.
  situation: >-
    `.gitignore` has `/group_vars/all/local.yml`, and the copy would be `plain/group_vars/all/local.yml`.
  fix: >-
    Add the new paths to `.gitignore` or `.gitattributes` before you run `eject`, or write to a folder outside the repository.

eject/play-differs:
  severity: warning
  cause: >-
    Every host keeps its values, but a play could still notice the change. A value may depend on the folder of the typed
    inventory, or the keys of a map may come in another order.
  example: |
    vars: {certificates: "{{ inventory_dir }}/certs"}
    hosts: [{name: web1}]
  command: eject --output plain
  fix: >-
    Move the files that the value refers to into the new folder, or correct the value there.
