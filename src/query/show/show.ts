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
import { displayVariables, valuesData } from './display-variables.js';
import { dataToYaml } from './data-to-yaml.js';

const style: JsonStyle = { unit: '  ', redact: true, markTemplates: false };

/** The whole JSON text, indented by 2 spaces, with a final newline. */
export function showJson(resolved: ResolvedInventory): string {
  return [...emitJson(resolved)].join('');
}

/** The text of `showJson` host by host, so that a large inventory is never one string. */
export function* emitJson(resolved: ResolvedInventory): Generator<string> {
  yield '{\n  "hosts": [';
  for (const [index, host] of sortedHosts(resolved).entries())
    yield `${index === 0 ? '' : ','}\n    ${dataToJson(hostData(host), style, '    ')}`;
  const sources = dataToJson(sourcesData(resolved), style, '  ');
  yield `${resolved.hosts.length === 0 ? '' : '\n  '}],\n  "secret_sources": ${sources}\n}\n`;
}

/** The same data as YAML, host by host. */
export function* emitYaml(resolved: ResolvedInventory): Generator<string> {
  const heading = 'hosts:\n';
  yield resolved.hosts.length === 0 ? dataToYaml({ hosts: [] }) : heading;
  for (const host of sortedHosts(resolved))
    yield dataToYaml({ hosts: [hostData(host)] }).slice(heading.length);
  yield dataToYaml({ secret_sources: sourcesData(resolved) });
}

/** The order of the hosts in every format. */
export function sortedHosts({ hosts }: Pick<ResolvedInventory, 'hosts'>): readonly ResolvedHost[] {
  return hosts.toSorted((a, b) => byCodePoint(a.host.name, b.host.name));
}

function sourcesData({ inventory: { secretSources } }: ResolvedInventory): Data {
  return secretSources.size === 0 ? {} : secretSourceData(secretSources.values());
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

function serviceData({ service, tagService }: Assignment): Data {
  return {
    name: service.name,
    order: service.order ?? 0,
    state: tagService.state,
    source: service.components.path,
    ...componentData(service.components),
  };
}
