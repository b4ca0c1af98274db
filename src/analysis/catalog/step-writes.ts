/**
 * Lists what each *step* of a run (a task, or the start of a play, role or file) may set for later steps, from its text
 * alone. `diff` uses this to follow an edit: if the first task here differs, so may the second.
 *
 *     - set_fact: {port: 8080}               # writes `port`
 *     - debug: {msg: "{{ port }}"}           # reads `port`, as `step-reads.ts` finds
 *
 * Writers and readers are matched by strings, called *words*. Most words are names of variables. Two stand for other
 * effects: `courseOfRun` for which hosts run which plays, and `wordOfRole` for whether a role has run.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { stringsIn, mapsOf } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { mapAt } from '../playbooks/nodes.js';
import type { ProjectFiles } from '../playbooks/project-files.js';
import { exposeRole } from '../playbooks/role-order.js';
import { listAssigned, listRegistered, isOptional } from '../playbooks/tasks.js';
import { noHost } from '../plays/hosts.js';
import { listVarsFiles, listPlayVars } from '../plays/play-vars.js';
import { hasFlag } from '../plays/conditions.js';
import { findWriteOf } from '../plays/state.js';
import type { PlayRun, Step } from '../plays/trace.js';
import { type PlayLayer, type Stack, allNames } from '../plays/written-layers.js';
import { endOf } from '../traces/steps.js';
import { courseOfRun, isRepeated, listLoopWords, wordOfRole } from './step-reads.js';
import type { Words } from './words.js';
import { listRoleLayers } from './unknown.js';
import { findLastRegister } from './keywords.js';

export interface Writes {
  /** The variables that it sets or loads. An edit of the step may change any of them. */
  readonly variables: Words;
  /**
   * The part of `variables` that may change for later steps if this step is not edited, but reads something that has
   * changed. That is all of them, except that an included role without `public: true` passes on only its parameters.
   */
  readonly passedOn: Words;
  /** The names that it registers, and the words for its other effects, such as a change of the groups. */
  readonly others: Words;
  /** True if these writes also reach other hosts than the one that runs the step. */
  readonly isShared: boolean;
}

/** The words of the roles that Ansible may skip somewhere in a run, because it has run them before. */
const listRepeatedRoles = oncePerObject(
  ({ steps }: PlayRun): ReadonlySet<string> => new Set(steps.filter(isRepeated).map(wordOfRole)),
);

