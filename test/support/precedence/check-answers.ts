/** Compares the answers of the command line with a row of the table. */
import { expect } from 'chai';
import type { System } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../command-line.js';
import type { PrecedenceRow } from './row.js';

interface Block {
  readonly seen_by: readonly { place: { line: number }; role?: string }[];
  readonly leaves: readonly { value?: string }[];
  readonly possible_values: readonly { value?: unknown }[];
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

interface Explained {
  readonly plays?: readonly Block[];
  readonly unread?: readonly unknown[];
}

/** The working directory of `system` has the files of the row. */
export async function checkAnswers(system: System, row: PrecedenceRow): Promise<void> {
  const { says, sees, role, inventory, playbook } = row;
  const run = (...words: string[]) =>
    runCommandLine(system, [...words, '-i', inventory, '--playbook', playbook]);
  const explained = await run('explain', 'h', 'x', '--json');
  const { plays = [], unread = [] } = JSON.parse(explained.stdout || '{}') as Explained;
  const values = selectBlocks(plays, role).flatMap(
    ({ leaves: [leaf], possible_values: possible }) => [
      leaf?.value ?? 'UNSET',
      ...possible.map(({ value = '?' }) => (typeof value === 'string' ? value : '?')),
    ],
  );
  const all = [...new Set(values), ...(unread.length > 0 ? ['UNREAD'] : [])];
  expect(all.join(' or '), explained.stderr).to.equal(says);
  if (!/\{\{|\?|UNREAD/.test(says)) expect(values).to.include.members([...sees]);
  // The short answer keeps every doubt.
  if (all.length > 1) {
    const { stdout, stderr } = await run('explain', 'h', 'x');
    expect(stdout + stderr).to.match(/^ {2}(?:or|may be|unless) /m);
  }
  // `get` and `hosts` answer for the tasks outside roles, and fail if plays disagree.
  if (role !== undefined || plays.length > 1) return;
  const expected = [
    values[0]?.includes('{{') ? sees[1] : values[0],
    values.length > 1,
    unread.length > 0,
  ];
  const got = await run('get', 'h', 'x', '--evaluate', '--json');
  const value: unknown = JSON.parse(got.stdout || '"UNSET"');
  expect([value, ...findWarnings(got.stderr)], got.stderr).to.deep.equal(expected);
  const listed = await run('hosts', 'h', '--columns', 'vars.x', '--format', 'csv', '--evaluate');
  const [, cell = ''] = listed.stdout.split(/\r?\n/);
  expect(
    [cell.replace(/^(?:"")?$/, 'UNSET'), ...findWarnings(listed.stderr)],
    listed.stderr,
  ).to.deep.equal(expected);
}

function findWarnings(stderr: string): readonly boolean[] {
  return [
    /may be (?:set|overridden).*uncertain-value/.test(stderr),
    stderr.includes('unread-play-file'),
  ];
}
