/** A file past the size limit is not read, and one within it never overflows the stack. */
import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { run } from '../scripts/tools/ansible-core.mjs';
import { openScanner } from '../src/base/platform/scan-files.js';
import { maxFileBytes, nodeSystem } from '../src/base/platform/system.js';
import { projectRoot } from './support/ansible.js';
import { runCommandLine } from './support/command-line.js';
import { importServers } from './support/import.js';
import { createProject } from './support/lint-findings.js';

const [server] = await importServers();

/** The file is sparse, and takes no space. */
function projectWithHuge(path: string): string {
  const folder = createProject({
    'inventory.yaml': 'hosts: [{name: web1, vars: {port: 1}}]\n',
    hosts: 'web1 port=1\n',
    'site.yml': '- {hosts: all, vars_files: [more.yml], roles: [app]}\n',
    'more.yml': '',
    'roles/app/tasks/main.yml': '',
    [path]: '',
  });
  truncateSync(join(folder, path), maxFileBytes + 1);
  return folder;
}

describe('a file past the size limit', () => {
  const limit = `the limit is ${maxFileBytes}`;
  for (const [path, inventory, exitCode, message] of [
    ['group_vars/all.yml', 'inventory.yaml', 0, 'larger than the limit of 256 MiB'],
    ['host_vars/web1/main.yml', 'inventory.yaml', 0, 'larger than the limit of 256 MiB'],
    ['roles/app/tasks/main.yml', 'inventory.yaml', 0, 'larger than 4 MiB'],
    ['more.yml', 'inventory.yaml', 0, 'larger than 4 MiB'],
    ['group_vars/all.yml', 'hosts', 1, limit],
    ['ansible.cfg', 'hosts', 1, limit],
  ] as const)
    it(`is named: ${path} beside ${inventory}`, async () => {
      const system = server.systemIn(projectWithHuge(path));
      const env = { ...system.env, ANSIBLE_CONFIG: undefined };
      const result = await runCommandLine({ ...system, env }, ['lint', inventory]);
      expect(result.stderr).to.include(path).and.include(message);
      expect(result.exitCode).to.equal(exitCode);
    });

  it('is not read by the quick search', () => {
    const scanner = openScanner(nodeSystem);
    const folder = projectWithHuge('a.j2');
    expect(scanner?.readText(join(folder, 'hosts'))).to.equal('web1 port=1\n');
    expect(scanner?.readText(join(folder, 'a.j2'))?.length).to.equal(undefined);
  });
});

// In a process that has compiled as much as a worker of the tests, V8 no longer optimises regular
// expressions, and even `/[^\n]+/` overflows on these texts.
it('a huge file within the limit is read by a new process', async () => {
  const args = ['node_modules/mocha/bin/mocha.js', 'test/support/huge-texts.ts'];
  const { code, stdout, stderr } = await run(process.execPath, args, { cwd: projectRoot });
  expect(code, stdout + stderr).to.equal(0);
});
