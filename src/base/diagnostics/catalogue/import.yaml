# Turning an inventory of Ansible into one of this format. See scripts/build/catalogue.mjs for the entry format.

import/no-ansible:
  severity: error
  cause: >-
    Ansible's programs cannot be started. They are needed to read an ordinary inventory.
  situation: >-
    Ansible is installed in a Python environment that is not active.
  fix: >-
    Install Ansible, or activate its environment, so that `ansible-inventory --version` works.

import/ansible-failed:
  severity: error
  cause: >-
    Ansible cannot read the inventory sources, or fails while it works on them. The message gives the reason, and quotes
    Ansible's error if there is one.
  example:
    hosts: |
      [web
      web1
  command: import -i hosts
  fix: >-
    Correct the sources until `ansible-inventory -i hosts --list` works. If a vault password is missing, pass
    `--vault-password-file`.
  corrected:
    hosts: |
      [web]
      web1

import/skipped-part:
  severity: error
  cause: >-
    Ansible skips or misreads a part of an inventory source, or a plugin may have returned only some of its hosts. `import`
    would lose that part, so it stops. Other commands only warn.
  example:
    hosts.yml: |
      web:
        hosts: {web1: }
        http_port: 80
  command: import -i hosts.yml
  fix: >-
    Correct the source, so that Ansible reads all of it. Variables of a group belong in `vars`.
  corrected:
    hosts.yml: |
      web:
        hosts: {web1: }
        vars: {http_port: 80}

import/skipped-file:
  severity: error
  cause: >-
    A file in a source folder is skipped because of its name. Ansible ignores hidden files and extensions such as
    `.cfg`, `.ini` and `.orig`.
  example:
    sources/hosts: |
      web1
    sources/more.cfg: |
      web2
  command: import -i sources
  fix: >-
    Rename the file, or pass it with an additional `-i`. If it is not a part of the inventory, move it elsewhere, or pass
    `--force` to `import`.

import/encrypted-file:
  severity: error
  cause: >-
    A file that is encrypted as a whole with Ansible Vault cannot be decrypted, converted or kept in place. It cannot be
    decrypted if the password is missing or wrong, and cannot be converted to inline `!vault` values if it has numbers,
    booleans, null or templates. `--keep-encrypted` cannot keep it in place if Ansible would not load it together with the new
    inventory.
  situation: >-
    The encrypted file `group_vars/web.yml` sets `pin: 1234`.
  fix: >-
    Pass the password with `--vault-password-file`. To keep a number secret, quote it in the source with
    `ansible-vault edit`. If the values that the message lists are not secret, pass `--allow-decrypted`.

import/json:
  severity: error
  cause: >-
    A file given with `--json` is not the output of an inventory script.
  example:
    hosts.json: |
      {"web": "web1"}
  command: import --json hosts.json
  fix: >-
    Save what the script prints for `--list`: a JSON object of groups, each with `hosts`, `children` or `vars`.
  corrected:
    hosts.json: |
      {"web": {"hosts": ["web1"]}, "_meta": {"hostvars": {}}}

import/name:
  severity: error
  cause: >-
    A group or a host has a name that is not a valid tag or host name in a typed inventory.
  example:
    hosts.yml: |
      _web:
        hosts: {web1: }
  command: import -i hosts.yml
  fix: >-
    Rename it in the source. Names start with an ASCII letter or digit and continue with letters, digits, `-` and `_`.
  corrected:
    hosts.yml: |
      web:
        hosts: {web1: }

import/variable:
  severity: error
  cause: >-
    A variable cannot be imported under its name, usually because this program or Ansible reserves that name.
  example:
    hosts: |
      web1 inventory_tags=web
  command: import -i hosts
  fix: >-
    Rename the variable in the source.
  corrected:
    hosts: |
      web1 own_tags=web

import/value:
  severity: error
  cause: >-
    A value cannot be kept, because JSON cannot express it or because it has a key that is reserved for Ansible.
  example:
    hosts.yml: |
      web:
        hosts: {web1: }
        vars: {limit: .inf}
  command: import -i hosts.yml
  fix: >-
    Change the value in the source.
  corrected:
    hosts.yml: |
      web:
        hosts: {web1: }
        vars: {limit: null}

import/mismatch:
  severity: error
  cause: >-
    The imported inventory does not give every host exactly what the sources give it, or Ansible could not verify that it
    does. The message lists the differences. If variables files stay in place, it is also a difference if another
    definition of a variable would win, even one with an equal value.
  situation: >-
    A host was added to the sources after the import, and `import --check` compares both.
  fix: >-
    With `--check`, update the inventory or the sources so that they match again. During an import, pass `--force` to
    write the result anyway, and correct it by hand.

import/not-written:
  severity: error
  cause: >-
    The imported inventory cannot be written. An existing file is never replaced. Text that Git ignores or encrypts is not written
    where Git would commit it as it is.
  example:
    hosts: |
      web1
    inventory.yaml: |
      hosts: []
  command: import -i hosts -o inventory.yaml
  fix: >-
    Choose another name, or move the existing file.
  correctedCommand: import -i hosts -o new.yaml

import/needs-running:
  severity: error
  cause: >-
    An inventory script or a plugin was not run, so the hosts and values that it provides are unknown. Commands that read an
    ordinary Ansible inventory run nothing from the project by default, and `import` converts only static files if it keeps the variables files.
    This is an error for an inventory source, and a warning for other plugins that Ansible would load, such as vars plugins.
  example:
    groups.yml: |
      plugin: constructed
  command: hosts -i groups.yml
  fix: >-
    If you trust the project, pass `--run-sources`. Otherwise name only the other sources with `-i`. In `lint`, it is a
    hint, unless you set another level in `ansible.cfg`.

import/wrong-folder:
  severity: error
  cause: >-
    `import` keeps `group_vars` and `host_vars`, but would write to a folder where Ansible does not find
    the same ones as before. Ansible looks for them beside the inventory, so the hosts would get other values.
  example:
    production/hosts: |
      web1
    production/group_vars/all.yml: |
      http_port: 80
  command: import -i production/hosts -o inventory.yaml
  fix: >-
    Write the inventory beside the sources. If the source is a folder, write it inside that folder. To copy all values into
    the inventory instead, pass `--all-variables`.
  correctedCommand: import -i production/hosts -o production/inventory.yaml

import/alphabetical-order:
  severity: warning
  cause: >-
    Two groups set the same variable, and only the alphabetical order of their names decides which value a host gets.
    Renaming a group could change that value. `import` keeps the current value.
  example:
    hosts.yml: |
      backup: {hosts: {web1: }, vars: {port: 8001}}
      web: {hosts: {web1: }, vars: {port: 8080}}
  command: import --all-variables -i hosts.yml
  fix: >-
    Check that the right value wins, and set `ansible_group_priority` on its group in the inventory file. In a typed
    inventory, set `priority` on its tag, or move the values to the `vars` of the tags, whose `order` decides.

import/unrelated-depth:
  severity: warning
  cause: >-
    A value wins only because its group is nested more deeply than another group, although neither contains the other. The
    import keeps the value.
  example:
    hosts.yml: |
      region:
        children:
          east: {hosts: {web1: }, vars: {tier: one}}
      web: {hosts: {web1: }, vars: {tier: two}}
  command: import --all-variables -i hosts.yml
  fix: >-
    Check that the right value wins. If not, nest the other group more deeply, because a priority cannot beat depth. After an import,
    change the `order` of the tags.

import/file-over-inline:
  severity: warning
  cause: >-
    A value in a `group_vars` file wins over the value of a more specific group, because the latter is set in the
    inventory file itself. This Ansible precedence rule is easy to overlook. The import keeps the value.
  example:
    hosts: |
      [web]
      web1
      [web:vars]
      http_port=8080
    group_vars/all.yml: |
      http_port: 80
  command: import -i hosts --all-variables
  fix: >-
    Check that the right value wins. If not, move the other value into `group_vars` too. After an import, change it in the result.

import/unused-value:
  severity: warning
  cause: >-
    No host gets a value, usually because other values override it on every host. It is a likely mistake if the `vars` of a typed
    inventory or of a wider tag override the `group_vars` of a narrower group. `import` omits such a value if a later
    definition for the same group or host replaces it, if keeping it would change a host's variables, or if you pass `--drop-losing`.
  example:
    hosts.yml: |
      web:
        hosts: {web1: {tier: one}}
        vars: {tier: two}
  command: import -i hosts.yml --drop-losing
  fix: >-
    If the value should win, move it to where the winning value is. Otherwise remove it, or keep it as a default for new hosts.

import/host-variable:
  severity: warning
  cause: >-
    `import` sets or unsets a variable on individual hosts, because no `order` of the tags would give each host the value that
    it had.
  situation: >-
    Group `a` wins over group `b` for one variable, and `b` over `a` for another.
  fix: >-
    No action is needed, since every host keeps its value. To move the value to a tag, resolve the conflict between the
    groups.

import/replaced-map:
  severity: warning
  cause: >-
    A map replaces the map of a lower-precedence group, as Ansible does by default, so keys of the lower map are lost. A typed
    inventory merges maps, so `import` marks the higher map with `!replace`. It is a likely mistake if the `vars` of a typed
    inventory or of a tag drop keys of a variables file or of `defaults` without that marker; otherwise `lint` gives a warning if the
    project reads a lost key, and a hint if not.
  example:
    hosts.yml: |
      all:
        vars: {limits: {cpu: 1, memory: 2}}
        children:
          web: {hosts: {web1: }, vars: {limits: {cpu: 4}}}
          db: {hosts: {db1: }}
  command: import --all-variables -i hosts.yml
  fix: >-
    No action is needed if the replacement is intended. Otherwise repeat the lost keys, or remove `!replace` after an import.

import/unused-vars-file:
  severity: warning
  cause: >-
    Ansible does not load a file of `group_vars` or `host_vars` for any host that the inventory lists. There is no group or
    host with its name, Ansible ignores its extension, or Ansible reads another folder or file of the same name instead. If
    the file is for an unknown group, a full import keeps its values in case `group_by` or `add_host` creates that group, and only
    warns if the name looks misspelled.
  example:
    hosts: |
      [webservers]
      web1
    group_vars/webserver.yml: |
      http_port: 80
  command: import -i hosts --all-variables
  fix: >-
    Rename the file, or remove it if the message calls it unused.

import/printed-differently:
  severity: warning
  cause: >-
    `ansible-inventory` prints a value differently from the way it is written in its file. The imported inventory has the
    printed value, although plays may have seen the written one. For example, the key `10` becomes `"10"`.
  situation: >-
    `group_vars/web.yml` has a list of maps marked with `!unsafe`, and an old Ansible prints these maps as empty.
  fix: >-
    Compare the imported value with what your plays need, and correct it in the new inventory. If a key was a number, convert
    the number when you look it up, as in `vlans[id | string]`.

import/play-differs:
  severity: warning
  cause: >-
    Every host of the inventory keeps its values, but some plays may behave differently with the imported inventory.
  example:
    hosts: |
      db1 key_file="{{ inventory_dir }}/keys/db1"
  command: import --all-variables -i hosts
  fix: >-
    Check whether your plays do what the message describes, and follow its advice.

import/host-order:
  severity: warning
  cause: >-
    After the import, the hosts of a group are in a different order than in the sources. The hosts that a group lists directly
    keep their order. But a typed inventory has only one order of child groups, so two parents cannot list the same children
    in different orders.
  situation: >-
    One group has the child `a` before `b`, another one `b` before `a`.
  fix: >-
    No action is needed unless a play depends on the order, for example with `serial` or `groups['web'][0]`.

import/ansible-warning:
  severity: warning
  cause: >-
    Ansible prints a warning when it reads the inventory sources. The message repeats that warning. If it is about invalid
    characters in group names, `lint` gives a hint instead, which names the groups.
  example:
    hosts.yml: |
      web:
        hosts: {web1: {tags: x}}
  command: import --all-variables -i hosts.yml
  fix: >-
    Correct the sources as the warning says.

import/no-hostvars:
  severity: warning
  cause: >-
    The output of an inventory script has no `_meta.hostvars`. Hosts then get only the variables of their groups.
  example:
    hosts.json: |
      {"web": {"hosts": ["web1"]}}
  command: import --json hosts.json
  fix: >-
    If the script has variables for individual hosts, add what it prints for `--host NAME` to `_meta.hostvars`.
  corrected:
    hosts.json: |
      {"web": {"hosts": ["web1"]}, "_meta": {"hostvars": {"web1": {"http_port": 80}}}}

import/cannot-move:
  severity: error
  cause: >-
    `import --variable` cannot move a definition without changing a value, or without showing it to more readers. The message
    names the cause, such as an encrypted file, or a file that a task or another inventory reads too. No file was changed.
  situation: >-
    A play loads `group_vars/web.yml` through `vars_files`, and would lose the variable.
  fix: >-
    Remove the cause and run the command again, or leave this variable in its files.

import/nothing-to-move:
  severity: error
  cause: >-
    `import --variable` names a variable that no `defaults`, `group_vars` or `host_vars` of the inventory set.
  situation: >-
    The name is misspelled, or the variable has been moved already.
  fix: >-
    Pass the name of a top-level variable as the files spell it.
