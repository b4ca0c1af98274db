/** One entry stands for the many tasks that a change reaches only through a lookup which we cannot run. */
import { expect } from 'chai';
import type { CommandOutput } from '../../support/command-line.js';
import { diffFolders } from '../../support/diff/diff-edits.js';

function review(count: number, lastTasks = '', hostVars = '{}'): Promise<CommandOutput> {
  const tasks = Array.from(
    { length: count },
    (_, index) => `- command: run ${index} {{ lookup('role_var', '_size') }}\n`,
  );
  const files = {
    'inventory.yaml': `hosts: [{name: web1, vars: ${hostVars}}]\n`,
    'site.yml': '- {hosts: all, roles: [app]}\n',
    'roles/app/defaults/main.yml': 'app: {port: 80, user: www}\n',
    'roles/app/tasks/main.yml': tasks.join('') + lastTasks,
  };
  return diffFolders(files, { 'roles/app/defaults/main.yml': 'app: {port: 81}\n' }, ['--tasks']);
}

describe('diff --tasks with a lookup that may read any variable', function () {
  it('has one line for a few tasks', async () => {
    expect((await review(20)).stdout).to.match(/Not known\n\? app : command may change .*\n\n/);
  });

  it('has one entry for many, and still shows the changes and failures after them', async () => {
    const { stdout } = await review(
      510,
      `- command: direct {{ app.port }} {{ lookup('role_var', '_size') }}
- command: computed {{ lookup('vars', 'a' ~ 'pp').port }}
- command: su {{ app.user }}
`,
    );
    expect(stdout)
      .to.include('more tasks depend on a lookup')
      .and.not.match(/cannot tell what this changes|changed, but/);
    expect(stdout).to.include('direct 81').and.include('computed 81');
    expect(stdout).to.match(/^Fails\nx .*main\.yml:513$/m);
  });

  it('has no such entry if the host overrides the edited value', async () => {
    const { stdout, exitCode } = await review(510, '', '{app: {port: 1}}');
    expect(exitCode, stdout).to.equal(0);
  });
});
