/**
 * Infers the types that a variable may have in a condition, from the values that the project writes for it. For
 * `when: packages`, the definition `packages: [git]` gives a list. A value with a template is followed into the
 * variables that it reads. If several definitions can reach the task, `weigh-values.ts` decides which of them count.
 */
import type { Definition } from '../../analysis/search/definitions.js';
import { listCandidates } from '../../analysis/traces/task-values.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { memo } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { listParts } from '../../formats/yaml/walk.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import {
  inferTemplate,
  parseValue,
  type LookUp,
  type VariablePath,
  ofConstant,
} from './infer-type.js';
import {
  findOwnType,
  isBroken,
  limited,
  lookInto,
  maxPossibles,
  ofText,
  registered,
  unknown,
  type PossibleType,
} from './possible-types.js';
import {
  chooseDefinitions,
  indexDefinitions,
  isAtHand,
  isOfPlays,
  runsWithTester,
} from './reaching-definitions.js';
import { weighValues } from './weigh-values.js';
import type { Conditions } from './written-conditions.js';
import { playsOf } from '../plays/ask-project.js';
import { findItemName } from '../../analysis/playbooks/tasks.js';

/** A longer chain of variables is not followed, so a cycle ends too. */
const maxDepth = 6;
/** How many values are read for one condition, so that the work stays linear. */
const maxReads = 2000;

/**
 * Returns a function that takes the conditions of one keyword, such as one `when`, and gives their `LookUp`: a function
 * from a variable and its keys to the types that the value may have there.
 */
export function openVariableTypes(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): (conditions: Conditions) => LookUp {
  const { project } = files;
  const listDefinitions = indexDefinitions(files, hosts);
  const runsWith = runsWithTester(project);
  return ({ keyword, value, owners }) => {
    const { source } = value;
    // `owners` are the play and the blocks around the conditions, and last their task.
    const task = owners.at(-1);
    // `failed_when` and the like see what their own task registers, and `when` does not.
    const reader = { source, owners, seesOwnResult: keyword !== 'when' };
    const typesByDepthAndPath = new Map<string, readonly PossibleType[]>();
    let reads = 0;
    // The two functions below call each other, one level deeper for each template on the way:
    //
    //     when: tls                # `tls` is looked up at depth 0
    //     tls: "{{ site.tls }}"    # so `site.tls` is looked up at depth 1
    //
    // `lookUpAt` only adds a cache to `findTypes`.
    const lookUpAt =
      (depth: number): LookUp =>
      (path) =>
        memo(typesByDepthAndPath, JSON.stringify([depth, path]), () => findTypes(path, depth));
    const findTypes = (path: VariablePath, depth: number): readonly PossibleType[] => {
      const [name, ...keys] = withoutHostvars(path);
      if (depth > maxDepth || ++reads > maxReads) return unknown;
      // `lookInto` takes one key, and gives the types under it. First come the variables that Ansible sets.
      const ofAnsible = findOwnType(name);
      if (ofAnsible !== undefined) return keys.reduce(lookInto, ofAnsible);
      const lookUpDeeper = lookUpAt(depth + 1);
      // Then the item of the task's loop, and last the variables that the project defines.
      if (name === findItemName(task))
        return unlessMixed(keys.reduce(lookInto, ofItems(task, lookUpDeeper)));
      const definitions = listDefinitions(name, source.path);
      if (definitions === undefined) return unknown;
      const typesOf = (definition: Definition): readonly PossibleType[] =>
        ++reads > maxReads
          ? unknown
          : keys.reduce(lookInto, ofDefinition(name, definition, lookUpDeeper));
      // True if the condition itself reads the variable of its own host. A value in `hostvars`, or one that another
      // value needs, may have been set for another host or task, so it need not reach this task.
      const isReadByCondition = depth === 0 && path[0] === name;
      // `chooseDefinitions` keeps the definitions that can reach the task, and `weighValues` marks the types of
      // those that may lose. It can ask the three questions below.
      return weighValues(chooseDefinitions(project, definitions, reader, name), typesOf, {
        // From which places may each host get the value at this task?
        listCandidates: () =>
          listCandidates(project, hosts && playsOf(project, hosts), task ?? value, name),
        // May one playbook load both the definition and the file of the condition?
        runsWith: (definition) => runsWith(definition, source),
        // Does a play, role or task set it, without the text alone showing that this task gets it?
        needsRun: (definition) =>
          isReadByCondition && isOfPlays(definition) && !isAtHand(project, definition, reader),
      });
    };
    return lookUpAt(0);
  };
}

