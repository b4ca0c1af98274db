/**
 * Finds a `notify` that names no handler of its play, such as `notify: Restart ngnix`. Ansible fails on it only when
 * the task changes something, so the mistake can stay hidden for long. The finding is a hint if the task has a
 * condition and another play has the handler, since the condition may keep the task to that play.
 */
import { indexPossibleSteps } from '../../analysis/traces/written-scopes.js';
import { itemsOf, textOf } from '../../analysis/playbooks/fields.js';
import { handlersOfPlay, handlersOfScope } from '../../analysis/playbooks/handlers.js';
import { describePlay, type Play } from '../../analysis/playbooks/model.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import {
  listDistinctScopes,
  listTasks,
  oncePerFiles,
} from '../../analysis/playbooks/scope-files.js';
import { keywordOf } from '../../analysis/playbooks/tasks.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { nearestName } from '../../formats/yaml/advice.js';
import type { Node } from '../../formats/yaml/node.js';
import type { LintedCode } from '../inputs.js';
import { isConditional } from './reached-tasks.js';
import { isThirdParty } from './third-party.js';
import { listWrittenPlays, listAllHandlers } from './ask-project.js';
import { hintIf, foldRepeats } from './shape-findings.js';

/** One name in a `notify`, with its `node` and the `task` that has it. */
interface Notification {
  readonly name: string;
  readonly node: Node;
  readonly task: Node;
}

export function findMissingHandlers({ project }: LintedCode): readonly Foldable[] {
  const handlersOf = oncePerObject((play: Play) => handlersOfPlay(project, play));
  const findings = new Map<Node, Foldable>();
  // Services are left out, since the handlers of all of them share one play.
  for (const play of listWrittenPlays(project))
    for (const scope of listDistinctScopes(project, [play]))
      for (const { name, node, task } of listUnhandled(project, scope)) {
        if (findings.get(node)?.diagnostic.severity === 'warning' || handlersOf(play).mayHave(name))
          continue;
        const steps = indexPossibleSteps(project, play, task.source.path).get(task);
        if (steps === undefined) continue;
        const message = `${describePlay(play)} has no handler \`${name}\``;
        const finding = diagnostic('lint/missing-handler', node, message, {
          help:
            nearestName(name, handlersOf(play).names) ??
            'add the handler or its role to the play, or remove the name',
        });
        const mayBeMeant = steps.every(isConditional) && listAllHandlers(project).has(name);
        findings.set(
          node,
          foldRepeats(hintIf(mayBeMeant, finding), { key: `${node.source.path}\n${name}`, name }),
        );
      }
  return [...findings.values()];
}

/**
 * The names without a template that a scope (a role, or the tasks of a play) notifies, and for which it has no handler
 * itself.
 */
const listUnhandled = oncePerFiles((project, scope): readonly Notification[] =>
  listTasks(project, scope, (text) => text.includes('notify')).flatMap((task) =>
    itemsOf(keywordOf(task, 'notify')).flatMap((node) => {
      const name = textOf(node) ?? '';
      const isFine =
        name === '' || isTemplated(name) || handlersOfScope(project, scope).mayHave(name);
      return isFine || isThirdParty(project, node.source.path)
        ? []
        : { name, node, task: task.node };
    }),
  ),
);
