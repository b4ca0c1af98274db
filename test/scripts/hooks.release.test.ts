/** pre-commit installs the hooks from a Git URL, and runs them. It builds the program in another way since 4.6.1. */
import { join } from 'node:path';
import { expect } from 'chai';
import { findPreCommit } from '../../scripts/tools/python-tools.mjs';
import { freshCheckout, paste, removeLargeFolders } from '../support/ci/installation.js';
import { testedBlock } from '../support/pages/tested-blocks.js';
import { testRepository } from '../support/repository.js';

describe('the hooks, as the guide prints them,', function () {
  after(removeLargeFolders);

  for (const version of ['3.8.0', '4.6.0', undefined])
    it(`are installed and run by pre-commit ${version ?? 'in its newest version'}`, async () => {
      const program = join(await findPreCommit(version), 'pre-commit');
      const configuration = testedBlock(import.meta.url, 'docs/guides/ci.md: pre-commit').replace(
        /https:\S+/,
        `file://${freshCheckout()}`,
      );
      const others = '      - id: inventory-script-lint\n      - id: inventory-script-format\n';
      const { root } = testRepository({
        '.pre-commit-config.yaml': configuration + others,
        'inventory.yaml': 'tags: {web: {}}\nhosts: [{name: web1, tags: [web]}]\n',
      });
      const { stdout } = paste(
        `'${program}' run --all-files --color never
sed -i.old s/'\\[web]'/'[wbe]'/ inventory.yaml
if '${program}' run inventory-script --all-files --color never; then exit 1; fi`,
        root,
      );
      expect(stdout.match(/^\w+ Ansible inventories\.+Passed$/gm), stdout).to.have.length(3);
      expect(stdout).to.include('unknown tag `wbe`');
    });
});
