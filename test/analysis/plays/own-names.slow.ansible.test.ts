/** We show a value under one of Ansible's own names if, and only if, a real task sees it. */
import { expect } from 'chai';
import { ansibleVersions, isAtLeast, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { writeFiles } from '../../support/repository.js';

const ofHost = 'group_names inventory_hostname_short inventory_dir inventory_file'.split(' ');
const names = [
  ...ofHost,
  ...`inventory_hostname environment groups hostvars vars playbook_dir play_hosts role_name role_names role_path role_uuid
  omit ansible_play_hosts ansible_play_hosts_all ansible_play_batch ansible_play_name ansible_role_name ansible_role_names
  ansible_play_role_names ansible_dependent_role_names ansible_collection_name ansible_check_mode ansible_diff_mode
  ansible_forks ansible_inventory_sources ansible_run_tags ansible_skip_tags ansible_verbosity ansible_version
  ansible_config_file ansible_playbook_python ansible_search_path ansible_limit`.split(/\s+/),
];

const own = (list: readonly string[]) => Object.fromEntries(list.map((name) => [name, 'own']));
const isOwn = (code: string): string => `{{ ${code} is string and ${code} == 'own' }}`;
const show = (reader: string, prefix: string) => ({
  debug: { msg: names.map((name) => `SAW {{ me }} ${reader} ${name} ${isOwn(prefix + name)}`) },
});

/** `a` has the values of its group, and `b` also some in `host_vars`. */
const files = {
  'group_vars/all.yml': JSON.stringify({
    ...own(names),
    ...Object.fromEntries(
      names.flatMap((name) => [
        [`task_${name}`, isOwn(name)],
        [`hostvars_${name}`, isOwn(`hostvars[me].${name}`)],
      ]),
    ),
  }),
  'host_vars/a.yml': 'me: a',
  'host_vars/b.yml': JSON.stringify({ me: 'b', ...own(ofHost) }),
  'roles/app/tasks/main.yml': JSON.stringify([show('role', '')]),
  'site.yml': JSON.stringify([
    {
      hosts: 'all',
      gather_facts: false,
      roles: ['app'],
      tasks: [show('task', ''), show('hostvars', 'hostvars[me].')],
    },
  ]),
};

function run(...args: string[]) {
  const all = { ...files, 'inventory.yaml': 'hosts: [{name: a}, {name: b}]' };
  const paths = Object.entries(all).map(([path, text]) => [`/p/${path}`, text] as const);
  return runCommandLine(memorySystem(Object.fromEntries(paths), { cwd: '/p' }), args);
}

interface Leaf {
  readonly path: string;
  readonly value: unknown;
  readonly evaluations?: readonly { readonly value?: unknown }[];
}

async function explain(...args: string[]) {
  const { stdout, stderr } = await run('explain', ...args, '--json', '--playbook', 'site.yml');
  expect(stdout, stderr).not.to.equal('');
  return JSON.parse(stdout) as {
    leaves: Leaf[];
    plays: { seen_by: { role?: string }[]; leaves: Leaf[] }[];
  };
}

for (const ansible of await ansibleVersions())
  it(`Ansible's own names hide what they hide in ${ansible.label}`, async () => {
    const cwd = temporaryFolder('own-names');
    writeFiles(cwd, { ...files, hosts: 'a\nb\n' });
    const play = await ansible.run('ansible-playbook', ['-i', 'hosts', '-c', 'local', 'site.yml'], {
      cwd,
    });
    expect(play.code, play.stdout).to.equal(0);
    for (const host of ['a', 'b']) {
      const sees = (reader: string, name: string): boolean =>
        play.stdout.includes(`SAW ${host} ${reader} ${name} True`);
      const leaves = new Map((await explain(host)).leaves.map((leaf) => [leaf.path, leaf]));
      // Without an installed Ansible, the answers are those of 2.19.
      for (const name of names.filter((each) => each !== 'omit' || isAtLeast(ansible, 2, 19))) {
        expect(leaves.has(name), name).to.equal(sees('task', name));
        for (const reader of ['task', 'hostvars']) {
          const result = leaves.get(`${reader}_${name}`)?.evaluations?.[0]?.value;
          expect(result === true, `${host} ${reader} ${name}`).to.equal(sees(reader, name));
        }
      }
      for (const name of ['environment', 'role_name', 'inventory_hostname_short']) {
        const { plays } = await explain(host, name);
        const inRole = plays.find(({ seen_by: seen }) => seen.some(({ role }) => role === 'app'));
        const stated = [plays[0], inRole ?? plays[0]].map(
          (block) => block?.leaves[0]?.value === 'own',
        );
        expect(stated, name).to.deep.equal([sees('task', name), sees('role', name)]);
      }
    }
  });

describe('an inventory that sets `environment`', () => {
  it('shows it without --playbook', async () => {
    expect((await run('get', 'a', 'environment')).stdout).to.equal('own\n');
    const listed = await run('hosts', '--evaluate', '--where', "environment == 'own'");
    expect(listed.stdout).to.equal('a\nb\n');
  });

  it('says why a play does not see it', async () => {
    for (const line of [
      'get a environment',
      'get a task_environment --evaluate',
      'hosts --format csv --columns vars.environment',
      "hosts --where environment=='own'",
      "hosts --where environment=='own' --evaluate",
    ]) {
      const { stdout, stderr } = await run(...line.split(' '), '--playbook', 'site.yml');
      expect(stdout, line).not.to.match(/own|True|^a$/im);
      expect(stderr, line).to.match(/Ansible sets .* itself|`environment` is set by Ansible/);
    }
  });
});
