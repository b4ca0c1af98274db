/**
 * Tasks with an unusable argument, a misread result or a damaged template, and their look-alikes. Ansible fails in
 * each row that has a finding, and in no other.
 */

/** The tasks, a part of the only finding, and the text of `app.j2` if they render it. */
export type SlipRow = readonly [
  tasks: readonly string[],
  finding?: string | undefined,
  template?: string,
];

const write = (more: string): string =>
  `copy: {content: "{{ 1e9 | int | random }}", dest: out, ${more}}`;
const lacks = '`validate` lacks `%s`';
const gets = (operator: string): string => `the program gets \`${operator}\` as plain text`;

export const argumentRows: readonly SlipRow[] = [
  [[write('validate: cat')], lacks],
  [[write('validate: "cat %s"')]],
  [[write('validate: no')], lacks],
  [[write('validate: ""')]],
  [[write('validate: ~')]],
  [[write(`validate: "{{ 'cat %' ~ 's' }}"`)]],
  [[write('validate: "ls %s | wc"')], '`validate` runs no shell'],
  [[write(`validate: "sh -c 'ls %s | wc'"`)]],
  [['ansible.builtin.lineinfile: path=a create=yes line=a validate="cat -n"'], lacks],
  [['{blockinfile: {path: b, create: true, block: b}, args: {validate: cat}}'], lacks],
  [['{replace: {path: data, regexp: a, replace: aa, validate: cat}}'], lacks],
  [['action: template src=data dest=c validate=cat'], lacks],
  [['assemble: {src: roles/app/defaults, dest: d, validate: cat}'], lacks],
  [['command: ls . | wc -l'], gets('|')],
  [['command: ls . |wc'], gets('|')],
  [['command: ls .| wc'], gets('|')],
  [['ansible.builtin.command: {cmd: ls . && ls .}'], gets('&&')],
  [['ansible.legacy.command: ls . || true'], gets('||')],
  [['{command: ~, args: {cmd: ls . > out}}'], gets('>')],
  [['command: chdir=. ls . >>out'], gets('>>')],
  [['local_action: command ls . 2>/dev/null'], gets('2>')],
  [['action: {module: command, cmd: ls . 2>&1}'], gets('2>&1')],
  [['command: ls < data'], gets('<')],
  [['command: ls .; ls .'], gets(';')],
  [['command: ls . &'], gets('&')],
  [['command: ls $(pwd)'], gets('$(')],
  [['command: ls `pwd`'], 'a backtick'],
  [[`command: "{{ 'ls' | lower }} . | wc"`], gets('|')],
  [['command: >\n    ls .\n    | wc'], gets('|')],
  [['command: find data -exec ls {} ; | wc'], gets('|')],
  [['command: ls ssh && ls .'], gets('&&')],
  [['shell: ls . | wc -l']],
  [[`command: sh -c 'ls . | wc; ls > out'`]],
  [['command: echo "|" \\; a>=2 a|b <c>']],
  [['command: {argv: [echo, "|"]}']],
  [[`command: "ls {{ '.' | lower if 2 > 1 else '' }} {# a | b #}"`]],
  [['command: ls {% if 2 > 1 %} . {% endif %}']],
  [['command: cat stdin="a | b"']],
  [['command: find data -exec ls {} ;']],
  [['command: cut -d ; -f 1 data']],
  [['command: cut -d; -f 1 data']],
  [['command: expr 1 < 2']],
  [['file: {path: ~, state: directory}'], 'for the home folder, write `"~"`'],
  [['copy:\n    content: a\n    dest:'], '`dest` is null, so `copy` gets no path'],
  [['copy: {src: null, dest: out}'], '`src` is null'],
  [['template: {src: ~, dest: out}'], '`src` is null'],
  [['{unarchive: {src: data}, args: {dest: ~}}'], '`dest` is null'],
  [['{stat: {path: ~}, register: home, failed_when: not home.stat.exists}'], '`path` is null'],
  [['find: {paths: ~}'], '`paths` is null'],
  [['stat: {path: "~"}']],
  [['stat: path=~']],
  [['copy: {src: ~, content: a, dest: out}']],
  [['file: {path: ., src: ~, state: directory}']],
  [['command: {cmd: ls, chdir: ~}']],
];

