/**
 * What a variable may hold in a task, from the places that set it. A place counts if it is the nearest
 * or belongs to the inventory. Among several, the analysis of plays says which one the task gets.
 */
import type { Definition } from '../../analysis/search/definitions.js';
import { openPlays } from '../../analysis/traces/open-plays.js';
import { listCandidates } from '../../analysis/traces/task-values.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { memo, once } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { listParts } from '../../formats/yaml/walk.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { inferTemplate, parseValue, type Context, type Path } from './infer-type.js';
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
import {
  chooseDefinitions,
  indexDefinitions,
  isAtHand,
  isOfPlays,
  runsWithTester,
  type Reader,
} from './reaching-definitions.js';
import { weighValues, type WayToCondition } from './weigh-values.js';
import type { Conditions } from './written-conditions.js';

type LookUp = Context['lookUp'];

/** A longer chain of variables is not followed, so a cycle ends too. */
const maxDepth = 6;
/** How many values are read for one condition, so that the work stays linear. */
const maxReads = 2000;

/** Returns a function that gives the variables of some conditions. */
export function openVariableTypes(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): (conditions: Conditions) => LookUp {
  const { use } = files;
  const listDefinitions = indexDefinitions(files, hosts);
  const plays = once(() => hosts && openPlays(use.project, hosts.inventory, hosts.resolved));
  const runsWith = runsWithTester(use.project);
  const findReach = (conditions: Conditions, name: string, isDirect: boolean): WayToCondition => ({
    listCandidates: () =>
      listCandidates(use.project, plays(), conditions.owners.at(-1) ?? conditions.value, name),
    runsWith: (definition) => runsWith(definition, conditions.value.source),
    needsRun: (definition) =>
      isDirect && isOfPlays(definition) && !isAtHand(use.project, definition, readerOf(conditions)),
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
          const definitions = listDefinitions(name, conditions.value.source.path);
          if (definitions === undefined) return unknown;
          const read = (definition: Definition): readonly Possible[] =>
            ++reads > maxReads
              ? unknown
              : keys.reduce(lookInto, ofDefinition(name, definition, inner));
          // A value in `hostvars`, or one that another value needs, may have been set for another host or task.
          const isDirect = depth === 0 && path[0] === name;
          return weighValues(
            chooseDefinitions(use.project, definitions, readerOf(conditions), name),
            read,
            findReach(conditions, name, isDirect),
          );
        });
    return lookUpAt(0);
  };
}

function readerOf({ keyword, value, owners }: Conditions): Reader {
  return { source: value.source, owners, seesOwnResult: keyword !== 'when' };
}

function withoutHostvars(path: Path): Path {
  const [first, , name, ...keys] = path;
  return first === 'hostvars' && name !== undefined ? [name, ...keys] : path;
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

function ofTemplate(node: StringNode, lookUp: LookUp): readonly Possible[] {
  return inferTemplate(parseValue(node.value), { lookUp, guards: [] }).map((one) => ({
    ...one,
    // Before 2.19, the result `False` became a boolean, so a word need not be a mistake here.
    mistake: undefined,
    wasConverted: one.type !== 'list' && one.type !== 'map',
  }));
}