/** Turns `hostvars[host].port` into `port`. */
function withoutHostvars(path: VariablePath): VariablePath {
  const [first, , name, ...keys] = path;
  return first === 'hostvars' && name !== undefined ? [name, ...keys] : path;
}

/** The types of the items of a task's loop. */
function ofItems(task: Node | undefined, lookUp: LookUp): readonly PossibleType[] {
  const loop = nodeAt(task, 'loop') ?? nodeAt(task, 'with_items');
  if (loop === undefined) return unknown;
  // An empty list (`isTrue: false`) has no items.
  const items = lookInto(ofValue(loop, lookUp).filter(({ isTrue }) => isTrue !== false));
  // `with_items` flattens a list of lists.
  return items.some(({ type }) => type === 'list') ? unknown : items;
}

/**
 * Keeps the types of items only if each is undefined, or certainly no boolean (`isBroken`). Otherwise it gives
 * `unknown`, since another condition may select just the booleans.
 */
function unlessMixed(items: readonly PossibleType[]): readonly PossibleType[] {
  return items.every((item) => isBroken(item) || item.type === 'undefined') ? items : unknown;
}

/** The types that one definition gives. Each records in `from` where it is set, for the message. */
function ofDefinition(
  name: string,
  definition: Definition,
  lookUp: LookUp,
): readonly PossibleType[] {
  const { kind, value, span } = definition;
  const from = { name, span, isDefault: kind === 'role_defaults' };
  // A whole result has a fixed type. With `isPart`, a map in `register` picks only a part of it.
  if (kind === 'register' && definition.isPart !== true) return [{ ...registered, from }];
  if (kind === 'vars_prompt') return [{ type: 'text', from }];
  // Before 2.19, `set_fact` made a boolean of a word such as `no` (`isFlag`), so that word is no mistake there.
  return ofValue(value, lookUp).map((possible) => ({
    from,
    ...possible,
    ...(kind === 'set_fact' &&
      possible.isFlag === true && { wasConverted: true, mistake: undefined }),
  }));
}

/** The type of an encrypted value. SOPS records it; a value of Ansible Vault is always a string. */
const ofEncrypted = {
  string: { type: 'text', isTrue: true },
  int: { type: 'number' },
  float: { type: 'number' },
  bool: { type: 'boolean' },
  other: { type: 'unknown' },
} as const satisfies Record<string, PossibleType>;

/** The types of a written value. A secret is not looked at. */
export function ofValue(node: Node | undefined, lookUp: LookUp): readonly PossibleType[] {
  if (node === undefined || isSensitive(node)) return unknown;
  // The types under a key of a map. For a list, or without a key, those of all items.
  const typesAt = (key?: string): readonly PossibleType[] => {
    if (node.kind !== 'map' || key === undefined)
      return listParts(node).length > maxPossibles
        ? unknown
        : unlessMixed(limited(listParts(node).flatMap((part) => ofValue(part, lookUp))));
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
    case 'bool':
      return ofConstant(node.value);
    case 'null':
      return ofConstant(null);
    case 'list':
    case 'map':
      return [{ type: node.kind, isTrue: listParts(node).length > 0, at: typesAt }];
    default:
      return unknown;
  }
}

function ofTemplate(node: StringNode, lookUp: LookUp): readonly PossibleType[] {
  return inferTemplate(parseValue(node.value), { lookUp, guards: [] }).map((possible) => ({
    ...possible,
    // Before 2.19, the result `False` became a boolean, so a word need not be a mistake here.
    mistake: undefined,
    wasConverted: possible.type !== 'list' && possible.type !== 'map',
  }));
}
