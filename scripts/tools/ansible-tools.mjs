/**
 * Installs the Ansible tools used by the guides into `.cache/ansible-tools/`, for
 * `npm run test:guides`.
 */
import { findPythonTools } from './python-tools.mjs';

const requirements = [
  'ansible-lint',
  'ansible-navigator',
  'ansible-runner',
  'molecule',
  'pre-commit',
];

/** Returns the tools' `bin` folder. Rejects if pip fails. */
export function findAnsibleTools() {
  return findPythonTools('ansible-tools', requirements);
}
