/**
 * Compares the services of two typed inventories: their definitions, the hosts that have them, and the declarations of
 * the secret sources. A service is a set of components, such as packages, files, units and roles, that a tag assigns to
 * its hosts.
 */
import { componentData } from '../../inventory/model/component-data.js';
import { secretSourceData } from '../../inventory/model/secret-source-data.js';
import type { Service } from '../../inventory/model/inventory.js';
import { hidesContent, serviceFiles } from '../../inventory/model/service-files.js';
import type { Assignment } from '../../inventory/resolve/services.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { pathText } from '../../base/text/path-text.js';
import type { Span } from '../../base/source/source.js';
import { dataDifferences } from './data-differences.js';
import { memoizePairs, addHost, type SharedChange } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Cause, Change, Side, Aspect } from '../model/model.js';
import { spanAtKeys } from './span-at-keys.js';
import { jsonValue, textValue } from './compared-values.js';
import { compareTemplates, findUnitEffects } from './templates.js';
import { compareRoleVars } from './role-vars.js';
import { compareServiceTasks } from './service-tasks.js';
import { mapBoth, type Both } from '../model/both.js';
import { compareByName, createChange, createCause, compareLabels } from './create-change.js';
import { pairByName, isOnBothSides, latestOf } from './pair-lists.js';
import { byText } from '../model/lists.js';

export function compareServices(
  sides: Both<Side>,
  pairs: readonly HostPair[],
  renames: TagRenames,
): Change[] {
  return [...compareDefinitions(sides), ...compareMembers(pairs, renames)];
}

/** The parts of a service that run only on the hosts where it is `present`. */
const taskKeys = new Set(['roles', 'pre_tasks', 'tasks', 'post_tasks']);

function compareDefinitions(sides: Both<Side>): Change[] {
  const defined = mapBoth(sides, ({ resolved }) => resolved.inventory.services);
  return compareByName('service', defined, (name, services) => {
    const changes = [
      ...compareOrder(services),
      ...compareComponents(sides, services),
      ...compareRoleVars(services),
      ...compareTemplates(sides, services),
      ...compareServiceTasks(sides, name),
    ];
    if (changes.length === 0) return [];
    // A host with the state `absent` has the service removed, so most changes concern it too. But it runs none of the
    // tasks or systemd units of the service.
    const managedHosts = listHosts(sides.new, services.new, ['present', 'absent']);
    const presentHosts = listHosts(sides.new, services.new, ['present']);
    return changes.map((change) => {
      // For a changed file: the units that restart or reload.
      const effects = findUnitEffects(services.new.components, change.keys);
      const needsPresence = effects !== undefined || taskKeys.has(change.keys[0] ?? '');
      return { ...change, hosts: needsPresence ? presentHosts : managedHosts, effects };
    });
  });
}

/** The names of the hosts that have a service in one of these states. */
function listHosts(
  { resolved }: Side,
  wanted: Service,
  states: readonly string[],
): readonly string[] {
  const isWanted = ({ service, tagService }: Assignment): boolean =>
    service === wanted && states.includes(tagService.state);
  return resolved.hosts
    .filter(({ services }) => services.some(isWanted))
    .map(({ host }) => host.name);
}

function compareOrder(services: Both<Service>): Change[] {
  return compareLabels(
    { subject: 'service', name: services.new.name, keys: ['order'] },
    mapBoth(services, ({ order = 0 }) => jsonValue(order)),
    (side) => services[side].orderSpan ?? services[side],
  );
}

/** Compares the components field by field. `role-vars.ts` compares the variables of roles. */
function compareComponents(sides: Both<Side>, services: Both<Service>): Change[] {
  // An inline template is hidden on both sides if either side marks it as sensitive.
  const sensitiveByPath = new Map<string, boolean>();
  for (const { components } of [services.old, services.new])
    for (const { keys, config } of serviceFiles(components)) {
      const path = pathText([...keys, 'template', 'inline']);
      if (sensitiveByPath.get(path) !== true) sensitiveByPath.set(path, hidesContent(config));
    }
  const fields = mapBoth(services, ({ components }) => ({
    ...componentData(components),
    role_vars: undefined,
  }));
  return dataDifferences(sides, fields).map(({ keys, values }) => {
    const changeSides = mapBoth(values, (data, side): Aspect | undefined => {
      if (data === undefined) return undefined;
      return {
        // The value stays as data here. `sensitiveByPath` says what to hide when it is printed.
        value: { kind: 'part', data, keys, sensitiveByPath },
        span: spanInService(sides[side], services[side], keys),
      };
    });
    return createChange('service', services.new.name, keys, changeSides);
  });
}

