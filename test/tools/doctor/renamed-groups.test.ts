/** `doctor` says when `force_valid_group_names` takes away the name of a tag. */
import { expect } from 'chai';
import { findingsIn, fleet } from '../../support/tools/doctor.js';

describe('doctor and force_valid_group_names', () => {
  for (const [setting, style, isWarned] of [
    ['always', 'both', true],
    ['silently', 'verbatim', true],
    ['silently', 'safe', false],
    ['ignore', 'both', false],
  ] as const)
    it(`${isWarned ? 'warns' : 'is silent'} for ${setting} and ${style}`, async () => {
      const folder = fleet(
        `ansible: {group_names: ${style}}\ntags: {web-eu: {}}\nhosts: [{name: a, tags: [web-eu]}]\n`,
      );
      const env = { ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS: setting };
      const levels = (await findingsIn(folder, { env }))
        .filter(({ message }) => message.includes('makes Ansible rename `web-eu`'))
        .map(({ level }) => level);
      expect(levels).to.deep.equal(isWarned ? ['warning'] : []);
    });
});
