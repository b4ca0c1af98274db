/** The law of `diff --tasks` on the oldest ansible-core. In a file of its own, it runs beside the newest. */
import { ansibleVersions } from '../support/ansible.js';
import { testReviewLaw } from '../support/file-law/review-law.js';

const [oldest] = await ansibleVersions();
if (oldest === undefined) throw new Error('no ansible-core is available');
testReviewLaw(oldest, 'oldest');
