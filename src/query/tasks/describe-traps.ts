/**
 * Words the notes of `tasks` about traps: ways in which `--tags`, `--skip-tags` or `--limit` may not do what the user
 * expects, such as skipping the task that registers a variable which a selected task reads.
 */
import type { Named } from '../../analysis/catalog/model.js';
import type { Trap } from '../../analysis/catalog/traps.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { didYouMean, nearest } from '../../base/text/suggest.js';
import { limitLines } from '../../analysis/playbooks/first-few.js';

type Labeller = (task: Named) => string;

/** Further notes of one kind are counted. */
const maxOfKind = 8;

export function describeTraps(
  traps: readonly Trap[],
  host: string,
  labelOf: Labeller,
): readonly string[] {
  return [...groupedBy(traps, ({ kind }) => kind).values()].flatMap((alike) => {
    const texts = [...new Set(alike.map((trap) => describe(trap, host, labelOf)))];
    return limitLines(texts, maxOfKind, (rest) => `and ${rest} more like the last`);
  });
}

function describe(trap: Trap, host: string, labelOf: Labeller): string {
  switch (trap.kind) {
    case 'unmatched tag': {
      const meant = nearest(trap.tag, trap.tags);
      return `the tag \`${trap.tag}\` matches no task that was read for ${host}${meant ? `; ${didYouMean(meant)}` : ''}`;
    }
    case 'empty include':
      return `the include at ${lineOf(trap.span)} is selected, but none of its tasks is: they do not inherit its tags, only those of \`apply\``;
    case 'skipped include':
      return `--tags names tasks behind the include at ${lineOf(trap.span)}, but does not select the include, so they do not run`;
    case 'skipped setter':
      return `${labelOf(trap.reader)} reads \`${trap.name}\`, but ${trap.flag} skips the task that ${trap.how} it (${lineOf(trap.span)})`;
    case 'skipped gathering':
      return `${labelOf(trap.reader)} reads \`${trap.name}\`, but ${trap.flag} skips the gathering of facts (${lineOf(trap.span)})`;
    case 'never':
      return `${labelOf(trap.reader)} has the tag \`never\`, but the inherited tag \`${trap.tag}\` selects it`;
    case 'outside limit':
      return `${labelOf(trap.reader)} reads \`${trap.name}\` of ${trap.host}, which is outside --limit, so this run gives that host no facts`;
    case 'suppressed handlers':
      return 'with --skip-tags always, ansible-core 2.22 runs handlers only at `meta: flush_handlers`';
  }
}
