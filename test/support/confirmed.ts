/** Skips the cases that a real Ansible has confirmed before, by the rules of `recorded.ts`. */
import { readFileSync } from 'node:fs';
import { digest, openRecords } from './recorded.js';

/**
 * `check` gets the cases that this run has to play, if there are any, and throws if one is wrong.
 * Each case must hold, as JSON, all that Ansible gets and all that is expected of it.
 */
export type Confirm = <Case>(
  ansible: { readonly version: string },
  cases: readonly Case[],
  check: (open: readonly Case[]) => Promise<void>,
) => Promise<void>;

/**
 * For the tests of the current `describe`. `sources` are the files that run and judge the cases,
 * such as the test itself. After a change to one of them, all cases are played again.
 */
export function useConfirmations(name: string, sources: readonly (string | URL)[]): Confirm {
  const code = digest(...sources.map((source) => readFileSync(source, 'utf8')));
  const records = openRecords(name, code);
  after(function () {
    records.save(haveAllPassed(this));
  });
  return async ({ version }, cases, check) => {
    const open = cases.filter((each) => records.find([version, each]) === undefined);
    if (open.length > 0) await check(open);
    for (const each of open) records.confirm([version, each], 'confirmed');
  };
}

/** In an `after` hook, whether each test of its `describe` has run and passed. */
export function haveAllPassed(hook: Mocha.Context): boolean {
  let isComplete = true;
  hook.test?.parent?.eachTest((test) => (isComplete &&= test.isPassed()));
  return isComplete;
}
