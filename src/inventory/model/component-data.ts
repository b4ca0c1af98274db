/**
 * Converts a service's components to the data that `show` prints and Ansible receives. Fills in
 * defaults, derives unit and drop-in paths, and makes template paths absolute. Keys are in code
 * point order. Unset fields without a default are omitted.
 */
import { posix } from 'node:path';
import { byCodePoint } from '../../base/data/order.js';
import type { Node } from '../../formats/yaml/node.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import type { Spanned } from '../../base/source/source.js';
import { overridePath, unitFilePath } from './claims.js';
import type {
  Binary,
  Components,
  Config,
  Name,
  Process,
  SpecialFields,
  Template,
} from './inventory.js';
import { roleVars } from './role-vars.js';

/** Plain data with ordered keys; an undefined field is absent. */
export type Data =
  | string
  | number
  | boolean
  | readonly Data[]
  | { readonly [key: string]: Data | undefined }
  | ReadonlyMap<string, Data>
  | SpecialData;

/** A value that is not known yet, a variable of a role, or a template that git-crypt protects. */
interface SpecialData {
  readonly special: Node;
}

export function isSpecial(data: Data): data is SpecialData {
  return typeof data === 'object' && 'special' in data && !(data instanceof Map);
}

/** The keys `binaries`, `configs` and `processes` are always present. */
export function componentData(components: Components): Readonly<Record<string, Data | undefined>> {
  return {
    binaries: byName(components.binaries, binaryData),
    configs: byName(components.configs, (config) => configData(config, config.path?.value ?? '')),
    post_tasks: absolutePath(components.postTasks),
    pre_tasks: absolutePath(components.preTasks),
    processes: byName(components.processes, (process) => processData(process)),
    role_vars: roleVarsData(components),
    roles: components.roles?.length ? namesOf(components.roles) : undefined,
  };
}

/** A variable is unknown as a whole if any part of it is. */
export function roleVarsData(
  components: Components,
  convert: (value: Node, path: readonly string[]) => Node = (value) => value,
): Data | undefined {
  const all = [...roleVars(components)].map(([role, { entries }]): [string, Data] => [
    role,
    new Map(
      entries.map(({ key, value }) => [
        key,
        { special: findUnknown(value) ?? convert(value, [role, key]) },
      ]),
    ),
  ]);
  return all.length === 0 ? undefined : new Map(all);
}

function findUnknown(value: Node): Node | undefined {
  return collectFromNodes([value], (node) => (node.kind === 'unknown' ? node : undefined))[0];
}

function absolutePath(file: Spanned<string> | undefined): string | undefined {
  return file && resolveDeclared(file);
}

/**
 * Maps names to data in code point order. An object would mishandle `__proto__` and numeric names.
 */
export function byName<T extends Name>(
  named: readonly T[],
  data: (item: T) => Data,
): ReadonlyMap<string, Data> {
  return new Map(
    [...named].sort((a, b) => byCodePoint(a.name, b.name)).map((item) => [item.name, data(item)]),
  );
}

function binaryData({ manager, package: owned, type, version, special }: Binary): Data {
  return withSpecial(
    {
      manager: type === 'rpm' ? manager : undefined,
      package: owned?.value,
      type,
      version: version?.value,
    },
    special,
  );
}

/** `path` is not a string if it depends on a value that is not known yet. */
function configData(
  { absent, copy, group, mode, owner, selinux, sensitive, template, special, validate }: Config,
  path: string | SpecialData,
): Data {
  const derived = typeof path === 'string' ? posix.normalize(path) : path;
  return withSpecial(
    {
      copy: copy && { file: absolutePath(copy) },
      group: group?.value,
      mode,
      owner: owner?.value,
      path: derived,
      selinux,
      sensitive,
      state: absent && 'absent',
      template: (copy ?? absent) && !template ? undefined : templateData(template, special),
      validate: validate?.value,
    },
    special,
  );
}

function templateData(template: Template | undefined, special: SpecialFields | undefined): Data {
  const inline = special?.get('template.inline') ?? template?.protectedText;
  return {
    file: absolutePath(template?.file),
    inline: inline === undefined ? template?.inline?.value : { special: inline },
    literal: template?.isLiteral,
  };
}

function withSpecial(
  data: Readonly<Record<string, Data | undefined>>,
  special: SpecialFields | undefined,
): Data {
  if (special === undefined) return data;
  const fields = [...special].filter(([field]) => field in data);
  return {
    ...data,
    ...Object.fromEntries(fields.map(([field, node]) => [field, { special: node }])),
  };
}

function processData(process: Process): Data {
  const unit = process.unit?.value ?? '';
  const unitNode = process.special?.get('unit');
  const derived = (path: string): string | SpecialData =>
    unitNode === undefined
      ? path
      : { special: unitNode.kind === 'string' ? { ...unitNode, value: path } : unitNode };
  const data: Readonly<Record<string, Data | undefined>> = {
    after: namesOf(process.after),
    enabled: process.enabled,
    overrides:
      process.overrides.length === 0
        ? undefined
        : byName(process.overrides, (override) =>
            configData(override, derived(overridePath(unit, override.name))),
          ),
    reload_on: namesOf(process.reloadOn),
    restart_on: namesOf(process.restartOn),
    shared: process.shared && true,
    state: process.state,
    timeout: process.timeout?.value ?? '5s',
    type: 'systemd',
    unit,
    unit_file: process.unitFile && configData(process.unitFile, derived(unitFilePath(unit))),
  };
  return withSpecial(data, process.special);
}

function namesOf(names: readonly Name[]): readonly string[] {
  return names.map((name) => name.name);
}
