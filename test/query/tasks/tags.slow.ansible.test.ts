import { expect } from 'chai';
import { ansibleVersions } from '../../support/ansible.js';
import { renderHosts } from '../../support/file-law/project.js';
import { recordCalls } from '../../support/file-law/real-calls.js';
import { tagRows } from '../../support/analysis/tag-rows.js';

const machine = {
  'hosts.ini': 'h3\n[web]\nh1\nh2\n',
  'password.txt': 'unused',
  'hosts/localhost/.keep': '',
  ...renderHosts(0),
};

for (const ansible of await ansibleVersions())
  it(`the table of tags and limits holds on ${ansible.label}`, async function () {
    // The runs share a process, which has read its settings before the first.
    const rows = tagRows.filter(({ files }) => !('ansible.cfg' in files));
    const runs = await recordCalls(
      ansible,
      rows.map(({ files, flags }) => ({ files: { ...files, ...machine }, flags })),
    );
    const wrong = rows.flatMap(({ title, calls }, index) =>
      Object.entries(calls).flatMap(([host, expected]) => {
        const { error, calls: real = {} } = runs[index] ?? {};
        const actual =
          error ??
          real[host]?.map(({ module, args }) => (args._raw_params ?? module) as string).join(' ');
        return actual === expected.replaceAll('?', '') ? [] : `${title}: ${host} has ${actual}`;
      }),
    );
    expect(wrong).to.deep.equal([]);
  });
