/**
 * What a variable may hold in a task, from the places that set it. A place counts if it is the nearest
 * or belongs to the inventory. Among several, the analysis of plays says which one the task gets.
 */
import { findDefinitions, type Definition } from '../../../ansible/analysis/definitions.js';
import { openPlays } from '../../../ansible/analysis/plays/open-plays.js';
import { listCandidates } from '../../../ansible/analysis/plays/task-values.js';
import { isTemplated } from '../../../ansible/playbooks/name-pattern.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../../base/data/memo.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import { spanOf, type Source } from '../../../base/source/source.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Node, StringNode } from '../../../formats/yaml/node.js';
import { listParts } from '../../../formats/yaml/walk.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { inferTemplate, parseLeniently, type Context, type Path } from './infer-type.js';
import {
  findOwnType,
  isBroken,
  limited,
  lookInto,
  maxPossibles,
  ofText,
  registered,
  unknown,
  type Possible,
} from './possible-types.js';
import { isOfPlays, runsWithTester } from './reaching-definitions.js';
import { weighValues, type Reach } from './weigh-values.js';
import type { Conditions } from './written-conditions.js';
import {
  classifyPath,
  findVarsParent,
  type ProjectPlace,
} from '../../../ansible/files/path-kind.js';

type LookUp = Context['lookUp'];

/** A longer chain of variables is not followed, so a cycle ends too. */
const maxDepth = 6;
/** How many values are read for one condition, so that the work stays linear. */
const maxReads = 2000;

/** Returns a function that gives the variables of some conditions. */
export function openVariableTypes(
  { use, sources }: LintedFiles,
  hosts: LintedHosts | undefined,
): (conditions: Conditions) => LookUp {
  const inline = once(() => groupedBy(listInline(hosts), ({ name }) => name));
  const plays = once(() => hosts && openPlays(use.project, hosts.inventory, hosts.resolved));
  const byName = new Map<string, ReturnType<typeof index>>();
  const define = (name: string): readonly Definition[] => {
    const { definitions } = findDefinitions(use.project, name, sources);
    if (!definitions.some(({ kind }) => kind === 'inventory')) return definitions;
    const read = inline().get(name) ?? [];
    const paths = new Set(read.map(({ span }) => span.source.path));
    return [...definitions.filter(({ span }) => !paths.has(span.source.path)), ...read];
  };
  // Of a name that is set very often, such as `result`, only the places in the same file count.
  const index = (name: string): ((path: string) => readonly Definition[] | undefined) => {
    const all = define(name);
    if (all.length <= maxPossibles) return () => all;
    const byFile = groupedBy(all, ({ span }) => span.source.path);
    return (path) =>
      (byFile.get(path)?.length ?? 0) > maxPossibles ? undefined : byFile.get(path);
  };
  const runsWith = runsWithTester(use.project);
  const findReach = (conditions: Conditions, name: string, isDirect: boolean): Reach => ({
    listCandidates: () =>
      listCandidates(use.project, plays(), conditions.owners.at(-1) ?? conditions.value, name),
    runsWith: (definition) => runsWith(definition, conditions.value.source),
    needsRun: (definition) =>
      isDirect && isOfPlays(definition) && !isAtHand(use.project, definition, conditions),
  });
  return (conditions) => {
    const byPath = new Map<string, readonly Possible[]>();
    let reads = 0;
    const lookUpAt =
      (depth: number): LookUp =>
      (path) =>
        memo(byPath, JSON.stringify([depth, path]), () => {
          const [name, ...keys] = withoutHostvars(path);
          const own = depth > maxDepth || ++reads > maxReads ? unknown : findOwnType(name);
          if (own !== undefined) return keys.reduce(lookInto, own);
          const inner = lookUpAt(depth + 1);
          const items = listItems(name, conditions, inner);
          if (items !== undefined) return alike(keys.reduce(lookInto, items));
          const definitions = memo(byName, name, index)(conditions.value.source.path);
          if (definitions === undefined) return unknown;
          const read = (definition: Definition): readonly Possible[] =>
            ++reads > maxReads
              ? unknown
              : keys.reduce(lookInto, ofDefinition(name, definition, inner));
          // A value in `hostvars`, or one that another value needs, may have been set for another host or task.
          const isDirect = depth === 0 && path[0] === name;
          return weighValues(
            choose(use.project, definitions, conditions, name),
            read,
            findReach(conditions, name, isDirect),
          );
        });
    return lookUpAt(0);
  };
}