const probe = (more: string): string => `{command: "false", register: probe, ${more}}`;
const forgiven = probe('failed_when: false');
const ignored = probe('ignore_errors: true');
const quiet = '{command: "true", register: probe, changed_when: false}';
const looped = probe('failed_when: false, loop: [1]');
const holds = (condition: string, more = ''): string => `{assert: {that: ${condition}}, ${more}}`;
const neverFails = '`probe` never counts as failed';
const isWhole = '`probe` is the whole result of a task';

export const resultRows: readonly SlipRow[] = [
  [[forgiven, holds('probe is failed')], neverFails],
  [[forgiven, holds('probe is not succeeded')], neverFails],
  [[forgiven, holds('not probe is ansible.builtin.success')], neverFails],
  [[forgiven, holds('probe.failed | default(false)')], neverFails],
  [[forgiven, holds(`"probe['failed']"`)], neverFails],
  [[forgiven, holds('[probe is defined, probe is failure]')], neverFails],
  [[forgiven, '{fail: {}, when: probe is not failed}'], neverFails],
  [[forgiven, '{block: [fail: {}], when: "{{ probe is successful }}"}'], neverFails],
  [[probe('failed_when: no'), holds('probe is failed')], neverFails],
  [[probe('failed_when: "False"'), holds('probe is failed')], neverFails],
  [[probe('failed_when: [probe.rc > 0, false]'), holds('probe is failed')], neverFails],
  [[probe('failed_when: false, ignore_errors: true'), holds('probe is failed')], neverFails],
  [[ignored, forgiven, holds('probe is failed')], neverFails],
  [[looped, holds('item is failed', 'loop: "{{ probe.results }}"')], neverFails],
  [[looped, holds(`"probe.results | selectattr('failed') | list != []"`)], neverFails],
  [
    [
      probe('failed_when: false, until: probe is succeeded, retries: 2, delay: 0'),
      holds('probe.attempts > 1'),
    ],
    neverFails,
  ],
  [[quiet, holds('probe is changed')], '`probe` never counts as changed'],
  [[quiet, holds('probe is succeeded')]],
  [[ignored, holds('probe is failed')]],
  [[forgiven, ignored, holds('probe is failed')]],
  [[forgiven, holds('probe.rc != 0')]],
  [[forgiven, holds('probe is failed or probe.rc != 0')]],
  [[forgiven, holds('[probe is not failed, probe.rc != 0]')]],
  [[forgiven, holds('probe is failed and probe.rc != 0')], neverFails],
  [[forgiven, holds('probe is failed'), holds('probe.failed')], neverFails],
  [[forgiven, holds('probe.failed is defined')]],
  [[probe('failed_when: probe.rc > 0, ignore_errors: true'), holds('probe is failed')]],
  [[probe('failed_when: false, changed_when: probe is failed'), holds('probe is changed')]],
  [[forgiven, 'set_fact: {probe: {failed: true}}', holds('probe is failed')]],
  [[forgiven, 'include_tasks: ignored.yml', holds('probe is failed')]],
  [[`{block: [${ignored}], rescue: [${forgiven}]}`, holds('probe is failed')]],
  [[quiet, holds('not (probe or probe.rc > 0)')], isWhole],
  [[quiet, '{fail: {}, when: (probe.rc > 0 or probe) and true}'], isWhole],
  [
    [
      quiet,
      '{ping: {}, register: pong}',
      holds('(probe or pong) is changed or not (probe or pong)'),
    ],
    isWhole,
  ],
  [[quiet, holds('(probe and probe.rc) == 0')]],
  [[quiet, holds('probe and probe.rc == 0')]],
  [[quiet, holds('not probe or probe.rc == 0')]],
  [[quiet, holds('"(probe or {}).rc == 0"')]],
];

