/** Plays both sides of the rows of `gate.slow.test.ts` with real Ansible. */
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { ansibleVersions } from '../../support/ansible.js';
import { useConfirmations } from '../../support/confirmed.js';
import { testRepository } from '../../support/repository.js';
import { filesOf, type GateRow } from './gate-projects.js';
import { fileRows } from './gate-file-rows.js';
import { loadingRows } from './gate-loading-rows.js';
import { nameRows } from './gate-name-rows.js';

const ansible = (await ansibleVersions()).at(-1) ?? expect.fail('no Ansible');

async function play(
  row: GateRow,
  side: 'old' | 'new',
  flags: readonly string[] = [],
): Promise<{ works: boolean; log: string }> {
  const files = filesOf(row, side);
  const group = files['inventory.yaml']?.includes('[db]') ? 'db' : 'web';
  const hosts = `[${group}]\nweb1 ansible_python_interpreter="{{ ansible_playbook_python }}"\n`;
  const { root } = testRepository({ ...files, 'hosts.ini': hosts });
  const playbooks = Object.keys(files).filter((path) => path.endsWith('site.yml'));
  const args = ['-i', 'hosts.ini', '-c', 'local', ...flags, ...playbooks];
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd: root });
  return { works: code === 0, log: stdout + stderr };
}

describe('the commits that test the gate, with real Ansible', function () {
  const confirm = useConfirmations('gate', [fileURLToPath(import.meta.url)]);
  for (const row of [...nameRows, ...fileRows, ...loadingRows])
    it(row.title, () =>
      confirm(ansible, [{ ...row, error: row.error?.source }], async () => {
        const old = await play(row, 'old');
        expect(old.works, old.log).to.equal(row.wasBroken !== true);
        const { works, log } = await play(row, 'new');
        expect(works, log).to.equal(row.gate === 'passes' && row.error === undefined);
        if (row.error) expect(log).to.match(row.error);
        if (row.worksWith) expect((await play(row, 'new', row.worksWith)).works).to.equal(true);
      }),
    );
});