function withoutHostvars(path: Path): Path {
  const [first, , name, ...keys] = path;
  return first === 'hostvars' && name !== undefined ? [name, ...keys] : path;
}

/** The values in the inventory itself, ranked like those of variables files. */
function listInline(hosts: LintedHosts | undefined): readonly (Definition & { name: string })[] {
  const layers = hosts?.views.all[0]?.listHosts().flatMap((host) => host.layers);
  const rank = ({ kind, name = 'all' }: Layer): Pick<Definition, 'kind' | 'owner'> =>
    kind === 'host' ? { kind: 'host_vars' } : { kind: 'group_vars', owner: name };
  return [...new Set(layers)]
    .filter(({ kind }) => !kind.endsWith('_vars'))
    .flatMap((layer) =>
      layer.vars.entries.map((entry) => ({
        ...rank(layer),
        name: entry.key,
        span: spanOf(entry),
        value: entry.value,
      })),
    );
}

/** Undefined unless `name` is the variable of the task's own loop. */
function listItems(
  name: string,
  { owners }: Conditions,
  lookUp: LookUp,
): readonly Possible[] | undefined {
  const task = owners.at(-1);
  const variable = nodeAt(task, 'loop_control', 'loop_var');
  if (name !== (variable?.kind === 'string' ? variable.value : 'item')) return undefined;
  const loop = nodeAt(task, 'loop') ?? nodeAt(task, 'with_items');
  if (loop === undefined) return unknown;
  const items = lookInto(ofValue(loop, lookUp).filter(({ isTrue }) => isTrue !== false));
  // `with_items` flattens a list of lists.
  return items.some(({ type }) => type === 'list') ? unknown : items;
}

/** Another condition may choose among items of different types. */
function alike(items: readonly Possible[]): readonly Possible[] {
  return items.every((item) => isBroken(item) || item.type === 'undefined') ? items : unknown;
}

/** Splits the definitions into those that reach the task, and those that the nearest one replaces. */
function choose(
  project: ProjectPlace,
  definitions: readonly Definition[],
  conditions: Conditions,
  name: string,
): readonly [nearest: readonly Definition[], others: readonly Definition[]] {
  const { owners } = conditions;
  const { source } = conditions.value;
  const own = placeOf(project, source);
  const isSetByRole = definitions.some(
    ({ span }) => placeOf(project, span.source).role === own.role,
  );
  const relevant = definitions.filter(({ kind, span }) => {
    const { role = own.role, isTest } = placeOf(project, span.source);
    const isNear = own.role === undefined || !isSetByRole || role === own.role;
    return (own.isTest || !isTest) && (isNear || kind === 'set_fact' || /^role_[pe]/.test(kind));
  });
  const isHere = ({ span }: Definition): boolean => span.source.path === source.path;
  const earlier = relevant.findLast((definition) => isSetEarlier(definition, conditions));
  if (earlier !== undefined) return [[earlier], relevant.filter((one) => one !== earlier)];
  const written = owners.map((owner) => nodeAt(owner, 'vars', name));
  const innermost = relevant.findLast(({ value }) => value && written.includes(value));
  // The `vars` of the other tasks and plays in this file do not reach it.
  const reaches = (one: Definition): boolean =>
    innermost === undefined
      ? !isHere(one) || !/^(?:task vars|play_vars)$/.test(one.kind)
      : one === innermost || /^(?:set_fact|register|include_vars|vars_files)$/.test(one.kind);
  return [relevant.filter(reaches), []];
}

