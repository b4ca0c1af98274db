/** What `doctor` says about the executable bit that a checkout would get. */
import { expect } from 'chai';
import { join } from 'node:path';
import type { CheckResult } from '../../../src/tools/doctor/finding.js';
import { about, body, findingsIn } from '../../support/tools/doctor.js';
import { testRepository, type TestRepository } from '../../support/repository.js';
import { writeInventory } from '../../support/tool.js';

describe('doctor, for an inventory that is executable on disk', () => {
  function createRepository(): TestRepository {
    const repository = testRepository({ 'fleet/README.md': '' });
    repository.git('config', 'core.fileMode', 'false');
    writeInventory(join(repository.root, 'fleet'), body);
    return repository;
  }

  async function inspect(repository: TestRepository, named: string): Promise<CheckResult> {
    const env = { PATH: repository.system().env.PATH ?? '', HOME: '/nowhere' };
    return about(await findingsIn(repository.root, { named, env }), 'exec-bit');
  }

  it('warns if Git records it as a plain file, until its remedy is followed', async () => {
    const repository = createRepository();
    repository.commit({});
    const { level, message, remedy } = await inspect(repository, 'fleet/inventory.yaml');
    expect(level).to.equal('warning');
    expect(message).to.include('100644');
    expect(remedy).to.include('`git add --chmod=+x fleet/inventory.yaml`');
    repository.git('add', '--chmod=+x', 'fleet/inventory.yaml');
    expect(await inspect(repository, 'fleet/inventory.yaml')).to.include({ level: 'ok' });
  });

  it('looks at the target of a link', async () => {
    const repository = createRepository();
    repository.commit({ 'inventory.yaml': { linkTo: 'fleet/inventory.yaml' } });
    const { remedy } = await inspect(repository, 'inventory.yaml');
    expect(remedy).to.include('--chmod=+x fleet/inventory.yaml');
  });

  it('does not warn if Git does not track it', async () => {
    expect(await inspect(createRepository(), 'fleet/inventory.yaml')).to.include({ level: 'ok' });
  });
});
