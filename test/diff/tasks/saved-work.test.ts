/** `diff --tasks` asks the old hosts about a fault until one has none, and leaves the readers of an unreadable file to its entry. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff/diff-edits.js';

describe('a new host that fails at a task of 100 old hosts', () => {
  const inventory = (withDepot: readonly number[], count: number): string =>
    `hosts:\n${Array.from({ length: count }, (_, index) => {
      const depot = withDepot.includes(index) ? ', depot: a' : '';
      return `  - {name: web${index}, vars: {rank: ${index}${depot}}}\n`;
    }).join('')}`;
  const lastTen = Array.from({ length: 10 }, (_, index) => 90 + index);
  const fewRun = 'rank in [2, 3, 4, 100]';
  const rows: readonly (readonly [string, when: string, withDepot: number[], exitCode: number])[] =
    [
      ['passes if all of them failed', 'true', [], 0],
      ['stops if the first one worked', 'true', [0], 1],
      ['stops if a group in the middle worked', 'true', lastTen.map((rank) => rank - 50), 1],
      ['stops if a group at the end worked', 'true', lastTen, 1],
      ['stops if a single one in between worked', 'true', [2], 1],
      ['passes if the few that run the task failed', fewRun, [], 0],
      ['stops if one of these few worked', fewRun, [3], 1],
    ];
  for (const [title, when, withDepot, exitCode] of rows)
    it(title, async () => {
      const files = {
        'inventory.yaml': inventory(withDepot, 100),
        'site.yml': `- {hosts: all, tasks: [{command: "join {{ depot }}", when: "${when}"}]}\n`,
      };
      const edits = { 'inventory.yaml': inventory(withDepot, 101) };
      const run = await diffFolders(files, edits, ['--tasks', '--fail-on', 'failure']);
      expect(run.stdout).to.match(exitCode === 0 ? /^The gate passes/ : /^Fails on 1 of 101/);
      expect(run.exitCode).to.equal(exitCode);
    });
});

describe('a file of variables that one side cannot read', () => {
  const files = {
    'inventory.yaml': 'hosts: [{name: web1}, {name: web2}]\n',
    'site.yml':
      '- {hosts: web1, vars_files: [web1.yml], roles: [app]}\n- {hosts: web2, roles: [app]}\n',
    'web1.yml': 'port: 81\n',
    'roles/app/defaults/main.yml': 'port: 80\nuser: www\n',
    'roles/app/tasks/main.yml': '- command: listen {{ port }}\n- command: su {{ user }}\n',
  };
  const encrypted = { 'web1.yml': '$ANSIBLE_VAULT;1.1;AES256\n6162\n' };

  it('has one entry for the tasks that read its values', async () => {
    const { stdout, exitCode } = await diffFolders(files, encrypted, ['--tasks']);
    expect(stdout).to.match(/^\? .*web1\.yml.*cannot be read.* on web1 /m);
    expect(stdout).to.not.match(/listen|change no task/);
    expect(exitCode).to.equal(1);
  });

  it('stands for the tasks of a host that reads its values from another host', async () => {
    const project = {
      'inventory.yaml': files['inventory.yaml'],
      'host_vars/web1.yml': 'port: 81\n',
      'site.yml': '- {hosts: web2, tasks: [command: "call {{ hostvars.web1.port }}"]}\n',
    };
    const edits = { 'host_vars/web1.yml': encrypted['web1.yml'] };
    const { stdout } = await diffFolders(project, edits, ['--tasks']);
    expect(stdout).to.match(/^\? .*web1\.yml.*cannot be read.* on (?:web\[1:2\]|all 2 hosts)/m);
    expect(stdout).to.not.include('call');
  });

  it('hides no change of another task', async () => {
    const edits = { ...encrypted, 'roles/app/defaults/main.yml': 'port: 80\nuser: app\n' };
    const { stdout } = await diffFolders(files, edits, ['--tasks']);
    expect(stdout).to.include('su app');
  });
});