/** Whether a task before the condition sets it, in the same play or file of tasks. */
function isSetEarlier({ kind, span }: Definition, { keyword, value, owners }: Conditions): boolean {
  const { start = 0, end = 0 } = owners.at(-1) ?? {};
  const [outermost] = owners;
  const first = outermost && nodeAt(outermost, 'hosts') ? outermost.start : 0;
  return (
    span.source.path === value.source.path &&
    /^(?:set_fact|register)$/.test(kind) &&
    first <= span.start &&
    span.start < (keyword === 'when' ? start : end)
  );
}

/** Whether the text alone shows that a task gets a value: an earlier task, its own `vars` or its own role sets it. */
function isAtHand(project: ProjectPlace, definition: Definition, conditions: Conditions): boolean {
  const { name, kind, span, value } = definition;
  if (kind === 'role_defaults' || kind === 'role_vars')
    return placeOf(project, span.source).role === placeOf(project, conditions.value.source).role;
  return (
    isSetEarlier(definition, conditions) ||
    (value !== undefined &&
      conditions.owners.some((owner) => nodeAt(owner, 'vars', name) === value))
  );
}

function placeOf(
  project: ProjectPlace,
  { path }: Source,
): { role: string | undefined; isTest: boolean } {
  const { home, isTest } = classifyPath(project, path);
  return { role: findVarsParent(project, path) === undefined ? home : undefined, isTest };
}

function ofDefinition(name: string, definition: Definition, lookUp: LookUp): readonly Possible[] {
  const { kind, value, span } = definition;
  const from = { name, span, isDefault: kind === 'role_defaults' };
  if (kind === 'register' && definition.isPart !== true) return [{ ...registered, from }];
  if (kind === 'vars_prompt') return [{ type: 'text', from }];
  // Before 2.19, `set_fact` made a boolean of a word such as `no`.
  return ofValue(value, lookUp).map((one) => ({
    from,
    ...one,
    ...(kind === 'set_fact' && one.isFlag === true && { wasConverted: true, mistake: undefined }),
  }));
}

const ofEncrypted = {
  string: { type: 'text', isTrue: true },
  int: { type: 'number' },
  float: { type: 'number' },
  bool: { type: 'boolean' },
  other: { type: 'unknown' },
} as const satisfies Record<string, Possible>;

export function ofValue(node: Node | undefined, lookUp: LookUp): readonly Possible[] {
  if (node === undefined || isSensitive(node)) return unknown;
  const at = (key?: string): readonly Possible[] => {
    if (node.kind !== 'map' || key === undefined)
      return listParts(node).length > maxPossibles
        ? unknown
        : alike(limited(listParts(node).flatMap((part) => ofValue(part, lookUp))));
    const part = nodeAt(node, key);
    return part === undefined ? [{ type: 'undefined' }] : ofValue(part, lookUp);
  };
  switch (node.kind) {
    case 'string':
      return isTemplated(node.value) ? ofTemplate(node, lookUp) : [ofText(node.value)];
    case 'unsafe':
      return [ofText(node.value)];
    case 'vault':
      return [ofEncrypted[node.sopsType ?? 'string']];
    case 'int':
    case 'float':
      return [{ type: 'number', isTrue: Boolean(node.value) }];
    case 'null':
      return [{ type: 'none', isTrue: false }];
    case 'list':
    case 'map':
      return [{ type: node.kind, isTrue: listParts(node).length > 0, at }];
    case 'bool':
      return [{ type: 'boolean' }];
    default:
      return unknown;
  }
}

const parseValue = oncePerObject(({ value }: StringNode) => parseLeniently(value));

function ofTemplate(node: StringNode, lookUp: LookUp): readonly Possible[] {
  const body = parseValue(node);
  return (body ? inferTemplate(body, { lookUp, guards: [] }) : unknown).map((one) => ({
    ...one,
    // Before 2.19, the result `False` became a boolean, so a word need not be a mistake here.
    mistake: undefined,
    wasConverted: one.type !== 'list' && one.type !== 'map',
  }));
}
