# Host sources. See scripts/build/catalogue.mjs for the entry format.

source/declaration:
  severity: error
  cause: >-
    The declaration of a host source is incomplete or not valid. It lacks an option that its type needs, has options that
    exclude each other, has no usable `fields`, or has a `where` or `filter` that cannot work.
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
    A host source creates no hosts, because no entry of `hosts` names it in `each`.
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
    An entry of `hosts` with `each` or `amends` has a field that cannot work there. For example, its `name` refers to no field
    of the source, so every record would get the same name.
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
    Take the host's name from a field, as in `${racks.name}`. Write the names of variables and settings in the entry, and use
    references only for their values.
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
    A reference to a host source, such as `${racks.ip}`, is outside an entry with `each`. It is not replaced there, and stays
    plain text.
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
    The file or output of a host source cannot be read as a table, a list of records or a Terraform state.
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
    A host source lacks a column or key that is needed. A field or `where` reads a column that does not exist, a required
    field reads a key that no record has, or `refresh --suggest` finds no key with the names of the hosts.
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
    An optional field or `where` reads a key that no record has, although the records have a key with a similar name.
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
    A comparison in `where` or `from` does not match records that it probably should match. Their value differs only in letter
    case, in its spaces or in type. Or it is a string such as `FALSE`, which counts as true because it is not empty, or a number
    such as `1,5`, which `int` and `float` turn into 0.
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
    `max_loss` has no effect on a source that reads a CSV or JSON `file`. It limits how many hosts a source may lose compared
    with its snapshot, the copy of its records that `refresh` saves. Such a file is read directly, and has no snapshot.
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
    A field of the type `hostname` has a number as its value. A spreadsheet may have turned an address such as
    `198.51.100.200` into the number `198051100200`.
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
    The `from` of an optional field gives null for every record. A common cause is a key with `-` or `/`, which is read as
    arithmetic unless the key is in brackets. If nothing points to missing brackets, this is only a hint.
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
    The file of a CSV source has the conflict markers of an unfinished Git merge. The lines with the markers cause no error,
    because `where` or `invalid: skip` drops them, but the rows of both sides become hosts.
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
    The Terraform state in a source's `file` is newer than the snapshot that `refresh` saved, or has replaced its state, and has
    other records. A play could reach an address that Terraform has given up.
  situation: >-
    `terraform apply` has replaced a machine, and nobody has run `refresh` since.
  fix: >-
    Run `inventory-script refresh`, and commit the snapshot.

source/invalid-record:
  severity: error
  cause: >-
    A record of a host source has a value that does not fit the type of its field, or cannot be used as a host's name or
    connection setting.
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
    A record of a host source gives a host a name that is already taken. The name belongs to another record, to a host that is
    written in the inventory, to a group, or to the controller, as `localhost` does. Ansible would merge the two without a
    message.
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
    Rename the record, or take the name from a field that is unique. If an entry should only add tags or variables to a host
    of the source, give that entry `amends`.
  corrected:
    hosts.csv: |
      name,ip
      web1,192.0.2.1
      web2,192.0.2.2

source/skipped-record:
  severity: warning
  cause: >-
    A record of a host source is skipped, because it is invalid or its name is already taken. This is not an error, because
    the source has `invalid: skip`.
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
    A host source has fewer usable records than `expect.min`, which is 1 by default. If a source returns nothing, it is more
    likely to have failed than to have no machines.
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
    An entry with `amends`, or the `hosts` or `match` of a tag, names a host that the host sources do not have. Naming a host
    in these places does not create it. Since a source can lose a host at any time, this is only a warning, unless an
    amendment or a list misses a host that is still there under another name, or a table has lost a disabled host.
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
    Correct the name, or remove the entry with `amends`, or remove the name from the tag.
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
    A host source has no snapshot, the copy of its records that `refresh` saves, or its declaration has changed since that
    copy was saved. The program stops, and does not treat the source as empty.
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
    The records of a host source were not checked, because `refresh` has not saved a current snapshot of them. Only the
    declaration of the source and the entries of `hosts` that use it were checked.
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
    The snapshot of a host source, the copy of its records that `refresh` saves, is not valid. For example, it was cut off or
    has a merge conflict.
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
    The snapshot of a host source was written by a later version of this program, in a format that this version cannot read.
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
    The records of a host source could not be fetched. For example, its command or plugin failed, printed a warning, took too
    long or printed too much. The old snapshot is kept.
  situation: >-
    The credentials for a cloud have expired.
  fix: >-
    Fix the cause that the message quotes, and refresh again.

