/** Compares the answers of the command line with a row of the table. */
import { expect } from 'chai';
import type { System } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../command-line.js';
import type { PrecedenceRow } from './row.js';

interface Block {
  readonly seen_by: readonly { place: { line: number }; role?: string }[];
  readonly leaves: readonly { value?: string }[];
  readonly possible_values: readonly { value?: string }[];
}

/** The blocks of the last play for a role. A role without any sees what its play does. */
function selectBlocks(blocks: readonly Block[], role: string | undefined): readonly Block[] {
  const lines = blocks.flatMap((block) => block.seen_by.map(({ place }) => place.line));
  const last = Math.max(...lines);
  const own = blocks.filter((block) =>
    block.seen_by.some((seen) => seen.place.line === last && seen.role === role),
  );
  return own.length > 0 || role === undefined ? own : selectBlocks(blocks, undefined);
}

/** The working directory of `system` has the files of the row. */
export async function checkAnswers(system: System, row: PrecedenceRow): Promise<void> {
  const { says, sees, role, inventory, playbook } = row;
  const run = (...words: string[]) =>
    runCommandLine(system, [...words, 'h', 'x', '--json', '-i', inventory, '--playbook', playbook]);
  const explained = await run('explain');
  const { plays = [] } = JSON.parse(explained.stdout || '{}') as { plays?: Block[] };
  const values = selectBlocks(plays, role).flatMap(
    ({ leaves: [leaf], possible_values: possible }) => [
      leaf?.value ?? 'UNSET',
      ...possible.map(({ value }) => value),
    ],
  );
  expect([...new Set(values)].join(' or '), explained.stderr).to.equal(says);
  const isTemplate = says.includes('{{');
  if (!isTemplate) expect(values).to.include.members([...sees]);
  // `get` answers for the tasks outside roles, and fails if plays disagree.
  if (role !== undefined || plays.length > 1) return;
  const { stdout, stderr } = await run('get', '--evaluate');
  expect(JSON.parse(stdout || '"UNSET"'), stderr).to.equal(isTemplate ? sees[1] : values[0]);
  if (stdout !== '') expect(stderr.includes('uncertain-value'), stderr).to.equal(values.length > 1);
}
