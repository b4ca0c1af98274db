/** Plays the rows of `whole-entry-rows.ts` with real Ansible, all in one run for each core. */
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { ansibleVersions, isAtLeast, temporaryFolder } from '../../support/ansible.js';
import { useConfirmations } from '../../support/confirmed.js';
import { writeFiles } from '../../support/repository.js';
import { inventoryFiles, wholeEntryRows } from './whole-entry-rows.js';

const versions = await ansibleVersions();

describe('whole entries of hostvars, with real Ansible', () => {
  const confirm = useConfirmations('whole-entries', [fileURLToPath(import.meta.url)]);
  for (const ansible of versions)
    it(ansible.label, () => {
      const expected = wholeEntryRows.map(([title, , failsOn]) => ({
        title,
        fails: failsOn === 'both' || (failsOn === 'newest' && isAtLeast(ansible, 2, 19)),
      }));
      return confirm(ansible, [{ wholeEntryRows, inventoryFiles }], async () => {
        const tasks = wholeEntryRows.map(([, task]) => ({ ...task, ignore_errors: true }));
        const play = { hosts: 'web1', connection: 'local', gather_facts: false, tasks };
        const cwd = temporaryFolder('whole-entries');
        writeFiles(cwd, {
          ...inventoryFiles,
          hosts: 'web1\nweb2',
          'site.yml': JSON.stringify([play]),
        });
        const { stdout, stderr } = await ansible.run(
          'ansible-playbook',
          ['-i', 'hosts', 'site.yml'],
          { cwd },
        );
        const logs = stdout.split(/^TASK \[/m).slice(1);
        const played = logs.map((log, index) => ({
          title: wholeEntryRows[index]?.[0],
          fails: log.includes('...ignoring'),
        }));
        expect(played, stderr).to.deep.equal(expected);
      });
    });
});
