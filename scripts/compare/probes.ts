/**
 * Variables that are added to a project from outside, so that each project has all notations, and
 * reads the variables of another host.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const probePrefix = 'compare_probe_';

/** Each gets a file of its own, because the notation of a file decides which reader parses it. */
const notations = [
  'words: [nginx, curl]',
  'alias: {first: &list [a, b], second: *list}',
  'flow: {list: [a, "{{ inventory_hostname }}"], number: 1}',
  'block:\n  list:\n    - \'{{ groups["all"] | length }}\'\n  text: |\n    {{ group_names }}',
];

/** Writes `group_vars` into a folder, and returns an inventory without hosts that lies beside them. */
export function writeProbes(folder: string, hosts: ReadonlyMap<string, object>): string {
  const [first = {}] = hosts.values();
  const [other = '', variables = {}] = [...hosts].at(-1) ?? [];
  // A variable that the first host lacks is the most likely to be forgotten.
  const names = Object.keys(variables).sort((a, b) => Number(a in first) - Number(b in first));
  const reads = [...new Set([...names.slice(0, 2), ...names.slice(-1)])].map((name, index) => {
    const template = `{{ hostvars[${JSON.stringify(other)}][${JSON.stringify(name)}] | default(0) }}`;
    return `hostvars_${index}: ${JSON.stringify(template)}`;
  });
  const all = join(folder, 'group_vars', 'all');
  mkdirSync(all, { recursive: true });
  for (const [index, line] of [...notations, ...reads].entries())
    writeFileSync(join(all, `${index}.yml`), `${probePrefix}${line}\n`);
  writeFileSync(join(folder, 'probes'), '[all:vars]\n');
  return join(folder, 'probes');
}