/** A service is defined under `services.NAME`, or at the top of a file of its own. */
function spanInService({ documents }: Side, service: Service, keys: readonly string[]): Span {
  const base = service.file === undefined ? ['services', service.name] : [];
  return spanAtKeys(documents, service.components.path, [...base, ...keys]) ?? service;
}

/**
 * Finds the hosts that gained or lost a service, or have it in another state, as when a tag changes `nginx` from
 * `present` to `absent`.
 */
function compareMembers(pairs: readonly HostPair[], renames: TagRenames): Change[] {
  const listChanged = memoizePairs(listChangedStates);
  const changes = new Map<string, SharedChange>();
  for (const pair of pairs)
    for (const [name, assignments] of listChanged(pair.old.services, pair.new.services)) {
      const cause = causeOf(pair, assignments, renames);
      const { old, new: current } = assignments;
      // Hosts share a change if they have the same states through the same tags, for the same reason.
      const key = [
        name,
        old?.tagService.state,
        old?.tag.name,
        current?.tagService.state,
        current?.tag.name,
        cause.reason,
      ].join(' ');
      addHost(changes, key, pair.new, () => ({ ...toMemberChange(name, assignments), cause }));
    }
  return [...changes.values()].sort(byText(({ name }) => name));
}

/** How a host has one service on each side: through which tag, and in which state. */
type Assignments = Both<Assignment | undefined>;

function listChangedStates(
  old: readonly Assignment[],
  current: readonly Assignment[],
): readonly (readonly [service: string, assignments: Assignments])[] {
  const byService = mapBoth(
    { old, new: current },
    (assignments) =>
      new Map(assignments.map((assignment) => [assignment.service.name, assignment])),
  );
  return pairByName(byService).filter(
    ([, assignments]) => assignments.old?.tagService.state !== assignments.new?.tagService.state,
  );
}

function toMemberChange(name: string, assignments: Assignments): Change {
  const changeSides = mapBoth(
    assignments,
    (assignment) =>
      assignment && { value: textValue(assignment.tagService.state), span: assignment.tagService },
  );
  if (isOnBothSides(assignments)) return createChange('service', name, ['state'], changeSides);
  return {
    ...createChange('service', name, [], changeSides),
    action: changeSides.new ? 'joined' : 'left',
  };
}

/** Blames the tag that assigns the service on the new side, or else the one that did on the old side. */
function causeOf(pair: HostPair, assignments: Assignments, renames: TagRenames): Cause {
  const { tag } = latestOf(assignments);
  const newName = (name: string): string => renames.get(name) ?? name;
  const blamedTag = { kind: 'tag', name: newName(tag.name), order: tag.order } as const;
  const hasTag = ({ tags }: ResolvedHost): boolean =>
    tags.some(({ name }) => newName(name) === blamedTag.name);
  // `joined` and `left` say that the host has gained or lost the tag. If it keeps the tag, `edited` says that the tag
  // assigns the service differently, and `silent` that it no longer assigns it.
  if (assignments.new) return createCause(blamedTag, hasTag(pair.old) ? 'edited' : 'joined');
  return createCause(blamedTag, hasTag(pair.new) ? 'silent' : 'left');
}

/** Compares the declarations of secret sources. The secrets themselves are never read. */
export function compareSecretSources(sides: Both<Side>): Change[] {
  const declared = mapBoth(sides, ({ resolved }) => resolved.inventory.secretSources);
  return compareByName('secret_source', declared, (name, sources) => {
    const fields = mapBoth(sources, (source) => secretSourceData([source]));
    if (dataDifferences(sides, fields).length === 0) return [];
    const changeSides = mapBoth(sources, (source) => ({
      value: textValue(source.file?.value ?? ''),
      span: source.file?.span ?? source,
    }));
    return createChange('secret_source', name, ['file'], changeSides);
  });
}
