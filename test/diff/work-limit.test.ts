/** How the limit on the work is shared between the stages and inventories of a review. */
import { expect } from 'chai';
import {
  createWorkCounter,
  startReviewWork,
  type ReviewWork,
  type WorkCounter,
} from '../../src/diff/tasks/reach/work-limit.js';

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
      const counter = createWorkCounter([], { limit: 'asked', spent: [() => earlier] });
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
    const counter = createWorkCounter([], { limit: 'asked', spent: [() => 900_000] });
    spend(counter, 26_000);
    const stage = counter.startStage();
    spend(counter, 4000);
    expect(stage()).to.equal(false);
    spend(counter, 2000);
    expect(stage()).to.equal(true);
  });

  it('ends the search for doubts first, and tells later inventories what it has spent', () => {
    const ofReview: ReviewWork = { limit: 'asked', spent: [() => 900_000] };
    const counter = createWorkCounter([], ofReview);
    const search = (): number | undefined => counter.searchDoubts(() => spend(counter, 2000));
    expect([search(), search(), search()]).to.deep.equal([2000, 2000, undefined]);
    expect(ofReview.spent[1]?.()).to.be.closeTo(4000, 1);
  });
});
