/**
 * Describes where references are allowed (`docs/format.md`, "Values of other inventories"): in
 * variables, also those of roles, transports, component fields and export values. They are never expanded in keys,
 * names, file paths, sources, types, or fields that determine the shape of others.
 */

/** `deep` is a value of any shape; `field` is a single scalar whose type the schema defines. */
export type Scanned = 'deep' | 'field' | ScannedMap;

/** How each key is scanned. `*` matches any other key, or any list item. */
export type ScannedMap = ReadonlyMap<string, Scanned>;

const anyKey = (scanned: Scanned): ScannedMap => new Map([['*', scanned]]);
const fields = (...names: readonly string[]): ScannedMap =>
  new Map(names.map((name) => [name, 'field']));

const transport: ScannedMap = new Map<string, Scanned>([
  ...fields('host', 'port', 'user', 'identity_file', 'proxy_jump', 'extra_args', 'connection'),
  ['options', anyKey('deep')],
]);

const hostOrTag: ScannedMap = new Map<string, Scanned>([
  ['vars', anyKey('deep')],
  ['transport', transport],
]);

const config: ScannedMap = new Map<string, Scanned>([
  ...fields('path', 'owner', 'group', 'mode', 'selinux', 'sensitive'),
  ['template', fields('inline')],
]);

const components: readonly (readonly [string, Scanned])[] = [
  ['roles', anyKey(new Map([['vars', anyKey('deep')]]))],
  ['binaries', anyKey(fields('manager', 'package', 'version'))],
  ['configs', anyKey(config)],
  [
    'processes',
    anyKey(
      new Map<string, Scanned>([
        ...fields('unit', 'state', 'enabled', 'timeout'),
        ['unit_file', config],
        ['overrides', anyKey(config)],
      ]),
    ),
  ],
];

/** The fields scanned in an entry file or included file. */
export const scannedInInventory: ScannedMap = new Map<string, Scanned>([
  ['vars', anyKey('deep')],
  ['defaults', anyKey('deep')],
  ['tags', anyKey(new Map([...hostOrTag, ['defaults', anyKey('deep')]]))],
  ['hosts', anyKey(hostOrTag)],
  ['host_defaults', new Map<string, Scanned>([['transport', transport]])],
  ['services', anyKey(new Map(components))],
  ['exports', anyKey(new Map([['value', 'deep']]))],
]);

/** The fields scanned in a service file. */
export const scannedInService: ScannedMap = new Map(components);
