/**
 * The codes that `lint` reports in addition to errors: its own codes, plus some similar warnings.
 * `ansible.lint` can change their severity.
 */
import { codes, type Code } from './codes.js';

/** The codes whose findings can be likely mistakes, which are errors unless a comment or a level accepts them. */
export const mistakeCodes: ReadonlySet<Code> = new Set<Code>([
  'ansible/vars-file-type',
  'check/match-wildcard',
  'check/misplaced-transport',
  'check/range-in-variable',
  'import/replaced-map',
  'import/unused-value',
  'lint/vault-order',
  'load/include-no-match',
  'resolve/defaults-order',
  'resolve/expression-skipped',
  'resolve/marker-no-effect',
  'resolve/not-a-condition',
  'resolve/shared-socket',
  'resolve/transport-alias',
  'resolve/transport-replaced',
  'resolve/transport-wins',
  'resolve/unread-override',
  'source/host-gone',
  'source/misplaced-reference',
  'source/null-field',
  'source/numeric-name',
  'source/similar-key',
  'syntax/odd-space',
]);

const adopted: ReadonlySet<Code> = new Set<Code>([
  ...mistakeCodes,
  'upstream/unused',
  'source/not-checked',
  'source/null-field',
  'check/similar-variable',
  'check/include-order',
  'ansible/unread-vars-file',
  'import/alphabetical-order',
  'import/unused-vars-file',
]);

export function isLintCode(code: Code): boolean {
  return (code.startsWith('lint/') && codes[code].severity !== 'error') || adopted.has(code);
}

/** What `lint` reports only for an ordinary inventory. */
const adoptedForOrdinary: ReadonlySet<Code> = new Set<Code>([
  'ansible/shared-socket',
  'import/ansible-failed',
  'import/ansible-warning',
  'import/needs-running',
  'import/skipped-file',
  'import/skipped-part',
]);

/** Whether `lint` reports a code for either kind of inventory. `ansible.cfg` can change its severity. */
export function isAnyLintCode(code: Code): boolean {
  return isLintCode(code) || adoptedForOrdinary.has(code);
}

/** The codes of `ansible.lint`, in the order of the table. */
export function lintCodes(): readonly Code[] {
  return (Object.keys(codes) as Code[]).filter(isLintCode);
}
