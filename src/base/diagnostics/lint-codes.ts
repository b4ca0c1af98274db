/**
 * The codes that `lint` reports in addition to errors: its own codes, plus some similar warnings.
 * `ansible.lint` can change their severity.
 */
import { codes, type Code } from './codes.js';

const adopted: ReadonlySet<Code> = new Set<Code>([
  'upstream/unused',
  'source/not-checked',
  'resolve/marker-no-effect',
  'resolve/expression-skipped',
  'check/similar-variable',
  'check/include-order',
  'load/include-no-match',
]);

export function isLintCode(code: Code): boolean {
  return (code.startsWith('lint/') && codes[code].severity !== 'error') || adopted.has(code);
}

/** All of these codes, in the order of the table. */
export function lintCodes(): readonly Code[] {
  return (Object.keys(codes) as Code[]).filter(isLintCode);
}
