/** An ordinary inventory that would not fit into the heap is refused before Ansible reads it. */
import { expect } from 'chai';
import { exampleVersions, temporaryFolder } from './support/ansible.js';
import { lines, runWithHeap } from './support/inventory/large-inventories.js';
import { writeFiles } from './support/repository.js';

const [ansible] = await exampleVersions();

describe('with a heap of 64 MiB, `hosts` refuses an ordinary inventory', () => {
  for (const [name, files, message] of [
    ['many hosts', { hosts: `[web]\n${lines(11_000, (at) => `h${at}`)}` }, '9375 hosts'],
    [
      'many variables',
      { hosts: '[web]\nh\n', 'group_vars/web.yml': lines(120_000, (at) => `v${at}: 1`) },
      '218750 values',
    ],
  ] as const)
    it(`with ${name}`, () => {
      const folder = temporaryFolder();
      writeFiles(folder, files);
      const { status, output } = runWithHeap(64, folder, 'hosts -i hosts', { ansible });
      expect(status).to.equal(1);
      expect(output).to.include(`more than ${message}`);
    });
});

it('with a heap of 64 MiB, `import` refuses what `hosts` accepts', () => {
  const folder = temporaryFolder();
  writeFiles(folder, { hosts: `[web]\n${lines(3000, (at) => `h${at}${' v=1'.repeat(9)}`)}` });
  const { status, output } = runWithHeap(64, folder, 'import -i hosts -o new.yaml', { ansible });
  expect(status).to.equal(1);
  expect(output).to.include('more than 93750 values');
});
