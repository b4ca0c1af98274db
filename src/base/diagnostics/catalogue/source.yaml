# Host sources. See scripts/build/catalogue.mjs for the entry format.

source/declaration:
  severity: error
  cause: >-
    A host source lacks an option that its type needs, has options that exclude each other, has no usable
    `fields`, or has a condition that cannot work.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name,ip
      web1,192.0.2.1
  fix: >-
    Correct the declaration as the message says; `inventory-script refresh --suggest` prints fields that fit the
    records.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}

source/unknown:
  severity: error
  cause: >-
    `each`, `amends` or the command line names a host source that is not declared.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: rack, name: "${racks.name}"}
    hosts.csv: |
      name,ip
      web1,192.0.2.1
  fix: >-
    Correct the name, or declare the source below `host_sources`.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}

source/unused:
  severity: warning
  cause: >-
    No entry of `hosts` has `each` with this source, so it gives no hosts.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts: []
    hosts.csv: |
      name,ip
      web1,192.0.2.1
  fix: >-
    Add such an entry, or remove the source.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}

source/entry:
  severity: error
  cause: >-
    An entry with `each` or `amends` has a field that cannot work there, such as a name without a reference.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: web}
    hosts.csv: |
      name,ip
      web1,192.0.2.1
  fix: >-
    Take the name from a field of the record, and write the names of variables yourself.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}

source/reference:
  severity: error
  cause: >-
    A reference in an `each` entry names no field of its source, or the field's type does not fit where it is used.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.nmae}"}
    hosts.csv: |
      name,ip
      web1,192.0.2.1
  fix: >-
    Refer to a field that the source declares below `fields`.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}

source/misplaced-reference:
  severity: warning
  cause: >-
    A reference to a host source is outside an `each` entry, where it is plain text.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
      vars: {address: "${racks.ip}"}
    hosts.csv: |
      name,ip
      web1,192.0.2.1
  fix: >-
    Set the variable in the `each` entry.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}", vars: {address: "${racks.ip}"}}

source/free-tag:
  severity: error
  cause: >-
    A tag is taken from a field that is not an enum. Anyone who can edit the data could then select any tag, with
    its services and secrets.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, role: string}
      tags: {web: {}}
      hosts:
        - {each: racks, name: "${racks.name}", tags: ["${racks.role}"]}
    hosts.csv: |
      name,role
      web1,web
  fix: >-
    Give the field an enum of the tags that data may select.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, role: {enum: [web]}}
      tags: {web: {}}
      hosts:
        - {each: racks, name: "${racks.name}", tags: ["${racks.role}"]}

source/unreadable:
  severity: error
  cause: >-
    The file or the output of a source is not a table, a list of records or a state.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name,ip
      "web1,192.0.2.1
  fix: >-
    Correct it at the place that the message names, or export it again.
  corrected:
    hosts.csv: |
      name,ip
      web1,192.0.2.1

source/missing-key:
  severity: error
  cause: >-
    A field or `where` reads a column that does not exist, or a required field reads a key that no record has.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name,address
      web1,192.0.2.1
  fix: >-
    Name the column or key with `from`.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: {type: ip, from: address}}
      hosts:
        - {each: racks, name: "${racks.name}"}

source/similar-key:
  severity: warning
  cause: >-
    No record has a key that an optional field or `where` reads, but the records have a similar one.
  example:
    inventory.yaml: |
      host_sources:
        cmdb: {type: json, file: hosts.json, fields: {name: hostname, adress: ip | null}}
      hosts:
        - {each: cmdb, name: "${cmdb.name}"}
    hosts.json: |
      [{"name": "web1", "address": "192.0.2.1"}]
  fix: >-
    Correct the name of the key.

source/comparison:
  severity: warning
  cause: >-
    A comparison in `where` or `from` misses records that it seems to mean. Their value has another letter case or
    another type, or it is a text such as `FALSE`, which counts as true.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          where: env == 'prod'
          fields: {name: hostname}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name,env
      web1,prod
      web2,Prod
  fix: >-
    Correct the records, or convert the value with a filter such as `lower` or `bool`.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          where: env | default('') | lower == 'prod'
          fields: {name: hostname}
      hosts:
        - {each: racks, name: "${racks.name}"}

