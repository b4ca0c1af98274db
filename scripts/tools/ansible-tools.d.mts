/** Types of `ansible-tools.mjs`. */
export function findAnsibleTools(): Promise<string>;
