/** Compares services and secret sources, component by component, and finds the hosts that gained or lost a service. */
import { componentData } from '../../inventory/model/component-data.js';
import { secretSourceData } from '../../inventory/model/secret-source-data.js';
import type { Service } from '../../inventory/model/inventory.js';
import { hidesContent, serviceFiles } from '../../inventory/model/service-files.js';
import type { Assignment } from '../../inventory/resolve/services.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { byCodePoint } from '../../base/data/order.js';
import { pathText } from '../../base/text/path-text.js';
import type { Span } from '../../base/source/source.js';
import { dataDifferences } from './data-differences.js';
import { memoizePairs, hostCollector, namesOf } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import { addedOrRemoved, actionOf, type Cause, type Change, type Side } from '../model/model.js';
import { spanAtKeys } from './span-at-keys.js';
import { samePath } from './same-path.js';
import { jsonValue, textValue } from './compared-values.js';
import { compareTemplates, findUnitEffects } from './templates.js';
import { compareRoleVars } from './role-vars.js';
import { compareServiceTasks } from './service-tasks.js';

export function compareServices(
  old: Side,
  current: Side,
  pairs: readonly HostPair[],
  renames: TagRenames,
): Change[] {
  return [...compareDefinitions(old, current), ...compareMembers(pairs, renames)];
}

function compareDefinitions(old: Side, current: Side): Change[] {
  const [before, after] = [old.resolved.inventory.services, current.resolved.inventory.services];
  return namesOfBoth(before, after).flatMap((name): Change[] => {
    const [oldService, newService] = [before.get(name), after.get(name)];
    if (oldService === undefined || newService === undefined)
      return [addedOrRemoved('service', name, oldService, newService)];
    const changes = [
      ...compareOrder(oldService, newService),
      ...compareComponents(old, current, oldService, newService),
      ...compareRoleVars(oldService, newService),
      ...compareTemplates(old, current, oldService, newService),
      ...compareServiceTasks(old, current, name),
    ];
    if (changes.length === 0) return [];
    const findHosts = (states: readonly string[]): readonly string[] =>
      namesOf(
        current.resolved.hosts.filter(({ services }) =>
          services.some(
            ({ service, tagService }) =>
              service === newService && states.includes(tagService.state),
          ),
        ),
      );
    const [hosts, present] = [findHosts(['present', 'absent']), findHosts(['present'])];
    return changes.map((change) => {
      const effects = findUnitEffects(newService.components, change.keys);
      if (/^(?:roles|(?:pre_|post_)?tasks)$/.test(change.keys[0] ?? ''))
        return { ...change, hosts: present };
      return effects === undefined ? { ...change, hosts } : { ...change, hosts: present, effects };
    });
  });
}

function namesOfBoth(
  before: ReadonlyMap<string, unknown>,
  after: ReadonlyMap<string, unknown>,
): readonly string[] {
  return [...new Set([...before.keys(), ...after.keys()])].sort(byCodePoint);
}

function compareOrder(oldService: Service, newService: Service): Change[] {
  const aspect = ({ order, orderSpan, ...span }: Service): Change['old'] => ({
    value: jsonValue(order ?? 0),
    span: orderSpan ?? span,
  });
  return oldService.order === newService.order
    ? []
    : [
        {
          subject: 'service',
          action: 'changed',
          name: newService.name,
          keys: ['order'],
          old: aspect(oldService),
          new: aspect(newService),
          hosts: undefined,
          cause: undefined,
        },
      ];
}

function compareComponents(
  old: Side,
  current: Side,
  oldService: Service,
  newService: Service,
): Change[] {
  const isSamePath = pathComparer(old, current);
  const sensitiveByPath = new Map<string, boolean>();
  for (const { components } of [oldService, newService])
    for (const { keys, config } of serviceFiles(components)) {
      const path = pathText([...keys, 'template', 'inline']);
      if (sensitiveByPath.get(path) !== true) sensitiveByPath.set(path, hidesContent(config));
    }
  return dataDifferences(
    { ...componentData(oldService.components), role_vars: undefined },
    { ...componentData(newService.components), role_vars: undefined },
    [],
    isSamePath,
  ).map(({ keys, old: before, new: after }) => ({
    subject: 'service',
    action: actionOf(before, after),
    name: newService.name,
    keys,
    old:
      before === undefined
        ? undefined
        : {
            value: { kind: 'part', data: before, keys, sensitiveByPath },
            span: spanInService(old, oldService, keys),
          },
    new:
      after === undefined
        ? undefined
        : {
            value: { kind: 'part', data: after, keys, sensitiveByPath },
            span: spanInService(current, newService, keys),
          },
    hosts: undefined,
    cause: undefined,
  }));
}

/** Returns a function that compares paths, allowing for inventories in different folders. */
function pathComparer(old: Side, current: Side): (oldPath: string, newPath: string) => boolean {
  const folders = { old: old.folder, new: current.folder };
  return (left, right) => samePath(folders, left, right);
}

