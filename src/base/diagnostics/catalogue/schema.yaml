# The shape of one file. See scripts/build/catalogue.mjs for the entry format.

schema/unknown-field:
  severity: error
  cause: >-
    A field is not allowed here. It may be misspelled, indented wrongly, or a variable that belongs in `vars`.
  example: |
    hosts:
      - name: web1
        rack: a3
  fix: >-
    Correct the name or the indentation, or move the field into `vars`. The message lists the fields that are allowed.
  corrected: |
    hosts:
      - name: web1
        vars: {rack: a3}

schema/missing-field:
  severity: error
  cause: >-
    A required field is missing.
  example: |
    hosts: []
    services:
      nginx:
        binaries: {package: {type: deb, package: nginx}}
  fix: >-
    Add the field that the message names.
  corrected: |
    hosts: []
    services:
      nginx:
        order: 10
        binaries: {package: {type: deb, package: nginx}}

schema/wrong-type:
  severity: error
  cause: >-
    A field has a value of the wrong type, for example text where a number is required.
  example: |
    hosts: []
    tags:
      web: {order: ten}
  fix: >-
    Write a value of the type that the message asks for. For file modes that means quotes: `mode: "0644"`.
  corrected: |
    hosts: []
    tags:
      web: {order: 10}

schema/invalid-value:
  severity: error
  cause: >-
    A value has the right type, but is not one that its field accepts: it is out of range or not one of the allowed words.
  example: |
    hosts:
      - name: web1
        transport: {port: 70000}
  fix: >-
    Use one of the values that the message lists.
  corrected: |
    hosts:
      - name: web1
        transport: {port: 22}

schema/invalid-name:
  severity: error
  cause: >-
    A name is empty or contains invalid characters. Names become parts of Ansible groups, variables and file paths.
  example: |
    hosts:
      - name: web 1
  fix: >-
    Start with an ASCII letter or digit and continue with letters, digits, `-` and `_`. Host names may also be DNS names and
    IP addresses.
  corrected: |
    hosts:
      - name: web-1

schema/plugin:
  severity: error
  cause: >-
    The field `plugin` is missing from a file that starts with `#!`, or names another plugin. Without this field,
    Ansible falls back to its own inventory formats whenever the program reports an error.
  example: |
    #!/usr/bin/env inventory-script
    hosts: []
  fix: >-
    Add `plugin: inventory-script`. If the file belongs to another plugin, do not use it as an inventory here.
  corrected: |
    #!/usr/bin/env inventory-script
    plugin: inventory-script
    hosts: []

schema/no-hosts:
  severity: error
  cause: >-
    Neither the inventory nor any file that it includes has `hosts`. The file is probably not an inventory, or is only
    part of one.
  example: |
    tags:
      web: {}
  fix: >-
    Add `hosts`. If the inventory is meant to have none, write `hosts: []`.
  corrected: |
    tags:
      web: {}
    hosts: []
