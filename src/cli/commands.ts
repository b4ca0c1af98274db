/**
 * All commands, in the order of the help. To add one, create a file in `commands` and add it here.
 */
import type { Command } from './arguments/define-command.js';
import { affectedCommand } from './commands/affected.js';
import { answerCommand } from './commands/answer.js';
import { applyCommand } from './commands/apply.js';
import { cacheCommand } from './commands/cache.js';
import { collectionCommand } from './commands/collection.js';
import { completionCommand } from './commands/completion.js';
import { diffCommand } from './commands/diff.js';
import { doctorCommand } from './commands/doctor.js';
import { ejectCommand } from './commands/eject.js';
import { explainCommand } from './commands/explain.js';
import { exportsCommand } from './commands/exports.js';
import { formatCommand } from './commands/format.js';
import { getCommand } from './commands/get.js';
import { graphCommand } from './commands/graph.js';
import { helpCommand } from './commands/help.js';
import { hostsCommand } from './commands/hosts.js';
import { importCommand } from './commands/import.js';
import { initCommand } from './commands/init.js';
import { lintCommand } from './commands/lint.js';
import { lspCommand } from './commands/lsp.js';
import { refreshCommand } from './commands/refresh.js';
import { renderCommand } from './commands/render.js';
import { reportCommand } from './commands/report.js';
import { schemaCommand } from './commands/schema.js';
import { showCommand } from './commands/show.js';
import { stateCommand } from './commands/state.js';
import { tasksCommand } from './commands/tasks.js';
import { validateCommand } from './commands/validate.js';
import { versionCommand } from './commands/version.js';

export const commands: readonly Command[] = [
  answerCommand,
  ...forTask('Create or convert an inventory', [initCommand, importCommand, ejectCommand]),
  ...forTask('Take hosts from other sources', [refreshCommand]),
  ...forTask('Check it', [validateCommand, lintCommand, formatCommand, doctorCommand]),
  ...forTask('Look up hosts and values', [
    hostsCommand,
    showCommand,
    getCommand,
    explainCommand,
    tasksCommand,
    renderCommand,
    graphCommand,
    reportCommand,
  ]),
  ...forTask('Review a change', [diffCommand, affectedCommand]),
  ...forTask('Share values with other inventories', [applyCommand, exportsCommand, stateCommand]),
  ...forTask('Set up editors and shells', [lspCommand, schemaCommand, completionCommand]),
  collectionCommand,
  cacheCommand,
  helpCommand,
  versionCommand,
];

/**
 * Lists commands under a heading in the help. Commands without a heading are listed under "Other
 * commands".
 */
function forTask(task: string, members: readonly Command[]): readonly Command[] {
  return members.map((command) => ({ ...command, task }));
}
