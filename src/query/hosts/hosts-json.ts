/** Hosts as JSON with a stable structure, in the order of selection. Variables are printed as in `show`. */
import { dataToJson, type JsonStyle } from '../../inventory/model/json.js';
import { disabledFields } from '../../inventory/model/disabled-hosts.js';
import type { UnreadEnvironment } from '../explain/explain-json.js';
import { displayValue, type HostFacts } from './host-facts.js';
import { displayVariables, valuesData } from '../show/display-variables.js';
import type { Data } from '../../inventory/model/component-data.js';

const style: JsonStyle = { unit: '  ', redact: true, markTemplates: false };

/** One item of `hosts`. */
export interface HostJson {
  readonly name: string;
  /** Only with `--recursive`. */
  readonly environment?: string;
  /** Only with `--disabled` or `--include-disabled`. */
  readonly disabled?: true;
  readonly reason?: string;
  readonly address?: string;
  /** A text if it is no number, such as a template. */
  readonly port?: number | string;
  readonly user?: string;
  readonly connection?: string;
  readonly tags: readonly string[];
  readonly groups: readonly string[];
  readonly services: readonly { readonly name: string; readonly state: string }[];
  /** Only with `--vars`. */
  readonly vars?: Readonly<Record<string, unknown>>;
}

/** Prints `{"hosts": [HostJson, …]}`, and `unread_environments` if `unread` is given. */
export function hostsJson(
  hosts: readonly HostFacts[],
  withVariables: boolean,
  unread?: readonly UnreadEnvironment[],
): string {
  const data = {
    hosts: hosts.map((host) => hostData(host, withVariables)),
    unread_environments: unread?.map((each) => ({ ...each })),
  };
  return `${dataToJson(data, style, '')}\n`;
}

function hostData(host: HostFacts, withVariables: boolean): Data {
  const port = displayValue(host.connection('port'));
  return {
    name: host.name,
    environment: host.environment,
    ...disabledFields(host.resolved.host),
    address: displayValue(host.connection('address')),
    port: /^\d{1,5}$/.test(port ?? '') ? Number(port) : port,
    user: displayValue(host.connection('user')),
    connection: displayValue(host.connection('connection')),
    tags: host.tags,
    groups: host.groups(),
    services: host.services,
    vars: withVariables ? valuesData(displayVariables(host.resolved)) : undefined,
  } satisfies Partial<Record<keyof HostJson, unknown>>;
}
