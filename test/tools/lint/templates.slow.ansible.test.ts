/** Real plays confirm which of the projects in `template-rows.ts` fail. */
import { expect } from 'chai';
import { ansibleVersions, isAtLeast } from '../../support/ansible.js';
import { createProject } from '../../support/lint-findings.js';
import { base, newCoreRows, templateRows } from './template-rows.js';

const versions = await ansibleVersions();
const hosts = '[web]\nweb1\n[db]\ndb1\n';

for (const ansible of new Set([versions[0], versions.at(-1)].flatMap((one) => one ?? [])))
  describe(`templates that must fail, with ${ansible.label}`, () => {
    for (const [title, files, fails] of [
      ...templateRows,
      ...(isAtLeast(ansible, 2, 19) ? newCoreRows : []),
    ])
      it(`${title} ${fails ? 'fails' : 'works'}`, async () => {
        const cwd = createProject({ ...base, ...files, hosts });
        const args = ['-i', 'hosts', '-c', 'local', 'site.yml'];
        const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
        const output = stdout + stderr;
        expect(code !== 0, output).to.equal(fails);
        if (fails) expect(output).to.match(/recursi|undefined|not defined/i);
      });
  });
