/** One table of edits for real Ansible, `tasks`, and both levels of the gate, which must agree on what fails. */
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { ansibleVersions, isAtLeast, type Ansible } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { useConfirmations } from '../../support/confirmed.js';
import { describeMachine } from '../../support/file-law/machine.js';
import { createProject } from '../../support/lint-findings.js';
import { faultRows, guards, type FaultRow, type Guard } from './fault-rows.js';
import { filesOf } from './gate-projects.js';

/** A row under one guard. Its `name` is that of its host, its playbook and its files. */
interface Case {
  readonly name: string;
  readonly title: string;
  readonly row: FaultRow;
  readonly guard: Guard;
  readonly files: Readonly<Record<string, string>>;
  /** Whether the run ends for the host after the edit. */
  readonly fails: boolean;
}

function toCase(row: FaultRow, guard: Guard, index: number, isOldest: boolean): Case {
  const name = `row${index}_${guard}`;
  const play = `- {hosts: ${name}, gather_facts: false, vars: {${row.vars ?? ''}}, tasks: [${guards[guard](row.task)}]}`;
  const files = Object.entries({
    'inventory.yaml': `hosts: [{name: ${name}}]`,
    'ROW.play.yml': play,
    ...row.files,
  }).map((entry) => entry.map((text) => text.replaceAll('ROW', name)) as [string, string]);
  const isExcused = row.excusedOn === 'both' || (row.excusedOn === 'oldest' && isOldest);
  const goesOn = guard === 'failed_when' ? isExcused : guard !== 'plain';
  const fails = !(row.isNew && isOldest) && (row.isAtLoad === true || !goesOn);
  return {
    name,
    title: `${row.title}, ${guard}`,
    row,
    guard,
    files: Object.fromEntries(files),
    fails,
  };
}

function sideOf({ title, files }: Case, side: 'old' | 'new'): Record<string, string> {
  return filesOf({ title, files, gate: 'fails' }, side);
}

/** Plays the cases in one run, and returns the names of those whose hosts get to the end. */
async function play(
  ansible: Ansible,
  cases: readonly Case[],
  side: 'old' | 'new',
): Promise<string[]> {
  const names = cases.map(({ name }) => name);
  const files = Object.assign({}, ...cases.map((each) => sideOf(each, side))) as Record<
    string,
    string
  >;
  // Ansible ends a playbook once all hosts of a play have failed, so each play also has a host without tasks.
  const plays = names.map((name) =>
    (files[`${name}.play.yml`] ?? '')
      .replace(`hosts: ${name}`, `hosts: [${name}, idle]`)
      .replace('tasks: [', 'tasks: [{meta: end_host, when: "inventory_hostname == \'idle\'"}, '),
  );
  const last =
    '- {hosts: all, gather_facts: false, tasks: [debug: {msg: "END {{ inventory_hostname }}"}]}';
  const cwd = createProject({ ...files, 'all.yml': `${plays.join('')}${last}\n` });
  const args = ['-i', `${names.join()},idle`, '-c', 'local', 'all.yml'];
  const { stdout } = await ansible.run('ansible-playbook', args, { cwd });
  return names.filter((name) => stdout.includes(`"END ${name}"`));
}

for (const ansible of await ansibleVersions()) {
  const isOldest = !isAtLeast(ansible, 2, 19);
  const cases = faultRows.flatMap((row, index) =>
    (Object.keys(guards) as Guard[])
      // An include takes no `failed_when`.
      .filter((guard) => guard !== 'failed_when' || !row.task.startsWith('include'))
      .map((guard) => toCase(row, guard, index, isOldest)),
  );

  describe(`the faults of calls, with ${ansible.label}`, () => {
    const confirm = useConfirmations(`faults-${ansible.version}`, [new URL(import.meta.url)]);
    const env = describeMachine(ansible);

    it('end the runs that the table says', async function () {
      await confirm(ansible, cases, async (open) => {
        expect(await play(ansible, open, 'old')).to.deep.equal(open.map(({ name }) => name));
        const alone = open.filter(({ row }) => row.isAtLoad).map((each) => [each]);
        for (const together of [open.filter(({ row }) => !row.isAtLoad), ...alone])
          expect(await play(ansible, together, 'new')).to.deep.equal(
            together.flatMap(({ name, fails }) => (fails ? [] : name)),
          );
      });
    });

    for (const each of cases)
      it(`${each.fails ? 'stop' : 'pass'} ${each.title}`, async () => {
        const { name, row, guard, fails } = each;
        const [old, cwd] = [createProject(sideOf(each, 'old')), createProject(sideOf(each, 'new'))];
        const run = async (...args: string[]): ReturnType<typeof runCommandLine> =>
          await runCommandLine({ ...nodeSystem, cwd, env }, args);
        const gate = async (level: string): Promise<number> =>
          (
            await run(
              'diff',
              `${old}/inventory.yaml`,
              'inventory.yaml',
              '--tasks',
              '--fail-on',
              level,
            )
          ).exitCode;
        const tasks = await run('tasks', name, '--playbook', `${name}.play.yml`, '--json');
        const exitCodes = {
          tasks: tasks.exitCode,
          failure: await gate('failure'),
          warning: await gate('warning'),
        };
        const hasFault = !(row.isNew && isOldest);
        const stops = (command: 'tasks' | 'failure' | 'warning'): number =>
          Number(fails && (row.stops?.includes(command) ?? true));
        expect(exitCodes).to.deep.equal({
          tasks: stops('tasks'),
          failure: stops('failure'),
          warning: hasFault && row.warnsUnder?.includes(guard) ? 1 : stops('warning'),
        });
        const listed = JSON.parse(tasks.stdout) as {
          tasks: { status: string; reason: string | null }[];
        };
        const reasons = listed.tasks.flatMap(({ status, reason }) =>
          status === 'skipped' ? [] : (reason ?? []),
        );
        if (hasFault) expect(reasons.join()).to.include(row.reason.replaceAll('ROW', name));
        else expect(reasons).to.deep.equal([]);
      });
  });
}
