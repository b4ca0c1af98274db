/**
 * Finds a result that is lost before anything reads it, because a skipped task registers one too:
 *
 *     - {apt: …, register: added, when: flavour == 'old'}
 *     - {dnf: …, register: added, when: flavour == 'new'}
 *     - {command: …, when: added is changed}
 *
 * On an `old` host, the skipped second task replaces `added`, so the command never runs.
 */
import { itemsAt, stringAt, textOf } from '../../analysis/playbooks/fields.js';
import { readsIn, type Reads } from '../../analysis/playbooks/file-reads.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { isInclude, type Task } from '../../analysis/playbooks/tasks.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { LintedCode } from '../inputs.js';
import { isThirdParty } from './third-party.js';
import { listWrittenTasks } from './written-tasks.js';

/** A task that registers a result which nothing has read yet. */
interface Registration {
  readonly task: Task;
  /** The position of the task in its list. */
  readonly index: number;
  /** The value of its `register`. */
  readonly name: Node;
  /** The `register` of the earlier, unread result that this task replaces even if it is skipped. */
  readonly lost: Node | undefined;
}

export function findOverwrittenResults({ project }: LintedCode): readonly Foldable[] {
  return listWrittenTasks(project, repeatsRegister)
    .flatMap(checkTaskList)
    .filter(({ diagnostic: { span } }) => !isThirdParty(project, span.source.path));
}

/** A quick test for a text that registers one name twice. */
function repeatsRegister(text: string): boolean {
  const names = Array.from(text.matchAll(/register: *["']?(\w+)/g), ([, name]) => name);
  return new Set(names).size < names.length;
}

/**
 * Goes through the tasks in order, and reports a lost result when its name is first read. In the example above, `apt`
 * enters `added` in `unreadResults`. `dnf` replaces that entry, and notes the `register` of `apt` as `lost`. `command`
 * reads `added`, which gives the finding and removes the entry.
 */
function checkTaskList(tasks: readonly Task[]): readonly Foldable[] {
  const findings: Foldable[] = [];
  const conditional = tasks.filter(
    (task) => nodeAt(task.node, 'register') && listConditions(task).length > 0,
  );
  // Only a name that several tasks with a condition register can be lost.
  const conditionalByName = groupedBy(conditional, ({ node }) => stringAt(node, 'register'));
  // The latest result under each name, until a task reads it.
  const unreadResults = new Map<string, Registration>();
  // The position of the last include or `template` task. Its file may read any result of the tasks before it.
  let lastIncludeIndex = -1;
  for (const [index, task] of tasks.entries()) {
    const name = nodeAt(task.node, 'register');
    const key = textOf(name) ?? '';
    const earlier = unreadResults.get(key);
    // The earlier result is lost if nothing may have read it, and each of the two tasks may run while the other is
    // skipped.
    const isLost =
      earlier && earlier.index >= lastIncludeIndex && areAlternatives(earlier.task, task);
    if (name !== undefined && (conditionalByName.get(key)?.length ?? 0) > 1)
      unreadResults.set(key, { task, index, name, lost: isLost ? earlier.name : undefined });
    for (const { name: readName, span } of unreadResults.size === 0 ? [] : listReads(task)) {
      const latest = unreadResults.get(readName);
      // The loss matters only if this task may run while the task that has registered last is skipped.
      if (latest?.lost && needsContent(span) && mayRunAlone(task, latest.task) && !isRescue(task))
        findings.push(report(readName, latest.name, latest.lost, span));
      unreadResults.delete(readName);
    }
    if (isInclude(task) || task.action === 'template') lastIncludeIndex = index;
  }
  return findings;
}

/** The reads in a task, and in the `when` of its blocks. */
function listReads({ node, blocks }: Task): ReturnType<Reads['listNamed']> {
  const guards = blocks.map((block) => ({
    ...block,
    entries: block.entries.filter(({ key }) => key === 'when'),
  }));
  return [node, ...guards].flatMap((owner) => readsIn(owner).listNamed());
}

/** Whether a read needs more than `is defined`, which is true for the result of a skipped task too. */
function needsContent({ source, end }: Span): boolean {
  return !source.text.startsWith(' is defined', end);
}

/**
 * Whether a task is in a `rescue`. The task that failed was the last to run in its block, so its result is still there.
 */
function isRescue({ blocks, parts }: Task): boolean {
  return blocks.some((block, index) => nodeAt(block, 'rescue') === parts[index]);
}

/**
 * The parts of the `when` of a task and its blocks, split at `and`, without spaces, quotes, parentheses and `| bool`.
 */
function listConditions({ blocks, node }: Task): readonly string[] {
  return [...blocks, node]
    .flatMap((owner) => itemsAt(owner, 'when'))
    .flatMap((condition) => (textOf(condition) ?? '').split(/\band\b/))
    .map((text) => text.replaceAll(/[\s()"']|\| *bool\b/g, ''));
}

function areAlternatives(first: Task, second: Task): boolean {
  return mayRunAlone(first, second) && mayRunAlone(second, first);
}

/** Whether `task` may run while `other` is skipped, because `other` has a condition that `task` lacks. */
function mayRunAlone(task: Task, other: Task): boolean {
  const conditions = new Set(listConditions(task));
  return listConditions(other).some((condition) => !conditions.has(condition));
}

function report(name: string, second: Span, first: Span, read: Span): Foldable {
  const message = `even if this task is skipped, it replaces the result \`${name}\` of ${lineOf(first)}`;
  return {
    diagnostic: diagnostic('lint/overwritten-result', second, message, {
      help: 'register two names, and read both',
      related: [{ span: read, message: `\`${name}\` is first read here` }],
    }),
  };
}
