/** Which layer wins in an inventory that is not converted. */
import { temporaryFolder } from '../../support/ansible.js';
import { importServers } from '../../support/import.js';
import { checkAnswers } from '../../support/precedence/check-answers.js';
import { ordinaryRows } from '../../support/precedence/layers.js';
import { writeFiles } from '../../support/repository.js';

const [server] = await importServers(1);

describe('precedence in an INI inventory', () => {
  for (const row of ordinaryRows)
    it(row.title, async () => {
      const folder = temporaryFolder('precedence');
      writeFiles(folder, row.files);
      await checkAnswers(server.systemIn(folder), row);
    });
});
