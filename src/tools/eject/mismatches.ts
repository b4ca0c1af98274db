/** Words the differences that Ansible has found between the typed inventory and the ejected one. */
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import type { Files } from '../../ansible/files/files.js';
import { rankGroups } from '../../inventory/vars-files/group-ranks.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { ImportDifference } from '../import/compare.js';
import { readCopiedFiles, type CopiedFiles } from './copied-files.js';
import type { EjectPlan } from './plan.js';
import type { Comparison, Verifier } from './verify.js';

/** One error for each cause, and a warning if only the order of keys differs. */
export async function reportComparison(
  { system, session, resolved, playbookFolder }: Verifier,
  files: Files,
  plan: EjectPlan,
  { differences, reorderedGroups, reorderedKeys }: Comparison,
): Promise<Diagnostic[]> {
  const start = fileStart(system, resolved.inventory.path);
  const report = (message: string, help: string): Diagnostic =>
    diagnostic('eject/mismatch', start, message, { help });
  const ofOrder = reorderedGroups.map((group) =>
    report(
      `the hosts of the group \`${group}\` would be in another order`,
      "list them in the `hosts` of the group's tag",
    ),
  );
  if (differences.length === 0) {
    const message = `the keys of ${someNames(reorderedKeys)} will be in another order on some hosts`;
    const help = 'this matters if a play loops over them, or writes them to a file';
    const ofKeys = diagnostic('eject/play-differs', start, message, { help });
    return reorderedKeys.length === 0 ? ofOrder : [...ofOrder, ofKeys];
  }
  const besidePlays = await readCopiedFiles(files, session, playbookFolder, () => false);
  const findInPlays = entryFinder(plan, besidePlays.value);
  const findInCopies = entryFinder(plan, plan.copied);
  const causes = groupedBy(differences, (difference) => {
    const { variable, owner, group } = difference;
    const entry = findInPlays(difference);
    return [variable, owner.kind, group, entry?.source.path].join('\n');
  });
  const ofValues = [...causes.values()].map((cause) => {
    const [first] = cause;
    const names = cause.map(({ owner }) => owner.name);
    const owners = `${first.owner.kind}${agreeing(names, '', 's')} ${someNames(names)}`;
    if (first.variable === undefined)
      return report(
        `Ansible would read ${owners} differently from \`${plan.hostsFile}\``,
        'check whether a host has the name of a group, or a name that Ansible reads as a range or a port',
      );
    const message = `\`${first.variable}\` would change on ${owners}`;
    return reportValue(message, findInPlays(first), findInCopies(first), start);
  });
  return [...ofValues, ...ofOrder];
}

function reportValue(
  message: string,
  inPlays: Entry | undefined,
  inCopies: Entry | undefined,
  start: Diagnostic['span'],
): Diagnostic {
  if (inPlays !== undefined)
    return diagnostic(
      'eject/mismatch',
      inPlays,
      `${message}, because \`${inPlays.source.name}\` beside the playbooks would now win`,
      {
        help: 'remove it from that file; if some hosts need this value, give it to them in the inventory',
      },
    );
  return diagnostic('eject/mismatch', inCopies ?? start, message, {
    help:
      inCopies === undefined
        ? 'look for what else gives it a value: a file of `host_vars` with a similar name, a vars plugin, or `hash_behaviour = merge`'
        : 'move this value into the inventory, where `order` says what wins',
  });
}

/** Returns a function that finds the variable of a difference in the `group_vars` of its host. */
function entryFinder(
  { groups }: EjectPlan,
  files: CopiedFiles,
): (difference: ImportDifference) => Entry | undefined {
  const groupsOf = rankGroups(groups);
  return ({ owner, variable }) =>
    variable === undefined
      ? undefined
      : ['all', ...groupsOf(owner.name).map(({ name }) => name)]
          .map((group) => files.find('group', group, variable)?.variables.get(variable))
          .findLast((entry) => entry !== undefined);
}
