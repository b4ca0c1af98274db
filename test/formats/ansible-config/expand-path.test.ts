/** `read-config.slow.ansible.test.ts` compares such paths with a real Ansible. */
import { expect } from 'chai';
import { expandPath } from '../../../src/formats/ansible-config/expand-path.js';
import { memorySystem } from '../../support/memory-system.js';

describe('the path in a setting', () => {
  const system = memorySystem(
    { '/etc/passwd': 'bobby:x:1:1::/home/bobby:/bin/sh\nbob:x:2:2::/srv/bob:/bin/sh\n' },
    { env: { HOME: '/home/anna', STAGE: 'prod' } },
  );
  for (const [written, expected] of [
    ['../roles', '/roles'],
    ['$STAGE/hosts', '/project/prod/hosts'],
    ['${STAGE}_hosts', '/project/prod_hosts'],
    ['$UNSET/${UNSET}', '/project/$UNSET/${UNSET}'],
    ['~/roles', '/home/anna/roles'],
    ['~bob/roles', '/srv/bob/roles'],
    ['~stranger/roles', '/project/~stranger/roles'],
  ] as const)
    it(`${written} is ${expected}`, () => {
      expect(expandPath(system, '/project', written)).to.equal(expected);
    });
});
