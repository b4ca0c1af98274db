/** Real plays run the roles that the table of collections says. */
import { expect } from 'chai';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { collectionFiles, collectionRuns } from '../../support/collection-project.js';
import { useConfirmations } from '../../support/confirmed.js';
import { writeFiles } from '../../support/repository.js';

const versions = await ansibleVersions();

describe('roles in collections', () => {
  const confirm = useConfirmations('collections', [new URL(import.meta.url)]);

  for (const ansible of versions)
    for (const [playbook, expected] of Object.entries(collectionRuns))
      it(`on ${ansible.label} ${playbook}`, async () => {
        await confirm(ansible, [{ collectionFiles, playbook, expected }], async () => {
          const cwd = temporaryFolder('collections');
          writeFiles(cwd, collectionFiles);
          const env = { ANSIBLE_CONFIG: 'ansible.cfg', ANSIBLE_COLLECTIONS_PATH: 'collections' };
          const { stdout, stderr } = await ansible.run(
            'ansible-playbook',
            ['-i', 'h,', '-c', 'local', playbook],
            { cwd, env },
          );
          const seen = [...stdout.matchAll(/"SAW (\w+) (\w+)"/g)].map(([, play, home]) => [
            play,
            home,
          ]);
          expect(Object.fromEntries(seen), stderr).to.deep.equal(expected);
        });
      });
});
