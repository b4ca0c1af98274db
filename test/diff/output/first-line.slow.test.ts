/** A law: the first line of a review counts the hosts whose run changes. */
import { expect } from 'chai';
import fc from 'fast-check';
import { diffFolders } from '../../support/diff/diff-edits.js';

const hosts = ['ash', 'elm', 'fir', 'oak'];
const kinds = ['task', 'file', 'items', 'unused'] as const;
type Edit = readonly [host: string, kind: (typeof kinds)[number]];

function project(edits: readonly Edit[]) {
  const has = (...edit: Edit) => edits.some((other) => other.join() === edit.join());
  const ofHost = (host: string) => {
    const value = (kind: Edit[1]) => Number(has(host, kind));
    const vars = {
      port: value('task'),
      size: value('file'),
      spare: value('unused'),
      names: has(host, 'items') ? [2] : [1, 3],
    };
    return [`host_vars/${host}.yml`, JSON.stringify(vars)] as const;
  };
  return {
    ...Object.fromEntries(hosts.map(ofHost)),
    'inventory.yaml': JSON.stringify({ hosts: [...hosts, 'yew'].map((name) => ({ name })) }),
    'site.yml': `- hosts: all:!yew
  tasks:
    - {name: Listen, command: "listen {{ port }}"}
    - {name: Open, command: "open {{ item }}", loop: "{{ names }}"}
    - copy: {content: "{{ size }}", dest: /etc/size}
`,
  };
}

describe('the first line of a review', () => {
  it('counts the hosts whose tasks or files change, and else those whose variables do', async () => {
    const edit = fc.tuple(fc.constantFrom(...hosts), fc.constantFrom(...kinds));
    const law = fc.asyncProperty(fc.array(edit, { minLength: 1, maxLength: 5 }), async (edits) => {
      const { stdout } = await diffFolders(project([]), project(edits), ['--tasks']);
      const ofRun = edits.filter(([, kind]) => kind !== 'unused');
      const { size } = new Set((ofRun.length > 0 ? ofRun : edits).map(([host]) => host));
      expect(stdout).to.match(
        new RegExp(`^${ofRun.length > 0 ? 'Changes' : '1 variable changes on'} ${size} of 5 hosts`),
      );
    });
    await fc.assert(law, { numRuns: 60 });
  });
});