/** These tasks fail unless the line `port` of the result is complete, and no merge shows in it. */
const render = (more = ''): readonly string[] => [
  `template: {src: app.j2, dest: out, ${more}}`,
  'shell: grep -q "^port 80" out && ! grep -q "^[<>]* main" out',
];
const isSplit = 'are split, so Ansible writes';
const valid = 'port {{ app_port }}\n';
const conflict = (ours: string, theirs: string): string =>
  `<<<<<<< main\n${ours}\n=======\n${theirs}\n>>>>>>> topic\n`;

export const templateRows: readonly SlipRow[] = [
  [render(), isSplit, 'port { { app_port } }\n'],
  [render(), isSplit, 'port { {app_port}}\r\n'],
  [render(), isSplit, '\uFEFF#\nport {\n  {\n    app_port\n  }\n}\n'],
  [render(), isSplit, 'port { { other_port | default(80) } }\n'],
  [render(), isSplit, '{% for port in [80] %}\nport { { port } }\n{% endfor %}\n'],
  [render(), isSplit, '#jinja2: trim_blocks: False\nport { { app_port } }\n'],
  [render(), 'the braces of several tags', 'port { % if true % }80{ % endif % }\n'],
  [render(), 'the braces of several tags', 'port { { app_port } } { { inventory_hostname } }\n'],
  [render(), undefined, `${valid}a = { { 1, 2 }, { 3 } } { { app_port, 1 } } { { b = 1 } }\n`],
  [render(), undefined, `${valid}rows = { { row } } { { "app_port" } } { {{ app_port }} }\n`],
  [render(), undefined, `${valid}{% raw %}{ { app_port } }{% endraw %}{# { { app_port } } #}\n`],
  [render(), undefined, `${valid}{{ '{ { app_port } }' }}\n`],
  [
    render('variable_start_string: "[[", variable_end_string: "]]"'),
    undefined,
    'port [[ app_port ]]\n{ { app_port } }\n',
  ],
  [
    render(),
    undefined,
    '#jinja2: variable_start_string: "[[", variable_end_string: "]]"\nport [[ app_port ]]\n{ { app_port } }\n',
  ],
  [render(), '`<<<<<<<` is a conflict marker', valid + conflict('a', 'b') + conflict('c', 'd')],
  [
    render(),
    '`<<<<<<<` is a conflict marker',
    (valid + conflict('a', 'b')).replaceAll('\n', '\r\n'),
  ],
  [
    render(),
    '`<<<<<<<` is a conflict marker',
    `${valid}{% raw %}\n${conflict('a', 'b')}{% endraw %}`,
  ],
  [
    render(),
    '`<<<<<<<` is a conflict marker',
    `${conflict('{% if a %}', '{% if b %}')}{% endif %}`,
  ],
  [render(), '`>>>>>>>` is a conflict marker', `${valid}>>>>>>> main\n`],
  [render(), undefined, `${valid}Heading\n=======\n>>>>>>> Welcome <<<<<<<\n`],
  [render(), undefined, `${valid}{#\n${conflict('a', 'b')}#}\n`],
];

export const rowsByCode = {
  'lint/unusable-argument': argumentRows,
  'lint/misread-result': resultRows,
  'lint/damaged-template': templateRows,
};

export const defaults = { 'roles/app/defaults/main.yml': 'app_port: 80\n' };

/** What the tasks of the rows need. */
export const slipFiles = {
  data: 'a;b\n',
  ...defaults,
  'roles/app/tasks/ignored.yml': `- ${ignored}\n`,
};

export function describeRow([tasks, finding, template]: SlipRow): string {
  return `${finding ? 'fails' : 'works'}: ${JSON.stringify(template ?? tasks.join(' / '))}`;
}
