/**
 * Describes where variables and connection settings appear in an inventory or included file.
 * Variables can have any shape, and merge markers apply only inside them. Keys are matched from the
 * root of the file, because a tag, service or component may itself be named `vars` or `options`.
 */

/**
 * The content of a field: variables, plugin options, a setting that may be secret, the text of a file,
 * a value or type that is checked elsewhere (`free`), or nested fields.
 */
export type FieldRole = 'variables' | 'options' | 'setting' | 'text' | 'free' | FieldRoles;

/** Roles by key. `*` matches any other key, or any list item. */
interface FieldRoles {
  get(key: string): FieldRole | undefined;
}

const transport: FieldRoles = new Map<string, FieldRole>([
  ['options', 'options'],
  ...['host', 'port', 'user', 'identity_file', 'extra_args'].map((field): [string, FieldRole] => [
    field,
    'setting',
  ]),
]);

const hostOrTag = new Map<string, FieldRole>([
  ['vars', 'variables'],
  ['transport', transport],
]);

const tag: FieldRoles = new Map<string, FieldRole>([...hostOrTag, ['defaults', 'variables']]);

/** The list of hosts. */
export const hostList: FieldRoles = new Map([['*', hostOrTag]]);

const roleEntry: FieldRoles = new Map([['vars', new Map<string, FieldRole>([['*', 'free']])]]);

/** The fields of a service, also in a file of its own. The `vars` of its roles are not merged. */
export const serviceRoles: FieldRoles = new Map([['roles', new Map([['*', roleEntry]])]]);

/** The roles of a file's top-level sections. Does not apply to service files. */
export const rootRoles: FieldRoles = new Map<string, FieldRole>([
  ['vars', 'variables'],
  ['defaults', 'variables'],
  ['tags', new Map([['*', tag]])],
  ['hosts', hostList],
  ['services', new Map([['*', serviceRoles]])],
  ['host_defaults', new Map<string, FieldRole>([['transport', transport]])],
  [
    'host_sources',
    new Map([['*', new Map([['fields', new Map<string, FieldRole>([['*', 'free']])]])]]),
  ],
  ['types', new Map<string, FieldRole>([['*', 'free']])],
  ['variables', 'free'],
  [
    'exports',
    new Map([
      [
        '*',
        new Map<string, FieldRole>([
          ['type', 'free'],
          ['value', 'free'],
        ]),
      ],
    ]),
  ],
]);

/** Returns the role of a map key, or of a list item if `key` is `*`. */
export function roleAt(role: FieldRole | undefined, key: string): FieldRole | undefined {
  return typeof role === 'object' ? (role.get(key) ?? role.get('*')) : undefined;
}
