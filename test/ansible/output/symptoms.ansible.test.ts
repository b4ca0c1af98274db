/** The troubleshooting guide quotes Ansible's real output for inventories that it cannot run. */
import { chmodSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, projectRoot, temporaryFolder, tool } from '../../support/ansible.js';

const body = 'plugin: inventory-script\nhosts: []\n';
const inventory = `#!/usr/bin/env inventory-script\n${body}`;

/** Executable files, by their symptom when neither the program nor Node.js is on the PATH. */
const sources = {
  'Exec format error': `---\n${inventory}`,
  'env: ‘inventory-script’: No such file or directory': inventory,
  'env: ‘inventory-script\\r’: No such file or directory': inventory.replaceAll('\n', '\r\n'),
  'no node on the PATH': `#!./program\n${body}`,
};
const symptoms = [
  ...Object.keys(sources),
  "unknown plugin 'inventory-script'",
  'world writable directory',
  'Could not match supplied host pattern, ignoring: web-eu',
];

describe('the symptoms in the troubleshooting guide', () => {
  it("match Ansible's output", async () => {
    const guide = readFileSync(join(projectRoot, 'docs/guides/troubleshooting.md'), 'utf8');
    expect(symptoms.filter((symptom) => !guide.includes(symptom))).to.deep.equal([]);
    const cwd = temporaryFolder('symptoms');
    chmodSync(cwd, 0o777);
    symlinkSync(tool, join(cwd, 'program'));
    writeFileSync(join(cwd, 'ansible.cfg'), '');
    const args = Object.values(sources).flatMap((text, index) => {
      writeFileSync(join(cwd, `${index}.yaml`), text, { mode: 0o755 });
      return ['-i', `${index}.yaml`];
    });
    const versions = await ansibleVersions();
    expect(versions).to.not.be.empty;
    for (const ansible of versions) {
      const { code, stderr } = await ansible.run('ansible', ['web-eu', ...args, '--list-hosts'], {
        cwd,
        env: {
          PATH: cwd,
          ANSIBLE_CONFIG: join(cwd, 'missing.cfg'),
          ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'false',
        },
      });
      expect(code, stderr).to.equal(0);
      for (const symptom of symptoms)
        expect(stderr.replace(/\s/g, ''), stderr).to.include(symptom.replaceAll(' ', ''));
    }
  });
});