source/no-effect:
  severity: warning
  cause: >-
    `max_loss` is set for a CSV or JSON `file`. Such a file is read directly, so there is no snapshot to compare it with.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          expect: {max_loss: 10%}
          fields: {name: hostname}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name
      web1
      web2
  fix: >-
    Use `expect.min`, or read the file with a `command`, which gives it a snapshot.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          expect: {min: 2}
          fields: {name: hostname}
      hosts:
        - {each: racks, name: "${racks.name}"}

source/numeric-name:
  severity: warning
  cause: >-
    A field of the type `hostname` has a number such as `198051100200`, which is what a spreadsheet makes of the address
    `198.51.100.200`.
  example:
    inventory.yaml: |
      host_sources:
        racks: {type: csv, file: hosts.csv, fields: {name: hostname}}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name
      198051100200
  fix: >-
    Format the column as text, and enter the address again. If the number is an ID, give the field the type `string`.
  corrected:
    inventory.yaml: |
      host_sources:
        racks: {type: csv, file: hosts.csv, fields: {name: string}}
      hosts:
        - {each: racks, name: "${racks.name}"}

source/null-field:
  severity: warning
  cause: >-
    The `from` of an optional field gives null for every record. A `-` or `/` in a key is read as arithmetic, unless the key
    is in brackets. Without a sign of that mistake, this is a hint.
  example:
    inventory.yaml: |
      host_sources:
        cmdb: {type: json, file: hosts.json, fields: {name: hostname, team: {type: string | null, from: tags.on-call}}}
      hosts:
        - {each: cmdb, name: "${cmdb.name}", vars: {team: "${cmdb.team}"}}
    hosts.json: |
      [{"name": "web1", "tags": {"on-call": "shop"}}]
  command: lint
  fix: >-
    Write such a key in brackets: `tags["on-call"]`.

source/split-at-spaces:
  severity: warning
  cause: >-
    A list field of a CSV source has no `separator`, and has split a cell at a space. A host marked `Non Production` then
    gets the items `Non` and `Production`, and may join the group `production`.
  example:
    inventory.yaml: |
      types:
        Stage: {enum: [non, production]}
      host_sources:
        racks: {type: csv, file: hosts.csv, fields: {name: hostname, stages: list<Stage>}}
      tags: {non: {}, production: {}}
      hosts:
        - {each: racks, name: "${racks.name}", tags: ["${racks.stages}"]}
    hosts.csv: |
      name,stages
      web1,Production
      web2,Non Production
  fix: >-
    If the words belong together, add `separator: ","` to the field, and list the whole values in its enum. If spaces do
    separate the items, add `separator: " "`, or `separator: [",", " "]` if commas do so too.
  corrected:
    inventory.yaml: |
      types:
        Stage: {enum: [non production, production]}
      host_sources:
        racks: {type: csv, file: hosts.csv, fields: {name: hostname, stages: {type: list<Stage>, separator: ","}}}
      tags: {non_production: {}, production: {}}
      hosts:
        - {each: racks, name: "${racks.name}", tags: ["${racks.stages}"]}

source/merge-conflict:
  severity: warning
  cause: >-
    The file of a CSV source has the markers of an unfinished merge. They cause no error here, because `where` or
    `invalid: skip` drops them, but the rows of both sides become hosts.
  example:
    inventory.yaml: |
      host_sources:
        racks: {type: csv, file: hosts.csv, where: "state == 'up'", fields: {name: hostname}}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: "name,state\n<<<<<<< HEAD\nweb1,up\n=======\nweb2,up\n>>>>>>> main\n"
  fix: >-
    Keep the rows that are right, and remove the lines that start with `<<<<<<<`, `=======` and `>>>>>>>`.
  corrected:
    hosts.csv: |
      name,state
      web2,up

