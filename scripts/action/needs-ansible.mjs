/** Exits with 0 if any environment or the requirements need ansible-core, so that a job installs it only then. */
import { findFormats, input, requirements } from './inputs.mjs';
import { listRequirements } from './install-requirements.mjs';

const { hasTyped, needsAnsible } = await findFormats();
const needsGalaxy = listRequirements(requirements).length > 0;
// Without any inventory, Ansible reads the stand-ins for the comment and the gate.
const isRequest = Boolean(process.env.GITHUB_BASE_REF || process.env.CI_MERGE_REQUEST_IID);
const hasGate = input('FAIL_ON') === '' ? isRequest : input('FAIL_ON') !== 'none';
const compares = input('COMMENT') === 'true' || hasGate;
process.exitCode = needsAnsible || needsGalaxy || (!hasTyped && compares) ? 0 : 1;
