/**
 * The variables that tasks leave behind for a host: those of `include_vars`, and above them those of
 * `set_fact` and `register`. Each is a layer, which has a condition unless the task has certainly set it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { mapsOf, textOf } from '../playbooks/fields.js';
import { computesDefinitions } from '../playbooks/file-definitions.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { fitsPattern, isTemplated, toPattern } from '../playbooks/name-pattern.js';
import { mapAt, undecidedAt } from '../playbooks/resolve-name.js';
import type { VarsSource } from '../playbooks/role-order.js';
import { findSetters, type Setter } from '../playbooks/run-time.js';
import { listAssigned, nameOfFile, type Task } from '../playbooks/tasks.js';
import { hasWord } from '../playbooks/word-search.js';
import { listEarlier } from './earlier-steps.js';
import { findInFolder, findNamed } from './find-named.js';
import { findReach, hasFlag, listRounds, lowest, type Round } from './rounds.js';
import { isStep, type Reach, type Run, type Step } from './run.js';
import { walkSteps, type StepFilter } from './walk-steps.js';

/** Lowest first. With a name, tasks that cannot set it are left out. */
export function listLasting(run: Run, scope: TaskScope, name?: string): readonly VarsSource[] {
  const list = (filter: StepFilter, how: RegExp): readonly VarsSource[] => {
    const { steps, unordered, gaps } = listEarlier(run, scope, filter);
    const sources = [
      ...steps.flatMap(({ step, isCertain }) => {
        const own = readStep(run, step, name);
        return isCertain ? own : own.map(asPossible);
      }),
      ...[...new Set(gaps)].map((gap): VarsSource => ({
        kind: 'set_fact',
        from: scope.play.node,
        condition: '',
        gap,
      })),
    ];
    if (name === undefined) return [...sources, ...listUnordered(run, scope, unordered, filter)];
    const others = [...new Set([...unordered, scope.play])].flatMap((play) =>
      findSetters(run.project, play, name).filter(
        (setter) => how.test(setter.how) && (unordered.includes(play) || isInHandler(play, setter)),
      ),
    );
    return [...sources, ...others.map((setter) => sourceOfSetter(setter, name))];
  };
  return [
    ...list(loads, /^include_vars$/),
    ...list(settersOf(run.project, name), /^(?:set_fact|register)$/),
  ];
}

/** No name is being evaluated while all variables are listed, so any task may be. */
function listUnordered(
  run: Run,
  scope: TaskScope,
  plays: readonly Play[],
  filter: StepFilter,
): readonly VarsSource[] {
  const handlers = isStep(scope) && scope.kind !== 'play' ? [scope.play] : [];
  return [...new Set([...plays, ...handlers])]
    .filter((play) => play === scope.play || run.appliesTo(play) !== 'no')
    .flatMap((play) =>
      walkSteps(run, play, filter).steps.filter(
        (step) => step.isOutOfOrder || plays.includes(play),
      ),
    )
    .flatMap((step) => readStep(run, step, undefined).map(asPossible));
}

function isInHandler({ node }: Play, { task }: Setter): boolean {
  const handlers = nodeAt(node, 'handlers');
  if (task === undefined) return false;
  return (
    /[/\\]handlers[/\\]/.test(task.source.path) ||
    (handlers?.source === task.source && handlers.start <= task.start && task.start < handlers.end)
  );
}

const loads: StepFilter = {
  test: (text) => text.includes('include_vars'),
  accepts: ({ task }) => task?.action === 'include_vars',
};

const filters = oncePerObject(
  (_files: Project['files']) => new Map<string | undefined, StepFilter>(),
);

function settersOf({ files }: Project, name: string | undefined): StepFilter {
  return memo(filters(files), name, () => ({
    test: (text) =>
      /set_fact|register/.test(text) &&
      (name === undefined || hasWord(text, name) || computesDefinitions(text)),
    accepts: ({ task }) =>
      task !== undefined && listNames(task).some((key) => name === undefined || mayBe(key, name)),
  }));
}

function listNames(task: Task): readonly string[] {
  const registered = textOf(nodeAt(task.node, 'register'));
  return [
    ...(task.action === 'set_fact' ? listAssigned(task).map(({ key }) => key) : []),
    ...(registered === undefined ? [] : [registered]),
  ];
}

export function mayBe(key: string, name: string): boolean {
  return key === name || (isTemplated(key) && fitsPattern(toPattern(key), name));
}

const asPossible = oncePerObject((source: VarsSource): VarsSource => ({
  ...source,
  condition: source.condition ?? '',
}));

const ofSetters = oncePerObject((_setter: Setter) => new Map<string, VarsSource>());

function sourceOfSetter(setter: Setter, name: string): VarsSource {
  const { how: kind, span, value = undecidedAt(span), gap } = setter;
  return memo(ofSetters(setter), name, () => ({
    kind,
    from: mapAt(span, [[name, value]]),
    condition: '',
    gap,
  }));
}