source/plugin-warning:
  severity: warning
  cause: >-
    Ansible printed a warning while it read a host source. That does not stop the refresh, because the source has
    `allow_warnings`.
  situation: >-
    A plugin warns that one of its options is deprecated.
  fix: >-
    Make sure that the warning does not mean that hosts are missing.

source/sensitive:
  severity: error
  cause: >-
    A field or `where` reads a value that Terraform marks as sensitive, or a copy of one. This is refused, because the
    snapshot in which `refresh` saves the records is not encrypted.
  situation: >-
    A field reads the attribute `password` of a resource.
  fix: >-
    Remove the field. Pass the secret as a `!vault` value, or as a sensitive export of another inventory. If the message names a
    resource whose value is no secret, list that resource in the source's `not_secret`.

source/tainted:
  severity: warning
  cause: >-
    Terraform has marked an instance as tainted, and will replace it. Until then, the host source still includes that
    instance.
  situation: >-
    A provisioner of the instance failed.
  fix: >-
    Apply the configuration again, then refresh.

source/not-suggested:
  severity: warning
  cause: >-
    The inventory that `refresh --suggest` prints leaves out a resource or a field. Either the Terraform state has resources
    of an Ansible provider, such as `ansible_group`, that the source does not read, or a declared field fails or gives no
    value.
  situation: >-
    An `ansible_group` sets the port of the hosts in its child groups.
  fix: >-
    For an `ansible_group`, write a tag with its variables, and add that tag to the `includes` of the tags of its child
    groups. For a field, correct it and run the command again.

source/loss:
  severity: error
  cause: >-
    `refresh` refuses the new records of a host source, because too many hosts are missing or the old snapshot is too damaged
    to compare. Too many means at least three hosts and a larger share than `expect.max_loss`, either of all its hosts or of
    those with one tag. It also refuses them if a disabled host has gone and a new host has its address, and it always keeps
    the old snapshot.
  situation: >-
    An API token has lost access to one of two regions.
  fix: >-
    If the hosts have really gone, run `inventory-script refresh --accept-loss`.

source/all-lost:
  severity: warning
  cause: >-
    A host source has lost all its hosts, or all those with a certain tag. The new snapshot is still written, because
    `max_loss` only applies if at least three hosts are lost.
  situation: >-
    The label of the only database server was removed.
  fix: >-
    Check the source before you commit the snapshot.

source/other-state:
  severity: error
  cause: >-
    The Terraform state is older than the one that the snapshot was made from, or is not related to it. In Terraform's terms,
    it has a lower serial or another lineage. The old snapshot is kept.
  situation: >-
    Another workspace is selected.
  fix: >-
    Check the workspace and the backend; if the state is the right one, run `inventory-script refresh
    --accept-loss`.

source/not-compared:
  severity: warning
  cause: >-
    Lost hosts cannot be noticed, because there is no usable earlier snapshot to compare the new records with. Either
    `refresh` replaces a damaged snapshot, or the snapshots of live sources cannot be kept in the cache folder.
  situation: >-
    A source has `max_loss: 100%`, and its snapshot was cut off.
  fix: >-
    Review the change of the snapshot before you commit it. For live sources, set `INVENTORY_SCRIPT_CACHE_DIR` to a private
    folder.

source/not-written:
  severity: error
  cause: >-
    The snapshot of a host source could not be written. The old snapshot is kept.
  situation: >-
    The folder of the inventory is read-only.
  fix: >-
    Fix the cause that the message names, and refresh again.
