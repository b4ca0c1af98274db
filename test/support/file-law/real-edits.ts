/** What an edit of a project changes in real plays. The answers are kept by the rules of `../recorded.ts`. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import type { Ansible } from '../ansible.js';
import { show } from '../law/verdict.js';
import { haveAllPassed } from '../confirmed.js';
import { digest, openRecords } from '../recorded.js';
import { hostNames, renderHosts, type Project } from './project.js';
import { jobOf, recordCalls, type RealCalls } from './real-calls.js';

export interface EditedProject {
  /** Before and after the edit. */
  readonly projects: readonly Project[];
  readonly world: number;
}

export interface RealEdit {
  /** The hosts whose calls differ. */
  readonly changed: readonly string[];
  readonly changesFiles: boolean;
  readonly error?: string | undefined;
}

/** The files that run the plays and compare them. */
const sources = [
  'real-edits.ts',
  'real-calls.ts',
  'real-files.ts',
  'record-calls.py',
  '../run-plays.py',
].map((name) => readFileSync(new URL(name, import.meta.url), 'utf8'));

/** Of several texts for one destination, the last stays. */
function describeFiles({ calls }: RealCalls): string {
  const texts = Object.entries(calls).flatMap(([host, own]) =>
    own
      .filter(({ module }) => module === 'template' || module === 'copy')
      .map(({ args, text }) => [`${host} ${show(args.dest)}`, text ?? args.content] as const),
  );
  return show([...new Map(texts)].map(show).sort());
}

function compareRuns(runs: readonly RealCalls[]): RealEdit {
  const [before, after] = runs;
  return {
    changed: hostNames.filter((host) => show(before?.calls[host]) !== show(after?.calls[host])),
    changesFiles: new Set(runs.map(describeFiles)).size > 1,
    error: runs.find((run) => run.error)?.error,
  };
}

/** For the tests of the calling file. `name` is that of their records. */
export function useRealEdits(name: string, ansible: Ansible) {
  const records = openRecords(name, digest(ansible.version, sources));
  after(function () {
    records.save(haveAllPassed(this));
  });
  return async (edits: readonly EditedProject[]): Promise<RealEdit[]> => {
    const cases = edits.map(({ projects, world }) => {
      const jobs = projects.map((project) => jobOf(project, world));
      const question = [jobs.map(({ key }) => key), renderHosts(world)];
      return { jobs, question, answer: records.find(question) };
    });
    const open = cases.filter(({ answer }) => answer === undefined);
    const runs = await recordCalls(
      ansible,
      open.flatMap(({ jobs }) => jobs),
    );
    for (const each of open) {
      each.answer = JSON.stringify(compareRuns(runs.splice(0, each.jobs.length)));
      const recorded = records.confirm(each.question, each.answer);
      expect(recorded, `the record, where Ansible now says ${each.answer}`).to.equal(undefined);
    }
    return cases.map(({ answer = '' }) => JSON.parse(answer) as RealEdit);
  };
}
