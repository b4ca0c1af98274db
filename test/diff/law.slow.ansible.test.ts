/** The law of `diff --tasks` on the newest ansible-core. `review-law.ts` describes it and its options. */
import { ansibleVersions } from '../support/ansible.js';
import { testReviewLaw } from '../support/file-law/review-law.js';

const newest = (await ansibleVersions()).at(-1);
if (newest === undefined) throw new Error('no ansible-core is available');
testReviewLaw(newest, 'newest');
