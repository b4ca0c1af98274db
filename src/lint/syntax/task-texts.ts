/**
 * Collects the Jinja of plays and tasks, for the rules that check syntax: conditions, keywords, arguments, and the
 * files that `template` renders. This task has three such texts, which are the file `motd.j2`, its `dest` and its
 * condition:
 *
 *     - template: {src: motd.j2, dest: "{{ folder }}/motd"}
 *       when: show_motd
 *
 * Each text has a `usage`, which says whether a play gets to it, and where the files that it names are searched.
 */
import { basename } from 'node:path';
import { parseText } from '../../analysis/jinja/parse-code.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { readDelimiters } from '../../analysis/names/read-renderings.js';
import { listRounds, otherHost, type Step } from '../../analysis/traces/steps.js';
import { indexPossibleSteps } from '../../analysis/traces/written-scopes.js';
import { entriesIn, itemsOf, stringAt, textOf } from '../../analysis/playbooks/fields.js';
import { listSpellings, locate, startOfPlay } from '../../analysis/playbooks/locate-files.js';
import type { Project, TaskScope } from '../../analysis/playbooks/model.js';
import { hasFixedText, toPattern, isTemplated } from '../../analysis/jinja/name-pattern.js';
import {
  keyOfFiles,
  listTasks,
  type PlacedTask,
  listScopes,
} from '../../analysis/playbooks/scope-files.js';
import { taskSections } from '../../analysis/playbooks/tasks.js';
import { nodeOf } from '../../analysis/playbooks/value.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node, MapNode } from '../../formats/yaml/node.js';
import { listDefaultWords } from '../plays/reached-tasks.js';
import {
  listValueTexts,
  nowhere,
  readTemplate,
  type JinjaText,
  type Usage,
} from './jinja-texts.js';
import type { LoadedVariable } from './variable-texts.js';
import { resultKeywords } from '../../analysis/catalog/keywords.js';

interface TaskTexts {
  readonly texts: readonly JinjaText[];
  /** The `vars` of tasks and blocks. Ansible evaluates a variable only if something reads it. */
  readonly variables: readonly LoadedVariable[];
}

const conditionKeys: ReadonlySet<string> = new Set(['when', ...resultKeywords]);

/**
 * The keys whose values are not evaluated with their owner: lists of tasks and roles, variables, and names. Ansible
 * ignores an error in a name.
 */
const skippedKeys: ReadonlySet<string> = new Set([
  ...taskSections,
  'block',
  'rescue',
  'always',
  'roles',
  'vars',
  'name',
  'listen',
]);

export function listTaskTexts(project: Project): TaskTexts {
  const texts: JinjaText[] = [];
  const variables: LoadedVariable[] = [];
  // The base names of the `src` of all tasks. `listRendered` gets this set while it is still being filled, but reads it
  // only later, when a rule asks whether a text is reached.
  const fixedSources = new Set<string>();
  // A scope is a role in a play, or the play's own tasks. Scopes with the same files are read once.
  for (const sameScopes of groupedBy(listScopes(project), keyOfFiles).values()) {
    pushAll(texts, listAroundTasks(project, sameScopes));
    const seenOwners = new Set<Node>();
    for (const task of listTasks(project, sameScopes[0])) {
      // A step is one place at which a run may come to the task. A task without steps is not reached.
      const listSteps = once(() =>
        [...new Set(sameScopes.map((scope) => scope.play))].flatMap(
          (play) => indexPossibleSteps(project, play, task.place.file).get(task.node) ?? [],
        ),
      );
      const usage = {
        listPlaces: () => [task.place],
        isReached: () => listSteps().length > 0,
        task,
      };
      // A block is read once, with the first of its tasks.
      for (const owner of [...task.blocks, task.node].filter((node) => !seenOwners.has(node))) {
        seenOwners.add(owner);
        pushAll(texts, listInOwner(owner, usage));
        for (const entry of entriesIn(nodeAt(owner, 'vars')))
          variables.push({ name: entry.key, entry, usage });
      }
      if (task.action === 'assert')
        pushAll(texts, listInConditions(nodeAt(task.args, 'that'), usage));
      fixedSources.add(basename(stringAt(task.args, 'src') ?? ''));
      if (task.action === 'template') pushAll(texts, listRendered(usage, listSteps, fixedSources));
    }
  }
  return { texts, variables };
}

/**
 * The texts that any run evaluates on its way to the tasks of some scopes: the keywords of the play, or the `when` of
 * each entry of the role. `use` is the use of a role, and is undefined for the play's own tasks.
 */
function listAroundTasks(
  project: Project,
  sameScopes: readonly [TaskScope, ...TaskScope[]],
): readonly JinjaText[] {
  const [first] = sameScopes;
  const place = { ...startOfPlay(project, first.play), role: first.use?.role };
  const alwaysReached = { listPlaces: () => [place], isReached: () => true };
  if (first.use === undefined) return listInOwner(first.play.node, alwaysReached);
  return sameScopes.flatMap(({ use }) =>
    use?.how === 'roles' || use?.how === 'dependency'
      ? listInConditions(nodeAt(use.node, 'when'), alwaysReached)
      : [],
  );
}

