/** Real plays confirm which of the projects in `template-rows.ts` fail. */
import { expect } from 'chai';
import { ansibleVersions, isAtLeast } from '../support/ansible.js';
import { useConfirmations } from '../support/confirmed.js';
import { createProject } from '../support/lint-findings.js';
import { base, newCoreRows, templateRows } from './template-rows.js';

const versions = await ansibleVersions();
const hosts = '[web]\nweb1\n[db]\ndb1\n';

describe('templates that must fail,', () => {
  const confirm = useConfirmations('lint-templates', [new URL(import.meta.url)]);

  for (const ansible of versions)
    for (const [title, files, fails] of [
      ...templateRows,
      ...(isAtLeast(ansible, 2, 19) ? newCoreRows : []),
    ])
      it(`with ${ansible.label} ${title} ${fails ? 'fails' : 'works'}`, async () => {
        const project = { ...base, ...files, hosts };
        await confirm(ansible, [{ project, fails }], async () => {
          const cwd = createProject(project);
          const args = ['-i', 'hosts', '-c', 'local', 'site.yml'];
          const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
          const output = stdout + stderr;
          expect(code !== 0, output).to.equal(fails);
          if (fails) expect(output).to.match(/recursi|undefined|not defined/i);
        });
      });
});
