# Finding and reading files. See scripts/build/catalogue.mjs for the entry format.

load/not-found:
  severity: error
  cause: >-
    No inventory was found, or a file that the command line or the inventory names does not exist. Nothing is loaded from a
    missing file, so definitions that other files rely on may be missing too.
  example: |
    include: [tgas.yaml]
    hosts: []
  fix: >-
    Correct the path, or name the inventory with `-i`. A path in an inventory is relative to the file that contains it, not to
    the working directory.
  corrected:
    inventory.yaml: |
      include: [tags.yaml]
      hosts: []
    tags.yaml: |
      tags: {web: {}}

load/unreadable:
  severity: error
  cause: >-
    A file exists but cannot be read. It is a folder, you have no permission to read it, it is too large, or it changed
    while it was being read.
  example:
    inventory.yaml: |
      include: [tags]
      hosts: []
    tags/web.yaml: |
      tags: {web: {}}
  fix: >-
    The message names the reason. Use a glob to include the files in a folder, and check permissions with `ls -l`.
  corrected:
    inventory.yaml: |
      include: [tags/*.yaml]
      hosts: []

load/not-text:
  severity: error
  cause: >-
    A file is not UTF-8 text. It is binary data, or was saved in another encoding such as Latin-1 or UTF-16.
  situation: >-
    An editor on Windows saved the inventory as "Unicode", which there means UTF-16.
  fix: >-
    Save the file as UTF-8, or convert it: `iconv -f LATIN1 -t UTF-8 old.yaml > new.yaml`.

load/shebang-needs-plain-text:
  severity: error
  cause: >-
    A file starts with `#!`, but the system cannot execute it. A byte-order mark before the `#!` or a carriage return at
    the end of the line hides the name of the program.
  situation: >-
    An executable inventory was saved on Windows with CRLF line endings. `ansible-playbook -i inventory.yaml` then fails
    with "No such file or directory", although the file is there.
  fix: >-
    Save the file as UTF-8 without a byte-order mark and with LF line endings: `sed -i 's/\r$//' inventory.yaml`.

load/include-cycle:
  severity: error
  cause: >-
    Files include each other in a cycle. There is no order in which they could be read.
  example:
    inventory.yaml: |
      include: [tags.yaml]
      hosts: []
    tags.yaml: |
      include: [services.yaml]
    services.yaml: |
      include: [tags.yaml]
  fix: >-
    Remove one `include`. All files of an inventory see each other's definitions, so including each file once is enough.
  corrected:
    services.yaml: |
      tags: {web: {}}

load/include-no-match:
  severity: warning
  cause: >-
    A glob in `include` matches no file. That is allowed, since a folder may still be empty, but it is often a typo. It is an error if
    the glob misses an inventory file only by its extension, `.yml` or `.yaml`.
  example: |
    include: [tags/*.yml]
    hosts: []
  fix: >-
    Correct the glob, or remove it. Check the file name extension: `*.yml` does not match `web.yaml`.
  corrected:
    inventory.yaml: |
      include: [tags/*.yaml]
      hosts: []
    tags/web.yaml: |
      tags: {web: {}}

load/url:
  severity: error
  cause: >-
    A path is a URL. Only local files are read, so that an inventory never depends on a network.
  example: |
    include: [https://example.org/tags.yaml]
    hosts: []
  fix: >-
    Download the file, or add it as a Git submodule, and use the local path.
  corrected:
    inventory.yaml: |
      include: [shared/tags.yaml]
      hosts: []
    shared/tags.yaml: |
      tags: {web: {}}

load/ambiguous-folder:
  severity: error
  cause: >-
    The inventory path is a folder that contains both `inventory.yaml` and `inventory.yml`. The program does not guess
    which one is meant.
  example:
    production/inventory.yaml: |
      hosts: [{name: web1}]
    production/inventory.yml: |
      hosts: [{name: web2}]
  command: validate production
  fix: >-
    Remove one of the two files, or specify the file instead of the folder.
  correctedCommand: validate production/inventory.yaml
