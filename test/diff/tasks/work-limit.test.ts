/** How the limit on the work is shared between the stages and inventories of a review. */
import { expect } from 'chai';
import { runDiff } from '../../../src/cli/diff/run-diff.js';
import {
  createWorkCounter,
  startReviewWork,
  type ReviewWork,
  type WorkCounter,
} from '../../../src/diff/tasks/reach/work-limit.js';
import { requestReview } from '../../support/diff/review-data.js';

function spend(counter: WorkCounter, units: number): number {
  for (let skips = 0; skips < units * 200; skips++) counter.countSkip();
  return units;
}

describe('the limit on the work', () => {
  const rows: readonly (readonly [
    title: string,
    earlier: number,
    units: number,
    isSpent: boolean,
  ])[] = [
    ['leaves the first inventory more than a later one', 0, 30_000, false],
    ['leaves a later inventory what the earlier ones have not spent', 170_000, 30_000, false],
    ['leaves every inventory a little', 900_000, 24_000, false],
    ['stops a later inventory soon', 900_000, 26_000, true],
  ];
  for (const [title, earlier, units, isSpent] of rows)
    it(title, () => {
      const counter = createWorkCounter([], { ...startReviewWork(true), spent: [() => earlier] });
      const stage = counter.startStage();
      spend(counter, units);
      expect(stage()).to.equal(isSpent);
    });

  it('is lower if the user has not asked for tasks', () => {
    const areSpent = [true, false].map((isAsked) => {
      const counter = createWorkCounter([], startReviewWork(isAsked));
      const stage = counter.startStage();
      spend(counter, 30_000);
      return stage();
    });
    expect(areSpent).to.deep.equal([false, true]);
  });

  it('gives each stage a reserve of its own', () => {
    const counter = createWorkCounter([], { ...startReviewWork(true), spent: [() => 900_000] });
    spend(counter, 26_000);
    const stage = counter.startStage();
    spend(counter, 4000);
    expect(stage()).to.equal(false);
    spend(counter, 2000);
    expect(stage()).to.equal(true);
  });

  it('ends the search for doubts first, and tells later inventories what it has spent', () => {
    const ofReview: ReviewWork = { ...startReviewWork(true), spent: [() => 900_000] };
    const counter = createWorkCounter([], ofReview);
    const search = (): number | undefined => counter.searchDoubts(() => spend(counter, 2000));
    expect([search(), search(), search()]).to.deep.equal([2000, 2000, undefined]);
    expect(ofReview.spent[1]?.()).to.be.closeTo(4000, 1);
  });
});

describe('a gate past the limit on the work', () => {
  const files = {
    'inventory.yaml': 'hosts: [{name: "web[1:30]"}]\n',
    'site.yml': `- hosts: all
  tasks:
    - command: "open {{ inventory_hostname }} {{ item }} «80→81»"
      loop: "{{ range(10) | list }}"
`,
  };

  function runGate(format: 'text' | 'json', work: ReviewWork) {
    const { system, command, options } = requestReview(files);
    const play = { ...options.play, failOn: 'failure' } as const;
    return runDiff(system, { command, options: { ...options, format, play, work } });
  }

  it('goes on for ten times that limit', () => {
    const counter = createWorkCounter([], startReviewWork(true));
    const stopsPerUnit = 5;
    counter.countStops(2_000_000 * stopsPerUnit);
    expect([counter.isOverLimit(), counter.isPastGate()]).to.deep.equal([true, false]);
    counter.countStops(stopsPerUnit);
    expect(counter.isPastGate()).to.equal(true);
  });

  it('passes a sound change below its own bound', async () => {
    const { exitCode, stdout } = await runGate('text', startReviewWork(true));
    expect(stdout).to.match(/^The gate passes/);
    expect(exitCode).to.equal(0);
  });

  it('gives up past that bound, with the exit code 2 and a way on', async () => {
    const small = (): ReviewWork => ({ ...startReviewWork(true), maxOfGate: 200 });
    const { exitCode, stdout } = await runGate('text', small());
    expect(stdout)
      .to.match(/too many tasks for the gate; run it for each playbook with --playbook.*:30\]/)
      .and.not.include('The gate passes');
    expect(exitCode).to.equal(2);
    const json = await runGate('json', small());
    expect(json.stdout).to.include('"gate": "unknown"');
    expect(json.exitCode).to.equal(2);
  });
});
