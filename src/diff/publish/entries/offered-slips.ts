/**
 * Keeps a warning from suggesting the very name that the change has misspelled. If a change renames `port` to `prot`
 * by mistake, the warning that `port` is undefined must not ask "did you mean prot?". Such a typing mistake is a
 * *slip*.
 */
import { isIntroducedSlip } from '../../../analysis/names/slips.js';
import type { Code } from '../../../base/diagnostics/codes.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { DescribedWarning } from '../../model/gate-warning.js';
import type { PlaySide } from '../../plays/play-side.js';
import { toNameScope } from '../../plays/side-users.js';

const aboutVariables: ReadonlySet<Code> = new Set<Code>([
  'lint/left-undefined',
  'lint/never-set',
  'lint/undefined-variable',
  'lint/unread-variable',
]);

/**
 * Drops the suggestion of a warning if the change has introduced the suggested name as a slip. The remark then names
 * the slip instead.
 */
export function withoutOfferedSlip(
  sides: Both<PlaySide>,
  warning: DescribedWarning,
): DescribedWarning {
  const { code, subject, suggestion, remark = '' } = warning;
  if (!aboutVariables.has(code) || subject === undefined || suggestion === undefined)
    return warning;
  const scopes = mapBoth(sides, toNameScope);
  if (!isIntroducedSlip(scopes, suggestion, subject)) return warning;
  const sentence = `The change introduces \`${suggestion}\`, which may be a slip for \`${subject}\`.`;
  return { ...warning, suggestion: undefined, remark: `${sentence} ${remark}`.trim() };
}