export const listWrites = oncePerObject((step: Step): Writes => {
  const { task, use, kind, node } = step;
  const action = task?.action ?? '';
  const facts = listFacts(step);
  // `group_by` and `add_host` change the groups. `meta: end_host` ends a play for a host, and `meta: "{{ action }}"`
  // may. Every step reads `courseOfRun`, so that word also serves for variables whose names cannot be listed.
  const changesCourse =
    setsUnlistedNames(step, facts) ||
    /^(?:group_by|add_host)$/.test(action) ||
    (action === 'meta' && /end_|\{/.test(stringsIn([node]).join()));
  const roleParameters =
    kind === 'role' ? [...mapsOf(nodeAt(node, 'vars')), ...mapsOf(use?.params)] : [];
  // The variables of a play are not among its writes, although `listDefinitions` has them.
  const variables = [
    ...facts,
    ...listKeys(kind === 'play' ? [] : [...listDefinitions(step), ...roleParameters]),
  ];
  return {
    variables,
    passedOn: isPrivateRole(step) ? listKeys(roleParameters) : variables,
    others: [
      listRegistered(task?.node).map(({ name }) => name),
      changesCourse ? courseOfRun : [],
      listRepeatedRoles(step.run).has(wordOfRole(step)) ? wordOfRole(step) : [],
    ].flat(),
    // `add_host` and `meta: end_play` affect other hosts, while `group_by` affects only its own.
    isShared:
      (changesCourse && /^(?:add_host|meta)$/.test(action)) ||
      hasFlag(step, 'run_once') ||
      hasFlag(step, 'delegate_facts'),
  };
});

/** The names that `set_fact` sets: the keys of a map that its loop turns into variables, or else its arguments. */
function listFacts(step: Step): Words {
  return step.task?.action === 'set_fact'
    ? (listLoopWords(step) ?? listAssigned(step.task).map(({ key }) => key))
    : [];
}

/**
 * Whether a step may set variables whose names we cannot list: a `set_fact` that computes them, or an `include_vars`
 * with too many candidates to parse.
 */
function setsUnlistedNames(step: Step, facts: Words): boolean {
  return step.task?.action === 'set_fact'
    ? facts.length === 0 || facts.some(isTemplated)
    : listFileSets(step).some(({ paths: unparsedPaths }) => unparsedPaths);
}

function listKeys(maps: readonly MapNode[]): Words {
  return maps.flatMap(({ entries }) => entries.map(({ key }) => key));
}

/** Whether a step starts an included role whose variables only its own tasks see. */
export const isPrivateRole = oncePerObject(({ kind, use, run, play }: Step): boolean => {
  if (kind !== 'role' || use?.how !== 'include_role') return false;
  // These are the `defaults/` and `vars/` that the rest of the play sees, as it does with `public: true`.
  const { defaults, vars } = exposeRole(run.project, play, use);
  return defaults.length + vars.length === 0;
});

/** The maps of variables that a play, a role or `include_vars` may load, for any host. */
export const listDefinitions = oncePerObject((step: Step): readonly MapNode[] => {
  const { kind, run } = step;
  const { files } = run.project;
  // A role loads its `defaults/` and `vars/`.
  if (kind === 'role') return toMaps(files, listRoleLayers(step));
  // A task loads the files of its `include_vars`.
  if (kind !== 'play')
    return listFileSets(step).flatMap(
      (fileSet) =>
        // Of too many candidates to parse, only those with templates are needed, since the others read nothing.
        fileSet.paths?.flatMap((path) => mapsOf(files.parseIf(path, isTemplated).root)) ??
        toMaps(files, fileSet(allNames)),
    );
  // A play loads its `vars` and `vars_files`. The name of such a file may be a template, so it is resolved for each
  // host, at the start and at the end of the play.
  const hosts = nodeAt(step.node, 'vars_files') === undefined ? [] : [...run.listHosts()];
  const ofFiles = new Set(
    hosts.flatMap((host) =>
      [step, endOf(run)].flatMap((reader) => listVarsFiles({ step: reader, host }, allNames)),
    ),
  );
  return toMaps(files, [...listPlayVars(run, allNames), ...ofFiles]);
});

/**
 * A *layer* is one map of variables, `vars`. For `include_vars: {file: "{{ os }}.yml", name: x}`, that map has only
 * the key `x`, and `holds` has the paths of the files that may become its value. Their maps are listed too.
 */
function toMaps(files: ProjectFiles, layers: readonly PlayLayer[]): readonly MapNode[] {
  return layers.flatMap(({ vars, holds: nestedPaths = [], result: unknownValue }) => {
    const contents = nestedPaths.flatMap((path) => mapsOf(files.parseIf(path).root));
    // If the value of `x` is unknown, `vars` does not show what it reads. So each file also gives `{x: content}`.
    const underName = unknownValue
      ? contents.map((content) => mapAt(vars, [[vars.entries[0]?.key ?? '', content]]))
      : [];
    return [vars, ...contents, ...underName];
  });
}

/**
 * The paths of the files of variables that a step may load. `all` has every one, and `holds` only those that become the
 * value of one variable, through `include_vars` with `name`.
 */
export function listLoadedPaths(step: Step): Readonly<Record<'all' | 'holds', readonly string[]>> {
  const nestedPaths = listFileSets(step).flatMap((fileSet) =>
    fileSet.paths ? [] : fileSet(allNames).flatMap((layer) => layer.holds ?? []),
  );
  return {
    holds: nestedPaths,
    all: [
      ...nestedPaths,
      ...listFileSets(step).flatMap(({ paths = [] }) => paths),
      ...listDefinitions(step).map(({ source }) => source.path),
    ],
  };
}

/**
 * The sets of files that an `include_vars` may load. There may be several, since each host and each item of its loop
 * may name other files. `fileSet(allNames)` parses the files of a set and gives their variables. A set with too many
 * files to parse has `fileSet.paths`, which is then used instead.
 */
function listFileSets(step: Step): readonly Stack[] {
  if (step.task?.action !== 'include_vars') return [];
  // The interpreter has recorded each `include_vars` in `state.loaded`. The `guesses` of that record are all that the
  // task may load, whatever its conditions give.
  return findWriteOf(step, step.run.state.loaded.find(allNames))?.guesses(noHost) ?? [];
}

/**
 * The last task before `step` that registers a name, if every host that gets to `step` has passed it. The earlier tasks
 * that register the same name then do not matter.
 */
export function findRegistering(step: Step, name: string): Step | undefined {
  const write = step.task && findLastRegister(step, name);
  if (write === undefined || write.isShared) return undefined;
  const { scope, isHandler, node } = write.step;
  // Two steps with the same scope lie in the same play, includes and blocks, and so inherit the same conditions.
  return scope === step.scope && !isHandler && !isOptional(node) ? write.step : undefined;
}
