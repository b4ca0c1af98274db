/**
 * Lists the groups and hosts that `group_by` and `add_host` can create, without evaluating their names. For
 * `key: "os_{{ ansible_distribution }}"`, that is any group that fits the pattern `os_*`.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { constructedGroup } from '../../inventory/model/safe-name.js';
import { renamesGroups } from '../../ansible/vars-files/play-settings.js';
import { itemsAt, stringsIn } from './fields.js';
import type { Play, Project } from './model.js';
import {
  fitsPattern,
  hasFixedText,
  isTemplated,
  replaceTemplates,
  toPattern,
  type NamePattern,
} from '../jinja/name-pattern.js';
import { readsOnlyFacts } from './resolve-name.js';
import { listDistinctScopes, listTasks, oncePerFiles } from './scope-files.js';
import { inputsOf, type Task } from './tasks.js';

/** A group or host that `group_by` or `add_host` creates. */
export interface Created {
  readonly kind: 'group' | 'host';
  readonly how: 'group_by' | 'add_host';
  readonly play: Play;
  readonly span: Span;
  /** The name as a pattern. If it has no fixed text, the strings in the task's loop and `vars` give the patterns. */
  readonly patterns: readonly NamePattern[];
  /** True if the name has no fixed text, as in `{{ item }}`. It may then be any name, whatever the patterns say. */
  readonly isOpen: boolean;
  /** True if the templates in the name read nothing but facts. */
  readonly isOfFacts: boolean;
}

export function canCreate({ patterns }: Created, name: string): boolean {
  return patterns.some((pattern) => fitsPattern(pattern, name));
}

/** The tasks that may put a host into a group. A host that joins one of its children is in the group too. */
export function listFillers(
  project: Project,
  group: string,
  listChildren: (group: string) => readonly string[] | undefined,
): readonly Created[] {
  const createdGroups = listCreated(project).filter(({ kind }) => kind === 'group');
  if (createdGroups.length === 0) return [];
  const groups = [...reachableFrom([group], listChildren)];
  return createdGroups.filter(
    (created) => created.isOpen || groups.some((name) => canCreate(created, name)),
  );
}

const createdByPlay = new WeakMap<Play, readonly Created[]>();

const createdInProject = oncePerObject((project: Project) => listCreated(project, project.plays));

/** What these plays can create, or without `plays` the whole project. */
export function listCreated(project: Project, plays?: readonly Play[]): readonly Created[] {
  if (plays === undefined) return createdInProject(project);
  return plays.flatMap((play) =>
    memo(createdByPlay, play, () =>
      listDistinctScopes(project, [play])
        .flatMap((scope) => listCreatingTasks(project, scope))
        .flatMap((task) => readCreated(play, task)),
    ),
  );
}

const listCreatingTasks = oncePerFiles((project, scope) =>
  listTasks(project, scope, mayCreate).filter(({ action }) => mayCreate(action)),
);

/** Whether the text of a file, or the name of a module, has `group_by` or `add_host`. */
export function mayCreate(text: string): boolean {
  return text.includes('group_by') || text.includes('add_host');
}

/** The module of a task that is known to create groups or hosts. */
export function creatorOf({ action }: Task): Created['how'] {
  return action === 'group_by' ? action : 'add_host';
}

/** Describes what one name in the arguments of the task may create. `text` is that name, as it is written. */
export function describeCreated(
  play: Play,
  task: Task,
  kind: Created['kind'],
  text: string,
): Created {
  const isOpen = isTemplated(text) && !hasFixedText(toPattern(text));
  const quotedWords = Array.from(text.matchAll(/["']([\w.-]+)["']/g), ([, word = '']) => word);
  // For a name such as `{{ item }}`, the likely names are the strings and keys in the task's loop and `vars`, and the
  // quoted words in the template.
  const names = isOpen ? [...stringsIn(inputsOf(task), true), ...quotedWords] : [text];
  // A pattern is a list of the fixed parts of a name. Ansible spells these with `-` for spaces. If
  // `force_valid_group_names` is on (`renamesGroups`), `constructedGroup` also puts `_` for each invalid character.
  const spellPart = (written: string, index: number): string => {
    const part = written.replaceAll(' ', '-');
    if (kind !== 'group' || !renamesGroups(play.folder.config)) return part;
    // A digit is invalid only at the start of a name. In `os_{{ major }}9`, the later part `9` must keep its digit, so
    // it is converted as `_9`, and the `_` is cut off again.
    return index === 0 ? constructedGroup(part) : constructedGroup(`_${part}`).slice(1);
  };
  const patterns = names
    .map(toPattern)
    .filter(hasFixedText)
    .map((parts) => parts.map(spellPart));
  // `os_{{ ansible_distribution }}` becomes `os_`, which equals its fixed text. `os_{{ stage }}` becomes `os_{{`.
  const withoutFacts = replaceTemplates(text, (code) => (readsOnlyFacts(code) ? '' : '{{'));
  const isOfFacts = withoutFacts === toPattern(text).join('');
  return { kind, how: creatorOf(task), play, span: task.node, patterns, isOpen, isOfFacts };
}

/**
 * Splits `web, {{ a | default('x,y') }}` into two names, at the commas outside templates. The commas inside are hidden
 * as `\0` meanwhile.
 */
export function splitNames(text: string): readonly string[] {
  if (!toPattern(text).some((part) => part.includes(','))) return [text.trim()];
  return replaceTemplates(text, (code) => `{{ ${code.replaceAll(',', '\0')} }}`)
    .split(',')
    .map((name) => name.replaceAll('\0', ',').trim());
}

/** All hosts and groups that one `group_by` or `add_host` may create. */
export function readCreated(play: Play, task: Task): readonly Created[] {
  return (['host', 'group'] as const).flatMap((kind) =>
    stringsIn(listCreatedNames(task, kind))
      .flatMap(splitNames)
      .map((text) => describeCreated(play, task, kind, text)),
  );
}

const nameArguments: Readonly<Record<Created['how'], Record<Created['kind'], readonly string[]>>> =
  {
    group_by: { host: [], group: ['key', 'parents'] },
    add_host: { host: ['name', 'host', 'hostname'], group: ['groups', 'group', 'groupname'] },
  };

/** The values in the arguments of `group_by` or `add_host` that name hosts, or groups. */
export function listCreatedNames(task: Task, kind: Created['kind']): readonly Node[] {
  const keys = nameArguments[creatorOf(task)][kind];
  return keys.flatMap((key) => itemsAt(task.args, key));
}

/** The plays that run in turn: those of one playbook, or those of all playbooks if the user has named them. */
type Run = readonly Play[];

/** The first and the last index of one play, in each run that has it. */
type Positions = Map<Run, { readonly first: number; readonly last: number }>;

const positionsOf = oncePerObject(({ playbooks, isNamed }: Project) => {
  const runs = isNamed
    ? [playbooks.flatMap(({ plays }) => plays)]
    : playbooks.map(({ plays }) => plays);
  const positions = new Map<Play, Positions>();
  for (const run of runs)
    for (const [index, play] of run.entries()) {
      const byRun = memo(positions, play, (): Positions => new Map());
      byRun.set(run, { first: byRun.get(run)?.first ?? index, last: index });
    }
  return positions;
});

/** Whether a play can run before another, or before itself because it is imported twice. */
export function runsBefore(project: Project, earlier: Play, later: Play): boolean {
  const positions = positionsOf(project);
  for (const [run, { first }] of positions.get(earlier) ?? [])
    if (first < (positions.get(later)?.get(run)?.last ?? 0)) return true;
  return false;
}
