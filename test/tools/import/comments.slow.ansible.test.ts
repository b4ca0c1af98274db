/**
 * Randomly placed comments are imported exactly once, stay next to their line, and change no value.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { emitList } from '../../../src/ansible/output/list.js';
import { parseAnsibleDocument } from '../../../src/ansible/ask/ansible-document.js';
import { withAnsible, type AnsibleSession } from '../../../src/ansible/ask/session.js';
import { findDifferences } from '../../../src/tools/import/compare.js';
import { planImport } from '../../../src/tools/import/plan.js';
import { readSources } from '../../../src/tools/import/read-sources.js';
import { writeInventory } from '../../../src/tools/import/write/write-inventory.js';
import { resolvePath } from '../../../src/inventory/pipeline.js';
import { temporaryFolder } from '../../support/ansible.js';
import { importServers } from '../../support/import.js';
import { memorySystem } from '../../support/memory-system.js';

const [server] = await importServers(1);
const runs = 50 * Number(process.env.IMPORT_RUNS ?? 3);

/**
 * The text after `→` identifies the output line that must receive the comments of this line. Lines
 * without `→` get no comments.
 */
const files = {
  'inv/a': `
lone x=1 → name: lone
[web] → web:
w1 → name: w1
wx ansible_connection=ssh ansible_host=192.0.2.1 note="a # b" → name: wx
n[1:3]:2222 → n[1:3]
[canary] → canary:
wx → - wx
[web:vars] → vars:
workers=4 → workers: 4
motto="a # b" → motto:
colour=light # blue
[site:children] → site:
web → includes: [site]
[all:vars] → vars:
zones=["a", "b"] → zones: [a, b]`,
  'inv/b.yml': `
data: → data:
  children: → data:
    db: → db:
      hosts: → db:
        primary: → name: primary
          ansible_connection: ssh → type: ssh
          ansible_port: 2200 → port: 2200
          role: 'it''s # one' → role: 'it''s # one'
        replica: {lag: 5} → name: replica
      vars: → vars:
        ansible_group_priority: 5 → order:
        engine: pg → engine: pg`,
  'inv/group_vars/db.yml': `
mode: 0644 → mode: 0644
nothing: → nothing:
users: → users:
- login: ann → login: ann
  keys: [k1, k2] → keys: [k1, k2]
- - nested → nested
- plain → plain
ports: [ → ports: [
  80, → 80,
  {tls: 443} → {tls: 443}
]
base: &base → base: &base
    size: 1 → size: 1
derived: → derived:
    <<: *base → <<: *base
    extra: 2 → extra: 2
vlans: { → vlans:
  10: blue, → "10": blue
  20: red → "20": red
  }
script: | → script: |
              # not a comment
              true
kept: |+ → kept: |
              line`,
  'inv/host_vars/n2.yml': `
ansible_port: 2222`,
};

const lines = Object.entries(files).flatMap(([path, text]) =>
  text
    .trim()
    .split('\n')
    .map((line) => {
      const [code = '', neighbour] = line.split(' → ');
      return { path, code, neighbour };
    }),
);

const decoration = fc.record({
  above: fc.boolean(),
  beside: fc.boolean(),
  blank: fc.boolean(),
  /** The column of a further comment that has no clear neighbour. */
  stray: fc.option(fc.nat(12), { freq: 2 }),
});
type Decoration = typeof decoration extends fc.Arbitrary<infer T> ? T : never;

const folder = temporaryFolder('comments');
const system = server.systemIn(folder);

/** Returns the comments that were written, each with the text that it has to stay next to. */
function writeSources(
  decorations: readonly (Decoration | null)[],
  newline: string,
): ReadonlyMap<string, string> {
  const comments = new Map<string, string>();
  const texts = new Map<string, string>();
  for (const [index, { path, code, neighbour }] of lines.entries()) {
    const comment = (kind: string, text = neighbour ?? ''): string => {
      comments.set(`# <${kind} ${index}>`, text);
      return `# <${kind} ${index}>`;
    };
    const { above, beside, blank, stray } =
      (neighbour === undefined ? null : decorations[index]) ?? {};
    const block = [
      ...(typeof stray === 'number' ? [' '.repeat(stray) + comment('stray', '')] : []),
      ...(blank === true ? [''] : []),
      ...(above === true ? [' '.repeat(code.search(/\S/)) + comment('above')] : []),
      beside === true ? `${code} ${comment('beside')}` : code,
    ];
    texts.set(path, `${texts.get(path) ?? ''}${block.join(newline)}${newline}`);
  }
  for (const [path, text] of texts) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return comments;
}

async function verifiedImport(session: AnsibleSession): Promise<string> {
  const request = {
    sources: ['inv'],
    json: undefined,
    playbookDir: undefined,
    vault: [],
    force: false,
    renameVariables: false,
  };
  const { value: sources } = await readSources(system, session, request);
  if (sources === undefined) throw new Error('Ansible cannot read the sources');
  const plan = planImport(sources.inventory, 'replace', false);
  const { text } = writeInventory(plan, sources.outline, { sources: ['inv'], split: false });
  const { resolved, valid } = resolvePath(memorySystem({ '/result.yaml': text }), '/result.yaml');
  expect(valid, text).to.equal(true);
  const document = parseAnsibleDocument([...emitList(resolved, true)].join(''));
  expect(document && findDifferences(sources.inventory, document), text).to.deep.equal([]);
  return text;
}

describe('comments of imported sources', () => {
  it('are imported exactly once, next to their line', async function () {
    writeSources([], '\n');
    // Comments do not change what Ansible reads, so its first answer serves all runs.
    const replay = await withAnsible(system, async (session) => {
      const answer = await session.readSources(['-i', 'inv']);
      return { ...session, readSources: () => Promise.resolve(answer) };
    });
    if (!replay.ok) throw new Error('cannot start Ansible');
    const decorations = fc.tuple(...lines.map(() => fc.option(decoration, { freq: 2 })));
    const property = fc.asyncProperty(
      decorations,
      fc.constantFrom('\n', '\r\n'),
      async (choice, newline) => {
        const comments = writeSources(choice, newline);
        const text = await verifiedImport(replay.value);
        const result = text.split('\n');
        for (const [comment, neighbour] of comments) {
          expect(text.split(comment), `${comment}\n${text}`).to.have.length(2);
          const rest = result.slice(result.findIndex((line) => line.includes(comment)));
          expect(
            rest.find((line) => /^\s*[^#\s]/.test(line)) ?? '',
            `${comment}\n${text}`,
          ).to.include(neighbour);
        }
      },
    );
    await fc.assert(property, { numRuns: runs });
  });
});
