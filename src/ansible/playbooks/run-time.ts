/** What only a run decides: the groups and hosts that tasks create, and the variables that they set. */
import { constructedGroup } from '../../inventory/model/safe-name.js';
import { renamesGroups } from '../vars-files/play-settings.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import type { Span } from '../../base/source/source.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { itemsOf, mapsOf, stringsIn, textOf } from './fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { computesDefinitions } from './file-definitions.js';
import { listIncludeTasks, locateIncluded } from './loaded-files.js';
import type { Play, Project, TaskScope } from './model.js';
import {
  fitsPattern,
  hasFixedText,
  isTemplated,
  replaceTemplates,
  toPattern,
  type NamePattern,
} from './name-pattern.js';
import type { Gap, TextTest } from './project-files.js';
import {
  keyOfFiles,
  listDistinctScopes,
  listTaskFiles,
  listTasks,
  type PlacedTask,
} from './scope-files.js';
import { readsOnlyFacts } from './resolve-name.js';
import { isTaskFile } from './scopes.js';
import { listTaskTexts, mayName } from './task-words.js';
import { inputsOf, listAssigned, nameOfFile, type Task } from './tasks.js';
import { hasWord, mentions } from './word-search.js';

/** A group or host that `group_by` or `add_host` creates. */
export interface Created {
  readonly kind: 'group' | 'host';
  readonly how: 'group_by' | 'add_host';
  readonly play: Play;
  readonly span: Span;
  /** The name if it has fixed text, and otherwise the names in the task's loop and `vars`. */
  readonly patterns: readonly NamePattern[];
  /** True if the name has no fixed text, and may therefore be any other too. */
  readonly isOpen: boolean;
  /** True if it only reads facts. */
  readonly isOfFacts: boolean;
}

export function canCreate({ patterns }: Created, name: string): boolean {
  return patterns.some((pattern) => fitsPattern(pattern, name));
}

const createdByPlay = new WeakMap<Play, readonly Created[]>();

const createdInProject = oncePerObject((project: Project) => listCreated(project, project.plays));

export function listCreated(project: Project, plays?: readonly Play[]): readonly Created[] {
  if (plays === undefined) return createdInProject(project);
  return plays.flatMap((play) =>
    memo(createdByPlay, play, () =>
      listDistinctScopes(project, [play])
        .flatMap((scope) => creatingTasks(project, scope))
        .flatMap((task) => readCreated(play, task)),
    ),
  );
}

/** Returns a function that computes something once for all scopes with the same files. */
function oncePerFiles<T>(
  compute: (project: Project, scope: TaskScope) => T,
): (project: Project, scope: TaskScope) => T {
  const results = oncePerObject((_project: Project) => new Map<unknown, T>());
  return (project, scope) =>
    memo(results(project), keyOfFiles(scope), () => compute(project, scope));
}

const creatingTasks = oncePerFiles((project, scope) =>
  listTasks(
    project,
    scope,
    (text) => text.includes('group_by') || text.includes('add_host'),
  ).filter(({ action }) => action === 'group_by' || action === 'add_host'),
);

