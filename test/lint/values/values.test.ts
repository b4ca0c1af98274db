/** Where `lint` reports modes, dotted names and lists in brackets, what it advises, and which places it spares. */
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
} from '../../support/lint-findings.js';

const codes = new Set(['lint/decimal-mode', 'lint/dotted-name', 'lint/list-as-text']);

const play = (keys: string): string => `- {hosts: all, ${keys}}\n`;
const touch = (mode: string): string => `- file: {path: /a, mode: ${mode}}\n`;
const built = `"[{% for n in [1, 2] %}{{ n }},{% endfor %}]"`;
const installed = {
  'roles/app/meta/.galaxy_install_info': 'version: 1.0.0\n',
  'roles/app/tasks/main.yml': touch('644'),
  'roles/app/defaults/main.yml': 'shop.port: 1\n',
};

const rows: readonly LintRow[] = [
  [
    'a number that several tasks use is reported once, where it is written',
    {
      'inventory.yaml': 'hosts: [{name: web1}]\nvars: {app_mode: 2775}\n',
      'site.yml': play('roles: [app]'),
      'roles/app/tasks/main.yml': touch('"{{ app_mode }}"').repeat(2),
    },
    ['inventory.yaml:2 warning lint/decimal-mode: sets the mode 5327 (write `"02775"`'],
  ],
  [
    'the mode of another module, and a number that looks like no mode',
    { 'site.yml': play('tasks: [{acme.net.port: {mode: 100}}, {file: {path: /a, mode: 384}}]') },
    [],
  ],
  [
    'a variable of the same name in another role or play',
    {
      'site.yml': play('roles: [app, other]'),
      'other.yml': play('vars: {bits: 600}'),
      'roles/app/tasks/main.yml': touch('"{{ bits }}"'),
      'roles/app/defaults/main.yml': 'bits: "0644"\n',
      'roles/other/defaults/main.yml': 'bits: 256\n',
      'roles/other/vars/main.yml': 'bits: 512\n',
    },
    [],
  ],
  [
    'variables that read each other in a circle',
    {
      'site.yml': play('roles: [app], vars: {a: "{{ b }}", b: "{{ a }}"}'),
      'roles/app/tasks/main.yml': touch('"{{ a }}"'),
    },
    [],
  ],
  ['an installed role that no play uses', { ...installed, 'site.yml': play('tasks: []') }, []],
  [
    'an installed role that a play uses',
    { ...installed, 'site.yml': play('roles: [app]') },
    [
      'roles/app/tasks/main.yml:1 warning lint/decimal-mode: the mode 1204',
      'roles/app/defaults/main.yml:1 warning lint/dotted-name: `shop.port`',
    ],
  ],
  [
    'the dotted names of one map in one file are one finding',
    {
      'site.yml': play('tasks: []'),
      'group_vars/all.yml': 'shop: {port: 80}\n',
      'host_vars/web1.yml': 'shop.port: 1\nshop.user: www\ncart.size.max: 3\n',
    },
    [
      'host_vars/web1.yml:1 warning lint/dotted-name: `shop.port` and `shop.user` set no key of `shop`',
      'host_vars/web1.yml:3 warning lint/dotted-name: nest it, as in `cart: {size: {max: …}}`',
    ],
  ],
  [
    'the dotted names that other rules report',
    {
      'inventory.yaml': 'hosts: [{name: web1}]\nvars: {shop.port: 1}\n',
      'site.yml': play('vars: {cart.size: 1}'),
    },
    [],
  ],
  [
    'a list in brackets is reported once, where it is built',
    {
      'site.yml': play('roles: [app]'),
      'roles/app/defaults/main.yml': `ports: ${built}\n`,
      'roles/app/tasks/main.yml': '- {debug: {}, loop: "{{ ports }}"}\n'.repeat(2),
    },
    ['roles/app/defaults/main.yml:1 warning lint/list-as-text: stays text, so `loop` fails on it'],
  ],
  [
    'a list in brackets whose reader nothing reads',
    {
      'site.yml': play('tasks: []'),
      'group_vars/all.yml': `ports: ${built}\nline: "{{ ports | join }}"\n`,
    },
    [],
  ],
];

describe('lint: values that silently do something else', () => {
  for (const [title, files, expected] of rows)
    it(title, async () => {
      const system = systemWith({ 'inventory.yaml': 'hosts: [{name: web1}]\n', ...files });
      const findings = await listFindings(system, []);
      expectFindings(
        findings.filter(({ code }) => codes.has(code)),
        expected,
      );
    });
});
