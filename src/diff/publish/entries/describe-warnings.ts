/**
 * Words the warnings of `--fail-on warning` for one inventory, in the order of their places. Those that repeat a
 * failure or another warning are left out.
 */
import { hasWord } from '../../../analysis/playbooks/word-search.js';
import { byCodeUnit } from '../../../base/data/order.js';
import { summarizeCode } from '../../../base/diagnostics/catalogue.js';
import { textAt } from '../../../base/source/source.js';
import { listLeftOut } from '../../../inventory/model/disabled-hosts.js';
import type { Both } from '../../model/both.js';
import { keepDistinct } from './distinct-warnings.js';
import type { DescribedWarning, GateWarning } from '../../model/gate-warning.js';
import type { PlaySide } from '../../plays/play-side.js';
import { withoutOfferedSlip } from './offered-slips.js';
import type { FoundWarnings } from '../../lint/list-warnings.js';
import type { Entries } from '../../model/comparison.js';
import { publishPath } from '../rendered-secrets.js';
import { wordReason } from '../word-reasons.js';
import type { HidingRules } from '../hiding-rules.js';
import { namesOf } from '../../model/lists.js';

export function describeWarnings(
  sides: Both<PlaySide>,
  gathered: FoundWarnings,
  entries: Pick<Entries, 'files' | 'tasks'>,
  hiding: HidingRules,
): readonly DescribedWarning[] {
  // A warning about a file that a task writes gets the path of that file as its subject, with any secret in it hidden.
  const withSubjects = gathered.warnings.map((warning) =>
    warning.write ? { ...warning, subject: publishPath(warning.write, hiding) } : warning,
  );
  const distinct = keepDistinct(withSubjects, { ...gathered, ...entries });
  return (gathered.hasPrivateSources ? distinct.map(createNameHider(sides.new)) : distinct)
    .map((warning) => withoutOfferedSlip(sides, describe(warning)))
    .sort(
      ({ span: left }, { span: right }) =>
        byCodeUnit(left.source.path, right.source.path) || left.start - right.start,
    );
}

/**
 * If a source of the inventory is kept out of Git, the names of its hosts and groups are private. A warning then
 * shows such a name only if the text at its place has it.
 */
function createNameHider({ inventory }: PlaySide): (warning: GateWarning) => GateWarning {
  const names = new Set([
    ...inventory.listHosts(),
    // The disabled hosts are private too.
    ...namesOf(inventory.loaded ? listLeftOut(inventory.loaded.inventory) : []),
    ...namesOf(inventory.listGroups()),
  ]);
  return (warning) => {
    const show = (name: string | undefined): string | undefined =>
      name !== undefined && names.has(name) && !hasWord(textAt(warning.span), name)
        ? undefined
        : name;
    return { ...warning, subject: show(warning.subject), suggestion: show(warning.suggestion) };
  };
}

/** Takes only the fields that may be published. */
function describe(warning: GateWarning): DescribedWarning {
  const { code, span, subject, suggestion, reason, description = summarizeCode(code) } = warning;
  return { code, span, subject, suggestion, remark: reason && wordReason(reason), description };
}
