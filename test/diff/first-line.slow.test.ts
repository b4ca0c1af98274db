/** A law: the counts in the first line of a review follow from the entries below it. */
import { expect } from 'chai';
import fc from 'fast-check';
import { diffFolders } from '../support/diff-edits.js';

const hosts = ['ash', 'elm', 'fir', 'oak'];
const kinds = ['task', 'file', 'items', 'unused', 'vault', 'play'] as const;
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
    return [
      [`host_vars/${host}/main.yml`, JSON.stringify(vars)],
      [`host_vars/${host}/vault.yml`, `$ANSIBLE_VAULT;1.1;AES256\n616${value('vault')}\n`],
    ] as const;
  };
  return {
    ...Object.fromEntries(hosts.flatMap(ofHost)),
    'inventory.yaml': JSON.stringify({ hosts: [...hosts, 'yew'].map((name) => ({ name })) }),
    'site.yml': `- hosts: all:!yew
  tasks:
    - {name: Listen, command: "listen {{ port }}"}
    - {name: Open, command: "open {{ item }}", loop: "{{ names }}"}
    - copy: {content: "{{ size }}", dest: /etc/size}
- name: Gather
  hosts: ${['yew', ...hosts.filter((host) => has(host, 'play'))].join()}
`,
  };
}

/** The certain entries under the headings "On …". */
function readEntries(review: string) {
  return [...review.matchAll(/^On (.*?)(?:, in .*)?\n((?:.+\n)+)/gm)].flatMap(
    ([, scope = '', body = '']) =>
      Array.from(body.matchAll(/^[-+~] (variable )?(\S+)/gm), ([, variable, name = '']) => ({
        noun: variable?.trim() ?? (name.startsWith('/') ? 'file' : 'task'),
        name,
        hosts: scope.split(', '),
      })),
  );
}

describe('the first line of a review', () => {
  it('counts the tasks, files, variables and hosts of its entries', async () => {
    const host = fc.constantFrom(...hosts);
    const first = fc.tuple(host, fc.constantFrom(...kinds.slice(0, 4)));
    const others = fc.array(fc.tuple(host, fc.constantFrom(...kinds)), { maxLength: 4 });
    const law = fc.asyncProperty(first, others, async (edit, more) => {
      const { stdout } = await diffFolders(project([]), project([edit, ...more]), ['--tasks']);
      const entries = readEntries(stdout);
      const [, counts = '', hostCount] = /([^.\n]*) on (\d) of 5 hosts/.exec(stdout) ?? [];
      for (const noun of ['task', 'file', 'variable']) {
        const names = new Set(
          entries.filter((entry) => entry.noun === noun).map(({ name }) => name),
        );
        expect(Number(new RegExp(`(\\d+) ${noun}`).exec(counts)?.[1] ?? 0), stdout).to.equal(
          names.size,
        );
      }
      // The hosts are those whose run changes, if there are any.
      const ofRun = entries.filter(({ noun }) => noun !== 'variable');
      const reached = new Set((ofRun.length > 0 ? ofRun : entries).flatMap((entry) => entry.hosts));
      expect(Number(hostCount), stdout).to.equal(reached.size);
    });
    await fc.assert(law, { numRuns: 60 });
  });
});
