/** Real Ansible confirms each row of modes, lists in brackets and dotted names, and `lint` reports those that go wrong. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { ansibleVersions, isAtLeast, type Ansible } from '../../support/ansible.js';
import { createProject, listFindings, type ReportedFinding } from '../../support/lint-findings.js';
import type { Files } from '../../support/repository.js';
import {
  dottedInventories,
  dottedNames,
  dottedProject,
  lineOfRow,
  listProject,
  lists,
  modeProject,
  modes,
} from './value-rows.js';

const cores = await ansibleVersions();

/** The folder of a run, and what the task of each row printed. */
interface Played {
  readonly cwd: string;
  readonly rows: readonly string[];
}

async function play(
  ansible: Ansible,
  files: Files,
  inventories: readonly string[],
): Promise<Played> {
  const cwd = createProject(files);
  const args = [...inventories, '-c', 'local', 'site.yml'];
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
  expect(code, stdout + stderr).to.equal(0);
  const outputs = stdout.split(/^TASK \[row \d+\]/m).slice(1);
  return {
    cwd,
    rows: outputs.map((output) =>
      (output.match(/^ +"msg": [^]*?^\}/gm) ?? []).join().replaceAll(/["\s]/g, ''),
    ),
  };
}

function lint(
  ansible: Ansible,
  files: Files,
  inventories: readonly string[],
): Promise<readonly ReportedFinding[]> {
  const env = {
    ...ansible.environment,
    PATH: `${ansible.programs}:${ansible.environment.PATH ?? ''}`,
  };
  return listFindings({ ...nodeSystem, cwd: createProject(files), env }, inventories);
}

/** Before the tests, runs a project on the oldest and the newest core, and lints it. */
function observe(
  files: Files,
  inventories = ['-i', 'hosts.ini'],
): () => { old: Played; recent: Played; findings: readonly ReportedFinding[] } {
  let observed: ReturnType<ReturnType<typeof observe>>;
  before(async () => {
    const [oldest, newest] = [cores[0], cores.at(-1)];
    if (!oldest || !newest || isAtLeast(oldest, 2, 19) || !isAtLeast(newest, 2, 19))
      throw new Error('this test needs one ansible-core before 2.19, and one since');
    const [old, recent, findings] = await Promise.all([
      play(oldest, files, inventories),
      play(newest, files, inventories),
      lint(newest, files, inventories),
    ]);
    observed = { old, recent, findings };
  });
  return () => observed;
}

/** The findings with a code that lie in the task of a row, or point at it. */
function ofRow(
  findings: readonly ReportedFinding[],
  code: string,
  index: number,
): readonly ReportedFinding[] {
  return findings.filter(
    (finding) =>
      finding.code === code &&
      [finding, ...finding.related].some(
        ({ file, line }) => file === 'site.yml' && line === lineOfRow(index),
      ),
  );
}

describe('modes in real Ansible', () => {
  const observed = observe(modeProject);
  for (const [index, [verdict, task]] of modes.entries())
    it(`${verdict}: ${task}`, () => {
      const { old, recent, findings } = observed();
      const [meant, misread] = task.includes('directory_mode') ? ['744', '1350'] : ['644', '1204'];
      const actual = [old, recent].map(({ cwd }) =>
        (statSync(join(cwd, `made${index}`)).mode & 0o7777).toString(8),
      );
      expect(actual).to.deep.equal([
        verdict === 'decimal' ? misread : meant,
        verdict === 'octal' ? meant : misread,
      ]);
      const since = verdict === 'decimal since' ? 'from ansible-core 2.19 on, ' : '';
      expect(
        ofRow(findings, 'lint/decimal-mode', index).map(({ message }) => message),
      ).to.deep.equal(
        verdict === 'octal'
          ? []
          : [`${since}Ansible reads ${meant} as a decimal number, and sets the mode ${misread}`],
      );
    });
});

describe('lists in brackets in real Ansible', () => {
  const observed = observe(listProject);
  for (const [index, [verdict, task]] of lists.entries())
    it(`${verdict}: ${task}`, () => {
      const { old, recent, findings } = observed();
      expect(old.rows[index]).to.include('msg:');
      expect(recent.rows[index] === old.rows[index], recent.rows[index]).to.equal(
        verdict === 'same',
      );
      const reported = task.includes('list.j2')
        ? findings.filter(({ related }) => related[0]?.file === 'templates/list.j2')
        : ofRow(findings, 'lint/list-as-text', index);
      expect(reported).to.have.length(verdict === 'same' ? 0 : 1);
    });
});

describe('dotted names in real Ansible', () => {
  const observed = observe(dottedProject, dottedInventories);
  for (const [index, [verdict, file, , expression]] of dottedNames.entries())
    it(`${verdict}: ${expression}, from ${file}`, () => {
      const { old, recent, findings } = observed();
      const printed = verdict === 'lost' ? 'msg:is1}' : 'msg:is2}';
      expect([old.rows[index], recent.rows[index]]).to.deep.equal([printed, printed]);
      expect(
        findings.filter((finding) => finding.file === file).map(({ code }) => code),
      ).to.deep.equal(verdict === 'lost' ? ['lint/dotted-name'] : []);
    });
});
