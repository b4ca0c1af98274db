/**
 * Real plays see what the table of precedence says. Ansible starts once for each core and setting,
 * and plays only the rows for which `support/recorded.ts` has no answer.
 */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { groupedBy } from '../../../src/base/data/grouped-by.js';
import { oncePerObject } from '../../../src/base/data/memo.js';
import { emitList, resolvePath } from '../../../src/index.js';
import {
  ansibleVersions,
  isAtLeast,
  temporaryFolder,
  type Ansible,
} from '../../support/ansible.js';
import { memorySystem } from '../../support/memory-system.js';
import { typedRows } from '../../support/precedence/all-rows.js';
import { ordinaryRows } from '../../support/precedence/layers.js';
import type { PrecedenceRow } from '../../support/precedence/row.js';
import { openRecords } from '../../support/recorded.js';
import { writeFiles } from '../../support/repository.js';
import { playRunner, runPlays } from '../../support/seen-values.js';

const batches = groupedBy([...typedRows, ...ordinaryRows], ({ env, inventory, playbook }) =>
  [...Object.entries(env).flat(), inventory, playbook].join(' '),
);

const runner = readFileSync(playRunner, 'utf8');

function listArguments({ inventory, playbook }: PrecedenceRow): string[] {
  return ['-i', inventory, '-c', 'local', playbook];
}

/** All that Ansible gets. For a typed inventory, that includes our own output. */
const toQuestion = oncePerObject((row: PrecedenceRow) => {
  const { files, env, inventory } = row;
  const entries = Object.entries(files).map(([path, text]) => [`/p/${path}`, text] as const);
  const system = memorySystem(Object.fromEntries(entries), { cwd: '/p' });
  const list = inventory.endsWith('.yaml')
    ? [...emitList(resolvePath(system, `/p/${inventory}`).resolved, true)].join('')
    : undefined;
  return { runner, args: listArguments(row), env, files, list };
});

/** What `h` has seen in each row, as JSON, and the whole output. */
async function play(ansible: Ansible, rows: readonly PrecedenceRow[]) {
  const [first] = rows;
  const folders = rows.map(({ files }) => {
    const folder = temporaryFolder('precedence');
    writeFiles(folder, files);
    return folder;
  });
  const plays = first ? await runPlays(ansible, folders, listArguments(first), first.env) : [];
  return new Map(
    rows.map((row, index) => {
      const { seen, output = '' } = plays[index] ?? {};
      return [row, { answer: JSON.stringify(seen?.h ?? null), output }];
    }),
  );
}

for (const [core, ansible] of (await ansibleVersions()).entries())
  describe(`the table of precedence on ${ansible.label}`, function () {
    const records = openRecords(`precedence-${core === 0 ? 'oldest' : 'newest'}`, ansible.version);
    let held = 0;
    after(() => {
      records.save(held === batches.size);
    });

    for (const [title, rows] of batches)
      it(`holds with ${title}`, async function () {
        const open = rows.filter((row) => records.find(toQuestion(row)) === undefined);
        const played = await play(ansible, open);
        const refuted = rows.flatMap((row) => {
          const question = toQuestion(row);
          const { answer = records.find(question) ?? '', output = '(from the records)' } =
            played.get(row) ?? {};
          const expected = JSON.stringify(row.sees[isAtLeast(ansible, 2, 15) ? 1 : 0]);
          const recorded = records.confirm(question, answer);
          if (recorded !== undefined) return `${row.title}: ${answer}, but ${recorded} is recorded`;
          return answer === expected ? [] : `${row.title}: ${answer}, not ${expected}\n${output}`;
        });
        expect(refuted, refuted.join('\n')).to.be.empty;
        held++;
      });
  });
