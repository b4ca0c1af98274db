/**
 * `show`: prints the resolved inventory as JSON or YAML (see `docs/commands.md`). Hosts are sorted by name
 * and services by order. The output has original names, explicit defaults and absolute paths; vault
 * text is redacted.
 */
import { componentData, type Data } from '../../inventory/model/component-data.js';
import { disabledFields } from '../../inventory/model/disabled-hosts.js';
import { dataToJson, type JsonStyle } from '../../inventory/model/json.js';
import { secretSourceData } from '../../inventory/model/secret-source-data.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { Assignment } from '../../inventory/resolve/services.js';
import { transportFields } from '../../inventory/resolve/transport.js';
import { byCodePoint } from '../../base/data/order.js';
import { displayVariables } from './display-variables.js';
import type { Node } from '../../formats/yaml/node.js';
import { dataToYaml } from './data-to-yaml.js';

const style: JsonStyle = { unit: '  ', redact: true, markTemplates: false };

/** The whole JSON text, indented by 2 spaces, with a final newline. */
export function showJson(resolved: ResolvedInventory): string {
  return `${dataToJson(showData(resolved), style, '')}\n`;
}

export function showYaml(resolved: ResolvedInventory): string {
  return dataToYaml(showData(resolved));
}

function showData({ inventory, hosts }: ResolvedInventory): Data {
  const sources = inventory.secretSources;
  return {
    hosts: hosts.toSorted((a, b) => byCodePoint(a.host.name, b.host.name)).map(hostData),
    secret_sources: sources.size === 0 ? {} : secretSourceData(sources.values()),
  };
}

function hostData(host: ResolvedHost): Data {
  const transport = transportFields(host.host);
  return {
    name: host.host.name,
    ...disabledFields(host.host),
    tags: host.tags.map((tag) => tag.name),
    transport: transport && valuesData(transport),
    vars: valuesData(displayVariables(host)),
    services: host.services.map(serviceData),
  };
}

function valuesData(values: readonly { readonly name: string; readonly value: Node }[]): Data {
  return new Map(values.map(({ name, value }) => [name, { special: value }]));
}

function serviceData({ service, tagService }: Assignment): Data {
  return {
    name: service.name,
    order: service.order ?? 0,
    state: tagService.state,
    source: service.components.path,
    ...componentData(service.components),
  };
}
