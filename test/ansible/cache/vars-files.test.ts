/** The cache of an inventory whose answer depends on the variables files beside it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect } from 'chai';
import { createSandbox, fresh, host, run } from '../../support/cache/cached.js';

const hosts = 'tags: {web: {}}\nhosts: [{name: web1, tags: [web]}]\n';

describe('the cache of an inventory that reads variables files', () => {
  it('ends when a file changes or appears, also in a new folder', async () => {
    const sandbox = createSandbox({
      'inventory.yaml': `ansible: {compose: {seen: zone | default(0)}}\n${hosts}`,
    });
    const paths = ['group_vars/all.yml', 'group_vars/all.yml', 'group_vars/web/a.yml'];
    const later = ['group_vars/web/b.yml', 'host_vars/web1.yml'];
    await run(sandbox);
    for (const [index, name] of [...paths, ...later].entries()) {
      expect((await run(sandbox)).from, name).to.equal('cache');
      mkdirSync(dirname(sandbox.pathOf(name)), { recursive: true });
      writeFileSync(sandbox.pathOf(name), `zone: z${index}\n`);
      const { text } = await run(sandbox);
      expect(text)
        .to.include(`"seen": "z${index}"`)
        .and.equal(await fresh(sandbox));
    }
  });

  it('does not keep `--host` from naming the values that it leaves out', async () => {
    for (const files of [
      { 'inventory.yaml': `defaults: {a: 1}\n${hosts}` },
      { 'inventory.yaml': hosts, 'group_vars/web.yml': 'a: 1\n' },
    ]) {
      const sandbox = createSandbox(files);
      await run(sandbox);
      expect((await run(sandbox)).from).to.equal('cache');
      expect((await run(sandbox, host('web1'))).stderr).to.include('explain');
    }
  });
});
