/** The version of ansible-core is read from its files, also behind a shim of pyenv. */
import { expect } from 'chai';
import { readController } from '../../../src/analysis/templates/controller.js';
import { readPlaySettings } from '../../../src/ansible/vars-files/play-settings.js';
import { overlay } from '../../../src/base/platform/system.js';
import { memorySystem } from '../../support/memory-system.js';

const install = (python: string, version: string) => ({
  [`/pyenv/versions/${python}/bin/ansible-inventory`]: '',
  [`/pyenv/versions/${python}/lib/python${python}/site-packages/ansible/release.py`]: `__version__ = '${version}'\n`,
});

describe('behind a shim of pyenv,', () => {
  for (const [title, files, expected] of [
    ['the only installed core counts', install('3.11', '2.14.18'), '2.14.18'],
    [
      'none of two counts',
      { ...install('3.11', '2.14.18'), ...install('3.12', '2.16.1') },
      undefined,
    ],
  ] as const)
    it(title, () => {
      const disk = memorySystem(
        { ...files, '/pyenv/shims/ansible-inventory': '' },
        { env: { PATH: '/pyenv/shims' } },
      );
      const system = overlay(disk, {
        machine: () => ({ ...disk.machine(), mayExecute: () => true }),
      });
      expect(readController(system, readPlaySettings(system, [])).oldCore?.version).to.equal(
        expected,
      );
    });
});
