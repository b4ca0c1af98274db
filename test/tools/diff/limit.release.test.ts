/** Past its limit on the work, `diff` names the hosts that it has left out. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff-edits.js';

const inventory = (port: number) =>
  `hosts:\n  - {name: db1, vars: {port: ${port}}}\n  - {name: "web[1:210]"}\n`;
const files = {
  'inventory.yaml': inventory(1),
  'site.yml': `- hosts: web*
  tasks:
    - command: "open {{ inventory_hostname }} {{ item }} {{ hostvars.db1.port }}"
      loop: "{{ range(500) | list }}"
`,
};

describe('diff with more than 200,000 distinct calls', function () {
  this.timeout(600_000);

  it('names the hosts that it has not compared', async () => {
    const { stdout, exitCode } = await diffFolders(files, { 'inventory.yaml': inventory(2) }, []);
    expect(exitCode).to.equal(1);
    expect(stdout).to.include('It reaches 210 more hosts');
    expect(stdout).to.match(/too many tasks to compare.* on web\[202:210\]/);
  });
});
