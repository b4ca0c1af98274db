/** Playbooks that start with the same plays share their evaluation, and each still gets its own result. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff/diff-edits.js';

type Files = Record<string, string>;

interface TaskEntry {
  readonly playbooks: readonly string[];
}

const inventory = (port: number): Files => ({
  'inventory.yaml': `hosts: [{name: web1, vars: {port: ${port}}}]\n`,
});

/** The entries of the review of a changed `port`. */
async function listEntries(files: Files): Promise<readonly TaskEntry[]> {
  const run = await diffFolders({ ...files, ...inventory(80) }, inventory(81), [
    '--tasks',
    '--json',
  ]);
  return (JSON.parse(run.stdout) as { tasks: TaskEntry[] }).tasks;
}

/** The playbooks of the entries that have a text. */
function listPlaybooks(entries: readonly TaskEntry[], text: string): readonly string[] {
  return entries
    .flatMap((entry) => (JSON.stringify(entry).includes(text) ? entry.playbooks : []))
    .sort();
}

describe('diff, for a play that two playbooks import', () => {
  const base = {
    'base.yml': '- {hosts: all, roles: [app]}\n',
    'roles/app/tasks/main.yml': '- command: "listen {{ port }} {{ mode | default(\'plain\') }}"\n',
  };
  const ping = '- {hosts: all, tasks: [ping: ]}\n';
  const setMode = '- {hosts: all, tasks: [set_fact: {mode: tls}]}\n';
  const imported = '- import_playbook: base.yml\n';

  it('names each playbook in one entry, whatever its later plays set', async () => {
    const entries = await listEntries({
      ...base,
      'a.yml': imported + setMode,
      'b.yml': `- {name: Base, import_playbook: base.yml}\n${ping}`,
    });
    expect(entries).to.have.length(1);
    expect(listPlaybooks(entries, '81 plain')).to.eql(['a.yml', 'b.yml', 'base.yml']);
  });

  const rows = [
    ['an earlier play', setMode + imported],
    ['the `vars` of the import', `- {import_playbook: base.yml, vars: {mode: tls}}\n${ping}`],
  ] as const;
  for (const [title, playbook] of rows)
    it(`evaluates it again for ${title}`, async () => {
      const entries = await listEntries({ ...base, 'a.yml': ping + imported, 'b.yml': playbook });
      expect(listPlaybooks(entries, '81 plain')).to.eql(['a.yml', 'base.yml']);
      expect(listPlaybooks(entries, '81 tls')).to.eql(['b.yml']);
    });

  it('leaves out the playbook whose import has a false condition', async () => {
    const entries = await listEntries({
      ...base,
      'a.yml': imported + ping,
      'b.yml': `- {import_playbook: base.yml, when: port == 1}\n${ping}`,
    });
    expect(listPlaybooks(entries, '81 plain')).to.eql(['a.yml', 'base.yml']);
  });

  it('lists the readers of a changed result under its task in each playbook', async () => {
    const entries = await listEntries({
      'base.yml': `- hosts: all
  tasks:
    - {command: "probe {{ port }}", register: probe}
    - {name: Use the probe, command: "use {{ probe.stdout }}"}
`,
      'a.yml': imported + ping,
    });
    expect(entries).to.have.length(1);
    expect(listPlaybooks(entries, 'Use the probe')).to.eql(['a.yml', 'base.yml']);
  });
});

describe('diff, for the settings that a task may have other than its play', () => {
  const rows = [
    ['a `set_fact`', 'tasks: [set_fact: {ansible_port: "{{ port }}"}, ping: ]'],
    ['the `vars` of the task', 'tasks: [{ping: , vars: {ansible_port: "{{ port }}"}}]'],
    [
      'a variable that the setting reads',
      'vars: {ssh: 22, ansible_port: "{{ ssh }}"}, tasks: [set_fact: {ssh: "{{ port }}"}, ping: ]',
    ],
    ['a group that the host joins', 'tasks: [group_by: {key: moved}, ping: ]'],
  ] as const;
  for (const [title, play] of rows)
    it(`sees one that comes from ${title}`, async () => {
      const entries = await listEntries({
        'site.yml': `- {hosts: all, ${play}}\n`,
        'group_vars/moved.yml': 'ansible_port: "{{ port }}"\n',
      });
      const ofPing = entries.filter((entry) => JSON.stringify(entry).includes('"ping"'));
      expect(listPlaybooks(ofPing, 'ansible_port')).to.eql(['site.yml']);
    });

  it('does not take the fact `ansible_env` for one', async () => {
    const play = 'tasks: [set_fact: {ansible_env: {PORT: "{{ port }}"}}, ping: ]';
    expect(await listEntries({ 'site.yml': `- {hosts: all, ${play}}\n` })).to.eql([]);
  });
});
