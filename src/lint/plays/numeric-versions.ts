/**
 * Finds the versions that YAML reads as a number, so that `1.20` becomes `1.2`. It searches the variables of plays, and
 * `defaults/` and `vars/` of roles.
 */
import { listRoleVarsFiles } from '../../analysis/playbooks/all-files.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { listVarsFiles } from '../../analysis/playbooks/scope-files.js';
import { once } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import { versionFaults } from '../doubtful-values.js';
import { plain, type RuleFinding } from '../finding.js';
import type { LintedFiles } from '../inputs.js';
import { isThirdParty } from './third-party.js';
import { listWrittenPlays } from './ask-project.js';

export function findVersionsInPlays({ project, listLayers }: LintedFiles): readonly RuleFinding[] {
  const { files } = project;
  // Another rule checks the inventory and its files, even a file of `group_vars` that `vars_files` names too.
  const ofInventory = once(() => new Set(listLayers().map(({ vars }) => vars.source.path)));
  const plays = listWrittenPlays(project);
  const paths = new Set([
    ...listRoleVarsFiles(project),
    ...plays.flatMap((play) => listVarsFiles(project, play)),
  ]);
  const inFiles = [...paths].flatMap((path) =>
    files.readIf(path, mayLoseZero) && !ofInventory().has(path)
      ? (files.parseIf(files.realPath(path)).root ?? [])
      : [],
  );
  return collectFromNodes([...plays.flatMap(listWrittenVars), ...inFiles], (value, entry) =>
    entry && !isSensitive(value) ? versionFaults(entry) : undefined,
  )
    .flat()
    .filter(({ span }) => !isThirdParty(project, span.source.path))
    .map(plain);
}

function mayLoseZero(text: string): boolean {
  return /\d\.\d+0\b/.test(text);
}

/** The `vars` of a play and of its imports, and its `roles` with their parameters. */
function listWrittenVars({ node, importVars }: Play): readonly Node[] {
  return [...importVars, ...['vars', 'roles'].flatMap((key) => nodeAt(node, key) ?? [])];
}
