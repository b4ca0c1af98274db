/**
 * The results of templates against a play of the installed core. From 2.19, a result is the play's or
 * is not known. Before, it has a note if, and only if, the play gets another.
 */
import { delimiter, dirname } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, isAtLeast, toolPath, type Ansible } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files, type TestRepository } from '../../support/repository.js';

const inputs = `
day: 2027-03-01
later: 2028-01-02
users: [{name: ann, expires: 2027-03-01}]
moment: 2027-03-01 10:00:00
quoted: "2027-03-01"
port: 80
nothing: null
words: [a, b]
db: {port: 5432, host: db1}
broken: {a: 1, b: "{{ nope }}"}
deep: {z: {b: "{{ nope }}"}}
with_fact: {a: x, b: "{{ playbook_dir }}"}
jdk: {release: "17", url: "{{ jdk.release }}.zip"}
copied: "{{ port }}"
part: quo
db1_5432: found
lacking: "{{ nope }}"
copied_day: "{{ day }}"
escaped: "{{ '<' | e }}"
peers: "[{% for word in words %}'{{ word }}',{% endfor %}]"
`;

const inventory = 'all: {hosts: {web1: {inline: 2027-03-01, inlines: [{at: 2027-03-01}]}}}';

/** The same on all cores. */
const stable = [
  "{{ day == '2027-03-01' }}",
  "{{ quoted == '2027-03-01' }}",
  "{{ inline == '2027-03-01' }} {{ inlines[0].at is string }}",
  '{{ day < later }} {{ day.year }} {{ day.hour is defined }} {{ (later - day).days }}',
  "until {{ day }}, {{ day.strftime('%d.%m.%Y') }}, {{ day.isoformat() }}",
  "{{ users | map(attribute='expires') | join(',') }}",
  '{{ users | to_json }}',
  'x{{ [day] }}',
  "x{{ '{:%Y}'.format(day) }}",
  "{{ '<' | e }}{{ '<' ~ (db | tojson) }}",
  '{{ db | tojson | b64encode }}',
  "{{ words | map('e') | join + '<' }}",
  "{{ escaped ~ '<' }}",
  '{% set x | trim | upper %} a {% endset %}{{ x }}',
  '{% for (a, b) in [[1, 2]]: %}x{{ a }}{% else: %}y{% endfor %}',
  '{{ (with_fact | combine(db)).a }}',
  '{{ port }}',
  '{{ nothing }}',
  '{{ port > 1 }}',
  '{{ db | combine({"port": 1}) }}',
  '[{{ db.host }}]:{{ port }}',
  '[{{ db.host }}]',
  '{{ words | string }}',
  "{{ nope | default('x') | upper }}",
  "{{ lookup('vars', 'wo' ~ 'rds') }}",
  "{{ lookup('ansible.builtin.vars', 'quoted', 'inventory_hostname') }}",
  "{{ lookup('ansible.legacy.vars', 'quoted', 'port') }}",
  "{{ query('vars', 'quoted') + q('vars', 'db', wantlist=false) + lookup('vars') }}",
  "{{ lookup('vars', *['quoted'], wantlist=true) }}",
  "{{ q('vars', 'nope', 'db.port', 'nothing', 'range', default='') }}",
  "{{ lookup('vars', 'quoted') | default('x') }}",
  "{% set quoted = 'local' %}{{ lookup('vars', 'quoted') }}",
  "{{ q('vars', 1, errors='ignore') }}",
  "{{ lookup('vars', '{{ part }}ted') }}",
  "{{ q('vars', '{{part}}ted', '{{ db.host }}_{{ db.port }}', default='x') }}",
  "{% set part = 'local' %}{{ lookup('vars', '{{ part }}ted') }}",
];

