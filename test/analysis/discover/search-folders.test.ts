/** Every search for inventories sees the same ones. */
import { expect } from 'chai';
import { openAnalysis } from '../../../src/analysis/analysis.js';
import { findUses } from '../../../src/diff/inventory/consumers.js';
import { chooseInventories } from '../../../src/analysis/discover/choose-inventories.js';
import { searchBelow } from '../../../src/ansible/environments/find-project.js';
import { fail } from '../../../src/base/data/result.js';
import { lintOptionsFor } from '../../../src/lint/neighbours.js';
import { inventoryFinder } from '../../../src/lsp/session/find-inventories.js';
import { resolvePath } from '../../../src/inventory/pipeline.js';
import { overlay } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { openFiles } from '../../../src/ansible/files/files.js';

const consumer = 'upstreams: {net: {source: /net}}\nvars: {a: "${net.id}"}\nhosts: [{name: a}]\n';

const inventories = {
  '/w/a/b/c/d/e/f/g/h/i/j/inventory.yml': consumer,
  '/w/flow.yaml':
    '{"upstreams": {net: {source: /net}}, vars: {a: "${net.id}"}, "hosts": [{"name": a}]}\n',
  '/w/marked.yml': `\ufeffplugin: inventory-script\n${consumer}`,
  '/w/prod.eu/inventory.yaml': consumer,
  '/w/script': `#!/usr/bin/env inventory-script\nplugin: inventory-script\n${consumer}`,
  '/w/staging.yaml': consumer,
  '/w/v1.yaml/inventory.yaml': consumer,
};

const otherFiles = {
  '/net/inventory.yaml': 'exports: {id: {value: 1}}\nhosts: []\n',
  '/w/.old/inventory.yaml': consumer,
  '/w/aws/inventory.yaml': 'plugin: amazon.aws.aws_ec2\nregions: [eu-west-1]\n',
  '/w/collections/acme/web/MANIFEST.json': '{}',
  '/w/collections/acme/web/tests/inventory.yaml': consumer,
  '/w/env/lib/inventory.yaml': consumer,
  '/w/env/pyvenv.cfg': '',
  '/w/group_vars/all.yaml': consumer,
  '/w/native/inventory.yaml': 'all:\n  hosts:\n    a:\n',
  '/w/node_modules/a/inventory.yaml': consumer,
  '/w/site.yaml': '- hosts: all\n',
};

describe('the same inventories are found by', () => {
  const system = memorySystem({ ...inventories, ...otherFiles }, { cwd: '/w' });
  const searches: Record<string, () => readonly string[] | Promise<readonly string[]>> = {
    '--recursive': () => {
      const choice = { operands: ['.'], isRecursive: true, changedPaths: undefined };
      return chooseInventories(openAnalysis(system), {
        ...choice,
        locate: () => fail(expect.fail()),
      }).paths;
    },
    lint: () =>
      lintOptionsFor(system, resolvePath(system, '/net/inventory.yaml'), [
        '/w',
      ]).neighbours.resolutions.map(({ loaded }) => loaded.workspace.path),
    'diff --consumers': () => {
      const uses = findUses(
        openFiles(system),
        { folders: ['/w'], tree: undefined },
        '/net/inventory.yaml',
      );
      return uses.ok ? uses.value.map(({ span }) => span.source.path) : [];
    },
    'the editor': () => inventoryFinder(system)(['/w']),
    'the hint for a folder without one': () =>
      searchBelow(system, '/w').environments.flatMap(({ typed }) => typed),
  };
  for (const [name, search] of Object.entries(searches))
    it(name, async () => {
      expect(await search()).to.have.members(Object.keys(inventories));
    });
});

describe('`lint --fix` keeps an unused tag of an included file', () => {
  const files = {
    '/w/inventory.yaml': 'include: [tags.yaml]\nhosts: [{name: a, tags: [web]}]\n',
    '/w/tags.yaml': 'tags:\n  web: {}\n  db: {vars: {b: 1}}\n',
  };
  const args = ['lint', '--fix', '--dry-run', 'inventory.yaml'];
  const removal = 'would remove';

  it('but not if nothing else can use it', async () => {
    expect((await runCommandLine(memorySystem(files, { cwd: '/w' }), args)).stdout).to.include(
      removal,
    );
  });

  it('if a neighbour is in UTF-16', async () => {
    const text = '\ufeffinclude: [../tags.yaml]\nhosts: [{name: b, tags: [db]}]\n';
    const system = memorySystem(
      { ...files, '/w/eu/inventory.yaml': Buffer.from(text, 'utf16le') },
      { cwd: '/w' },
    );
    expect((await runCommandLine(system, args)).stdout)
      .to.include('eu/inventory.yaml may use')
      .and.not.include(removal);
  });

  it('if the search stops at its limit, and says so', async () => {
    const memory = memorySystem({ ...files, '/w/logs/a.log': '' }, { cwd: '/w' });
    const logs = Array.from({ length: 100_001 }, () => 'a.log');
    const system = overlay(memory, {
      listFolder: (path) => (path === '/w/logs' ? logs : memory.listFolder(path)),
    });
    expect((await runCommandLine(system, args)).stdout)
      .to.include('stopped at its limit')
      .and.not.include(removal);
  });
});
