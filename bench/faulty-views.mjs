/** Inventories that make `lint`, `diff` and `explain` print a lot. See `faulty.mjs`. */
import { range, lint, oneHost, section, hosts, oneHostWith, config } from './faulty-parts.mjs';

/** One host with `count` tags, each of which sets a different variable. */
const distinctVariables = (count, prefix) =>
  oneHostWith(range(count).map((number) => `${prefix}${number}`)) +
  section('tags', count, (number) => `${prefix}${number}: {vars: {${prefix}${number}: 1}}`);

export const reportShapes = {
  'comments that silence nothing': {
    command: lint,
    status: 0,
    text: (n) =>
      `${oneHost}vars:\n${range(n)
        .map((index) => `  # inventory-script: ignore lint/same-address\n  k${index}: 1\n`)
        .join('')}`,
  },
  'unused tags': {
    command: lint,
    status: 0,
    text: (n) => oneHost + section('tags', n, (index) => `t${index}: {order: 1}`),
  },
  'unused tags in chains': {
    command: lint,
    status: 0,
    text: (n) =>
      oneHost +
      section(
        'tags',
        n,
        (index) =>
          `t${index}: {order: ${n - index}, includes: [${index + 1 < n ? `t${index + 1}` : ''}]}`,
      ),
  },
  'unused services': {
    command: lint,
    status: 0,
    text: (n) =>
      oneHost + section('services', n, (index) => `s${index}: {order: 1, ${config('/a')}}`),
  },
  'unused types': {
    command: lint,
    status: 0,
    text: (n) => oneHost + section('types', n, (index) => `T${index}: string`),
  },
  'unused secret sources': {
    command: lint,
    status: 0,
    text: (n) =>
      oneHost +
      section('secret_sources', n, (index) => `s${index}: {type: yaml, file: a${index}.yaml}`),
  },
  'variables that nothing sets': {
    command: lint,
    status: 0,
    text: (n) => oneHost + section('variables', n, (index) => `v${index}: string`),
  },
  'values that never win': {
    command: lint,
    status: 0,
    text: (n) =>
      `vars: {v: 0}\n${section('hosts', n, (index) => `- {name: h${index}, vars: {v: ${index}}}`)}`,
  },
  'values of many tags that never win': {
    command: lint,
    status: 0,
    text: (n) =>
      oneHostWith(range(n).map((index) => `t${index}`)) +
      section('tags', n, (index) => `t${index}: {order: ${index}, vars: {v: ${index}}}`),
  },
  'keys of one map that many tags set': {
    command: lint,
    status: 0,
    text: (n) =>
      oneHostWith(range(n).map((index) => `t${index}`)) +
      section(
        'tags',
        n,
        (index) => `t${index}: {order: ${index}, vars: {m: {a: ${index}, k${index}: ${index}}}}`,
      ),
  },
  'keys of one map that many hosts set': {
    command: lint,
    status: 0,
    text: (n) =>
      `vars: {m: {a: x, b: 1}}\n${section('hosts', n, (index) => `- {name: h${index}, vars: {m: {a: ${index}, b: 1}}}`)}`,
  },
  'values that repeat': {
    command: lint,
    status: 0,
    text: (n) =>
      `vars: {v: 0}\n${section('hosts', n, (index) => `- {name: h${index}, vars: {v: 0}}`)}`,
  },
  'hosts with the same address': {
    command: lint,
    status: 0,
    text: (n) =>
      section(
        'hosts',
        n,
        (index) => `- {name: h${index}, transport: {type: ssh, host: 192.0.2.1}}`,
      ),
  },
  'empty sections': {
    command: lint,
    status: 0,
    text: (n) => section('hosts', n, (index) => `- {name: h${index}, tags: [], vars: {}}`),
  },
  'groups without hosts': {
    command: lint,
    status: 0,
    text: (n) =>
      `${oneHost}ansible:\n${section('  groups', n, (index) => `g${index}: "false"`, '    ')}`,
  },
  'unused tags removed by --fix': {
    command: ['-i', 'FILE', 'lint', '--fix', '--dry-run'],
    status: 0,
    text: (n) => oneHost + section('tags', n, (index) => `t${index}: {order: 1}`),
  },
  'hosts that all changed': {
    command: ['diff', 'FILE', 'OTHER'],
    text: (n) =>
      section('hosts', n, (index) => `- {name: h${index}, vars: {a: ${index}, b: x${index}}}`),
    other: (n) =>
      section('hosts', n, (index) => `- {name: h${index}, vars: {a: ${index + 1}, b: y${index}}}`),
  },
  'renamed hosts': {
    command: ['diff', 'FILE', 'OTHER'],
    text: (n) =>
      section('hosts', n, (index) => `- {name: h${index}, vars: {a: ${index}, b: x${index}}}`),
    other: (n) =>
      section('hosts', n, (index) => `- {name: g${index}, vars: {a: ${index}, b: x${index}}}`),
  },
  'renamed hosts with changed values': {
    command: ['diff', 'FILE', 'OTHER'],
    text: (n) =>
      section('hosts', n, (index) => `- {name: h${index}, vars: {a: ${index}, b: x${index}}}`),
    other: (n) =>
      section('hosts', n, (index) => `- {name: g${index}, vars: {a: ${index}, b: z${index}}}`),
  },
  'renamed tags': {
    command: ['diff', 'FILE', 'OTHER'],
    text: (n) =>
      hosts(n, (index) => `, tags: [t${index}]`) +
      section('tags', n, (index) => `t${index}: {vars: {a: ${index}}}`),
    other: (n) =>
      hosts(n, (index) => `, tags: [u${index}]`) +
      section('tags', n, (index) => `u${index}: {vars: {a: ${index}}}`),
  },
  'renamed tags with changed values': {
    command: ['diff', 'FILE', 'OTHER'],
    text: (n) =>
      hosts(n, (index) => `, tags: [t${index}]`) +
      section('tags', n, (index) => `t${index}: {vars: {a: ${index}}}`),
    other: (n) =>
      hosts(n, (index) => `, tags: [u${index}]`) +
      section('tags', n, (index) => `u${index}: {vars: {b: ${index}}}`),
  },
  'tags of one host that were replaced': {
    command: ['diff', 'FILE', 'OTHER'],
    text: (n) => distinctVariables(n, 'a'),
    other: (n) => distinctVariables(n, 'b'),
  },
  'renamed services': {
    command: ['diff', 'FILE', 'OTHER'],
    text: (n) =>
      oneHost +
      section('services', n, (index) => `s${index}: {order: ${index}, ${config(`/a${index}`)}}`),
    other: (n) =>
      oneHost +
      section('services', n, (index) => `r${index}: {order: ${index}, ${config(`/a${index}`)}}`),
  },
  'variables of one host that changed': {
    command: ['diff', 'FILE', 'OTHER'],
    text: (n) =>
      `hosts:\n${section('  - name: h\n    vars', n, (index) => `a${index}: 1`, '      ')}`,
    other: (n) =>
      `hosts:\n${section('  - name: h\n    vars', n, (index) => `a${index}: 2`, '      ')}`,
  },
  'items of a list that changed': {
    command: ['diff', 'FILE', 'OTHER'],
    text: (n) =>
      `hosts:\n${section('  - name: h\n    vars:\n      l', n, (index) => `- a${index}`, '        ')}`,
    other: (n) =>
      `hosts:\n${section('  - name: h\n    vars:\n      l', n, (index) => `- b${index}`, '        ')}`,
  },
  'the tags of one host': {
    command: ['-i', 'FILE', 'explain', 'h', 'tags'],
    status: 0,
    text: (n) =>
      oneHostWith(range(n).map((index) => `t${index}`)) +
      section('tags', n, (index) => `t${index}: {}`),
  },
  'the tags of one host through a chain of includes': {
    command: ['-i', 'FILE', 'explain', 'h0', 'tags', '--json'],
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
  'a variable that many tags set': {
    command: ['-i', 'FILE', 'explain', 'h', 'v'],
    status: 0,
    text: (n) =>
      oneHostWith(range(n).map((index) => `t${index}`)) +
      section('tags', n, (index) => `t${index}: {order: ${index}, vars: {v: ${index}}}`),
  },
};
