# States: where applied values of exports are kept. See scripts/build/catalogue.mjs for the entry format.

state/unreadable:
  severity: error
  cause: >-
    A state, the file in which `apply` publishes an inventory's exports, cannot be read, or its lock cannot be read. Its
    values are therefore unavailable, even though they may have been applied.
  situation: >-
    `.inventory.state.json` belongs to root after a user ran `sudo inventory-script apply`.
  fix: >-
    Check the owner and the permissions of the file and of its folder.

state/invalid:
  severity: error
  cause: >-
    The state file is damaged, or is not a state file at all.
  example:
    inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []
    .inventory.state.json: |
      {"format": 1, "lineage":
  command: exports
  fix: >-
    Restore the file from a backup. If there is none, remove it and apply again: values that were given with `--set`
    must then be given again. For a Terraform state, write `type: terraform` in the `state` section.

state/newer-format:
  severity: error
  cause: >-
    A state was written by a newer version of this program, in a format that this version does not know.
  example:
    inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []
    .inventory.state.json: |
      {"format": 99}
  command: exports
  fix: >-
    Update `inventory-script` on this machine to the version that your colleagues or your CI use.

state/settings:
  severity: error
  cause: >-
    A state in S3 cannot be used with the current settings. Credentials are missing, the bucket does not exist, the region or
    address of the service is wrong, or the service lacks the conditional writes that the lock needs.
  situation: >-
    The inventory has `state: {type: s3, …}`, and neither the environment nor `~/.aws` has credentials.
  fix: >-
    Set `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, or name a `profile` in the `state` section. Check `bucket`, `region`
    and `endpoint`.

state/forbidden:
  severity: error
  cause: >-
    The storage service that keeps the state refuses access. It rejects the credentials, or they lack a permission for the
    bucket or its KMS key.
  situation: >-
    The policy of the bucket allows `s3:GetObject`, but not `s3:PutObject`.
  fix: >-
    Grant `s3:GetObject` to read, and `s3:PutObject` and `s3:DeleteObject` to apply. Grant `s3:ListBucket` too: without it,
    S3 also answers "forbidden" when there is no state yet.

state/unreachable:
  severity: error
  cause: >-
    The storage service that keeps the state does not respond, or its response is invalid. The request was retried several
    times.
  situation: >-
    The S3 endpoint is only reachable through a VPN that is not connected.
  fix: >-
    Check the network and the `endpoint` in the `state` section. Behind a proxy, set `HTTPS_PROXY`.

state/unwritable:
  severity: error
  cause: >-
    A state, its lock or a copy of it cannot be written or removed. The message says whether the previous state is unchanged.
  situation: >-
    The disk is full, or the folder of the inventory is read-only.
  fix: >-
    The message names the reason. The folder must be writable as well, since the lock is a file beside the state.

state/locked:
  severity: error
  cause: >-
    Another run holds the lock of the state, or has changed the state or its lock in the meantime. Two runs at the same time
    would overwrite each other's values.
  situation: >-
    A CI job is running `inventory-script apply` on the same inventory, or was killed while doing so.
  fix: >-
    Wait until the other run has finished, for example with `--lock-timeout 60`. The message names the user, the machine
    and the time. If you are sure that the run has ended, use `inventory-script state unlock --force`.

state/lock-not-removed:
  severity: warning
  cause: >-
    The state lock could not be removed after the work was done. The state itself is fine, but the next run must wait
    until the lock expires.
  situation: >-
    The connection to S3 broke right after the state was written.
  fix: >-
    Run the command that the message prints, or wait five minutes.

state/not-ignored:
  severity: warning
  cause: >-
    A state with unencrypted secrets is in a Git working tree and is not ignored. The next `git add .` would publish the
    secrets.
  situation: >-
    `inventory-script apply --allow-sensitive` wrote `.inventory.state.json`, and `.gitignore` does not list it.
  fix: >-
    Add the file to `.gitignore`. If it is already committed, run `git rm --cached` on it and replace the secrets.

state/copies-kept:
  severity: warning
  cause: >-
    The bucket has versioning, so it keeps every object that is replaced or removed. `state purge` cannot remove these
    copies.
  situation: >-
    `state purge` is run after a secret has leaked, and the state is in a versioned bucket.
  fix: >-
    Use the tools of the storage service to delete the noncurrent versions of the state's object, and of the objects that hold
    its history.

state/read-only:
  severity: error
  cause: >-
    The command would change a state that belongs to Terraform or OpenTofu. This program only reads such a state.
  example: |
    state: {type: terraform, file: terraform.tfstate}
    exports: {vpc_id: {type: string}}
    hosts: []
  command: apply --set vpc_id=vpc-0a1b
  fix: >-
    Run `terraform apply`. Its outputs are the values of the exports with the same names.

state/type-mismatch:
  severity: error
  cause: >-
    A value in the state no longer matches the declared type of its export. The declaration changed after the value was
    stored.
  situation: >-
    `replicas` was declared as `string` and applied as "three"; now it is declared as `integer`.
  fix: >-
    Set the value again with `inventory-script apply --set replicas=3`, or change the type back.

state/unresolved:
  severity: error
  cause: >-
    An export cannot be published, because it needs a value that another inventory (an upstream) has not published with
    `apply` yet.
  example:
    inventory.yaml: |
      upstreams: {network: {source: network}}
      exports: {url: {value: "https://${network.name}/"}}
      hosts: []
    network/inventory.yaml: |
      exports: {name: {type: string}}
      hosts: []
  command: apply
  fix: >-
    Apply the upstream first, or all inventories in the right order with `inventory-script apply --all`.

state/no-version:
  severity: error
  cause: >-
    The requested version is not in the state's history. `history` in the `state` section sets how many versions are
    kept; the default is 10.
  situation: >-
    `inventory-script state rollback 3` was run after many newer versions, or after `inventory-script state purge`.
  fix: >-
    Choose one of the versions that `inventory-script state history` lists, or set the values again with `apply --set`.

state/lineage:
  severity: error
  cause: >-
    A state would be replaced by one with a different lineage, the ID that all versions of one state share. The two states may
    belong to unrelated inventories.
  situation: >-
    `inventory-script state push` was run on an inventory that was already applied at its new location.
  fix: >-
    Check that the file belongs to this inventory. If it does, `--force` replaces the state; the message names the values that
    would be lost.

state/older:
  severity: error
  cause: >-
    A state would be replaced by an older version of itself, and newer values would be lost.
  situation: >-
    A backup was pushed with `inventory-script state push` after another user had applied newer values.
  fix: >-
    To bring back old values, use `inventory-script state rollback`. To discard the newer values, add `--force`.

state/sensitive:
  severity: error
  cause: >-
    A secret would be stored or printed unencrypted. It cannot be encrypted if no vault password is available, or if it is not
    a string. This is also reported if a secret would end up in an export that is not marked as sensitive, or if `state pull`
    would print it to a terminal.
  example: |
    exports:
      token: {type: string, sensitive: true}
    hosts: []
  command: apply --set token=s3cr3t
  fix: >-
    Pass a vault password with `--vault-id LABEL@FILE`. For a local state that only you can read, you can accept the risk
    with `--allow-sensitive`. If the export contains a secret, add `sensitive: true`.
  correctedCommand: apply --set token=s3cr3t --allow-sensitive

state/vault:
  severity: error
  cause: >-
    A secret cannot be encrypted or decrypted: the password is missing, unreadable or wrong, the vault ID is
    ambiguous, or the vault text is damaged.
  situation: >-
    `token` was applied with `--vault-id prod@prod.txt`, and is now set again with another password.
  fix: >-
    Pass the password for the vault ID that `state show` prints. If there are several IDs, choose one with
    `--encrypt-vault-id`. If the password is lost, set the value again and add `--rekey`.

state/damaged-secret:
  severity: warning
  cause: >-
    Vault text in the state is malformed, so every play that uses the secret fails.
  situation: >-
    The state file was edited by hand, and a part of the vault text of `token` is missing.
  fix: >-
    Set the value again with `inventory-script apply --set token=-`, or restore an earlier version with `state rollback`.

state/mixed-passwords:
  severity: warning
  cause: >-
    Two secrets of the state have the same vault ID, but may have different passwords. A play with one password for that
    ID cannot read both.
  situation: >-
    `state rollback` restores a secret, and no password is available to compare it with the current one.
  fix: >-
    Pass the vault passwords with `--vault-id`, so that they are compared. To give all secrets one password, run
    `inventory-script apply --vault-id LABEL@OLD --new-vault-id LABEL@NEW`.

state/unknown-export:
  severity: error
  cause: >-
    The command line names an export that the inventory does not declare.
  example: |
    exports: {vpc_id: {type: string}}
    hosts: []
  command: apply --set vpcid=vpc-0a1b
  fix: >-
    Correct the name, or declare it in `exports`.
  correctedCommand: apply --set vpc_id=vpc-0a1b

state/set-twice:
  severity: error
  cause: >-
    The command line gives two values for one export, or both sets and unsets it.
  example: |
    exports: {vpc_id: {type: string}}
    hosts: []
  command: apply --set vpc_id=vpc-0a1b --set vpc_id=vpc-2c3d
  fix: >-
    Remove one of them. A file given with `--set-file` counts too.
  correctedCommand: apply --set vpc_id=vpc-0a1b

state/set-literal:
  severity: error
  cause: >-
    The command line sets or unsets an export whose value is written in the inventory.
  example: |
    exports: {zone: {value: example.org}}
    hosts: []
  command: apply --set zone=example.net
  fix: >-
    Change the value in the inventory, or replace `value` with `type` so that it can be set on the command line.
  corrected: |
    exports: {zone: {type: string}}
    hosts: []

state/set-value:
  severity: error
  cause: >-
    A value that was given to `apply` cannot be used. A list or map is not valid JSON or has a key that Ansible reserves, the
    text is not UTF-8, or the environment variable or input that should hold the value is empty.
  example: |
    exports: {peers: {type: list<ip>}}
    hosts: []
  command: apply --set peers=192.0.2.1,192.0.2.2
  fix: >-
    Write lists and maps as JSON, in single quotes for the shell.
  correctedCommand: apply --set 'peers=["192.0.2.1", "192.0.2.2"]'

state/set-file:
  severity: error
  cause: >-
    A file given with `--set-file` cannot be read, or does not contain a map of names to values.
  example:
    inventory.yaml: |
      exports: {vpc_id: {type: string}}
      hosts: []
    values.json: |
      ["vpc-0a1b"]
  command: apply --set-file values.json
  fix: >-
    Write a JSON object of names and values, or use what `terraform output -json` prints.
  corrected:
    values.json: |
      {"vpc_id": "vpc-0a1b"}

state/not-applied:
  severity: error
  cause: >-
    The command needs a value or a state that `apply` has not published yet.
  example: |
    exports: {vpc_id: {type: string}}
    hosts: []
  command: exports vpc_id
  fix: >-
    Run `inventory-script apply` first, with `--set` for values that the inventory does not contain.
