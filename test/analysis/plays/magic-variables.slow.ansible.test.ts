/** Each of Ansible's own variables has the value of a real play in `get --evaluate`, after `set_fact`, in `render` and in `tasks`. */
import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { magicVariables } from '../../../src/analysis/templates/magic-variables.js';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { useConfirmations } from '../../support/confirmed.js';
import { importServers } from '../../support/import.js';
import { writeFiles } from '../../support/repository.js';

type Way = 'get' | 'set_fact' | 'render' | 'tasks';

/** An expression, its value in a real play, and the ways that cannot know it. `ROOT` is the folder of the project. */
type Row = readonly [code: string, value: string, unknownTo?: readonly Way[]];

interface Scene {
  readonly title: string;
  readonly rows: readonly Row[];
  /** Tasks that each host runs first. */
  readonly before?: readonly object[];
  readonly playKeywords?: object;
  readonly files?: Readonly<Record<string, string>>;
  readonly extraVars?: string;
  /** True to read in the role `app`, which the role `outer` includes. `get` answers outside roles, and is not asked. */
  readonly isInRole?: boolean;
}

const all: readonly Way[] = ['get', 'set_fact', 'render', 'tasks'];
/** Only `tasks` follows one command line. */
const withoutFlags: readonly Way[] = ['get', 'set_fact', 'render'];

const scenes: readonly Scene[] = [
  {
    title: 'in a play',
    rows: [
      ['inventory_hostname', 'web1.example.org'],
      ['inventory_hostname_short', 'web1'],
      ['inventory_file', 'ROOT/stage/hosts'],
      ['inventory_dir', 'ROOT/stage'],
      ['playbook_dir', 'ROOT'],
      ['group_names | join(",")', 'site,web'],
      ['groups | sort | join(",")', 'all,data,db,empty,site,ungrouped,web'],
      ['groups | length', '7'],
      ['groups.site | join(",")', 'web1.example.org'],
      ['groups.all | sort | join(",")', 'db1,web1.example.org'],
      ['groups.empty | length', '0'],
      ['"other" in groups', 'False'],
      ['hostvars | sort | join(",")', 'db1,web1.example.org'],
      ['"other" in hostvars', 'False'],
      ['hostvars.db1.inventory_hostname', 'db1'],
      ['hostvars.db1.inventory_file', 'ROOT/stage/hosts'],
      ['hostvars.db1.group_names | join(",")', 'data,db'],
      ['hostvars.db1.groups.db | join(",")', 'db1'],
      ['hostvars.db1.playbook_dir', 'ROOT'],
      ['hostvars.db1.ansible_play_name is defined', 'False'],
      ['ansible_play_name', 'Deploy'],
      ['ansible_play_hosts | join(",")', 'web1.example.org'],
      ['ansible_play_hosts_all | join(",")', 'web1.example.org'],
      ['ansible_play_batch | join(",")', 'web1.example.org'],
      ['play_hosts | join(",")', 'web1.example.org'],
      ['ansible_run_tags | join(",")', 'all', withoutFlags],
      ['ansible_skip_tags | length', '0', withoutFlags],
      ['ansible_limit is defined', 'False', withoutFlags],
      ['ansible_check_mode', 'False', withoutFlags],
      ['hostvars.db1.ansible_check_mode', 'False', withoutFlags],
    ],
  },
  {
    title: 'in a role',
    isInRole: true,
    rows: [
      ['role_name', 'app'],
      ['role_path', 'ROOT/roles/app'],
      ['ansible_role_name', 'app'],
      ['ansible_parent_role_names | join(",")', 'outer'],
      ['ansible_parent_role_paths | join(",")', 'ROOT/roles/outer'],
      ['ansible_collection_name is none', 'True', all],
      ['hostvars.db1.role_name is defined', 'False'],
    ],
  },
  {
    title: 'after group_by',
    before: [{ group_by: { key: 'empty' } }, { group_by: { key: 'new' } }],
    rows: [
      ['groups.empty | length', '2', all],
      ['groups.new | default([]) | length', '2', all],
      ['"new" in groups', 'True', all],
      ['groups | length', '8', all],
      ['hostvars.db1.groups.empty | length', '2', all],
      ['"empty" in groups', 'True'],
      ['groups.db | join(",")', 'db1'],
      ['group_names | join(",")', 'empty,new,site,web'],
      ['hostvars.db1.group_names | join(",")', 'data,db,empty,new'],
      ['hostvars | length', '2'],
    ],
  },
  {
    title: 'after group_by with a fact',
    playKeywords: { gather_facts: true, gather_subset: ['min'] },
    before: [{ group_by: { key: '{{ ansible_system }}' } }],
    rows: [
      ['groups.Linux | default([]) | length', '2', all],
      ['groups.db | join(",")', 'db1'],
    ],
  },
  {
    title: 'after add_host',
    before: [{ add_host: { name: 'db2', groups: 'db' } }],
    rows: [
      ['groups.data | length', '2', all],
      ['hostvars | length', '3', all],
      ['"db2" in hostvars', 'True', all],
      ['groups | length', '7'],
      ['groups.web | length', '1'],
    ],
  },
  {
    title: 'where the project has the same names',
    playKeywords: { vars: { inventory_file: 'of-play' } },
    files: {
      'host_vars/db1.yml': 'inventory_dir: of-host',
      'group_vars/web.yml': 'inventory_dir: of-group',
    },
    extraVars: 'inventory_hostname_short=given playbook_dir=given',
    rows: [
      ['inventory_file', 'of-play'],
      ['hostvars.db1.inventory_file', 'ROOT/stage/hosts'],
      ['inventory_dir', 'ROOT/stage'],
      ['hostvars.db1.inventory_dir', 'of-host'],
      ['inventory_hostname_short', 'given'],
      ['playbook_dir', 'ROOT'],
    ],
  },
];

