/** `doctor` on a real mount, which only root can make. */
import { expect } from 'chai';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import { temporaryFolder } from '../../support/ansible.js';
import { about, body, findingsIn } from '../../support/tools/doctor.js';
import { writeInventory } from '../../support/tool.js';

it('doctor reports a real mount that forbids execution', async () => {
  const folder = temporaryFolder('mount');
  const mounted = await run('mount', ['-t', 'tmpfs', '-o', 'noexec', 'none', folder], {});
  expect(mounted.code, mounted.stderr).to.equal(0);
  try {
    writeInventory(folder, body);
    const error = about(await findingsIn(folder), 'exec-bit');
    expect(error.level).to.equal('error');
    expect(error.message).to.include(`\`${folder}\` is mounted \`noexec\``);
  } finally {
    await run('umount', [folder], {});
  }
});
