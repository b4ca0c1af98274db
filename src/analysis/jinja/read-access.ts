/**
 * Recognises the spellings of one access to a variable. All of these give the steps `db` and `port`:
 *
 *     db.port                  vars['db']['port']          hostvars[host].db.port
 *     db.get('port')           lookup('vars', 'db').port   host | extract(hostvars, ['db', 'port'])
 *     'port' in db
 */
import { shortPluginName } from '../../base/text/ansible-names.js';
import { partsOf, stringOf } from '../../formats/jinja/expressions.js';
import type { JinjaNode } from '../../formats/jinja/template-files.js';
import type { NameRead } from './read-model.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';

export interface Access {
  readonly through: NameRead['through'];
  /** The name that the text starts with, such as `db` or `vars`. It may be a local name of the template. */
  readonly root: string;
  /** Set for an access through `hostvars`: the expression that names the host. */
  readonly host?: JinjaNode | undefined;
  /** The variable, and then its keys. */
  readonly steps: readonly AccessStep[];
  /** The other expressions in it, such as computed keys. */
  readonly operands: readonly JinjaNode[];
  /** The second arguments of `get`, and the `default` of a lookup. */
  readonly fallbacks: readonly JinjaNode[];
}

interface AccessStep {
  /** The name or key. Undefined if it is computed. */
  readonly word: string | undefined;
  /** The node that has the word. For an attribute, it is all of `db.port`, with the word at its end. */
  readonly node: JinjaNode;
  /**
   * Set if the spelling itself allows the word to be missing: `default` for `db.get('port')`, and `test` for
   * `'port' in db`.
   */
  readonly allowedBy?: 'default' | 'test';
}

type NodeOf<Type> = JinjaNode & { readonly type: Type };

/** Reads a node as an access to a variable. Undefined unless the whole node is one. */
export function readAccess(node: JinjaNode): Access | undefined {
  const access = readWritten(node);
  // The steps start at the variable, so `vars`, or `hostvars` and the host, are dropped from them.
  if (access?.root === 'vars' && access.steps.length > 1)
    return { ...access, steps: access.steps.slice(1) };
  if (access?.root === 'hostvars' && access.steps.length > 2)
    return {
      ...access,
      through: 'hostvars',
      host: access.steps[1]?.node,
      steps: access.steps.slice(2),
    };
  return access;
}

/** The path to each step of an access, up to the first computed key. `db.port` gives `db` and `db.port`. */
export function listPaths({ steps }: Access): readonly string[] {
  const paths: string[] = [];
  for (const { word } of steps) {
    if (word === undefined) break;
    paths.push(paths.length === 0 ? word : `${paths.at(-1)}.${word}`);
  }
  return paths;
}

/** The short name of the plugin, if the node calls `lookup`, `query` or `q`. It is empty if it is computed. */
export function findLookup(node: JinjaNode): string | undefined {
  const isLookup =
    node.type === 'call' && node.callee.type === 'name' && lookupFunctions.has(node.callee.name);
  return isLookup ? shortPluginName(stringOf(node.args.positional[0]) ?? '') : undefined;
}

const lookupFunctions: ReadonlySet<string> = new Set(['lookup', 'query', 'q']);

/** Whether a lookup has `errors='ignore'` or `errors='warn'`. */
export function ignoresErrors({ args }: NodeOf<'call'>): boolean {
  return args.named.some(({ name, value }) => name === 'errors' && stringOf(value) !== 'strict');
}

/** One access for each name in `lookup('vars', 'a', 'b')`. */
export function listLookedUp(node: NodeOf<'call'>): readonly Access[] {
  if (findLookup(node) !== 'vars') return [];
  const { positional, named } = node.args;
  const fallbacks = named.filter(({ name }) => name === 'default').map(({ value }) => value);
  const isAllowed = fallbacks.length > 0 || ignoresErrors(node);
  return positional.slice(1).map((term, index) => ({
    through: 'name',
    root: 'lookup',
    steps: [
      {
        // A name with a template in its string, as in `'{{ app }}_port'`, is computed.
        ...(holdsTemplate(stringOf(term) ?? '') ? { word: undefined, node: term } : stepOf(term)),
        ...(isAllowed && { allowedBy: 'default' }),
      },
    ],
    operands: [term],
    // The names share one `default`, which is listed only once.
    fallbacks: index === 0 ? fallbacks : [],
  }));
}