source/newer-state:
  severity: warning
  cause: >-
    The Terraform state in a source's `file` has a higher serial than the snapshot, and gives other records. Plays go on with the
    hosts of the snapshot, although Ansible labels the warning of a script as an error.
  situation: >-
    `terraform apply` has replaced a machine, and nobody has run `refresh` since.
  fix: >-
    Run `inventory-script refresh`, and commit the snapshot.

source/invalid-record:
  severity: error
  cause: >-
    A record does not fit the type of a field, or cannot be used as a host's name or connection.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name,ip
      web1,192.0.2.300
  fix: >-
    Correct the record, omit it with `where`, or set `invalid: skip`.
  corrected:
    hosts.csv: |
      name,ip
      web1,192.0.2.1

source/duplicate-name:
  severity: error
  cause: >-
    A record has the host name of another record, of a written host, of a group, or of the controller. Ansible would
    merge them without a message.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name,ip
      web1,192.0.2.1
      web1,192.0.2.2
  fix: >-
    Rename the record, or take the name from a unique field; to add to a host of a source, use `amends`.
  corrected:
    hosts.csv: |
      name,ip
      web1,192.0.2.1
      web2,192.0.2.2

source/skipped-record:
  severity: warning
  cause: >-
    A record does not fit or has a name that is taken, and its source has `invalid: skip`. It gives no host.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          invalid: skip
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name,ip
      web1,192.0.2.1
      web2,none
  fix: >-
    Correct the record, or omit it with `where`.
  corrected:
    hosts.csv: |
      name,ip
      web1,192.0.2.1

source/too-few:
  severity: error
  cause: >-
    A source has fewer usable records than `expect.min`, which is 1 by default. An empty answer is more often a
    fault than an empty fleet.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
    hosts.csv: |
      name,ip
  fix: >-
    Check the source and its `where`, or lower `expect.min`.
  corrected:
    hosts.csv: |
      name,ip
      web1,192.0.2.1

source/host-gone:
  severity: warning
  cause: >-
    An amendment names a host that its source does not have, or the `hosts` or `match` of a tag names one that no source has. Neither creates a host.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
        - {name: web2, amends: racks, vars: {backup: true}}
    hosts.csv: |
      name,ip
      web1,192.0.2.1
  fix: >-
    Correct the name, or remove the amendment, the item or the term.
  corrected:
    hosts.csv: |
      name,ip
      web1,192.0.2.1
      web2,192.0.2.2

source/amendment-conflict:
  severity: error
  cause: >-
    Two amendments set different values at the same path of one host or tag. Like tags of one order, neither wins.
  example:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
        - {name: web1, amends: racks, vars: {backup: true}}
        - {name: web1, amends: racks, vars: {backup: false}}
    hosts.csv: |
      name,ip
      web1,192.0.2.1
  fix: >-
    Set the value in only one of them.
  corrected:
    inventory.yaml: |
      host_sources:
        racks:
          type: csv
          file: hosts.csv
          fields: {name: hostname, ip: ip}
      hosts:
        - {each: racks, name: "${racks.name}"}
        - {name: web1, amends: racks, vars: {backup: true}}

source/no-snapshot:
  severity: error
  cause: >-
    A source has no snapshot, or its declaration has changed since the snapshot was written. This is never taken as
    an empty source.
  example:
    inventory.yaml: |
      host_sources:
        cmdb: {type: json, command: [./list-hosts], fields: {name: hostname}}
      hosts:
        - {each: cmdb, name: "${cmdb.name}"}
  command: hosts
  fix: >-
    Run `inventory-script refresh`, and commit the snapshot.

source/not-checked:
  severity: warning
  cause: >-
    A source has no current snapshot, so only its declaration and its entries were checked.
  example:
    inventory.yaml: |
      host_sources:
        cmdb: {type: json, command: [./list-hosts], fields: {name: hostname}}
      hosts:
        - {each: cmdb, name: "${cmdb.name}"}
  fix: >-
    Run `inventory-script refresh`, and commit the snapshot.

