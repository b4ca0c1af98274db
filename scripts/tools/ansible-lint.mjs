/** Installs ansible-lint into `.cache/ansible-lint/`, in a fixed version so that its findings stay the same. */
import { findPythonTools } from './python-tools.mjs';

const version = '26.11.0';

/** Returns its `bin` folder. */
export function findAnsibleLint() {
  return findPythonTools(`ansible-lint/${version}`, [`ansible-lint==${version}`]);
}