/** Reads an access as it is written, so that `vars` or `hostvars` is still its first step. */
function readWritten(node: JinjaNode): Access | undefined {
  if (node.type === 'name') {
    const steps = [{ word: node.name, node }];
    return { through: 'name', root: node.name, steps, operands: [], fallbacks: [] };
  }
  if (node.type === 'attribute') return addStep(node.object, { word: node.name, node });
  if (node.type === 'item') return addStep(node.object, stepOf(node.key));
  if (node.type === 'call') return readCall(node);
  if (node.type === 'compare') return readMembership(node);
  return node.type === 'filter' ? readExtraction(node) : undefined;
}

function stepOf(node: JinjaNode): AccessStep {
  return { word: node.type === 'constant' ? String(node.value) : undefined, node };
}

/** Reads `object` as an access, and appends one key. */
function addStep(
  object: JinjaNode,
  step: AccessStep,
  fallbacks: readonly JinjaNode[] = [],
): Access | undefined {
  const access = readWritten(object);
  return (
    access && {
      ...access,
      steps: [...access.steps, step],
      operands: step.word === undefined ? [...access.operands, step.node] : access.operands,
      fallbacks: [...access.fallbacks, ...fallbacks],
    }
  );
}

function readCall(node: NodeOf<'call'>): Access | undefined {
  const [key, ...fallbacks] = node.args.positional;
  if (node.callee.type === 'attribute' && node.callee.name === 'get' && key !== undefined)
    return addStep(node.callee.object, { ...stepOf(key), allowedBy: 'default' }, fallbacks);
  const lookedUp = listLookedUp(node);
  return lookedUp.length === 1 ? lookedUp[0] : undefined;
}

/** Reads `'port' in db` and `'port' not in db.keys()`. */
function readMembership({ first, rest }: NodeOf<'compare'>): Access | undefined {
  const [comparison] = rest;
  if (rest.length > 1 || comparison?.operator.endsWith('in') !== true) return undefined;
  if (stringOf(first) === undefined) return undefined;
  return addStep(withoutKeysCall(comparison.operand), { ...stepOf(first), allowedBy: 'test' });
}

/** Returns `db` for `db.keys()` and `db | list`, which have the same members. */
function withoutKeysCall(node: JinjaNode): JinjaNode {
  if (node.type === 'filter' && node.name === 'list') return withoutKeysCall(node.value);
  const isKeys =
    node.type === 'call' && node.callee.type === 'attribute' && node.callee.name === 'keys';
  return isKeys ? node.callee.object : node;
}

interface Extraction {
  /** The name `hostvars`. */
  readonly container: JinjaNode;
  readonly keys: JinjaNode | undefined;
  readonly isMapped: boolean;
}

/** Recognises `extract(hostvars, KEYS)` and `map('extract', hostvars, KEYS)`, also without the keys. */
export function findExtraction(node: NodeOf<'filter' | 'test'>): Extraction | undefined {
  const isMapped = shortPluginName(node.name) === 'map';
  const filter = isMapped ? stringOf(node.args.positional[0]) : node.name;
  const [container, keys] = node.args.positional.slice(isMapped ? 1 : 0);
  if (shortPluginName(filter ?? '') !== 'extract') return undefined;
  if (container?.type !== 'name' || container.name !== 'hostvars') return undefined;
  return { container, keys, isMapped };
}

/** Reads `host | extract(hostvars, ['db', 'port'])` as if it were written `hostvars[host].db.port`. */
function readExtraction(node: NodeOf<'filter' | 'test'>): Access | undefined {
  const { container, keys } = findExtraction(node) ?? {};
  if (container === undefined || keys === undefined) return undefined;
  const steps = (keys.type === 'list' ? partsOf(keys) : [keys]).map(stepOf);
  return {
    through: 'name',
    root: 'hostvars',
    steps: [{ word: 'hostvars', node: container }, { word: undefined, node: node.value }, ...steps],
    operands: [node.value, keys],
    fallbacks: [],
  };
}
