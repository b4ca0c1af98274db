# Results that are lists, pages and files. See scripts/build/catalogue.mjs for the entry format.

report/no-value:
  severity: error
  cause: >-
    `get` cannot print the value. The host does not have the variable, the value is sensitive, or it comes from another
    inventory (an upstream) that has not published it yet.
  example: |
    hosts:
      - {name: web1, vars: {workers: 4}}
  command: get web1 worker
  fix: >-
    Correct the name of the variable, add `--reveal` for a sensitive value, or run `apply` on the upstream. `inventory-script
    explain HOST` lists all variables of a host.
  correctedCommand: get web1 workers

report/omitted:
  severity: warning
  cause: >-
    A host, or one of its settings, is omitted because the output format cannot express it.
  example: |
    hosts:
      - {name: router1, vars: {ansible_connection: network_cli}}
  command: hosts --format ssh-config
  fix: >-
    You can ignore this if the omission does not matter. Otherwise change the value that the message names, or choose
    another `--format`.

report/not-written:
  severity: error
  cause: >-
    A result cannot be written to the file that `--output` names. An existing file is not replaced unless you ask for it.
    Text from a file that Git ignores is not written where Git would commit it.
  example:
    inventory.yaml: |
      hosts: [{name: web1}]
    hosts.txt: |
      notes of last week
  command: hosts --output hosts.txt
  fix: >-
    Choose another name, or replace the file with `--force`.
  correctedCommand: hosts --output hosts.txt --force
