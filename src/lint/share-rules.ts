/** Lets the inventories of a project share the findings of the rules that read only playbooks and roles. */
import type { LintedFiles } from './inputs.js';
import { oncePerObject } from '../base/data/memo.js';
import { lintRules } from './records/all-records.js';
import type { LintRule } from './rule.js';

/** All rules. Those marked with `ofPlaybooks` run once for the inventories that have the same settings and playbooks. */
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

/** With `inventory_dir`, a play may load other files for each inventory. */
const identify = oncePerObject(({ use: { project, text }, shownFolder }: LintedFiles): string => {
  const { root, playbooks, inventoryFolders, files } = project;
  const key = JSON.stringify([root, shownFolder, playbooks.map(({ path }) => path)]);
  const readsFolder = files.all.keep(
    identify,
    key,
    () => text.findLines(/\binventory_dir\b/).length > 0,
  );
  return [key, ...(readsFolder ? inventoryFolders : [])].join('\n');
});
