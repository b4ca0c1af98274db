/** Lets the inventories of a project share the findings of the rules that read only playbooks and roles. */
import { listDistinctScopes } from '../analysis/playbooks/scope-files.js';
import { oncePerObject } from '../base/data/memo.js';
import type { LintedFiles } from './inputs.js';
import { lintRules } from './records/all-records.js';
import type { LintRule } from './rule.js';

/** All rules. Those made by `playbookRule` run once for the inventories that have the same settings and playbooks. */
export const sharedRules: readonly LintRule[] = lintRules.map(shareRule);

function shareRule(rule: LintRule): LintRule {
  if (rule.isOfPlaybooks !== true) return rule;
  return {
    ...rule,
    find(inputs) {
      const { files } = inputs;
      // The services of an inventory count as its own plays.
      if (files === undefined || files.use.project.plays.some(({ service }) => service))
        return rule.find(inputs);
      return files.use.project.files.all.keep(rule, identify(files), () => [...rule.find(inputs)]);
    },
  };
}

/**
 * The key under which findings are shared. It includes the files of tasks, because a play may include different ones for
 * each inventory through `inventory_dir`.
 */
const identify = oncePerObject(({ use: { project }, shownFolder }: LintedFiles): string =>
  JSON.stringify([
    project.root,
    shownFolder,
    project.playbooks.map(({ path }) => path),
    listDistinctScopes(project).map(({ taskFiles }) => taskFiles),
  ]),
);
