/**
 * The same hosts for other tools: a static inventory in JSON, a script that prints only their
 * addresses, a tree for reclass.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { describeShape } from './generate.mjs';

/** The fastest static form, because Ansible reads it without PyYAML. */
export function writeStaticJson(path, shape, count) {
  writeFileSync(path, JSON.stringify(load(staticYaml(shape, count))));
}

/** A static inventory of Ansible: one group for each tag, with its variables and hosts. */
function staticYaml(shape, count) {
  const { tags, hosts } = describeShape(shape, count);
  const lines = ['all:', '  vars: {ansible_connection: ssh, ansible_user: admin}', '  hosts:'];
  for (const host of hosts) {
    lines.push(`    ${host.name}:`, `      ansible_host: ${host.address}`);
    for (const [name, value] of host.vars) lines.push(`      ${name}: ${value}`);
  }
  lines.push('  children:');
  for (const tag of tags) {
    lines.push(
      `    ${tag.name}:`,
      '      vars:',
      `        ansible_group_priority: ${tag.order + 1}`,
    );
    for (const [name, value] of tag.vars) lines.push(`        ${name}: ${value}`);
    lines.push('      hosts:');
    for (const host of hosts) if (host.tags.includes(tag.name)) lines.push(`        ${host.name}:`);
  }
  return `${lines.join('\n')}\n`;
}

/** A tree for reclass: a class for each tag, a node for each host. */
export function writeReclassTree(folder, shape, count) {
  const { tags, hosts } = describeShape(shape, count);
  mkdirSync(join(folder, 'classes'), { recursive: true });
  mkdirSync(join(folder, 'nodes'), { recursive: true });
  for (const tag of tags)
    writeFileSync(
      join(folder, 'classes', `${tag.name}.yml`),
      `parameters:\n${tag.vars.map(([name, value]) => `  ${name}: ${value}\n`).join('')}`,
    );
  for (const host of hosts) {
    const classes = [...host.tags].sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)));
    const parameters = [
      'parameters:',
      `  ansible_host: ${host.address}`,
      ...host.vars.map(([name, value]) => `  ${name}: ${value}`),
    ];
    writeFileSync(
      join(folder, 'nodes', `${host.name}.yml`),
      `classes: [${classes.join(', ')}]\n${parameters.join('\n')}\n`,
    );
  }
}
