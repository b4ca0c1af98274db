/**
 * Inventories with many errors of one kind, or with many similar definitions, to check that run
 * time grows linearly. Each shape has the command to measure and its expected exit code (default:
 * 1). `FILE` is a placeholder for the inventory, and `OTHER` for a second one, which the shape's
 * `other` generates.
 */
import {
  range,
  validate,
  lint,
  oneHost,
  section,
  hosts,
  oneHostWith,
  services,
  config,
  graphOfTags,
  head,
} from './faulty-parts.mjs';
import { reportShapes } from './faulty-views.mjs';

/** All shapes by name. `text(n)` generates an inventory with `n` errors or definitions. */
export const faultyShapes = {
  'a wrong field on each host': { command: validate, text: (n) => hosts(n, () => ', vras: 1') },
  'a wrong value on each host': { command: validate, text: (n) => hosts(n, () => ', tags: web') },
  'a misspelt required field on each host': {
    command: validate,
    text: (n) => section('hosts', n, (index) => `- {nmae: h${index}}`),
  },
  'a transport of an unknown type on each host': {
    command: validate,
    text: (n) => hosts(n, () => ', transport: {type: shh}'),
  },
  'unknown fields at the top': {
    command: validate,
    text: (n) =>
      oneHost +
      range(n)
        .map((index) => `x${index}: 1\n`)
        .join(''),
  },
  'an unknown tag on each host': {
    command: validate,
    text: (n) =>
      hosts(n, (index) => `, tags: [tga${index}]`) +
      section('tags', n, (index) => `tag${index}: {}`),
  },
  'tags that include unknown ones': {
    command: validate,
    text: (n) => oneHost + section('tags', n, (index) => `tag${index}: {includes: [tgax${index}]}`),
  },
  'tags that assign unknown services': {
    command: validate,
    text: (n) =>
      oneHost +
      section('tags', n, (index) => `tag${index}: {services: {srv${index}: {}}}`) +
      section('services', n, (index) => `svr${index}: {order: 1, ${config('/a')}}`),
  },
  'tags of the same order that set one variable': {
    command: validate,
    text: (n) =>
      oneHostWith(range(n).map((index) => `t${index}`)) +
      section('tags', n, (index) => `t${index}: {vars: {v: ${index}}}`),
  },
  'tags of the same order that set compatible maps': {
    command: ['FILE', '--list'],
    status: 0,
    text: (n) =>
      oneHostWith(range(n).map((index) => `t${index}`)) +
      section('tags', n, (index) => `t${index}: {vars: {m: {a: 1, k${index}: ${index}}}}`),
  },
  'tags of different orders that set one map': {
    command: ['FILE', '--list'],
    status: 0,
    text: (n) =>
      oneHostWith(range(n).map((index) => `t${index}`)) +
      section(
        'tags',
        n,
        (index) => `t${index}: {order: ${index}, vars: {m: {a: ${index}, k${index}: ${index}}}}`,
      ),
  },
  'tags that append to one list': {
    command: ['FILE', '--list'],
    status: 0,
    text: (n) =>
      oneHostWith(range(n).map((index) => `t${index}`)) +
      section('tags', n, (index) => `t${index}: {order: ${index}, vars: {m: !append [${index}]}}`),
  },
  'tags in one cycle': {
    command: validate,
    text: (n) =>
      oneHost + section('tags', n, (index) => `t${index}: {includes: [t${(index + 1) % n}]}`),
  },
  'tags in cycles of two': {
    command: validate,
    text: (n) => oneHost + section('tags', n, (index) => `t${index}: {includes: [t${index ^ 1}]}`),
  },
  'a chain of tags': {
    command: ['FILE', '--list'],
    status: 0,
    text: (n) =>
      hosts(1, () => ', tags: [t0]') +
      section(
        'tags',
        n,
        (index) =>
          `t${index}: {order: ${n - index}, includes: [${index + 1 < n ? `t${index + 1}` : ''}]}`,
      ),
  },
  'includes of the wrong order': {
    command: validate,
    status: 0,
    text: (n) =>
      hosts(1, () => ', tags: [t0]') +
      section(
        'tags',
        n,
        (index) => `t${index}: {includes: [${index + 1 < n ? `t${index + 1}` : ''}]}`,
      ),
  },
  'layers of tags': { command: ['-i', 'FILE', 'graph'], status: 0, text: graphOfTags },
  'services with the same order': {
    command: validate,
    text: (n) => services(n, (index) => `{order: 1, ${config(`/etc/a${index}`)}}`),
  },
  'services that own one path': {
    command: validate,
    text: (n) => services(n, (index) => `{order: ${index}, ${config('/etc/a')}}`),
  },
  'configs of one service that own one path': {
    command: validate,
    text: (n) =>
      `${oneHost}services:\n  s:\n    order: 1\n${section('    configs', n, (index) => `c${index}: {path: /etc/a, template: {inline: ""}}`, '      ')}`,
  },
  'services without components': {
    command: validate,
    text: (n) => oneHost + section('services', n, (index) => `s${index}: {order: ${index}}`),
  },
  'one service from many tags': {
    command: validate,
    text: (n) =>
      oneHostWith(range(n).map((index) => `t${index}`)) +
      section('tags', n, (index) => `t${index}: {services: {s: {}}}`) +
      `services: {s: {order: 1, ${config('/etc/a')}}}\n`,
  },
  'references to unknown components': {
    command: validate,
    text: (n) =>
      `${oneHost}services:\n  s:\n    order: 1\n${section('    configs', n, (index) => `conf${index}: {path: /etc/a${index}, template: {inline: ""}}`, '      ')}${section('    processes', n, (index) => `p${index}: {type: systemd, unit: u${index}.service, restart_on: [config.cfon${index}]}`, '      ')}`,
  },
  'processes that wait in a cycle': {
    command: validate,
    text: (n) =>
      `${oneHost}services:\n  s:\n    order: 1\n${section('    processes', n, (index) => `p${index}: {type: systemd, unit: u${index}.service, after: [p${(index + 1) % n}]}`, '      ')}`,
  },
  'undeclared variables': {
    command: validate,
    text: (n) =>
      section('hosts', n, (index) => `- {name: h${index}, vars: {vra${index}: 1}}`) +
      section('variables', n, (index) => `var${index}: integer`) +
      '  "*": false\n',
  },
  'undeclared variables of one host': {
    command: validate,
    text: (n) =>
      `hosts:\n  - name: h\n${section('    vars', n, (index) => `vra${index}: 1`, '      ')}` +
      section('variables', n, (index) => `var${index}: integer`) +
      '  "*": false\n',
  },
  'required variables that nothing sets': {
    command: validate,
    text: (n) =>
      oneHost + section('variables', n, (index) => `var${index}: {type: integer, required: true}`),
  },
  'a required variable that no host has': {
    command: validate,
    text: (n) => `${hosts(n)}variables: {v: {type: integer, required: true}}\n`,
  },
  'values of the wrong type': {
    command: validate,
    text: (n) =>
      section('hosts', n, (index) => `- {name: h${index}, vars: {v: x${index}}}`) +
      'variables: {v: integer}\n',
  },
  'values outside a large enum': {
    command: validate,
    text: (n) =>
      section('hosts', n, (index) => `- {name: h${index}, vars: {v: y${index}}}`) +
      `variables:\n  v:\n${section('    enum', n, (index) => `- x${index}`, '      ')}`,
  },
  'list items of the wrong type': {
    command: validate,
    text: (n) =>
      `hosts:\n  - name: h\n    vars:\n${section('      v', n, (index) => `- x${index}`, '        ')}variables: {v: list<integer>}\n`,
  },
  'unknown fields of objects': {
    command: validate,
    text: (n) =>
      `hosts:\n  - name: h\n    vars:\n${section('      v', n, (index) => `feild${index}: 1`, '        ')}` +
      `variables:\n${section('  v', 500, (index) => `field${index}?: integer`, '    ')}`,
  },
  'unknown types': {
    command: validate,
    text: (n) =>
      oneHost +
      section('types', n, (index) => `Type${index}: string`) +
      section('variables', n, (index) => `v${index}: Tpye${index}`),
  },
  'types in one cycle': {
    command: validate,
    text: (n) => oneHost + section('types', n, (index) => `T${index}: list<T${(index + 1) % n}>`),
  },
  'types that are nested too deep': {
    command: validate,
    text: (n) =>
      oneHost +
      section(
        'types',
        n,
        (index) => `T${index}: ${index + 1 < n ? `{a: T${index + 1}}` : 'string'}`,
      ),
  },
  'names that are similar': {
    command: validate,
    status: 0,
    text: (n) =>
      section('hosts', n, (index) => `- {name: h${index}, vars: {some_varn${index}: 1}}`) +
      section('variables', n, (index) => `some_var${index}: integer`),
  },
  'names that only lint compares': {
    command: lint,
    status: 0,
    text: (n) =>
      `hosts:\n${section('  - name: a\n    vars', n, (index) => `some_var${index}: 1`, '      ')}${section('  - name: b\n    vars', n, (index) => `some_varx${index}: 1`, '      ')}`,
  },
  'duplicate keys in one map': {
    command: validate,
    text: (n) =>
      `${oneHost}vars:\n${range(n)
        .map((index) => `  k${index}: 1\n  k${index}: 2\n`)
        .join('')}`,
  },
  'one key many times in one map': {
    command: validate,
    text: (n) => `${oneHost}vars:\n${'  k: 1\n'.repeat(n)}`,
  },
  'hosts with the same name': {
    command: validate,
    text: (n) => section('hosts', n, () => '- {name: h}'),
  },
  'ranges that overlap': {
    command: validate,
    text: (n) => section('hosts', n, (index) => `- {name: "h[${index}:${index + 9}]"}`),
  },
  'broken ranges': {
    command: validate,
    text: (n) => section('hosts', n, (index) => `- {name: "h[${index}"}`),
  },
  'unknown aliases': {
    command: validate,
    text: (n) =>
      `${oneHost}vars:\n${range(n)
        .map((index) => `  k${index}: &anchor${index} 1\n  l${index}: *anchro${index}\n`)
        .join('')}`,
  },
  'ambiguous scalars': {
    command: validate,
    status: 0,
    text: (n) =>
      `${oneHost}vars:\n${range(n)
        .map((index) => `  k${index}: 0${index.toString(8)}\n`)
        .join('')}`,
  },
  'unknown references': {
    command: validate,
    text: (n) =>
      `${oneHost}upstreams: {u: {source: OTHER}}\nvars:\n${range(n)
        .map((index) => `  k${index}: "\${u.exprot${index}}"\n`)
        .join('')}`,
    other: (n) => oneHost + section('exports', n, (index) => `export${index}: {type: string}`),
  },
  'unknown upstreams': {
    command: validate,
    text: (n) =>
      `${oneHost}upstreams: {u: {source: OTHER}}\nvars:\n${range(n)
        .map((index) => `  k${index}: "\${x${index}.a}"\n`)
        .join('')}`,
    other: () => oneHost,
  },
  'transports that conflict with variables': {
    command: validate,
    text: (n) =>
      section(
        'hosts',
        n,
        (index) => `- {name: h${index}, transport: {type: ssh, user: a}, vars: {ansible_user: b}}`,
      ),
  },
  'expressions that fail on each host': {
    command: validate,
    text: (n) => `${hosts(n)}ansible: {strict: true, compose: {a: nosuch.b}}\n`,
  },
  'many expressions that fail': {
    command: validate,
    text: (n) =>
      `${oneHost}ansible:\n  strict: true\n${section('  compose', n, (index) => `a${index}: nosuch${index}.b`, '    ')}`,
  },
  'unknown filters': {
    command: validate,
    text: (n) =>
      `${oneHost}ansible:\n${section('  compose', n, (index) => `a${index}: x | filter${index}`, '    ')}`,
  },
  'groups by key, one for each host': {
    command: ['FILE', '--list'],
    status: 0,
    text: (n) =>
      section('hosts', n, (index) => `- {name: h${index}, vars: {k: v${index}}}`) +
      'ansible: {keyed_groups: [{key: k, prefix: g, parent_group: all_g}]}\n',
  },
  'tags with the same group name': {
    command: validate,
    text: (n) => oneHost + section('tags', n, (index) => [`a-${index}: {}`, `a_${index}: {}`]),
  },
  ...reportShapes,
};

/** Generates a shape's inventory. The caller must replace `OTHER`. */
export function faultyText(shape, count, part = 'text') {
  return head + faultyShapes[shape][part](count);
}
