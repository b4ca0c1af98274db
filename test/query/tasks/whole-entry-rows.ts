/** Tasks that hold whole entries of `hostvars`. They run on `web1`, and only `web2` has a variable that is undefined. */

export const inventoryFiles = {
  'host_vars/web2.yml': 'mirror: {urls: [a, "https://{{ region.name }}"]}',
  'group_vars/all.yml': 'motd: "{{ inventory_hostname }}"',
};

const entries = "groups.all | map('extract', hostvars) | list";
const loop = `{{ ${entries} }}`;
const entry = '{{ hostvars.web2 }}';
const show = (msg: string): object => ({ debug: { msg } });
const labelled = { loop_control: { label: 'host' } };
const greet = { ...show('hello'), ...labelled };
const read = { ...show('{{ item.inventory_hostname }}'), ...labelled };

/** The title, the task, and the cores on which it fails. */
export const wholeEntryRows: readonly (readonly [string, object, 'both' | 'newest' | 'none'])[] = [
  ['a loop without a label', { ...show('hello'), loop }, 'both'],
  ['a loop whose task reads the item', { ...read, loop }, 'both'],
  [
    'a label that reads the item',
    { ...greet, loop, loop_control: { label: '{{ item.motd }}' } },
    'both',
  ],
  ['a condition that reads the item', { ...greet, loop, when: "item.motd == 'other'" }, 'both'],
  ['a written list of entries', { ...read, loop: [entry] }, 'both'],
  ['an entry inside an item', { ...show('hello'), loop: [{ host: entry }] }, 'both'],
  ['a loop over dict2items', { ...show('hello'), loop: '{{ hostvars | dict2items }}' }, 'both'],
  ['a loop over all values', { ...read, loop: '{{ hostvars.values() | list }}' }, 'both'],
  ['a loop in a variable', { ...read, loop: '{{ all_hosts }}', vars: { all_hosts: loop } }, 'both'],
  ['a loop with a default', { ...read, loop: `{{ ${entries} | default([]) }}` }, 'both'],
  ['a loop of set_fact', { set_fact: { last: '{{ item.motd }}' }, loop }, 'both'],
  ['with_nested', { ...greet, with_nested: [loop, [1]] }, 'both'],
  ['with_together', { ...greet, with_together: [loop, [1]] }, 'both'],
  ['a labelled loop whose item is not read', { ...greet, loop }, 'newest'],
  [
    'a read with a default',
    { ...show("{{ item.motd | default('') }}"), ...labelled, loop },
    'newest',
  ],
  ['a task that has the name itself', { ...read, loop, vars: { region: { name: 'a' } } }, 'newest'],
  ['with_items', { ...show('{{ item.motd }}'), with_items: loop }, 'newest'],
  ['with_dict', { ...show('{{ item.key }}'), with_dict: '{{ hostvars }}' }, 'newest'],
  ['another argument', show(entry), 'newest'],
  ['the entry of a sound host', { ...read, loop: ['{{ hostvars.web1 }}'] }, 'none'],
  ['set_fact of a sound host', { set_fact: { sound: '{{ hostvars.web1 }}' } }, 'none'],
  [
    'a loop over one key',
    { ...greet, loop: `{{ ${entries} | map(attribute='motd') | list }}` },
    'none',
  ],
  ['a loop over the names', { ...greet, loop: '{{ hostvars.keys() | list }}' }, 'none'],
  ['a false condition', { ...greet, loop, when: false }, 'none'],
  ['a condition that guards the item', { ...greet, loop, when: 'item.motd is defined' }, 'none'],
  ['`var` of debug', { debug: { var: 'hostvars.web2' } }, 'none'],
  ['`for`', show(`{% for host in ${entries} %}{{ host.motd }}{% endfor %}`), 'none'],
  ['`set`', show('{% set host = hostvars.web2 %}{{ host.motd }}'), 'none'],
  ['`vars` of a task', { ...show('{{ host.motd }}'), vars: { host: entry } }, 'none'],
  // These come last, because an old core keeps the undefined variable in the facts of `web1`.
  ['set_fact of an entry', { set_fact: { one: entry } }, 'newest'],
  ['set_fact of several entries', { set_fact: { several: { hosts: loop } } }, 'newest'],
  ['set_fact of hostvars', { set_fact: { everything: '{{ hostvars }}' } }, 'newest'],
];
