/** The law of the affected runs on the oldest ansible-core. `run-law.ts` describes it and its options. */
import { ansibleVersions } from '../support/ansible.js';
import { testRunLaw } from '../support/file-law/run-law.js';

const oldest = (await ansibleVersions()).at(0);
if (oldest === undefined) throw new Error('no ansible-core is available');
testRunLaw(oldest);
