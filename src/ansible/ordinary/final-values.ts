/** The variables that Ansible has given each host in the end. A value that hosts share is one object. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { DriverReading } from '../ask/session.js';
import { isSameData, parseJson } from './host-layers.js';

export interface FinalValue {
  readonly name: string;
  readonly parse: () => Node | undefined;
  readonly equals: (value: Node | undefined) => boolean;
}

/** Returns a function that lists the final values of a host. It has none if Ansible was not asked about it. */
export const openFinalValues = oncePerObject(({ hosts, members }: DriverReading) => {
  const byHost = new Map(hosts);
  const all = members.map(([name, json]): FinalValue => {
    let confirmed: Node | undefined;
    return {
      name,
      parse: () => parseJson(json),
      equals(value) {
        if (value && value !== confirmed && isSameData(value, parseJson(json))) confirmed = value;
        return value !== undefined && value === confirmed;
      },
    };
  });
  return (host: string): readonly FinalValue[] =>
    (byHost.get(host) ?? []).flatMap(([start, end]) => all.slice(start, end));
});

/** The names of the final variables of all hosts. */
export function listFinalNames({ hosts, members }: DriverReading): readonly string[] {
  const isUsed = new Uint8Array(members.length);
  for (const [, ranges] of hosts)
    for (const [start, end] of ranges ?? []) isUsed.fill(1, start, end);
  return members.flatMap(([name], index) => (isUsed[index] ? name : []));
}
