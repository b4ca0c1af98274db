# Types and declared variables. See scripts/build/catalogue.mjs for the entry format.

types/syntax:
  severity: error
  cause: >-
    A type cannot be parsed. A bracket is missing, for example, or a list type has no item type.
  example: |
    hosts: []
    variables:
      resolvers: list
  fix: >-
    Write types as `string`, `list<ip>`, `map<integer>`, `string | null` or `{host: hostname, port: port}`.
  corrected: |
    hosts: []
    variables:
      resolvers: list<ip>

types/unknown-type:
  severity: error
  cause: >-
    A type is neither built in nor declared in `types`.
  example: |
    hosts: []
    variables:
      vpc: VpcId
  fix: >-
    Correct the name, or declare the type.
  corrected: |
    hosts: []
    types:
      VpcId: {type: string, pattern: "^vpc-"}
    variables:
      vpc: VpcId

types/reserved-name:
  severity: error
  cause: >-
    A type is declared with the name of a built-in type, so the name would have two meanings.
  example: |
    hosts: []
    types:
      ip: {type: string, minLength: 7}
  fix: >-
    Choose another name.
  corrected: |
    hosts: []
    types:
      LegacyIp: {type: string, minLength: 7}

types/cycle:
  severity: error
  cause: >-
    A type contains itself, directly or through other types. No finite value could have such a type.
  example: |
    hosts: []
    types:
      Folder: {name: string, parent: Folder}
  fix: >-
    Break the cycle by replacing one of its types with `any`.
  corrected: |
    hosts: []
    types:
      Folder: {name: string, parent: any}

types/constraint:
  severity: error
  cause: >-
    A type constraint is unknown, does not apply to this kind of value, or rules out every value.
  example: |
    hosts: []
    variables:
      replicas: {type: integer, minLength: 1}
  fix: >-
    Use a JSON Schema constraint that fits the type: `minimum` for numbers, `minLength` and `pattern` for strings,
    `minItems` for lists.
  corrected: |
    hosts: []
    variables:
      replicas: {type: integer, minimum: 1}

types/declaration:
  severity: error
  cause: >-
    A declaration in `variables` is incomplete, or contradicts another one.
  example: |
    hosts: []
    variables:
      replicas: {minimum: 1}
  fix: >-
    Give the declaration a `type`. Name variables without the prefix `vars.`, and do not declare a key inside a variable
    that is not a map.
  corrected: |
    hosts: []
    variables:
      replicas: {type: integer, minimum: 1}

types/value:
  severity: error
  cause: >-
    A value does not have the type that is declared for it. Plays rely on the declaration and would fail later, on the host.
  example: |
    variables:
      listen: port
    vars:
      listen: http
    hosts:
      - name: web1
  fix: >-
    Correct the value, or the declaration. If YAML read the value as another type, as it does with `0644` and `1.10`, quote
    it.
  corrected: |
    variables:
      listen: port
    vars:
      listen: 80
    hosts:
      - name: web1
