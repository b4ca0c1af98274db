/** What `tasks` says about a task that holds whole entries of `hostvars`. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { diffFolders } from '../../support/diff/diff-edits.js';
import { memorySystem } from '../../support/memory-system.js';
import { inventoryFiles, wholeEntryRows } from './whole-entry-rows.js';

async function listReasons(
  tasks: readonly object[],
  core: string | undefined,
  more: Readonly<Record<string, string>> = {},
  flags: readonly string[] = [],
): Promise<readonly string[]> {
  const files = {
    'inventory.yaml': 'hosts: [{name: web1}, {name: web2}]',
    'site.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]),
    ...inventoryFiles,
    ...(core && { 'python/ansible/release.py': `__version__ = '${core}'\n` }),
    ...more,
  };
  const system = memorySystem(
    Object.fromEntries(Object.entries(files).map(([path, text]) => [`/p/${path}`, text])),
    { cwd: '/p', env: { PYTHONPATH: '/p/python' } },
  );
  const { stdout } = await runCommandLine(system, ['tasks', 'web1', '--json', ...flags]);
  const listed = JSON.parse(stdout) as { tasks: { status: string; reason: string }[] };
  return listed.tasks.filter(({ status }) => status === 'fails').map(({ reason }) => reason);
}

const reason =
  'a whole entry of `hostvars` is evaluated, and in `mirror` of `web2`, `region` is not defined; if a run gives it, add -e region=VALUE';

describe('a task that holds whole entries of hostvars', () => {
  for (const [title, task, failsOn] of wholeEntryRows)
    it(`${title} fails on ${failsOn}`, async () => {
      const onOldCore = failsOn === 'both' ? [reason] : [];
      expect(await listReasons([task], '2.19.0')).to.deep.equal(failsOn === 'none' ? [] : [reason]);
      expect(await listReasons([task], '2.14.18')).to.deep.equal(onOldCore);
      expect(await listReasons([task], undefined)).to.deep.equal(onOldCore);
    });

  const task = { debug: {}, loop: '{{ hostvars.values() | list }}' };
  const excuses = {
    'an unread vault': {
      'group_vars/all.yml': '$ANSIBLE_VAULT;1.1;AES256\n6162636465\n',
    },
    'a fact': { 'host_vars/web2.yml': 'mirror: "{{ ansible_default_ipv4.address }}"' },
    'a default': { 'host_vars/web2.yml': 'mirror: "{{ region | default(1) }}"' },
    'a value that wins': {
      'host_vars/web2.yml': 'a: 1',
      'group_vars/all.yml': 'a: "{{ b }}"',
      'host_vars/web1.yml': 'a: 2',
    },
  };
  for (const [title, files] of Object.entries(excuses))
    it(`does not fail with ${title}`, async () => {
      expect(await listReasons([task], '2.19.0', files)).to.deep.equal([]);
    });

  it('does not fail once the name is given or set', async () => {
    expect(
      await listReasons([task], '2.19.0', {}, ['-e', '{"region": {"name": 1}}']),
    ).to.deep.equal([]);
    const setter = { set_fact: { region: { name: 'north' } } };
    expect(await listReasons([setter, task], '2.19.0')).to.deep.equal([]);
  });

  it('is found in a large fleet, and leaves later tasks their limits', async () => {
    const variables = Array.from({ length: 40 }, (_, index) => `v${index}: "{{ disks }}"`);
    const files = {
      'inventory.yaml': 'hosts: [{name: "web[1:400]"}]',
      'group_vars/all.yml': ['disks: [sda]', ...variables].join('\n'),
    };
    const sound = {
      set_fact: { others: "{{ groups.all[2:] | map('extract', hostvars) | list }}" },
    };
    expect(await listReasons([sound, task], '2.19.0', files)).to.deep.equal([reason]);
  });
});

describe('the gate, for a loop over whole entries of hostvars', () => {
  it('stops the deletion of a name that only another variable needs', async () => {
    const task = { debug: {}, loop: '{{ hostvars.values() | list }}' };
    const old = {
      ...inventoryFiles,
      'inventory.yaml': 'hosts: [{name: web1}, {name: web2}]',
      'site.yml': JSON.stringify([{ hosts: 'all', tasks: [task] }]),
      'group_vars/all.yml': 'region: {name: north}',
    };
    const edit = { 'group_vars/all.yml': 'port: 80' };
    const { exitCode, stdout } = await diffFolders(old, edit, ['--tasks', '--fail-on', 'failure']);
    expect(stdout).to.contain('region is no longer defined');
    expect(exitCode).to.equal(1);
  });
});
