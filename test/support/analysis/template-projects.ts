/** Random projects whose variables are chains of templates, in the inventory, in files and in a play. */
import fc from 'fast-check';
import { acceptLosses } from '../tools/accept-losses.js';
import { varyNotation } from '../vary-notation.js';

export const templateHosts = ['h1', 'h2.example.org', 'h3'];

/** The first letter is the usual type: text, number, list or map. */
export const templateNames = 't0 n0 l0 m0 t1 n1 l1 t2 m1 n2 t3 l2 t4'.split(' ');

/** Each capital in angle brackets stands for a variable of that type; `A` for any, `H` for a host. */
const forms: Readonly<Record<string, readonly unknown[]>> = {
  t: [
    'plain',
    '007',
    '[1, 2]',
    '{{ <T> }}',
    '{{ <T> }}.{{ <A> }}',
    '{{ <N> }}{{ <N> }}',
    ' {{ <A> }}\n',
    "{{ <T> | upper | replace('A', '-') }}",
    "{{ <L> | join(',') }}",
    '{{ <M>.text }}',
    '{{ <M> | to_json }}',
    '{{ inventory_hostname_short }}-{{ <T> }}',
    '{{ nope | default(<T>) }}',
    '{{ nope }}{{ <T> }}',
    "{{ <A> | default('fallback') }}",
    "{{ <T> if 'web' in group_names else <A> }}",
    "{{ hostvars['<H>'].<T> }}",
    "{{ hostvars[groups.all | sort | last]['<A>'] | default('none') }}",
    "{{ vars['<T>'] }}",
    '{% for item in <L> %}{{ item }};{% endfor %}',
    '{% if <N> > 3 %}{{ <T> }}{% endif %}',
    '{{ ansible_host }}:{{ ansible_port | default(22) }}',
    '{{ text_only }}!',
    '{{ ports[80] | default(<T>) }}',
    '{{ none }}',
    '{% for pair in <L> | zip(<L>) %}{{ pair }};{% endfor %}',
  ],
  n: [
    1,
    2.5,
    '{{ <N> }}',
    '{{ <N> + <N> }}',
    '{{ <N> / 2 }}',
    '{{ <L> | length }}',
    '{{ <T> | int }}',
    '{{ <M>.number * 2 }}',
    '{{ <A> is defined }}',
    '{{ groups.web | length }}',
    '{{ hostvars[inventory_hostname].<N> }}',
  ],
  l: [
    ['a', 'b'],
    ['{{ <T> }}', '{{ <N> }}', '{{ nope | default(omit) }}'],
    '{{ <L> + [<A>] }}',
    "{{ <L> | map('string') | sort }}",
    '{{ <L>[:1] }}',
    '{{ group_names }}',
    '{{ groups.base }}',
    '{{ groups.all }}',
    "{{ groups['web'] | map('extract', hostvars, '<A>') }}",
    '{{ <M> | dict2items }}',
    '{{ ports | list }}',
    '{{ hostvars | sort }}',
  ],
  m: [
    { text: 'x', number: 4 },
    { text: '{{ <T> }}', number: '{{ <N> }}', inner: { list: ['{{ <A> }}'] } },
    { text: '{{ <T> }}', number: 7, broken: '{{ nope }}' },
    '{{ <M> }}',
    "{{ <M> | combine({'text': <T>}) }}",
    "{{ {'text': <T>, 'number': <N>} }}",
    "{{ hostvars['<H>'].<M> }}",
  ],
};

/** Nearly always reads earlier variables, so that cycles occur but do not dominate. */
function valueOf(name: string): fc.Arbitrary<string> {
  const earlier = templateNames.slice(0, templateNames.indexOf(name));
  const choices = fc.array(fc.noBias(fc.nat(999)), { minLength: 4, maxLength: 4 });
  const own = forms[name.charAt(0)] ?? [];
  const usable =
    earlier.length < 4 ? own.filter((form) => !JSON.stringify(form).includes('<')) : own;
  return fc.tuple(fc.noBias(fc.constantFrom(...usable)), choices).map(([form, numbers]) => {
    let used = 0;
    return JSON.stringify(form).replace(/<([A-Z])>/g, (_match, letter: string) => {
      const number = numbers[used++] ?? 0;
      const names = (number < 30 ? templateNames : earlier).filter(
        (other) => letter === 'A' || other.startsWith(letter.toLowerCase()),
      );
      const pool = letter === 'H' ? templateHosts : names;
      return pool[number % pool.length] ?? '';
    });
  });
}

function layerOf(names: readonly string[]): fc.Arbitrary<string> {
  return fc
    .tuple(...names.map(valueOf))
    .map((values) => `{${values.map((value, index) => `${names[index]}: ${value}`).join(', ')}}`);
}

const layer = fc.subarray(templateNames, { maxLength: 3 }).chain(layerOf);

/** Path → text. The play prints `SAW HOST NAME BASE64` with the JSON of each variable that has a value. */
export const templateProject = fc
  .tuple(
    fc.constantFrom('hosts', 'groups'),
    layerOf(templateNames),
    fc.array(layer, { minLength: 7, maxLength: 7 }),
  )
  .map(([carrier, all, [base, web, own, ofGroup, ofHost, ofPlay, ofRole]]) => ({
    'inventory/inventory.yaml': `#!/usr/bin/env inventory-script
plugin: inventory-script
ansible: {variables: ${carrier}, ${acceptLosses}}
vars: ${all}
tags:
  base: {order: 1, vars: ${base}}
  web: {order: 2, includes: [base], vars: ${web}}
hosts:
  - {name: h3, tags: [web], vars: ${own}}
  - {name: h2.example.org, tags: [base]}
  - {name: h1, tags: [web], transport: {type: ssh, host: 192.0.2.1}}
`,
    'inventory/group_vars/all.yml':
      'text_only: !unsafe "{{ t0 }}"\nports: {80: http, "443": https}\n',
    'inventory/group_vars/base.yml': `${ofGroup}\n`,
    'inventory/host_vars/h1.yml': `${ofHost}\n`,
    'roles/app/defaults/main.yml': `${ofRole}\n`,
    'site.yml': `- hosts: all
  gather_facts: false
  vars: ${ofPlay}
  roles: [app]
  tasks:
    - debug: {msg: ["{{ lookup('vars', wanted) }}"]}
      register: seen
      ignore_errors: true
      loop: [${templateNames.join(', ')}]
      loop_control: {loop_var: wanted}
    - debug: {msg: "SAW {{ inventory_hostname }} {{ item.wanted }} {{ item.msg[0] | to_json | b64encode }}"}
      loop: "{{ seen.results | rejectattr('failed') }}"
      loop_control: {label: result}
`,
  }))
  .map((files) => varyNotation(files));