function spanInService({ documents }: Side, service: Service, keys: readonly string[]): Span {
  const base = service.file === undefined ? ['services', service.name] : [];
  return spanAtKeys(documents, service.components.path, [...base, ...keys]) ?? service;
}

interface AssignmentChange {
  readonly name: string;
  readonly oldAssignment: Assignment | undefined;
  readonly newAssignment: Assignment | undefined;
  readonly cause: Cause | undefined;
}

/** The hosts that gained or lost a service, or have it in another state. */
function compareMembers(pairs: readonly HostPair[], renames: TagRenames): Change[] {
  const changesOf = memoizePairs(changedServices);
  const collector = hostCollector<AssignmentChange>();
  for (const pair of pairs) {
    for (const { name, oldAssignment, newAssignment } of changesOf(
      pair.old.services,
      pair.new.services,
    )) {
      const cause = causeOf(pair, oldAssignment, newAssignment, (tag) => renames.get(tag) ?? tag);
      const key = [
        name,
        oldAssignment?.tagService.state,
        oldAssignment?.tag.name,
        newAssignment?.tagService.state,
        newAssignment?.tag.name,
        cause?.reason,
      ].join(' ');
      collector.add(key, pair.new, () => ({ name, oldAssignment, newAssignment, cause }));
    }
  }
  return [...collector.entries.values()]
    .map(({ change, hosts }) => memberChange(change, hosts))
    .sort((a, b) => byCodePoint(a.name, b.name));
}

const membershipActions = { added: 'joined', removed: 'left', changed: 'changed' } as const;

function memberChange(
  { name, oldAssignment, newAssignment, cause }: AssignmentChange,
  hosts: readonly ResolvedHost[],
): Change {
  const aspect = (assignment: Assignment | undefined): Change['old'] =>
    assignment && { value: textValue(assignment.tagService.state), span: assignment.tagService };
  const action = actionOf(oldAssignment, newAssignment);
  return {
    subject: 'service',
    action: membershipActions[action],
    name,
    keys: action === 'changed' ? ['state'] : [],
    old: aspect(oldAssignment),
    new: aspect(newAssignment),
    hosts: namesOf(hosts),
    cause,
  };
}

function changedServices(
  before: readonly Assignment[],
  after: readonly Assignment[],
): readonly Pick<AssignmentChange, 'name' | 'oldAssignment' | 'newAssignment'>[] {
  const [oldByName, newByName] = [before, after].map(
    (assignments) =>
      new Map(assignments.map((assignment) => [assignment.service.name, assignment])),
  );
  return namesOfBoth(oldByName ?? new Map(), newByName ?? new Map())
    .map((name) => ({
      name,
      oldAssignment: oldByName?.get(name),
      newAssignment: newByName?.get(name),
    }))
    .filter(
      (change) => change.oldAssignment?.tagService.state !== change.newAssignment?.tagService.state,
    );
}

function causeOf(
  { old, new: current }: HostPair,
  oldAssignment: Assignment | undefined,
  newAssignment: Assignment | undefined,
  newName: (tag: string) => string,
): Cause | undefined {
  const base = { kind: 'tag' as const, over: undefined };
  if (newAssignment !== undefined) {
    const isNew = !old.tags.some(({ name }) => newName(name) === newAssignment.tag.name);
    return {
      ...base,
      name: newAssignment.tag.name,
      order: newAssignment.tag.order,
      reason: isNew ? 'joined' : 'edited',
    };
  }
  if (oldAssignment === undefined) return undefined;
  const name = newName(oldAssignment.tag.name);
  return {
    ...base,
    name,
    order: oldAssignment.tag.order,
    reason: current.tags.some((tag) => tag.name === name) ? 'silent' : 'left',
  };
}

/** Compares the declarations of secret sources. The secrets themselves are never read. */
export function compareSecretSources(old: Side, current: Side): Change[] {
  const [before, after] = [
    old.resolved.inventory.secretSources,
    current.resolved.inventory.secretSources,
  ];
  return namesOfBoth(before, after).flatMap((name): Change[] => {
    const [oldSource, newSource] = [before.get(name), after.get(name)];
    const base = { subject: 'secret_source' as const, name, hosts: undefined, cause: undefined };
    if (oldSource === undefined || newSource === undefined)
      return [addedOrRemoved('secret_source', name, oldSource, newSource)];
    const isSame =
      dataDifferences(
        secretSourceData([oldSource]),
        secretSourceData([newSource]),
        [],
        pathComparer(old, current),
      ).length === 0;
    const aspect = ({ file, ...span }: typeof oldSource): Change['old'] => ({
      value: textValue(file?.value ?? ''),
      span: file?.span ?? span,
    });
    return isSame
      ? []
      : [
          {
            ...base,
            action: 'changed',
            keys: ['file'],
            old: aspect(oldSource),
            new: aspect(newSource),
          },
        ];
  });
}
