/** The parts of what `diff` says about plays and files that are too long for a transcript. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { diffFolders } from '../../support/diff/diff-edits.js';
import { memorySystem, type MemoryEntry } from '../../support/memory-system.js';
import type { Files } from '../../support/repository.js';

type Item = Readonly<Record<string, unknown>>;
type Report = Readonly<Record<'changes' | 'notices' | 'tasks' | 'not_compared', readonly Item[]>>;

const inventory = { 'inventory.yaml': 'hosts: [{name: web1}, {name: db1}]\n' };
const times = <T>(length: number, make: (index: number) => T): readonly T[] =>
  Array.from({ length }, (_, index) => make(index));

async function report(files: Files, edit: Files, ...flags: readonly string[]): Promise<Report> {
  const { stdout } = await diffFolders({ ...inventory, ...files }, edit, ['--json', ...flags]);
  return JSON.parse(stdout) as Report;
}

async function compare(entries: Readonly<Record<string, MemoryEntry>>, line: string) {
  return (await runCommandLine(memorySystem(entries), ['diff', ...line.split(' ')])).stdout;
}

describe('the account of plays and files', () => {
  const reads = `tasks: [${times(21, () => 'debug: {var: port}').join()}]`;
  const before = { 'site.yml': `- {hosts: web1, vars: {port: 1}, ${reads}}\n` };
  const after = { 'site.yml': `\n- {hosts: all, ${reads}}\n- {hosts: db1}\n` };

  it('has the places of a play', async () => {
    const { notices } = await report(before, after);
    expect(notices[0]).to.deep.nested.include({
      subject: 'play',
      'old.place.line': 1,
      'new.place.line': 2,
    });
    expect(notices.filter((notice) => 'keys' in notice)).to.be.empty;
  });

  it('is counted in Markdown', async () => {
    const { stdout } = await diffFolders({ ...inventory, ...before }, after, ['--markdown']);
    expect(stdout).to.match(/^\*\*Changes up to 2 of 2 hosts [^]*^\? 21 tasks [^]*^\+ 21 tasks /m);
  });

  it('has the tasks that read a map whose keys are in another order', async () => {
    const files = {
      'site.yml': '- {hosts: all, tasks: [debug: {var: map}]}\n',
      'group_vars/all.yml': 'map: {a: 1, b: 2}\n',
    };
    const { tasks } = await report(files, { 'group_vars/all.yml': 'map: {b: 2, a: 1}\n' });
    expect(tasks[0]).to.include({ module: 'debug', status: 'may_change' });
  });

  it('has no playbooks of its own for an inventory in the folder of the other', async () => {
    const entries = {
      '/p/.git/HEAD': '',
      '/p/inventory.yaml': inventory['inventory.yaml'],
      '/p/site.yml': '- {hosts: web1}\n',
      '/p/lab/inventory.yaml': inventory['inventory.yaml'],
    };
    for (const line of ['/p /p/lab', '/p/lab /p'])
      expect(await compare(entries, line)).to.include('no differences');
  });

  for (const [count, last] of [
    [12, '? files/z9 (added)  cannot tell what this changes on web1'],
    [
      13,
      '? files/: z0 (added), z1 (added), z10 (added) and 10 more  cannot tell what this changes on web1',
    ],
  ] as const)
    it(`gives ${count} files of a folder ${count === 12 ? 'a line each' : 'one line'}`, async () => {
      const files = { ...inventory, 'site.yml': '- {hosts: web1, roles: [missing]}\n' };
      const edit = Object.fromEntries(times(count, (index) => [`files/z${index}`, '']));
      const { stdout } = await diffFolders(files, edit, []);
      expect(stdout.match(/^\? files.*/gm)?.at(-1)).to.equal(last);
    });

  it('has a file of variables that is not UTF-8 text, if it has changed', async () => {
    const copy = (folder: string, byte: number) => ({
      [`${folder}/inventory.yaml`]: inventory['inventory.yaml'],
      [`${folder}/ops/site.yml`]: '- {hosts: localhost}\n',
      [`${folder}/ops/host_vars/localhost.yml`]: Uint8Array.of(0xe9, byte),
    });
    const run = (byte: number) => compare({ ...copy('/a', 0x61), ...copy('/b', byte) }, '/a /b');
    expect(await run(0x62)).to.include('localhost.yml` has changed, and cannot be read');
    expect(await run(0x61)).to.include('no differences');
  });

  it('has the playbooks that only one of two inventories of a project has', async () => {
    const entries = {
      '/p/ansible.cfg': '',
      '/p/.git/HEAD': '',
      '/p/a/inventory.yaml': inventory['inventory.yaml'],
      '/p/b/inventory.yaml': inventory['inventory.yaml'],
      '/p/b/site.yml': '- {hosts: web1}\n',
    };
    const listed = (JSON.parse(await compare(entries, '/p/a /p/b --json')) as Report).not_compared;
    expect(listed).to.have.length(1);
    expect(listed[0]).to.include({ action: 'added', kind: 'playbook' });
  });
});
