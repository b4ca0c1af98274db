/** The two-host example, applied below a folder with the installed collection alone. */
import { expect } from 'chai';
import { cpSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { exampleVersions, projectRoot, temporaryFolder } from '../../support/ansible.js';
import { installCollection, listSteps } from '../../support/services/services.js';

for (const ansible of await exampleVersions()) {
  describe(`inventory_script.core.deploy with ${ansible.label}`, () => {
    it('applies the two-host example outside the checkout, and prints no content', async () => {
      const cwd = temporaryFolder('example');
      cpSync(join(projectRoot, 'examples/inventory'), cwd, { recursive: true });
      const result = await ansible.run(
        'ansible-playbook',
        [
          ...['-i', 'richt.yaml', 'inventory_script.core.deploy', '-v'],
          ...['-e', `ansible_connection=local services_root=${cwd}/{{inventory_hostname}}`],
        ],
        {
          cwd,
          env: { ANSIBLE_COLLECTIONS_PATH: installCollection(), ANSIBLE_GATHERING: 'explicit' },
        },
      );
      expect(result.code, result.stdout + result.stderr).to.equal(0);
      const read = (path: string): string => readFileSync(join(cwd, path), 'utf8');
      expect(read('gena/etc/vmango.conf')).to.include('# gena: Home\n');
      expect(read('lanst/etc/systemd/system/vmango.service')).to.include('Vmango (Net)\n');
      expect(statSync(join(cwd, 'lanst/etc/vmango.conf')).mode & 0o777).to.equal(0o640);
      expect(listSteps(result)).to.include.members([
        'skipped: rpm package vmango-0:0.14.1-1.el9.x86_64 (packages are not managed)',
        'skipped: unit vmango.service (units are not managed)',
      ]);
      expect(result.stdout).to.not.match(/Description=|listen =|baseurl=/);
    });
  });
}