/** Known, but different up to 2.18. */
const changed = [
  '{{ db.port }}',
  '{{ copied }}',
  '{% if port < 1 %}x{% endif %}',
  '{{ peers }}',
  'x{{ peers | length }}',
  '{{ words | to_json | trim }}',
  "{{ 'True' }}",
  'x{{ jdk.url }}',
  'x{{ jdk.release }}',
  'x{{ broken.a }}',
  "{{ nope | upper | default('x') }}",
  '{{ copied_day is string }}',
  '{{ nothing | bool }}',
  'x{{ nope | default(omit) }}',
  'x{{ db | dictsort }}',
  'x{{ db | combine(deep) | length }}',
  "{{ lookup('vars', 'port') }}",
  "x{{ lookup('vars', 'broken').a }}",
  "{{ lookup('vars', 'port', 'nope') | default('x') }}",
  "{{ q('vars', 'nope', 'quoted') | last }}",
  "{{ lookup('vars', 'lacking', default='x') | default('y') }}",
];

/** The play fails on all cores. */
const failing = [
  '{{ day[:4] }}',
  "{{ day > '2027' }}",
  "{{ day + 'x' }}",
  '{{ day | length }}',
  '{{ users | tojson }}',
  '{{ (db | combine(broken)).a }}',
  '{{ (broken | combine({"b": 2})).a }}',
  '{{ ({"x": nope} | combine(db)).host }}',
  '{{ deep | combine({"z": {"c": 1}}) | length }}',
  '{{ [broken] | flatten | length }}',
  "{{ lookup('vars', 'nope', errors='ignore') }}",
  "{{ lookup('vars', 'nope', default=none) }}",
  "{{ lookup('vars', ['port']) }}",
];

/** Only Ansible knows these. */
const unsupported = [
  'x{{ moment }}',
  "{{ bytes == 'hi' }}",
  '{{ members is sequence }}',
  "{{ ('<' | e) + '<' }}",
  "{{ '<' + words | tojson }}",
  "{{ '<' | safe | e }}",
  "{% set x = '<' | e %}{{ x.replace('l', '<') }}",
  "x{{ ['<' | e] }}",
  "{{ escaped + '<' }}",
  "{{ lookup('env', 'HOME') }}",
  `{{ lookup('vars', '{{ "port" }}') }}`,
  "{{ lookup('vars', '{{ nope }}_port', default='x') }}",
  "{{ lookup('vars', '{{ words }}') }}",
  "{{ lookup('vars', '{' ~ '{ part }}ted') }}",
];

interface Result {
  readonly status: string;
  readonly value?: unknown;
  readonly notes: readonly string[];
  readonly obstacles?: readonly { readonly kind: string }[];
}

const note = /results are those of ansible-core 2\.19/g;

function open(ansible: Ansible, files: Files) {
  const repository: TestRepository = testRepository({ 'hosts.yml': inventory, ...files });
  const system = {
    ...repository.system(),
    env: {
      ...ansible.environment,
      ANSIBLE_CONFIG: 'ansible.cfg',
      PATH: [dirname(ansible.interpreter), ansible.programs, toolPath()].join(delimiter),
    },
  };
  return { repository, run: (...args: string[]) => runCommandLine(system, args) };
}