source/damaged-snapshot:
  severity: error
  cause: >-
    A snapshot is not valid, for example because it was cut off or has a merge conflict.
  example:
    inventory.yaml: |
      host_sources:
        cmdb: {type: json, command: [./list-hosts], fields: {name: hostname}}
      hosts:
        - {each: cmdb, name: "${cmdb.name}"}
    .inventory.hosts/cmdb.json: |
      {"format": 1, "records": [
  fix: >-
    Restore it from version control, or run `inventory-script refresh`.

source/snapshot-format:
  severity: error
  cause: >-
    A snapshot was written by a later version, in a format that this one cannot read.
  example:
    inventory.yaml: |
      host_sources:
        cmdb: {type: json, command: [./list-hosts], fields: {name: hostname}}
      hosts:
        - {each: cmdb, name: "${cmdb.name}"}
    .inventory.hosts/cmdb.json: |
      {"format": 2}
  fix: >-
    Upgrade inventory-script.

source/fetch-failed:
  severity: error
  cause: >-
    The command or plugin of a source failed, warned, took too long or printed too much. The old snapshot stays.
  situation: >-
    The credentials for a cloud have expired.
  fix: >-
    Fix the cause that the message quotes, and refresh again.

source/plugin-warning:
  severity: warning
  cause: >-
    Ansible warned while it read a source, and `allow_warnings` allows that.
  situation: >-
    A plugin warns that one of its options is deprecated.
  fix: >-
    Make sure that the warning does not mean that hosts are missing.

source/sensitive:
  severity: error
  cause: >-
    A field or `where` reads a value that Terraform marks as sensitive, or a copy of one. A snapshot is not encrypted.
  situation: >-
    A field reads the attribute `password` of a resource.
  fix: >-
    Remove the field, and pass the secret as a `!vault` value or a sensitive export.

source/tainted:
  severity: warning
  cause: >-
    Terraform has marked an instance as tainted, and will replace it. It is still a record.
  situation: >-
    A provisioner of the instance failed.
  fix: >-
    Apply the configuration again, then refresh.

source/not-suggested:
  severity: warning
  cause: >-
    The inventory from `refresh --suggest` lacks something. Either the Terraform state has resources of an Ansible provider,
    such as `ansible_group`, that the source does not read, or a declared field fails or gives no value.
  situation: >-
    An `ansible_group` sets the port of the hosts in its child groups.
  fix: >-
    Write each group as a tag with its variables, and let the tags of its children include it. Correct a field, and run the
    command again.

source/loss:
  severity: error
  cause: >-
    A refresh would lose at least three hosts, and a larger share than `expect.max_loss`, in total or of one tag,
    or the snapshot is too damaged to compare. The old snapshot stays.
  situation: >-
    A token may no longer read one of two regions.
  fix: >-
    If the hosts have really gone, run `inventory-script refresh --accept-loss`.

source/all-lost:
  severity: warning
  cause: >-
    A source has lost all its hosts with a tag. They are only one or two, so `max_loss` does not refuse the snapshot.
  situation: >-
    The label of the only database server was removed.
  fix: >-
    Check the source before you commit the snapshot.

source/other-state:
  severity: error
  cause: >-
    The Terraform state has another lineage or a lower serial than the one in the snapshot. The old snapshot stays.
  situation: >-
    Another workspace is selected.
  fix: >-
    Check the workspace and the backend; if the state is the right one, run `inventory-script refresh
    --accept-loss`.

source/not-compared:
  severity: warning
  cause: >-
    `refresh` replaces a damaged snapshot, so it cannot notice lost hosts.
  situation: >-
    The snapshot of a source without a limit on losses was cut off.
  fix: >-
    Review the change of the snapshot before you commit it.

source/not-written:
  severity: error
  cause: >-
    A snapshot could not be written. The old one stays.
  situation: >-
    The folder of the inventory is read-only.
  fix: >-
    Fix the cause that the message names, and refresh again.
