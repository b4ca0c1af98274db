/** Real plays see what the table of precedence says. Ansible starts once for each core and setting. */
import { expect } from 'chai';
import { groupedBy } from '../../../src/base/data/grouped-by.js';
import { ansibleVersions, isAtLeast, temporaryFolder } from '../../support/ansible.js';
import { typedRows } from '../../support/precedence/all-rows.js';
import { ordinaryRows } from '../../support/precedence/layers.js';
import { writeFiles } from '../../support/repository.js';
import { runPlays } from '../../support/seen-values.js';

const batches = groupedBy([...typedRows, ...ordinaryRows], ({ env, inventory, playbook }) =>
  [...Object.entries(env).flat(), inventory, playbook].join(' '),
);

for (const ansible of await ansibleVersions())
  describe(`the table of precedence on ${ansible.label}`, function () {
    this.timeout(1_200_000);

    for (const [title, rows] of batches)
      it(`holds with ${title}`, async () => {
        const [{ env, inventory, playbook }] = rows;
        const folders = rows.map(({ files }) => {
          const folder = temporaryFolder('precedence');
          writeFiles(folder, files);
          return folder;
        });
        const args = ['-i', inventory, '-c', 'local', playbook];
        const plays = await runPlays(ansible, folders, args, env);
        const version = isAtLeast(ansible, 2, 15) ? 1 : 0;
        const refuted = rows.flatMap(({ title: name, sees }, index) => {
          const { seen, output = '' } = plays[index] ?? {};
          return seen?.h === sees[version]
            ? []
            : `${name}: ${JSON.stringify(seen?.h)}, not ${sees[version]}\n${output}`;
        });
        expect(refuted, refuted.join('\n')).to.be.empty;
      });
  });
