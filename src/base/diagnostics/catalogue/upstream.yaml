# Values of other inventories. See scripts/build/catalogue.mjs for the entry format.

upstream/source:
  severity: error
  cause: >-
    The `source` of an upstream, another inventory whose values this one uses, is not a folder that contains an inventory.
  example:
    inventory.yaml: |
      upstreams:
        network: {source: network/inventory.yaml}
      vars: {vpc: "${network.vpc_id}"}
      hosts: []
    network/inventory.yaml: |
      hosts: []
      exports: {vpc_id: {type: string}}
  fix: >-
    Specify the folder, relative to this file. It must contain exactly one of `inventory.yaml` and `inventory.yml`.
  corrected:
    inventory.yaml: |
      upstreams:
        network: {source: network}
      vars: {vpc: "${network.vpc_id}"}
      hosts: []

upstream/broken:
  severity: error
  cause: >-
    The inventory of an upstream has errors itself, so its exports cannot be used.
  example:
    inventory.yaml: |
      upstreams:
        network: {source: network}
      vars: {vpc: "${network.vpc_id}"}
      hosts: []
    network/inventory.yaml: |
      hosts: []
      exports: {vpc_id: {type: string}
  fix: >-
    Run `inventory-script validate network`, with the folder of your upstream, and correct what it reports.
  corrected:
    network/inventory.yaml: |
      hosts: []
      exports: {vpc_id: {type: string}}

upstream/cycle:
  severity: error
  cause: >-
    Inventories take values from each other in a cycle. None of them could be applied first.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {vpc: "${network.vpc_id}"}
      exports: {zone: {value: example.org}}
      hosts: []
    network/inventory.yaml: |
      upstreams: {web: {source: ..}}
      exports: {vpc_id: {type: string}, name: {value: "net.${web.zone}"}}
      hosts: []
  fix: >-
    Move the values that both inventories need into a third one that needs neither.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}, shared: {source: shared}}
      vars: {vpc: "${network.vpc_id}", zone: "${shared.zone}"}
      hosts: []
    network/inventory.yaml: |
      upstreams: {shared: {source: ../shared}}
      exports: {vpc_id: {type: string}, name: {value: "net.${shared.zone}"}}
      hosts: []
    shared/inventory.yaml: |
      exports: {zone: {value: example.org}}
      hosts: []

upstream/reference:
  severity: error
  cause: >-
    Text looks like a reference to another inventory, but is not a valid one.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {vpc: "${network.vpc_id"}
      hosts: []
    network/inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []
  fix: >-
    Write `${upstream.export}`, followed by `.field`, `["key"]` or `[0]` for a part of the value. For a literal `${`, write
    `$${`.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {vpc: "${network.vpc_id}"}
      hosts: []

upstream/unknown-upstream:
  severity: error
  cause: >-
    A reference names an upstream that is not declared in `upstreams`.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {vpc: "${netwrok.vpc_id}"}
      hosts: []
    network/inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []
  fix: >-
    Correct the name, or declare the upstream with its `source`.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {vpc: "${network.vpc_id}"}
      hosts: []

upstream/unknown-export:
  severity: error
  cause: >-
    A reference names a value that the upstream does not export.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {vpc: "${network.vpc}"}
      hosts: []
    network/inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []
  fix: >-
    Correct the name, or add the value to `exports` of the upstream.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {vpc: "${network.vpc_id}"}
      hosts: []

upstream/unknown-field:
  severity: error
  cause: >-
    A reference asks for a field, key or item that the value does not have.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {db: "${network.db.adress}"}
      hosts: []
    network/inventory.yaml: |
      exports: {db: {value: {address: 192.0.2.5}}}
      hosts: []
  fix: >-
    Correct the part after the name of the export. The items of a list count from `[0]`.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {db: "${network.db.address}"}
      hosts: []

upstream/wrong-type:
  severity: error
  cause: >-
    A referenced value does not have the type that is expected where it is used.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      hosts:
        - name: web1
          transport: {port: "${network.gateway}"}
    network/inventory.yaml: |
      exports: {gateway: {type: ip}, ssh_port: {type: port}}
      hosts: []
  fix: >-
    Refer to a value of the right type, or correct the type of the export.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      hosts:
        - name: web1
          transport: {port: "${network.ssh_port}"}

upstream/in-text:
  severity: error
  cause: >-
    A reference inside a string resolves to a list or a map. Only strings, numbers, booleans and null can be embedded in
    a string.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {url: "http://${network.db}/"}
      hosts: []
    network/inventory.yaml: |
      exports: {db: {value: {host: db1.example.org, port: 5432}}}
      hosts: []
  fix: >-
    Refer to a single part of the value, or make the reference the whole value.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {url: "http://${network.db.host}/"}
      hosts: []

