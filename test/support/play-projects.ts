/** Random projects with `group_vars` and `host_vars` beside the inventory, beside a second source and beside the playbook. */
import fc from 'fast-check';
import { acceptLosses } from './tools/accept-losses.js';
import { varyNotation } from './vary-notation.js';

export const hostNames = ['h1', 'h2.example.org', 'h3', 'h4'];
/** As Ansible names them. The inventory writes `api_token` as `api-token`. */
export const variableNames = ['a', 'b', 'm', 'n', 'api_token', 'ansible_user'];
const tagNames = ['base', 'Z', 'web-eu', 'g10', 'g9'];
const groupNames = [
  'all',
  'ungrouped',
  'service_app',
  'kind_h',
  'big',
  'base',
  'Z',
  'web_eu',
  'g10',
  'g9',
];

const scalar = fc.oneof(fc.nat(99), fc.constantFrom('x', 'y', 'z', true, null, 1.5));
const map = fc.dictionary(
  fc.constantFrom('p', 'q', 'r'),
  fc.oneof(scalar, fc.dictionary(fc.constantFrom('s', 't'), scalar)),
);
const value = fc.oneof(scalar, map, map, fc.array(scalar, { maxLength: 2 }));
const variables = fc.dictionary(fc.constantFrom(...variableNames), value, { maxKeys: 4 });
const marker = fc.constantFrom('', '', '', '', '!unset', '!replace');
const layer = fc.tuple(variables, marker).map(([values, mark]) => {
  const entries = Object.entries(values).map(([name, content], index) => {
    const key = name === 'api_token' ? 'api-token' : name;
    const text = JSON.stringify(name === 'ansible_user' ? 'listed' : content);
    if (index > 0 || (mark === '!replace' && !text.startsWith('{'))) return `${key}: ${text}`;
    return `${key}: ${mark === '!unset' ? '!unset ' : `${mark} ${text}`}`;
  });
  return `{${entries.join(', ')}}`;
});

const inventory = fc
  .record({
    mode: fc.constantFrom('variables: hosts', 'variables: groups', 'group_variables: true'),
    vars: layer,
    tags: fc.tuple(
      ...tagNames.map((_, index) => fc.tuple(fc.subarray(tagNames.slice(0, index)), layer)),
    ),
    hosts: fc.tuple(
      ...hostNames.map(() =>
        fc.tuple(
          fc.subarray(tagNames, { maxLength: 3 }),
          fc.option(layer, { freq: 2 }),
          fc.boolean(),
        ),
      ),
    ),
  })
  .map(({ mode, vars, tags, hosts }) =>
    [
      '#!/usr/bin/env inventory-script',
      'plugin: inventory-script',
      `ansible: {${mode}, ${acceptLosses}, groups: {big: "inventory_hostname == 'h3'"},`,
      `  keyed_groups: [{key: "'h' if inventory_hostname == 'h1' else nope", prefix: kind, parent_group: Z}]}`,
      'services: {app: {order: 1, binaries: {app: {type: deb, package: app}}}}',
      `vars: ${vars}`,
      'tags:',
      ...tags.map(
        ([includes, own], index) =>
          `  ${tagNames[index]}: {order: ${index}, includes: [${includes.join(', ')}], vars: ${own}${index === 3 ? ', services: {app: {}}' : ''}}`,
      ),
      'hosts:',
      ...hosts.map(
        ([listed, own, hasUser], index) =>
          `  - {name: ${hostNames[index]}, tags: [${listed.join(', ')}]${own === null ? '' : `, vars: ${own}`}${hasUser && own?.includes('ansible_user') !== true ? ', transport: {type: ssh, user: own}' : ''}}`,
      ),
      '',
    ].join('\n'),
  );

const varsFile = fc
  .record({
    parent: fc.constantFrom('inventory', 'more', 'playbooks'),
    owner: fc.oneof(
      { weight: 3, arbitrary: fc.constantFrom(...groupNames.map((name) => `group_vars/${name}`)) },
      fc.constantFrom('group_vars/all', ...hostNames.map((name) => `host_vars/${name}`)),
    ),
    ending: fc.constantFrom(
      '.yml',
      '.yml',
      '.yaml',
      '.json',
      '/a.yml',
      '/B',
      '/c/d.json',
      '/e.txt',
      '/.f.yml',
    ),
    values: variables,
    repeatsKey: fc.boolean(),
  })
  .map(({ parent, owner, ending, values, repeatsKey }) => {
    const user = `${parent}/${owner}${ending}`;
    const content = 'ansible_user' in values ? { ...values, ansible_user: user } : values;
    const lines = Object.entries(content).map(
      ([name, item]) => `${name}: ${JSON.stringify(item)}\n`,
    );
    const yaml = (repeatsKey ? 'a: first\n' : '') + lines.join('');
    return [user, ending.endsWith('.json') ? JSON.stringify(content) : yaml] as const;
  });

const names = JSON.stringify(variableNames).replaceAll('"', "'");
const playbook = `- hosts: all
  gather_facts: false
  vars:
    seen: "{{ dict(${names} | zip(query('vars', ${names.slice(1, -1)}, default='UNSET'))) }}"
  tasks:
    - debug: {msg: "SAW {{ inventory_hostname }} {{ seen | to_json | b64encode }}"}
`;

/** Path → text. The play prints `SAW HOST BASE64` with each variable as JSON, or `UNSET`. */
export const playProject = fc
  .tuple(inventory, fc.array(varsFile, { minLength: 8, maxLength: 24, size: 'max' }))
  .map(([text, files]): Record<string, string> => ({
    ...Object.fromEntries(files),
    'inventory/inventory.yaml': text,
    'more/hosts': '[ungrouped]\n',
    'playbooks/site.yml': playbook,
  }))
  .map((files) => varyNotation(files));
