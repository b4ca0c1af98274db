/** The law of the affected runs on the newest ansible-core. `run-law.ts` describes it and its options. */
import { ansibleVersions } from '../support/ansible.js';
import { testRunLaw } from '../support/file-law/run-law.js';

const newest = (await ansibleVersions()).at(-1);
if (newest === undefined) throw new Error('no ansible-core is available');
testRunLaw(newest);
