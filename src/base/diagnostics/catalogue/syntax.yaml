# The text of one file. See scripts/build/catalogue.mjs for the entry format.

syntax/invalid:
  severity: error
  cause: >-
    The text is not valid YAML. Nothing in the file can be used until the error is fixed.
  example: |
    hosts:
      - {name: web1, tags: [web}
  fix: >-
    Check the marked position and the text just before it. Common causes are an unclosed bracket or quote, incorrect
    indentation, a tab, and a leftover conflict marker such as `<<<<<<<`.
  corrected: |
    tags: {web: {}}
    hosts:
      - {name: web1, tags: [web]}

syntax/invalid-space:
  severity: error
  cause: >-
    A character that only looks like a space is used where YAML needs a real one. YAML treats it as text, which changes
    the meaning of the line or makes it invalid.
  situation: >-
    A line was copied from a web page or a chat, and the space after `listen:` is a no-break space (U+00A0).
  fix: >-
    Delete the marked character and type a space. If you do want that character in the value, quote the value.

syntax/odd-space:
  severity: warning
  cause: >-
    An unquoted value has a character that only looks like a space, such as a no-break space. YAML accepts it as part of
    the text, but it is rarely intended.
  situation: >-
    In `motd: hello`, copied from a web page, the space before `hello` is followed by a no-break space (U+00A0). The value
    then starts with that character, and comparing it with `hello` fails.
  fix: >-
    Delete the marked character and type a space. If the character is intended, quote the value.

syntax/unformatted:
  severity: error
  cause: >-
    `format --check` found a file whose indentation, spacing or quotes need formatting.
  example: |
    hosts:
    - name:   "web1"
  command: format --check
  fix: >-
    Run `inventory-script format`, or format the file in your editor.
  corrected: |
    hosts:
      - name: web1

syntax/cannot-format:
  severity: error
  cause: >-
    Formatting would change a value or a comment of this file, so the file is unchanged.
  situation: >-
    The file has an unusual layout, such as a block scalar that consists only of spaces.
  fix: >-
    Write that value in quotes, or format the file by hand.

syntax/empty:
  severity: error
  cause: >-
    A file is empty, or contains only comments. An inventory needs at least `hosts`.
  example: |
    # to be written
  fix: >-
    Add the content, or remove the file from `include`. For an inventory without hosts, write `hosts: []`.
  corrected: |
    hosts: []

syntax/multiple-documents:
  severity: error
  cause: >-
    A file holds more than one YAML document: a line `---` or `...` ends the first one. Ansible reads only single
    documents, so the rest would be lost.
  example: |
    hosts: []
    ---
    tags: {web: {}}
  fix: >-
    Remove the separator, or move each document to a file of its own and `include` it.
  corrected: |
    hosts: []
    tags: {web: {}}

syntax/whole-file-vault:
  severity: error
  cause: >-
    A file is encrypted as a whole with Ansible Vault. The program does not decrypt inventory files, so it cannot read
    the file.
  example: |
    $ANSIBLE_VAULT;1.1;AES256
    36613961303635316133346536343732
  fix: >-
    Decrypt the file with `ansible-vault decrypt`, then encrypt only the secret values with
    `ansible-vault encrypt_string`, which prints a `!vault` value to paste.

syntax/duplicate-key:
  severity: error
  cause: >-
    A map has the same key twice. YAML forbids that, and Ansible would silently drop the first value.
  example: |
    hosts: []
    vars:
      listen: 80
      listen: 8080
  fix: >-
    Keep one of the two.
  corrected: |
    hosts: []
    vars:
      listen: 8080

syntax/key-not-string:
  severity: error
  cause: >-
    A key is not a string: YAML reads `80` as a number and `yes` as true. Ansible receives the inventory as JSON, which
    has only string keys, so the key would silently change.
  example: |
    hosts: []
    vars:
      ports: {80: http}
  fix: >-
    Quote the key. Looking it up with a number then finds nothing, so write `ports[port | string]` in templates.
  corrected: |
    hosts: []
    vars:
      ports: {"80": http}

syntax/unknown-tag:
  severity: error
  cause: >-
    A value has a YAML tag that is not supported. The supported tags are `!vault`, `!unsafe`, `!replace`, `!append`,
    `!unset` and YAML's own tags such as `!!str`.
  example: |
    hosts: []
    vars:
      motd: !unsaef "{{ not a template }}"
  fix: >-
    Correct the tag, or remove it. If the value should start with `!`, quote it.
  corrected: |
    hosts: []
    vars:
      motd: !unsafe "{{ not a template }}"

syntax/tag-mismatch:
  severity: error
  cause: >-
    A YAML tag is applied to the wrong kind of value. For example, `!append` needs a list and `!replace` a map.
  example: |
    hosts: []
    vars:
      resolvers: !append 192.0.2.53
  fix: >-
    Change the value to the kind that the tag needs, or remove the tag.
  corrected: |
    hosts: []
    vars:
      resolvers: [192.0.2.53]

syntax/unknown-anchor:
  severity: error
  cause: >-
    An alias such as `*defaults` refers to an anchor that is not defined before it in the same file.
  example: |
    hosts: []
    vars:
      app: *defaults
  fix: >-
    Define the anchor with `&defaults` above the alias. If the value is text, quote it.
  corrected: |
    hosts: []
    vars:
      base: &defaults {timeout: 5}
      app: *defaults

syntax/duplicate-anchor:
  severity: error
  cause: >-
    The same anchor is defined twice in a file. An alias would then mean a different value depending on its position.
  example: |
    hosts: []
    vars:
      web: &limits {cpu: 2}
      db: &limits {cpu: 8}
  fix: >-
    Rename one of the anchors.
  corrected: |
    hosts: []
    vars:
      web: &web_limits {cpu: 2}
      db: &db_limits {cpu: 8}

syntax/too-many-aliases:
  severity: error
  cause: >-
    Aliases refer to values that consist of aliases themselves, and together they expand to more than 100,000 values. A few
    lines like that can fill the memory of the machine.
  situation: >-
    `a: &a [1, 2, 3, 4, 5, 6, 7, 8]`, `b: &b [*a, *a, *a, *a, *a, *a, *a, *a]` and so on: every line makes the result eight
    times larger.
  fix: >-
    Use fewer aliases of aliases, or put the data into a variable that a play expands.

syntax/too-large:
  severity: error
  cause: >-
    The inventory, a host source or a state has more values or hosts than the command can hold in the heap of Node.js.
  situation: >-
    `lint` reads an inventory with a million hosts, and the heap has 2 GB.
  fix: >-
    Split the inventory into several. If the machine has enough memory, you can instead start the program with
    `node --max-old-space-size=8192`, because the limits grow with the heap.

syntax/merge-not-map:
  severity: error
  cause: >-
    The merge key `<<` was given something other than a map or a list of maps, so there is nothing to merge.
  example: |
    hosts: []
    vars:
      app:
        <<: defaults
        timeout: 5
  fix: >-
    Merge a map, usually an alias such as `*defaults`.
  corrected: |
    hosts: []
    vars:
      base: &defaults {retries: 3}
      app:
        <<: *defaults
        timeout: 5

syntax/too-deep:
  severity: error
  cause: >-
    Values are nested more than 100 levels deep. Ansible and other tools fail on such data.
  situation: >-
    A program generated the file and wrapped a list in another list on every run.
  fix: >-
    Flatten the value.

syntax/not-finite:
  severity: error
  cause: >-
    A number is infinite or NaN. Ansible receives the inventory as JSON, which cannot express such values.
  example: |
    hosts: []
    vars:
      limit: .inf
  fix: >-
    Use a finite number or null, or quote the value to pass it on as text.
  corrected: |
    hosts: []
    vars:
      limit: null

syntax/number-too-large:
  severity: error
  cause: >-
    A number is too large: it has more digits than Ansible accepts, or overflows a float.
  example: |
    hosts: []
    vars:
      build: 1.0e+400
  fix: >-
    Quote it if it is an identifier rather than a quantity.
  corrected: |
    hosts: []
    vars:
      build: "1.0e+400"

syntax/invalid-date:
  severity: error
  cause: >-
    An unquoted value looks like a date, but there is no such day. Ansible fails to load a file with such a value.
  example: |
    hosts: []
    vars:
      expires: 2027-02-30
  fix: >-
    Correct the date, or quote the value if it is not a date.
  corrected: |
    hosts: []
    vars:
      expires: "2027-02-28"

syntax/reserved-scalar:
  severity: error
  cause: >-
    An unquoted `=` or `<<` is used as a value. YAML reserves both, and Ansible fails to load them.
  example: |
    hosts: []
    vars:
      operator: =
  fix: >-
    Quote it.
  corrected: |
    hosts: []
    vars:
      operator: "="

syntax/lone-surrogate:
  severity: error
  cause: >-
    A string holds half of a surrogate pair, such as `\ud83d` without its second half. That is not a character and cannot
    be written as UTF-8.
  example: |
    hosts: []
    vars:
      motd: "\ud83d"
  fix: >-
    Write the character itself, or its code point with `\U` and eight digits.
  corrected: |
    hosts: []
    vars:
      motd: "\U0001F600"

syntax/control-character:
  severity: error
  cause: >-
    The file contains a raw control character. YAML forbids these characters, and a terminal may interpret them as
    commands.
  situation: >-
    Text copied from a terminal contains an escape character (U+001B).
  fix: >-
    Delete the character, or write it as an escape such as `"\x1b"` inside double quotes.

syntax/reads-differently:
  severity: warning
  cause: >-
    An unquoted value means one thing to Ansible and another in YAML 1.2, which most editors and tools follow. Ansible reads
    `yes` as true, `0644` as the number 420 and `22:22` as 1342.
  example: |
    hosts: []
    vars:
      enabled: yes
  fix: >-
    Write the value in a form that means the same in every YAML version: quote text, and use `true`, `false` and decimal
    numbers.
  corrected: |
    hosts: []
    vars:
      enabled: true
