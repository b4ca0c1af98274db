/** Hosts as JSON with a stable structure, in the order of selection. Variables are printed as in `show`. */
import {
  dataToJson,
  jsonList,
  jsonObject,
  nodeToJson,
  type JsonStyle,
} from '../../inventory/model/json.js';
import { disabledFields } from '../../inventory/model/disabled-hosts.js';
import type { UnreadEnvironment } from '../explain/explain-json.js';
import { displayValue, type HostFacts } from './host-facts.js';
import { displayVariables } from '../show/display-variables.js';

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

/** A field with its JSON text, in which numbers keep every digit. */
type Field = readonly [keyof HostJson, string];

/** Prints `{"hosts": [HostJson, …]}`, and `unread_environments` if `unread` is given. */
export function hostsJson(
  hosts: readonly HostFacts[],
  withVariables: boolean,
  unread?: readonly UnreadEnvironment[],
): string {
  const ofUnread = unread?.map((each) => ({ ...each }));
  return `${jsonObject(
    [
      [
        'hosts',
        jsonList(
          hosts.map((host) => hostJson(host, withVariables)),
          style,
          '  ',
        ),
      ],
      ...(ofUnread ? [['unread_environments', dataToJson(ofUnread, style, '  ')] as const] : []),
    ],
    style,
    '',
  )}\n`;
}

function hostJson(host: HostFacts, withVariables: boolean): string {
  const inner = '      ';
  const namesOf = (names: readonly string[]): string =>
    jsonList(
      names.map((name) => JSON.stringify(name)),
      style,
      inner,
    );
  const connection = (['address', 'port', 'user', 'connection'] as const).flatMap(
    (part): Field[] => {
      const text = displayValue(host.connection(part));
      return text === undefined
        ? []
        : [
            [
              part,
              part === 'port' && /^\d{1,5}$/.test(text)
                ? String(Number(text))
                : JSON.stringify(text),
            ],
          ];
    },
  );
  const pairs: Field[] = [
    ['name', JSON.stringify(host.name)],
    ...(host.environment === undefined
      ? []
      : [['environment', JSON.stringify(host.environment)] as const]),
    ...Object.entries(disabledFields(host.resolved.host)).map(
      ([key, value]) => [key as keyof HostJson, JSON.stringify(value)] as const,
    ),
    ...connection,
    ['tags', namesOf(host.tags)],
    ['groups', namesOf(host.groups())],
    [
      'services',
      dataToJson(
        host.services.map(({ name, state }) => ({ name, state })) satisfies HostJson['services'],
        style,
        inner,
      ),
    ],
  ];
  if (withVariables)
    pairs.push([
      'vars',
      jsonObject(
        displayVariables(host.resolved).map(({ name, value }) => [
          name,
          nodeToJson(value, style, `${inner}  `),
        ]),
        style,
        inner,
      ),
    ]);
  return jsonObject(pairs, style, '    ');
}
