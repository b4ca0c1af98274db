/**
 * Reduces the output of `--list` so that each variable lists each distinct value only once. Ansible
 * reads a value the same way on every host, and rereading it for thousands of hosts would take
 * longer than the rest of the import.
 */
import { nodeToJson } from '../../inventory/model/json.js';
import type { Node } from '../../formats/yaml/node.js';
import type { AnsibleDocument, Variables } from '../../ansible/ask/ansible-document.js';

interface DistinctValues {
  /** Host → its variables, omitting values already seen on an earlier host. */
  readonly hostvars: ReadonlyMap<string, Variables>;
  /** The output of an inventory script with all groups and hosts, in which hosts have only these variables. */
  readonly json: string;
}

export function distinctValues(document: AnsibleDocument): DistinctValues {
  const style = { unit: '', redact: false, markTemplates: false };
  const printPair = ([name, value]: readonly [string, Node]): string =>
    `${JSON.stringify(name)}:${nodeToJson(value, style, '')}`;
  const earlierPairs = new Set<string>();
  const hostvars = new Map<string, Variables>();
  const hosts: string[] = [];
  for (const [host, variables] of document.hostvars) {
    const distinct = new Map<string, Node>();
    const pairs: string[] = [];
    for (const [name, value] of variables) {
      const pair = printPair([name, value]);
      if (earlierPairs.has(pair)) continue;
      earlierPairs.add(pair);
      pairs.push(pair);
      distinct.set(name, value);
    }
    hostvars.set(host, distinct);
    hosts.push(`${JSON.stringify(host)}:{${pairs.join()}}`);
  }
  const groups = [...document.groups.values()].map(({ name, hosts: members, children }) => {
    const vars = [...(document.groupVars.get(name) ?? [])].map(printPair).join();
    return `${JSON.stringify(name)}:{"hosts":${JSON.stringify(members)},"children":${JSON.stringify(children)},"vars":{${vars}}}`;
  });
  return { hostvars, json: `{"_meta":{"hostvars":{${hosts.join()}}},${groups.join()}}` };
}
