/**
 * The scope of an expression on a host: every variable that the host receives, under its name in
 * Ansible. Values are looked up and converted on demand, and shared values are converted only once.
 */
import { dirname } from 'node:path';
import { rawOfData, rawOfNode } from '../expr/convert.js';
import { sharedWork, type Raw, type Scope } from '../../formats/jinja/expressions.js';
import { componentData } from '../model/component-data.js';
import { definitionPrefix, definitionVariables } from '../model/definition-variable.js';
import type { Inventory } from '../model/inventory.js';
import { serviceGroup } from '../model/safe-name.js';
import { listTagGroups } from '../model/tag-groups.js';
import { secretSourceData } from '../model/secret-source-data.js';
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { pushAll, countBefore } from '../../base/data/arrays.js';
import { byCodePoint } from '../../base/data/order.js';
import type { ResolvedHost } from './resolved-host.js';
import { servicesData } from './service-data.js';
import { transportVariables } from './transport.js';
import type { Variable } from './variables.js';
import { hasSensitiveTemplate, redactTemplates } from '../model/sensitive-templates.js';
import { oncePerObject, once } from '../../base/data/memo.js';
import { definitionData } from '../model/definition-data.js';

/** The values that `compose` set on a host. */
export type Composed = ReadonlyMap<string, Raw>;

export type ScopeOf = (host: ResolvedHost, composed: Composed) => HostScope;

export interface HostScope extends Scope {
  /** True once a sensitive value has been read, after which any result or error could reveal it. */
  readonly holdsSecret: boolean;
}

/** Looks up a built-in variable on a host; returns undefined for other names. */
type Lookup = (name: string, host: ResolvedHost) => Raw | undefined;

/** Converts the composed variables of a resolved host for use in expressions. */
export function composedOf({ composed }: Pick<ResolvedHost, 'composed'>): Composed {
  return new Map(composed.map(({ name, value }) => [name, rawOfNode(value)]));
}

/**
 * Returns a function that creates the scope of a host. `names` lists all merged variables. With
 * `isPublic`, the templates of sensitive files are redacted. `hasSecrets` says that git-crypt protects some variables.
 */
export function scopeMaker(
  inventory: Inventory,
  names: readonly string[],
  { isPublic = false, hasSecrets = false } = {},
): ScopeOf {
  const toolValue = toolValues(inventory, isPublic);
  const secretDefinitions = findSecretDefinitions(inventory);
  const ranks = new Map(names.map((name, rank) => [name, rank]));
  const shared: (Raw | undefined)[] = [];
  const work = sharedWork();
  return (host, composed) => {
    const mayHoldSecrets =
      hasSecrets ||
      inventory.upstreams.length > 0 ||
      host.files !== undefined ||
      secretDefinitions.size > 0;
    let variables: readonly Variable[] | undefined;
    // Each value must map to a single object, because recursive templates are detected by identity.
    let ownValues: Map<string, Raw | undefined> | undefined;
    const cached = (name: string, find: () => Raw | undefined): Raw | undefined => {
      ownValues ??= new Map();
      if (!ownValues.has(name)) ownValues.set(name, find());
      return ownValues.get(name);
    };
    const scope = { holdsSecret: false, lookup: (name: string) => lookup(name), work };
    const noteSecret = (node: Node | undefined): void => {
      if (mayHoldSecrets && node !== undefined && holdsSensitive(node)) scope.holdsSecret = true;
    };
    const lookup = (name: string): Raw | undefined => {
      const composedValue = composed.get(name);
      if (composedValue !== undefined) {
        if (mayHoldSecrets)
          noteSecret(host.composed.find((variable) => variable.name === name)?.value);
        return composedValue;
      }
      const rank = ranks.get(name);
      const variable =
        rank === undefined ? undefined : findVariable((variables ??= host.variables()), rank);
      if (name.startsWith('ansible_') || variable === undefined) {
        return cached(name, () => {
          const value = transportValue(name, host) ?? variable?.value;
          noteSecret(value);
          if (value !== undefined) return rawOfNode(value);
          if (secretDefinitions.has(name)) scope.holdsSecret = true;
          return toolValue(name, host);
        });
      }
      const { id, value } = variable;
      noteSecret(value);
      return id < 0 ? cached(name, () => rawOfNode(value)) : (shared[id] ??= rawOfNode(value));
    };
    return scope;
  };
}

/** The variables that hold the definition of a service with the template of a sensitive file. */
export const findSecretDefinitions = /* @__PURE__ */ oncePerObject(
  ({ services }: Inventory): ReadonlySet<string> =>
    new Set(
      [...services.values()]
        .filter(({ components }) => hasSensitiveTemplate(componentData(components)))
        .flatMap((service) => definitionVariables(service)),
    ),
);

/** Looks up a transport variable. All of their names start with `ansible_`. */
function transportValue(name: string, { host }: ResolvedHost): Node | undefined {
  return name.startsWith('ansible_')
    ? transportVariables(host).find((variable) => variable.name === name)?.value
    : undefined;
}

/** Binary search in a list sorted by rank. */
export function findVariable(variables: readonly Variable[], rank: number): Variable | undefined {
  const variable = variables[countBefore(variables, (other) => other.rank < rank)];
  return variable?.rank === rank ? variable : undefined;
}

/** Looks up the variables that Ansible and this tool provide, including those of service groups. */
function toolValues(inventory: Inventory, isPublic: boolean): Lookup {
  const { path, services, secretSources, ansible } = inventory;
  const secrets = once(() =>
    secretSources.size === 0 ? undefined : rawOfData(secretSourceData(secretSources.values())),
  );
  const definitions = once(
    () =>
      new Map(
        [...services.values()].flatMap((service) => {
          const definition = {
            service,
            value: once(() => {
              const data = definitionData(service.components);
              return rawOfData(isPublic ? redactTemplates(data) : data);
            }),
          };
          return definitionVariables(service).map((name) => [name, definition] as const);
        }),
      ),
  );
  const definitionOf: Lookup = (name, host) => {
    const definition =
      ansible.serviceGroups && name.startsWith(definitionPrefix)
        ? definitions().get(name)
        : undefined;
    return definition !== undefined &&
      host.services.some((service) => service.service === definition.service)
      ? definition.value()
      : undefined;
  };
  return (name, host) => {
    switch (name) {
      case 'inventory_hostname':
        return host.host.name;
      case 'inventory_hostname_short':
        return shortName(host.host.name);
      case 'inventory_dir':
        return dirname(path);
      case 'inventory_file':
        return path;
      case 'group_names':
        return rawOfData(groupNames(host, inventory));
      case 'inventory_tags':
        return rawOfData(host.tags.map((tag) => tag.name));
      case 'inventory_services':
        return rawOfData(servicesData(host.services, inventory));
      case 'inventory_secret_sources':
        return secrets();
      default:
        return definitionOf(name, host);
    }
  };
}

/** The groups of a host in code point order, excluding those that expressions create. */
export function groupNames(
  { tags, services }: ResolvedHost,
  inventory: Inventory,
): readonly string[] {
  const groups = tags.flatMap((tag) => listTagGroups(tag.name, inventory));
  if (inventory.ansible.serviceGroups)
    pushAll(
      groups,
      services.map(({ service, tagService }) => serviceGroup(service.name, tagService.state)),
    );
  return groups.length === 0 ? ['ungrouped'] : groups.sort(byCodePoint);
}

/** Returns the host name up to its first dot. An IP address is not shortened. */
export function shortName(host: string): string {
  return host.includes(':') || /^\d+(?:\.\d+){3}$/.test(host)
    ? host
    : (host.split('.', 1)[0] ?? '');
}