/** `text` is one name in the arguments of the task. */
export function describeCreated(
  play: Play,
  task: Task,
  kind: Created['kind'],
  text: string,
): Created {
  const how = task.action === 'group_by' ? 'group_by' : 'add_host';
  const isOpen = isTemplated(text) && !hasFixedText(toPattern(text));
  const literals = Array.from(text.matchAll(/["']([\w.-]+)["']/g), ([, word = '']) => word);
  const names = isOpen ? [...stringsIn(inputsOf(task), true), ...literals] : [text];
  // Ansible replaces spaces in the key of `group_by`, and applies `force_valid_group_names`.
  const spell = (written: string, index: number): string => {
    const part = written.replaceAll(' ', '-');
    if (kind !== 'group' || !renamesGroups(play.folder.config)) return part;
    // Only the first part can begin with the digit that Ansible replaces.
    return index === 0 ? constructedGroup(part) : constructedGroup(`_${part}`).slice(1);
  };
  const patterns = names
    .map(toPattern)
    .filter(hasFixedText)
    .map((parts) => parts.map(spell));
  const isOfFacts =
    replaceTemplates(text, (code) => (readsOnlyFacts(code) ? '' : '{{')) ===
    toPattern(text).join('');
  return { kind, how, play, span: task.node, patterns, isOpen, isOfFacts };
}

/** Splits at the commas outside templates. */
export function splitNames(text: string): readonly string[] {
  if (!toPattern(text).some((part) => part.includes(','))) return [text.trim()];
  return replaceTemplates(text, (code) => `{{ ${code.replaceAll(',', '\0')} }}`)
    .split(',')
    .map((name) => name.replaceAll('\0', ',').trim());
}

function readCreated(play: Play, task: Task): readonly Created[] {
  const read = (kind: Created['kind'], keys: readonly string[]): readonly Created[] =>
    keys
      .flatMap((key) => stringsIn(itemsOf(nodeAt(task.args, key))))
      .flatMap(splitNames)
      .map((text) => describeCreated(play, task, kind, text));
  return task.action === 'group_by'
    ? read('group', ['key', 'parents'])
    : [
        ...read('host', ['name', 'host', 'hostname']),
        ...read('group', ['groups', 'group', 'groupname']),
      ];
}

/** A task or prompt that may set a variable. */
export interface Setter {
  readonly how: 'set_fact' | 'register' | 'include_vars' | 'vars_prompt' | 'add_host';
  readonly span: Span;
  /** Undefined for a prompt, and for a task file that cannot be read. */
  readonly task?: Span;
  /** Undefined if it is not written down. */
  readonly value?: Node | undefined;
  /** Set for a task file, or a file of `include_vars`, that cannot be read. */
  readonly gap?: Gap | undefined;
}

/** What the play and its roles may set while they run. All but `vars_prompt` last into later plays. */
export function findSetters(project: Project, play: Play, name: string): readonly Setter[] {
  const byName = memo(settersByPlay, play, () => new Map<string, readonly Setter[]>());
  const setters = memo(byName, name, () => collectSetters(project, play, name));
  // A file that was encrypted may have been opened since.
  if (setters.some(({ gap }) => gap?.kind === 'encrypted')) byName.delete(name);
  return setters;
}

const settersByPlay = new WeakMap<Play, Map<string, readonly Setter[]>>();

function collectSetters(project: Project, play: Play, name: string): readonly Setter[] {
  const prompts = mapsOf(nodeAt(play.node, 'vars_prompt'))
    .filter((prompt) => textOf(nodeAt(prompt, 'name')) === name)
    .map((span): Setter => ({ how: 'vars_prompt', span }));
  const written = mayName(project, play, name) ? name : undefined;
  const scopes =
    written === undefined ? listOpenScopes(project, play) : listDistinctScopes(project, [play]);
  const inScopes = scopes.flatMap((scope) => {
    const { tasks, unparsed } = findCandidates(
      project,
      scope,
      written !== undefined && maySetIn(project, scope, written) ? written : undefined,
    );
    return [
      ...tasks.flatMap((task) => readSetters(task, name)),
      ...unparsed,
      ...includedFiles(project, scope).flatMap((included) => findIncluded(project, included, name)),
    ];
  });
  return [...prompts, ...inScopes];
}

/** Most files that have a name only read it, and set nothing. An encrypted file may set any. */
function maySetIn(project: Project, scope: TaskScope, name: string): boolean {
  return settingTexts(project, scope).some((text) => isVaultText(text) || hasWord(text, name));
}

const settingTexts = oncePerFiles((project, scope) =>
  [
    ...(scope.use === undefined ? [scope.play.node.source.text] : []),
    ...listTaskTexts(project, scope),
  ].filter((text) => setsVariables.test(text) || isVaultText(text)),
);

const setsVariables = /set_fact|register|add_host/;

const openScopes = new WeakMap<Play, readonly TaskScope[]>();

/** The scopes that may set a variable without having its name. */
function listOpenScopes(project: Project, play: Play): readonly TaskScope[] {
  return memo(openScopes, play, () =>
    listDistinctScopes(project, [play]).filter((scope) => {
      const { tasks, unparsed } = findCandidates(project, scope, undefined);
      return tasks.length + unparsed.length + includedFiles(project, scope).length > 0;
    }),
  );
}

interface Candidates {
  readonly tasks: readonly Task[];
  readonly unparsed: readonly Setter[];
}

/** Without a name, these are the candidates for any name that the tasks do not have. */
function findCandidates(project: Project, scope: TaskScope, name: string | undefined): Candidates {
  const matters = (task: Task): boolean =>
    name === undefined
      ? task.action === 'set_fact' && listAssigned(task).some(({ key }) => isTemplated(key))
      : readSetters(task, name).length > 0;
  return memo(candidatesByName(project, scope), name, () => ({
    tasks: listTasks(project, scope, maySet(name)).filter(matters),
    unparsed: listUnparsed(project, scope, maySet(name)),
  }));
}

/** The task files whose text may set the variable, but which have an error or are outside the project. */
function listUnparsed(project: Project, scope: TaskScope, setsName: TextTest): readonly Setter[] {
  const test = (text: string): boolean => setsName(text) || text.includes('include_vars');
  return listTaskFiles(project, scope)
    .filter(isTaskFile)
    .flatMap((path): Setter | [] => {
      const { gap } = project.files.parseIf(path, test);
      return gap === undefined ? [] : { how: 'set_fact', span: gap.span, gap };
    });
}

/** The `vars` of the blocks and tasks in a scope, which apply only to those tasks and to what they include. */
export function findTaskVars(project: Project, scope: TaskScope, name: string): readonly Span[] {
  if (!mayName(project, scope.play, name)) return [];
  const test = (text: string): boolean =>
    text.includes(name) && ['', '"', "'", ' '].some((end) => text.includes(`${name}${end}:`));
  const maps = listTasks(project, scope, test).flatMap(({ vars }) => vars);
  return [...new Set(maps)].flatMap((vars) => findEntry(vars, name)?.value ?? []);
}

const candidatesByName = oncePerFiles(() => new Map<string | undefined, Candidates>());

function maySet(name: string | undefined): TextTest {
  return (text) =>
    name !== undefined && hasWord(text, name)
      ? setsVariables.test(text)
      : computesDefinitions(text);
}

function readSetters(task: Task, name: string): readonly Setter[] {
  const { node, action } = task;
  const registered = nodeAt(node, 'register');
  if (registered !== undefined && textOf(registered) === name)
    return [{ how: 'register', span: registered, task: node }];
  if (action !== 'set_fact' && action !== 'add_host') return [];
  return listAssigned(task)
    .filter(({ key }) => fitsPattern(toPattern(key), name))
    .map(({ key, value }) => ({
      how: action,
      span: value,
      task: node,
      value: key === name ? value : undefined,
    }));
}

interface Included {
  readonly task: PlacedTask;
  readonly paths: readonly string[];
  readonly gap: Gap | undefined;
}

const includedFiles = oncePerFiles((project, scope) =>
  listIncludeTasks(project, scope).map((task): Included => {
    const { files } = project;
    const located = locateIncluded(task);
    const paths = located.paths.filter((path) => files.admits(path));
    const name = nameOfFile(task);
    const note = (kind: Gap['kind'], reason: string): Included => ({
      task,
      paths,
      gap: files.note(kind, name, task.node, `\`${name}\` ${reason}`),
    });
    if (paths.length > 0) return { task, paths, gap: undefined };
    if (located.isTemplated) return note('templated', 'is a name that only a run decides');
    return located.paths.length > 0
      ? note('outside', 'is outside the project')
      : note('missing-file', 'does not exist');
  }),
);

function findIncluded(
  { files }: Project,
  { task, paths, gap }: Included,
  name: string,
): readonly Setter[] {
  const [how, span] = ['include_vars' as const, task.node];
  const holder = textOf(nodeAt(task.args, 'name'));
  if (holder !== undefined)
    return fitsPattern(toPattern(holder), name) ? [{ how, span, task: span }] : [];
  if (gap !== undefined) return [{ how, span, task: span, gap }];
  return paths.flatMap((path): Setter | [] => {
    const parsed = files.parseIf(path, mentions([name]));
    if (parsed.gap !== undefined) return { how, span, task: span, gap: parsed.gap };
    const value = nodeAt(parsed.root, name);
    return value === undefined ? [] : { how, span: value, task: span, value };
  });
}

/** For each play, its position in each run that has it. Named playbooks run one after the other. */
const positionsOf = oncePerObject(({ playbooks, isNamed }: Project) => {
  const runs = isNamed
    ? [playbooks.flatMap(({ plays }) => plays)]
    : playbooks.map(({ plays }) => plays);
  const positions = new Map<Play, Map<unknown, { first: number; last: number }>>();
  for (const run of runs)
    for (const [index, play] of run.entries()) {
      const own = memo(positions, play, () => new Map<unknown, { first: number; last: number }>());
      own.set(run, { first: own.get(run)?.first ?? index, last: index });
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
