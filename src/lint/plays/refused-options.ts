/**
 * Finds the values that the `argument_specs` of a role refuse, such as `state: stoped` for an option with
 * `choices: [started, stopped]`. An option that nothing sets is left to the rules for undefined variables.
 */
import { openCatalog } from '../../analysis/catalog/catalog.js';
import { describeFault } from '../../analysis/catalog/faults/describe-fault.js';
import { endsRun } from '../../analysis/catalog/faults/model.js';
import { findSpec } from '../../analysis/catalog/role-arguments.js';
import { listLoadingPlays } from '../../analysis/file-users/loaded-places.js';
import { listProjectFiles } from '../../analysis/playbooks/all-files.js';
import { stringAt } from '../../analysis/playbooks/fields.js';
import { keyOfSpan, type Project } from '../../analysis/playbooks/model.js';
import { listSteps, otherHost } from '../../analysis/traces/steps.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { RuleFinding } from '../finding.js';
import { playsOf } from './ask-project.js';

/**
 * Whether a file has an option with `choices` or the type `int`, which are the ones that are checked. Most files have
 * none, and then no play needs to be followed.
 */
function restrictsValues({ files }: Project, path: string): boolean {
  const { root } = files.parseIf(path, (text) => text.includes('argument_specs'));
  return entriesOf(nodeAt(root, 'argument_specs'))
    .flatMap(({ value }) => entriesOf(nodeAt(value, 'options')))
    .some(({ value }) => nodeAt(value, 'choices') ?? stringAt(value, 'type') === 'int');
}

export function findRefusedOptions(
  { project }: LintedFiles,
  hosts: LintedHosts,
): readonly RuleFinding[] {
  const specs = listProjectFiles(project).filter(
    (path) =>
      /\/meta\/(?:argument_specs|main)\.ya?ml$/.test(path) && restrictsValues(project, path),
  );
  const plays = new Set(specs.flatMap((path) => listLoadingPlays(project, path)));
  if (plays.size === 0 || hosts.unread !== undefined) return [];
  const { planned, callsOf } = openCatalog(playsOf(project, hosts), {});
  // The catalog evaluates each step of a play for each host, which gives its calls. A call that would fail has a fault.
  // Only the steps that start a role with a specification are evaluated (`findSpec`), so each fault is about its
  // arguments.
  const faults = planned
    .filter(({ play }) => plays.has(play))
    .flatMap((plannedPlay) => {
      const run = plannedPlay.run();
      // `otherHost` stands for the hosts that the inventory lacks, whose variables are unknown.
      const members = [...run.listHosts()].filter((host) => host !== otherHost);
      const steps = members.length === 0 ? [] : listSteps(run.steps, () => true).filter(findSpec);
      return steps
        .flatMap((step) => [...new Set(members.flatMap((host) => callsOf(step)(host)))])
        .flatMap((call) => (call.kind === 'call' ? (call.fault ?? []) : []));
    });
  // A fault with `missingNames` comes from an undefined variable.
  const refused = faults.filter(({ missingNames }) => missingNames.length === 0);
  return Array.from(groupedBy(refused, ({ span }) => keyOfSpan(span)).values(), (atPlace) => {
    const [fault] = atPlace;
    const message = describeFault(fault);
    const options = {
      help: 'correct the value, or the specification',
      forGate: { cause: `${message}.` },
    };
    return {
      diagnostic: diagnostic('lint/unusable-argument', fault.span, message, options),
      isCertainFailure: atPlace.some(endsRun),
    };
  });
}