const host = 'web1.example.org';
/** `site` and `data` both have children, so Ansible lists the hosts of `all` in any order. */
const inventory = `[web]\n${host}\n[db]\ndb1\n[empty]\n[site:children]\nweb\n[data:children]\ndb\n`;

/** Writes the project of a scene, in which each way reads each expression. */
function writeProject({ rows, before = [], playKeywords, files, isInRole }: Scene): string {
  const root = realpathSync(temporaryFolder('magic'));
  const templates = rows.map(([code]) => `<{{ ${code} }}>`);
  const named = (prefix: string): object =>
    Object.fromEntries(templates.map((text, index) => [`${prefix}${index}`, text]));
  const tasks = [
    { set_fact: named('kept') },
    { template: { src: 'all.j2', dest: join(root, 'out') } },
    ...templates.map((msg) => ({ debug: { msg } })),
  ];
  const play = { name: 'Deploy', hosts: 'web', gather_facts: false, ...playKeywords };
  writeFiles(root, {
    'stage/hosts': inventory,
    'group_vars/site.yml': JSON.stringify(named('plain')),
    'templates/all.j2': `${templates.join('\n')}\n`,
    'roles/outer/tasks/main.yml': '- include_role: {name: app}',
    'roles/app/tasks/main.yml': JSON.stringify(tasks),
    'site.yml': JSON.stringify([
      ...(before.length > 0 ? [{ ...play, hosts: 'db', tasks: before }] : []),
      { ...play, ...(isInRole === true ? { roles: ['outer'] } : { tasks: [...before, ...tasks] }) },
    ]),
    ...files,
  });
  return root;
}

const [server] = await importServers(1);
const cores = await ansibleVersions();

describe("Ansible's own variables", () => {
  const confirm = useConfirmations('magic-variables', [new URL(import.meta.url)]);

  it('are all in the table', () => {
    const words = scenes.flatMap(({ rows }) => rows.flatMap(([code]) => code.split(/\W+/)));
    expect(words).to.include.members([...magicVariables.keys()]);
  });

  for (const scene of scenes)
    describe(scene.title, () => {
      const { rows, extraVars, isInRole } = scene;
      const flags = ['-i', 'stage', ...(extraVars === undefined ? [] : ['-e', extraVars])];
      let root: string;
      before(() => (root = writeProject(scene)));
      const run = (...args: string[]) =>
        runCommandLine(server.systemIn(root), [...args, ...flags, '--playbook', 'site.yml']);
      const getEach = async (prefix: string): Promise<string[]> => {
        const results = [];
        for (const index of rows.keys())
          results.push(await run('get', host, `${prefix}${index}`, '--evaluate'));
        return results.map(({ stdout }) => (stdout.startsWith('<') ? stdout.trim() : '⟦'));
      };
      const ask: Readonly<Record<Way, () => Promise<readonly string[]>>> = {
        get: () => getEach('plain'),
        set_fact: () => getEach('kept'),
        render: async () => linesOf((await run('render', host, join(root, 'out'))).stdout),
        async tasks() {
          const { stdout } = await run('tasks', host, '--json');
          const { tasks } = JSON.parse(stdout) as { tasks: { module: string; args: object }[] };
          return tasks
            .filter(({ module }) => module === 'debug')
            .map(({ args }) => /"(<[^"]*>)"/.exec(JSON.stringify(args))?.[1] ?? '⟦');
        },
      };
      const check = (results: readonly string[], way?: Way): void => {
        const seen = results.map((text) =>
          text.includes('⟦') ? 'unknown' : text.replace(root, 'ROOT'),
        );
        expect(seen.map((text, index) => `${rows[index]?.[0]}: ${text}`)).to.deep.equal(
          rows.map(
            ([code, value, unknownTo = []]) =>
              `${code}: ${way && unknownTo.includes(way) ? 'unknown' : `<${value}>`}`,
          ),
        );
      };

      for (const ansible of cores)
        it(ansible.label, () =>
          confirm(ansible, [scene], async () => {
            const args = [...flags, '-c', 'local', 'site.yml'];
            const play = await ansible.run('ansible-playbook', args, { cwd: root });
            expect(play.code, play.stdout + play.stderr).to.equal(0);
            check(linesOf(readFileSync(join(root, 'out'), 'utf8')));
          }),
        );

      for (const way of all.filter((each) => isInRole !== true || each !== 'get'))
        it(way, async () => {
          check(await ask[way](), way);
        });
    });
});

function linesOf(text: string): readonly string[] {
  return text.split('\n').filter((line) => line.startsWith('<'));
}
