/** Real Ansible confirms what `lint` says of each form of condition, and that its edits keep the old meaning. */
import { expect } from 'chai';
import { ansibleVersions, isAtLeast, type Ansible } from '../../support/ansible.js';
import { createProject } from '../../support/lint-findings.js';
import { applyEdits, forms, lintForms, playbook } from './forms.js';

/** For each form, what became of its task or its items, such as `ok` or `rejected`. */
async function play(ansible: Ansible, text: string): Promise<readonly string[]> {
  const cwd = createProject({ 'site.yml': text });
  const args = ['-i', 'web1,', '-c', 'local', 'site.yml'];
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
  expect(code, stdout + stderr).to.equal(0);
  const outputs = stdout.split(/^TASK \[form \d+\]/m).slice(1);
  expect(outputs).to.have.length(forms.length);
  return outputs.map((output) =>
    /must have a boolean result|must be strings|Empty conditional|Template delimiters|untrusted template/.test(
      output,
    )
      ? 'rejected'
      : (output.match(/^(?:ok|changed|skipping|fatal|failed)(?=:)/gm) ?? []).join(),
  );
}

const cores = await ansibleVersions();

describe('forms of conditions in real Ansible', () => {
  let runs: Record<'old' | 'oldEdited' | 'new' | 'newEdited', readonly string[]>;

  before(async () => {
    const [oldest, newest] = [cores[0], cores.at(-1)];
    if (!oldest || !newest || isAtLeast(oldest, 2, 19) || !isAtLeast(newest, 2, 19))
      throw new Error('this test needs one ansible-core before 2.19, and one since');
    const edited = applyEdits((await lintForms()).flat());
    runs = {
      old: await play(oldest, playbook),
      oldEdited: await play(oldest, edited),
      new: await play(newest, playbook),
      newEdited: await play(newest, edited),
    };
  });

  for (const [index, [verdict, condition, keyword = 'when']] of forms.entries())
    it(`${verdict}: ${keyword}: ${condition.replace(/\s+/g, ' ')}`, () => {
      const old = runs.old[index];
      expect(old).to.match(verdict === 'always true' ? /^ok$/ : /^(?:ok|changed|skipping)/);
      expect(runs.new[index]).to.equal(
        verdict === 'sound' || verdict === 'hint' ? old : 'rejected',
      );
      if (verdict === 'truthy')
        expect([runs.oldEdited[index], runs.newEdited[index]]).to.deep.equal([old, old]);
    });
});