/** The texts in the keywords and arguments of a play, a block or a task. */
export function listInOwner(owner: MapNode, usage: Usage): readonly JinjaText[] {
  return listWritten(owner).map((text) => ({ ...text, usage }));
}

/**
 * The texts of `listInOwner` with the placeholder `nowhere` as their usage, so that all plays and inventories can share
 * them.
 */
const listWritten = oncePerObject((owner: MapNode) =>
  owner.entries.flatMap(({ key, value }) => {
    if (skippedKeys.has(key)) return [];
    if (conditionKeys.has(key)) return listInConditions(value, nowhere);
    // Ansible removes the backslashes in `msg="{{ a | default(\"b\") }}"` before Jinja sees them. So the written text
    // is not the one that Jinja parses, and is not checked.
    if (value.kind === 'string' && value.value.includes('=') && /\\["']/.test(value.value))
      return [];
    const variable = shortPluginName(key) === 'debug' ? findDebugVariable(value) : undefined;
    if (variable !== undefined) return listInConditions(variable, nowhere);
    // `keys` lead to a text, as in `['assert', 'that']`. The texts in `that` are conditions, which the callers list.
    return listValueTexts({ key, value }, nowhere).filter(({ keys = [] }) => keys[1] !== 'that');
  }),
);

/** The expression of `debug: var=…`. */
function findDebugVariable(args: Node): Node | undefined {
  if (args.kind !== 'string') return nodeAt(args, 'var');
  const name = /(?:^| )var=([\w.]+)(?: |$)/.exec(args.value)?.[1];
  return name === undefined ? undefined : { ...args, value: name };
}

/** The texts of one condition or a list of them, such as the value of `when`. */
export function listInConditions(conditions: Node | undefined, usage: Usage): readonly JinjaText[] {
  return itemsOf(conditions).flatMap((span) => {
    if (span.kind !== 'string' || span.value.trim() === '' || isSensitive(span)) return [];
    // Before 2.19, Ansible renders a condition with `{{ }}` first, so it need not be an expression yet.
    const isTemplate =
      holdsTemplate(span.value) && parseText(span.value, 'expression').error !== undefined;
    const form = isTemplate ? 'value' : 'expression';
    return { value: span.value, span, form, usage };
  });
}

/**
 * The files that a `template` task may render. If only a run knows its `src`, these are all files that fit it. For
 * `src: "site-{{ stage }}.j2"`, both `site-prod.j2` and `site-test.j2` are returned, and these count as reached:
 * - If the play sets `stage: prod`, only the first.
 * - If only a run knows `stage`, both. But a file whose name is among the `fixedSources` does not, since another task
 *   may copy it, or render it with other delimiters.
 */
function listRendered(
  usage: Usage & { readonly task: PlacedTask },
  listSteps: () => readonly Step[],
  fixedSources: ReadonlySet<string>,
): readonly JinjaText[] {
  const { task } = usage;
  const { place, args } = task;
  const src = nodeAt(args, 'src');
  const written = textOf(src);
  if (src === undefined || written === undefined) return [];
  // The values of `src` in all iterations. They are evaluated for `otherHost`, a host whose variables are unknown.
  const listSrcValues = once(() =>
    listSteps()
      .flatMap((step) => listRounds(step, otherHost))
      .map((variables) => textOf(nodeOf(variables.evaluate(src)))),
  );
  const options = readDelimiters(args.entries);
  // The spellings of `src` are the text itself or, for one such as `{{ item }}`, the strings of the loop and `vars`.
  return listSpellings(written, task).flatMap((spelling) => {
    // `locate` lets a template match any text, so a wildcard is written as one.
    const pattern = spelling.replaceAll('*', '{{ _ }}');
    return locate(place, 'templates', pattern).paths.flatMap((path) => {
      // Whether a `src` that only a run knows may mean this file. A bare `{{ name }}` fits every file, so it is taken
      // to mean only those that end in `.j2`.
      const mayBeChosen = (): boolean =>
        (path.endsWith('.j2') || hasFixedText(toPattern(pattern))) &&
        !fixedSources.has(basename(path));
      // `name` is undefined if only a run knows it.
      const leadsHere = (name: string | undefined): boolean =>
        name === undefined ? mayBeChosen() : locate(place, 'templates', name).paths[0] === path;
      const isReached = (): boolean =>
        !listSteps().some(mayInheritDelimiters) &&
        (isTemplated(written) ? listSrcValues().some(leadsHere) : usage.isReached());
      return readTemplate(place.project, path, options, { ...usage, isReached });
    });
  });
}

/** Whether `module_defaults` may give a task other delimiters. */
function mayInheritDelimiters(step: Step): boolean {
  return listDefaultWords(step).some((key) => key.endsWith('_start_string'));
}