upstream/sensitive:
  severity: error
  cause: >-
    A secret is used in a place that is evaluated before a play can decrypt it, or would reach Ansible unencrypted. A secret
    cannot be used in an expression, in a field of a service or transport, in a string that contains templates, or as a part
    of a longer string in an export. Sensitive Terraform outputs are refused too, because they are not encrypted.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {login: "{{ user }}:${network.token}"}
      hosts: []
    network/inventory.yaml: |
      exports: {token: {type: string, sensitive: true}}
      hosts: []
  fix: >-
    Assign the secret to a variable, and use that variable in a template. To accept sensitive Terraform outputs, add
    `allow_sensitive: true` to the `state` of the upstream. If an export is sensitive only because git-crypt protects its
    file, move it to an included file that is not protected.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {token: "${network.token}", login: "{{ user }}:{{ token }}"}
      hosts: []

upstream/plain-secret:
  severity: warning
  cause: >-
    The value of a sensitive export or field is written unencrypted in the inventory. Other inventories also receive it
    unencrypted.
  example: |
    exports:
      token: {type: string, sensitive: true, value: s3cr3t}
    hosts: []
  fix: >-
    Write a `!vault` value, created with `ansible-vault encrypt_string`. Or remove `value`, and let
    `inventory-script apply --set token=-` encrypt it.
  corrected: |
    exports:
      token: {type: string, sensitive: true}
    hosts: []

upstream/reserved-key:
  severity: error
  cause: >-
    A map from an upstream has a key that starts with `__ansible_`. Ansible marks its own values with such keys, so
    untrusted data could pose as an encrypted or trusted value.
  situation: >-
    The state of `network` holds `{"__ansible_vault": "…"}` as the value of an export.
  fix: >-
    Rename the key in the upstream, or refer only to the parts of the map that you need.

upstream/template:
  severity: error
  cause: >-
    Text from an upstream would become a part of a template, and Ansible would run it as code. Values from other
    inventories are never trusted as code.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {motd: "{{ '${network.banner}' | upper }}"}
      hosts: []
    network/inventory.yaml: |
      exports: {banner: {value: "it's ready"}}
      hosts: []
  fix: >-
    Assign the reference to a separate variable, and use that variable in the template.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars:
        banner: "${network.banner}"
        motd: "{{ banner | upper }}"
      hosts: []

upstream/export:
  severity: error
  cause: >-
    An export has neither a type nor a value, or its type cannot be inferred from the value. Without a type, references
    from other inventories cannot be checked.
  example: |
    exports:
      zones: {value: []}
    hosts: []
  fix: >-
    Add a `type`.
  corrected: |
    exports:
      zones: {type: list<string>, value: []}
    hosts: []

upstream/state-mismatch:
  severity: error
  cause: >-
    A value in an upstream's state no longer matches the declared type of its export. The declaration changed after the
    upstream was last applied.
  situation: >-
    `network` exported `count` as a number, was applied, and now declares `count` as `list<integer>`.
  fix: >-
    Apply the upstream again: `inventory-script -i network apply`. If the new type is a mistake, change it back.

upstream/not-known:
  severity: error
  cause: >-
    A value of an upstream has not been published yet, and this inventory has `unknown: error`. Without that setting, only
    plays that use the value would fail.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      ansible: {unknown: error}
      vars: {vpc: "${network.vpc_id}"}
      hosts: [{name: web1}]
    network/inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []
  command: --list
  fix: >-
    Apply the upstream first, or remove `unknown: error`.
  corrected:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {vpc: "${network.vpc_id}"}
      hosts: [{name: web1}]

upstream/no-state:
  severity: warning
  cause: >-
    An upstream has no state, because `apply` has never published its exports there. Values that come from its state are
    therefore not known yet.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      vars: {vpc: "${network.vpc_id}"}
      hosts: [{name: web1}]
    network/inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []
  command: show
  fix: >-
    Apply the upstream: `inventory-script -i network apply --set vpc_id=vpc-0a1b`. If it was applied on another machine, put
    its state where both machines can read it.

upstream/unknown-group:
  severity: warning
  cause: >-
    An expression of `groups` or `keyed_groups` needs a value that an upstream has not published yet. For `--list` and the
    plugin this is an error, because a pattern such as `all:!eu` would select the wrong hosts. The other commands leave the
    host out of the group.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      ansible: {groups: {eu: "region == 'eu'"}}
      hosts: [{name: web1, vars: {region: "${network.region}"}}]
    network/inventory.yaml: |
      exports: {region: {type: string}}
      hosts: []
  command: show
  fix: >-
    Apply the upstream: `inventory-script -i network apply --set region=eu`. If plays must run before that, give the hosts
    a tag instead.

upstream/unused:
  severity: warning
  cause: >-
    An upstream is declared, but no reference uses it.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      hosts: []
    network/inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []
  fix: >-
    Remove the upstream, or use one of its values.
  corrected:
    inventory.yaml: |
      hosts: []