function readStep(run: Run, step: Step, name: string | undefined): readonly VarsSource[] {
  const { task } = step;
  if (task === undefined) return [];
  const isLoad = task.action === 'include_vars';
  const read = (): readonly VarsSource[] => {
    // The first host decides for all, and may not be this one.
    const isShared = hasFlag(step, 'run_once');
    const isDelegated = hasFlag(step, 'delegate_facts');
    const rounds = listRounds(run, step, isShared ? 'any host' : 'host');
    return rounds.flatMap((round) => {
      const own = findReach(run, step, round);
      // In a loop, `set_fact` reads what its earlier rounds have set.
      const isDoubtful = isDelegated || (!isLoad && rounds.length > 1 && readsOwn(task));
      const reach = lowest(isShared && own === 'no' ? 'may' : own, isDoubtful ? 'may' : 'yes');
      if (reach === 'no' && !(isDoubtful && rounds.length > 1)) return [];
      return isLoad
        ? readLoad(run, step, task, round, reach)
        : readFacts(run, task, round, reach, name);
    });
  };
  const sources =
    isLoad || task.action === 'set_fact'
      ? run.keep(step, isLoad ? '' : (name ?? ''), read, [])
      : [];
  return [...sources, ...readRegister(task)];
}

function readsOwn(task: Task): boolean {
  const text = task.node.source.text.slice(task.node.start, task.node.end);
  return listAssigned(task).some(({ key }) => text.split(key).length > 2);
}

/** Even a task that is skipped has a result. */
const readRegister = oncePerObject(({ node }: Task): readonly VarsSource[] => {
  const span = nodeAt(node, 'register');
  const name = textOf(span);
  return span === undefined || name === undefined
    ? []
    : [{ kind: 'register', from: mapAt(span, [[name, undecidedAt(span)]]), condition: '' }];
});

function readLoad(
  run: Run,
  step: Step,
  task: Task,
  round: Round,
  reach: Reach,
): readonly VarsSource[] {
  const kind = 'include_vars';
  const folder = textOf(nodeAt(task.args, 'dir'));
  const { paths, isKnown, gap } = round.gap
    ? { paths: [], isKnown: false, gap: round.gap }
    : folder === undefined
      ? findNamed(run, step, round.scope, nameOfFile(task))
      : findInFolder(run, step, round.scope, folder);
  const isCertain = reach === 'yes' && isKnown && nodeAt(task.args, 'hash_behaviour') === undefined;
  const condition = isCertain ? undefined : '';
  const written = textOf(nodeAt(task.args, 'name'));
  if (written === undefined)
    return [
      ...paths.map((from): VarsSource => ({ kind, from, condition })),
      ...(gap ? [{ kind, from: task.node, condition: '', gap } as const] : []),
    ];
  const holder = run.resolver.resolve(round.scope, written, task.node);
  const files =
    isCertain && !gap ? paths.map((path) => run.project.files.parseIf(path)) : undefined;
  const maps =
    files?.every(({ gap: own }) => own === undefined) && files.flatMap(({ root }) => mapsOf(root));
  const value = maps ? joinMaps(task.node, maps) : undecidedAt(task.node);
  const isKnownMap = value.kind === 'map' && holder.reach === 'known';
  const from = keepMap(task.node, [holder.text, isKnownMap, ...paths].join('\n'), () =>
    mapAt(value, [[holder.text, value]]),
  );
  return [{ kind, from, condition: isKnownMap ? undefined : '' }];
}

function joinMaps(span: Node, maps: readonly MapNode[]): Node {
  const entries = new Map(maps.flatMap((map) => map.entries.map((entry) => [entry.key, entry])));
  return { ...(maps[0] ?? mapAt(span, [])), entries: [...entries.values()] };
}

const keptMaps = oncePerObject((_owner: object) => new Map<unknown, MapNode>());

/** Hosts with the same results get the same layer. */
function keepMap(owner: object, key: unknown, create: () => MapNode): MapNode {
  return memo(keptMaps(owner), key, create);
}

/** A template of `set_fact` is evaluated at once, so its layer has the result. */
function readFacts(
  { resolver }: Run,
  task: Task,
  { scope }: Round,
  reach: Reach,
  name: string | undefined,
): readonly VarsSource[] {
  return listAssigned(task)
    .filter(({ key }) => name === undefined || mayBe(key, name))
    .flatMap((entry) => {
      const key = resolver.resolve(scope, entry.key, entry);
      if (name !== undefined && !mayBe(key.text, name)) return [];
      const result = reach === 'yes' ? resolver.evaluate(scope, entry.value) : undefined;
      const isCertain = key.reach === 'known' && result !== undefined && !becomesBoolean(result);
      const value =
        key.reach === 'known' ? (isCertain ? result : entry.value) : undecidedAt(entry.value);
      const from = toMap(entry, key.reach === 'known' ? key.text : (name ?? key.text), value);
      return { kind: 'set_fact', from, condition: isCertain ? undefined : '' } as const;
    });
}

function toMap(entry: Entry, key: string, value: Node): MapNode {
  const text = value.kind === 'string' || value.kind === 'int' || value.kind === 'bool';
  const own = value === entry.value ? '' : text ? `${value.kind} ${value.value}` : undefined;
  const create = (): MapNode => ({ ...mapAt(entry, []), entries: [{ ...entry, key, value }] });
  return own === undefined ? create() : keepMap(entry, `${key}\n${own}`, create);
}

/** Older versions of Ansible convert these words. */
function becomesBoolean(value: Node): boolean {
  return /^(?:true|false|yes|no)$/i.test(textOf(value) ?? '');
}
