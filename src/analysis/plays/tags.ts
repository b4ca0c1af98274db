/**
 * The tags of a task, and whether `--tags` and `--skip-tags` select it. A task with `tags: tls` in a play with
 * `tags: web` has both tags, so `--tags web` runs it, unless `--skip-tags tls` is given too.
 */
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { itemsOf, textOf } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { nodeOf, type Verdict } from '../playbooks/value.js';
import { containsTemplate } from '../templates/convert-value.js';
import { noHost } from './hosts.js';
import { variablesAt } from './read.js';
import type { RunFlags, Step } from './trace.js';
import { mayImport } from '../playbooks/tasks.js';

/**
 * The tags of a step, which is a task or the start of a play, role or file. They include the inherited ones, and are
 * cached. A tag that cannot be evaluated stays a template.
 */
export function listTags(step: Step): readonly string[] {
  return step.run.interpreter.keep(step, listTags, () => {
    const owners = [
      // The play, and the roles, imports and blocks around the step.
      ...step.scope.keywords,
      ...listOldIncludes(step),
      ...(step.task ? [step.node] : []),
    ];
    return [...new Set(owners.flatMap((owner) => readTags(step, owner)))];
  });
}

/**
 * The `tags` of a task, block or play. Only a literal text is split at commas. Templates are evaluated without a host.
 * Ansible does not match `tags: [1]` with `--tags 1`, so a tag that is no string gets a suffix.
 */
export function readTags(step: Step, owner: Node): readonly string[] {
  const written = nodeAt(owner, 'tags');
  if (written?.kind === 'string' && !isTemplated(written.value))
    return written.value.split(',').map((tag) => tag.trim());
  const evaluate = (node: Node): Node =>
    (containsTemplate(node) ? nodeOf(variablesAt({ step, host: noHost }).evaluate(node)) : node) ??
    node;
  return (
    itemsOf(written)
      .map(evaluate)
      // A template may give a list of tags, or a list of such lists.
      .flatMap(itemsOf)
      .flatMap(itemsOf)
      .map((tag) => (tag.kind === 'string' ? tag.value : `${textOf(tag) ?? ''} (no text)`))
  );
}

/**
 * Whether the command line runs a step. Without a command line, every step counts. Tags never apply to handlers, nor to
 * an import itself.
 */
export function isSelected(step: Step): Verdict {
  const { flags } = step.run.interpreter;
  if (flags === undefined || step.task === undefined || step.isHandler) return 'yes';
  // The tasks that are made up for a service only lead to its roles and files, as an import does.
  const isOfService = step.play.service !== undefined && step.parent?.kind === 'play';
  if (isOfService || mayImport(step.task.action)) return 'yes';
  const tags = listTags(step);
  if (tags.some(isTemplated)) return 'may';
  return findRefusal(flags, tags) === undefined ? 'yes' : 'no';
}

/**
 * The flag that leaves out a task with these tags, if any does. It follows Ansible's rules for the special names
 * `always`, `never`, `all`, `tagged` and `untagged`. Without `--tags`, `wanted` is `['all']`.
 */
export function findRefusal(
  { tags: wanted, skipTags }: Pick<RunFlags, 'tags' | 'skipTags'>,
  given: readonly string[],
): '--tags' | '--skip-tags' | undefined {
  const tags = given.length === 0 ? ['untagged'] : given;
  const isTagged = tags.some((tag) => tag !== 'untagged');
  const isNamedIn = (names: readonly string[]): boolean => tags.some((tag) => names.includes(tag));
  // `--tags all` and `--tags tagged` select a task without naming one of its tags, unless the task has `never`.
  const isImplied =
    (wanted.includes('all') || (isTagged && wanted.includes('tagged'))) && !tags.includes('never');
  if (!tags.includes('always') && !isNamedIn(wanted) && !isImplied) return '--tags';
  // `--skip-tags all` spares a task with `always`, unless that tag is skipped too.
  const isSkipped = skipTags.includes('all')
    ? !tags.includes('always') || skipTags.includes('always')
    : isNamedIn(skipTags) || (isTagged && skipTags.includes('tagged'));
  return isSkipped ? '--skip-tags' : undefined;
}

/** The plain `include` tasks around a step. Their tasks inherit their tags, as those of an import do. */
function listOldIncludes({ parent }: Step): readonly Node[] {
  if (parent === undefined) return [];
  return [...listOldIncludes(parent), ...(parent.task?.action === 'include' ? [parent.node] : [])];
}
