/** With `ALL_CORES=1`, the law of `diff --tasks` on the oldest ansible-core. In a file of its own, it runs beside the newest. */
import { exampleVersions } from '../../support/ansible.js';
import { testReviewLaw } from '../../support/file-law/review-law.js';

for (const ansible of (await exampleVersions()).slice(0, -1)) testReviewLaw(ansible);
