/** Prints data as YAML for display. It has the structure that `dataToJson` prints, without secrets. */
import { isSpecial, type Data } from '../../inventory/model/component-data.js';
import { describeUnknown, pythonFloat } from '../../inventory/model/json.js';
import { isRedacted, redacted, secrecyOf } from '../../base/secrecy/secrecy.js';
import { FloatLiteral, writeYaml, type YamlValue } from '../../formats/yaml/format/write-yaml.js';
import type { Node } from '../../formats/yaml/node.js';

export function dataToYaml(data: Data): string {
  return writeYaml(convertData(data));
}

function convertData(data: Data): YamlValue {
  if (typeof data !== 'object') return data;
  if (isSpecial(data)) return convertNode(data.special);
  if (Array.isArray(data)) return data.map(convertData);
  const fields: (readonly [string, Data | undefined])[] =
    data instanceof Map ? [...(data as ReadonlyMap<string, Data>)] : Object.entries(data);
  return new Map(
    fields.flatMap(([key, value]) =>
      value === undefined ? [] : [[key, convertData(value)] as const],
    ),
  );
}

function convertNode(node: Node): YamlValue {
  if (isRedacted(node))
    return secrecyOf(node) === 'vault-text' ? new Map([['__ansible_vault', redacted]]) : redacted;
  switch (node.kind) {
    case 'null':
    case 'unset':
      return null;
    case 'float':
      return new FloatLiteral(pythonFloat(node.value));
    case 'unsafe':
      return new Map([['__ansible_unsafe', node.value]]);
    case 'list':
      return node.items.map(convertNode);
    case 'map':
      return new Map(node.entries.map(({ key, value }) => [key, convertNode(value)]));
    case 'unknown':
      return convertData({ $unknown: describeUnknown(node) });
    default:
      return node.value;
  }
}