/** For each template, our result and the value in a play, which is undefined if the task fails. */
async function compare(ansible: Ansible, templates: readonly string[], settings = '') {
  const names = templates.map((_, index) => `t${index}`);
  const lines = templates.map((text, index) => `t${index}: ${JSON.stringify(text)}\n`);
  const tasks = names.map((name) => ({
    debug: { msg: `SAW ${name} {{ ${name} | to_json | b64encode }}` },
    ignore_errors: true,
  }));
  const { repository, run } = open(ansible, {
    'ansible.cfg': `[defaults]\n${settings}\n`,
    'group_vars/all.yml': inputs + lines.join(''),
    'tagged.yml': 'bytes: !!binary aGk=\nmembers: !!set {a, b}\n',
    'site.yml': JSON.stringify([
      { hosts: 'all', gather_facts: false, connection: 'local', vars_files: ['tagged.yml'], tasks },
    ]),
  });
  const [play, explained] = await Promise.all([
    ansible.run('ansible-playbook', ['-i', 'hosts.yml', 'site.yml'], { cwd: repository.root }),
    run('explain', '-i', 'hosts.yml', 'web1', '--json', '--playbook', 'site.yml'),
  ]);
  expect(play.code, play.stderr).to.equal(0);
  expect(explained.exitCode, explained.stderr).to.equal(0);
  const { leaves } = JSON.parse(explained.stdout) as {
    leaves: { path: string; evaluations?: Result[] }[];
  };
  return new Map(
    templates.map((template, index) => {
      const text = new RegExp(`"msg": "SAW t${index} ([\\w+/=]+)"`).exec(play.stdout)?.[1];
      const ours = leaves.find(({ path }) => path === `t${index}`)?.evaluations?.[0];
      const played: unknown = text === undefined ? undefined : JSON.parse(atob(text));
      return [template, { ours, played, isNoted: ours?.notes.join().match(note) !== null }];
    }),
  );
}

for (const ansible of await ansibleVersions())
  describe(`templates with ${ansible.label} installed`, () => {
    const isOld = !isAtLeast(ansible, 2, 19);

    it('have the result of a play, a note, or no result', async () => {
      const results = await compare(ansible, [...stable, ...changed, ...failing, ...unsupported]);
      for (const [template, { ours, played, isNoted }] of results) {
        const kind = ours?.obstacles?.[0]?.kind;
        if (unsupported.includes(template)) expect(kind, template).to.equal('unsupported');
        else if (failing.includes(template)) {
          expect(played, template).to.equal(undefined);
          expect(kind, template).to.be.oneOf(['error', 'undefined']);
        } else {
          const differs = isOld && changed.includes(template);
          expect([ours?.status, isNoted], template).to.deep.equal(['known', differs]);
          if (differs) expect(ours?.value, template).not.to.deep.equal(played);
          else expect(ours?.value, template).to.deep.equal(played);
        }
      }
    });

    it('follow the settings', async () => {
      const settings = 'jinja2_native = true\nnull_representation = x\nremote_user = deploy';
      const [number, text, copy, user] = [
        '{{ db.port }}',
        '{{ jdk_release | default("17") }}',
        '{{ nothing }}',
        '{{ ansible_user | default("root") }}',
      ];
      const results = await compare(ansible, [number, text, copy, user], settings);
      for (const template of [number, text, copy]) {
        const { ours, played, isNoted } = results.get(template) ?? {};
        const differs = isOld && template !== number;
        expect([ours?.value !== played, isNoted], template).to.deep.equal([differs, differs]);
      }
      expect(results.get(user)?.played).to.equal('deploy');
      expect(results.get(user)?.ours?.obstacles?.[0]?.kind).to.equal('run-time');
    });

    it('get the note once in each command', async () => {
      const typed = (count: number): string =>
        JSON.stringify({
          vars: {
            m: count,
            n: count,
            a: '{{ m + 1 }}',
            b: '{{ n + 2 }}',
            c: { x: '{{ a }}', y: '{{ b }}' },
          },
          hosts: [{ name: 'web[1:2]' }],
        });
      const { run } = open(ansible, { 'inventory.yaml': typed(1), 'new.yaml': typed(2) });
      for (const [stream, line] of [
        ['stdout', 'explain web1'],
        ['stdout', 'explain web1 c'],
        ['stderr', 'get web1 c --evaluate'],
        ['stderr', 'hosts --evaluate --format csv --columns vars.a,vars.b'],
        ['stdout', 'diff inventory.yaml new.yaml'],
        ['stdout', 'diff inventory.yaml new.yaml --markdown'],
      ] as const) {
        const output = await run(...line.split(' '));
        expect(output.stdout, output.stderr).to.include('3');
        expect(output[stream].match(note) ?? [], line).to.have.length(isOld ? 1 : 0);
      }
    });
  });
