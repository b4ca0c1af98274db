/** Types of `ansible-lint.mjs`. */
export function findAnsibleLint(): Promise<string>;
