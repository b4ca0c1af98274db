/**
 * Builds a service's components from its definition or its file. Skips invalid fields, like
 * `build.ts`.
 */
import { isRedacted } from '../../base/secrecy/secrecy.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type {
  Binary,
  Components,
  Config,
  Name,
  Process,
  RoleEntry,
  SpecialFields,
  Template,
} from './inventory.js';
import {
  boolOf,
  childMap,
  entriesOf,
  itemsOf,
  nameOf,
  nonEmptyTextAt,
  namesOf,
  textAt,
  textOf,
} from './read.js';

/** What each section holds, unless it is empty. */
const sectionKinds = new Map<string, Node['kind']>([
  ['pre_tasks', 'string'],
  ['roles', 'list'],
  ['binaries', 'map'],
  ['configs', 'map'],
  ['processes', 'map'],
  ['post_tasks', 'string'],
]);

/**
 * Builds the components in `map`. They are incomplete if a key is unknown or `file`, or a section has
 * the wrong type.
 */
export function buildComponents(
  path: string,
  map: MapNode | undefined,
  complete: boolean,
): Components {
  return {
    path,
    binaries: map ? entriesOf(map, 'binaries').map(buildBinary) : [],
    configs: map ? entriesOf(map, 'configs').map(buildConfig) : [],
    processes: map ? entriesOf(map, 'processes').map(buildProcess) : [],
    preTasks: nonEmptyTextAt(map, 'pre_tasks'),
    roles: map ? itemsOf(map, 'roles').flatMap(buildRole) : [],
    postTasks: nonEmptyTextAt(map, 'post_tasks'),
    complete:
      complete &&
      (map?.entries.every(({ key, value }) =>
        sectionKinds.has(key)
          ? value.kind === 'null' || value.kind === sectionKinds.get(key)
          : key === 'order',
      ) ??
        false),
    kinds: map ? map.entries.filter((entry) => sectionKinds.has(entry.key)).map(keyOf) : [],
  };
}

function holdsMap(node: Node): boolean {
  return node.kind === 'map' || node.kind === 'null';
}

function keyOf({ key: name, source, start, end }: Entry): Name {
  return { name, source, start, end };
}

function buildRole(item: Node): RoleEntry | [] {
  if (item.kind !== 'map') return nameOf(item) ?? [];
  const role = findEntry(item, 'role');
  const name = role && nameOf(role.value);
  return name === undefined ? [] : { ...name, vars: childMap(item, 'vars') };
}

function buildBinary(entry: Entry): Binary {
  const map = mapOf(entry);
  const type = textOf(map && findEntry(map, 'type')?.value);
  return {
    ...keyOf(entry),
    special: specialIn(map),
    type: type === 'rpm' || type === 'deb' ? type : undefined,
    manager: textOf(map && findEntry(map, 'manager')?.value) === 'yum' ? 'yum' : 'dnf',
    package: nonEmptyTextAt(map, 'package'),
    version: nonEmptyTextAt(map, 'version'),
  };
}

function buildConfig(entry: Entry): Config {
  const map = mapOf(entry);
  const state = textAt(map, 'state');
  return {
    ...keyOf(entry),
    special: specialIn(map),
    path: nonEmptyTextAt(map, 'path'),
    owner: nonEmptyTextAt(map, 'owner'),
    group: nonEmptyTextAt(map, 'group'),
    mode: textAt(map, 'mode')?.value,
    selinux: textAt(map, 'selinux')?.value,
    sensitive: boolOf(map && findEntry(map, 'sensitive')?.value) ?? false,
    template: buildTemplate(map && findEntry(map, 'template')),
    copy: nonEmptyTextAt(map && childMap(map, 'copy'), 'file'),
    absent: state?.value === 'absent' ? state.span : undefined,
    validate: nonEmptyTextAt(map, 'validate'),
  };
}

function buildTemplate(entry: Entry | undefined): Template | undefined {
  if (entry === undefined || !holdsMap(entry.value)) return undefined;
  const map = mapOf(entry);
  const broken = map?.entries.some((entry) => textOf(entry.value) === undefined) ?? false;
  if (broken) return undefined;
  const { source, start, end } = entry;
  const text = map && findEntry(map, 'inline')?.value;
  return {
    source,
    start,
    end,
    file: textAt(map, 'file'),
    inline: textAt(map, 'inline'),
    ...(text?.kind === 'unsafe' && text.hasForeignMarkers && { isLiteral: true }),
    ...(text !== undefined && isRedacted(text) && { protectedText: text }),
  };
}

function buildProcess(entry: Entry): Process {
  const map = mapOf(entry);
  const unitFile = map && findEntry(map, 'unit_file');
  const shared = map && findEntry(map, 'shared')?.value;
  return {
    ...keyOf(entry),
    special: specialIn(map),
    unit: nonEmptyTextAt(map, 'unit'),
    shared: boolOf(shared) === true ? shared : undefined,
    state: textAt(map, 'state')?.value === 'stopped' ? 'stopped' : 'running',
    enabled: boolOf(map && findEntry(map, 'enabled')?.value),
    timeout: textAt(map, 'timeout'),
    restartOn: map ? namesOf(map, 'restart_on') : [],
    reloadOn: map ? namesOf(map, 'reload_on') : [],
    after: map ? namesOf(map, 'after') : [],
    unitFile: unitFile?.value.kind === 'map' ? buildConfig(unitFile) : undefined,
    overrides: map ? (childMap(map, 'overrides')?.entries ?? []).map(buildConfig) : [],
  };
}

function mapOf(entry: Entry): MapNode | undefined {
  return entry.value.kind === 'map' ? entry.value : undefined;
}

/** Collects the fields whose values are not known yet. Usually there are none. */
function specialIn(map: MapNode | undefined): SpecialFields | undefined {
  let special: Map<string, Node> | undefined;
  for (const { key, value } of map?.entries ?? []) {
    if (value.kind === 'unknown') (special ??= new Map()).set(key, value);
    else if (key === 'template' && value.kind === 'map') {
      const inline = findEntry(value, 'inline')?.value;
      if (inline?.kind === 'unknown') (special ??= new Map()).set('template.inline', inline);
    }
  }
  return special;
}
