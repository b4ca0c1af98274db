/** Finds the values that the `argument_specs` of a role refuse. An option that nothing sets is left to the rules for undefined variables. */
import { openCatalog } from '../../analysis/catalog/catalog.js';
import { describeFault } from '../../analysis/catalog/faults/describe-fault.js';
import { endsRun } from '../../analysis/catalog/faults/model.js';
import { findSpec } from '../../analysis/catalog/role-arguments.js';
import { listLoadingPlays } from '../../analysis/file-users/loaded-places.js';
import { listProjectFiles } from '../../analysis/playbooks/all-files.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { openPlays } from '../../analysis/traces/open-plays.js';
import { listSteps, otherHost } from '../../analysis/traces/steps.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { RuleFinding } from '../finding.js';

/** Whether a file has an option whose value is checked here. Most have none, and then no play needs to be followed. */
function restricts({ files }: Project, path: string): boolean {
  const { root } = files.parseIf(path, (text) => text.includes('argument_specs'));
  return entriesOf(nodeAt(root, 'argument_specs'))
    .flatMap(({ value }) => entriesOf(nodeAt(value, 'options')))
    .some(({ value }) => nodeAt(value, 'choices') ?? textOf(nodeAt(value, 'type')) === 'int');
}

export function findRefusedOptions(
  { use: { project } }: LintedFiles,
  hosts: LintedHosts,
): readonly RuleFinding[] {
  const specs = listProjectFiles(project).filter(
    (path) => /\/meta\/(?:argument_specs|main)\.ya?ml$/.test(path) && restricts(project, path),
  );
  const plays = new Set(specs.flatMap((path) => listLoadingPlays(project, path)));
  if (plays.size === 0 || hosts.unread !== undefined) return [];
  const { planned, callsOf } = openCatalog(openPlays(project, hosts.inventory, hosts.resolved), {});
  const faults = planned
    .filter(({ play }) => plays.has(play))
    .flatMap((one) => {
      const run = one.run();
      const members = [...run.listHosts()].filter((host) => host !== otherHost);
      const steps = members.length === 0 ? [] : listSteps(run.steps, () => true).filter(findSpec);
      return steps
        .flatMap((step) => [...new Set(members.flatMap((host) => callsOf(step)(host)))])
        .flatMap((call) => (call.kind === 'call' ? (call.fault ?? []) : []));
    });
  const refused = faults.filter(({ missingNames }) => missingNames.length === 0);
  return Array.from(
    groupedBy(refused, ({ span }) => `${span.start} ${span.source.path}`).values(),
    (all) => {
      const [fault] = all;
      const message = describeFault(fault);
      const options = {
        help: 'correct the value, or the specification',
        forGate: { cause: `${message}.` },
      };
      return {
        diagnostic: diagnostic('lint/unusable-argument', spanOf(fault.span), message, options),
        isCertainFailure: all.some(endsRun),
      };
    },
  );
}
