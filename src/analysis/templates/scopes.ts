/**
 * Finds the value of each name that a template reads. In `{{ port }} {{ groups.web }} {{ ansible_os_family }}`, the
 * first is a variable of the host, the second is a magic variable of Ansible, and the third is a fact. Unless the user
 * has given that fact, only a run knows it, and the evaluation ends as unknown (`stopAt`).
 *
 * Names are looked up in a *scope*: one host, as a task or `hostvars` sees it. What a lookup finds is recorded in the
 * *frame*, which is the record of the template that is being evaluated.
 */
import { memo, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { lazyDict, list, stopAt, type Raw, type Value } from '../../formats/jinja/expressions.js';
import { anything, decisive } from '../../formats/jinja/template-files.js';
import { isConnectionVariable } from '../../inventory/model/connection.js';
import { isDerivedPath, isSocketVariable } from '../../inventory/resolve/control-path.js';
import { isOwnName, isSetOnTop } from '../../ansible/layers/own-names.js';
import {
  isTemplate,
  unknownBecause,
  type Converter,
  type Path,
  type Templates,
  stopFor,
  isListOrMap,
} from './convert-value.js';
import { addNotes, type Frame } from './frames.js';
import { findMagicValue } from './magic-variables.js';
import { createGroups, createHostvars, membersBeforePlays } from './members.js';
import { nameOfFact } from './fact-keys.js';
import {
  findRunTimeObstacle,
  hasAlias,
  isCommonFact,
  isInjectedFact,
  describeFact,
} from './run-time-names.js';
import type {
  HostVariables,
  Members,
  Obstacle,
  TemplateInventory,
  OtherVariables,
} from './template-inventory.js';
import { assumption } from './notes.js';

/** One host, as a task sees it (`isTask`), or else as its entry in `hostvars`. */
export interface TemplateScope extends Templates {
  readonly host: string;
  readonly variables: HostVariables;
  /** The evaluation of each template that was read in this scope. */
  readonly frames: Map<Node, Frame>;
  /** For each connection variable whose default comes from a setting of Ansible, the key of that setting. */
  readonly fromSettings: ReadonlyMap<string, string> | undefined;
  /** False if facts are only in `ansible_facts`. */
  readonly injectsFacts: boolean;
  /**
   * Caches its lists and maps in the form of the Jinja engine, by name. The empty name has the dict of all its
   * variables.
   */
  converted: Map<string, Raw> | undefined;
}

export interface Scopes {
  /** The scope of a task. */
  readonly openScope: (host: string, variables: HostVariables) => TemplateScope;
  /** The scope of `hostvars[host]`. With `reader`, it includes what tasks have set before the task of that scope. */
  readonly scopeInHostvars: (host: string, reader?: TemplateScope) => TemplateScope;
  /**
   * The value of a name. Call it only during an evaluation. If `embedded` is given, the lookup is recorded as usual,
   * but gives that value.
   */
  readonly lookUp: (scope: TemplateScope, name: string, embedded?: Node) => Raw | undefined;
}

/**
 * Tries templates in a second evaluator, which leaves no trace in the evaluation that asks. An answer that is not known
 * is false.
 */
export interface Trial {
  readonly fails: (scope: TemplateScope, node: Node, path: Path) => boolean;
  /** Whether a variable is a list or map that reads itself, or of which any template fails. */
  readonly failsAsWhole: (scope: TemplateScope, name: string) => boolean;
}

/** What the evaluator provides. */
interface EvaluatorHooks {
  /** The frame of the template that is being evaluated. */
  readonly current: () => Frame;
  /** Turns a YAML value into one of the Jinja engine (`Raw`). */
  readonly convert: Converter;
  /** Counts work against the limit of an evaluation. */
  readonly spend: (steps: number) => void;
  /** Evaluates a variable that is a template. */
  readonly resolve: (scope: TemplateScope, node: StringNode, path: Path) => Value;
  /** Undefined in the evaluator that makes the trials. */
  readonly trial: Trial | undefined;
}

interface ScopeContext extends EvaluatorHooks {
  readonly inventory: TemplateInventory;
  readonly groupsOf: (reader: TemplateScope) => Raw;
  readonly hostvarsOf: (reader: TemplateScope) => Raw;
}

/** Jinja and Ansible define these for every template. */
export const globalNames: ReadonlySet<string> = new Set(
  'range dict undef lookup query q now lipsum cycler joiner namespace omit'.split(' '),
);

export function createScopes(inventory: TemplateInventory, hooks: EvaluatorHooks): Scopes {
  // `hostvars` and `groups` as the inventory has them. A task may bring its own, with what earlier tasks have changed.
  const beforePlays: OtherVariables = {
    variablesOf: inventory.variablesOf,
    members: membersBeforePlays(inventory.read),
  };
  const openGroups = oncePerObject((members: Members) => createGroups(members, hooks));
  // The entries of `hostvars` look up names with the `context` below, which they need only when a template reads them.
  const openHostvars = oncePerObject((others: OtherVariables) => buildHostvars(context, others));
  const hostvarsSeenBy = (reader: TemplateScope | undefined): Hostvars =>
    openHostvars(reader?.variables.openOthers?.() ?? beforePlays);
  const context: ScopeContext = {
    ...hooks,
    inventory,
    groupsOf: (reader) => openGroups(reader.variables.members ?? beforePlays.members),
    hostvarsOf: (reader) => hostvarsSeenBy(reader).dict,
  };
  return {
    openScope: (host, variables) => createScope(context, host, variables, true),
    scopeInHostvars: (host, reader) => hostvarsSeenBy(reader).scopeOf(host),
    lookUp: (scope, name, embedded) => {
      // The name is recorded first, because evaluating its template may end the evaluation.
      const lookup: { name: string; value: Raw | undefined } = { name, value: undefined };
      hooks.current().lookups.push(lookup);
      hooks.spend(1);
      return (lookup.value =
        embedded === undefined
          ? findValue(context, scope, name, true)
          : hooks.convert(embedded, [name], scope));
    },
  };
}

function createScope(
  { inventory: { controller }, resolve, trial }: ScopeContext,
  host: string,
  variables: HostVariables,
  isTask: boolean,
): TemplateScope {
  const scope: TemplateScope = {
    host,
    variables,
    isTask,
    frames: new Map(),
    resolve: (node, path) => resolve(scope, node, path),
    mayFail: (node, path) => trial?.fails(scope, node, path) ?? true,
    fromSettings: isTask ? controller?.connectionDefaults : undefined,
    injectsFacts: controller?.injectsFacts !== false,
    converted: undefined,
  };
  return scope;
}

/** A scope for each host, and the dict through which templates read these scopes. */
interface Hostvars {
  readonly scopeOf: (host: string) => TemplateScope;
  readonly dict: Raw;
}

function buildHostvars(context: ScopeContext, { variablesOf, members }: OtherVariables): Hostvars {
  const scopeOf = oncePerKey((host) => createScope(context, host, variablesOf(host), false));
  return {
    scopeOf,
    dict: createHostvars(members, context, (host) => dictOfVariables(context, scopeOf(host))),
  };
}

/**
 * The value of a name, or undefined if it is not set. The first source that has it wins: the caller's `getRaw`, a given
 * fact, a magic variable, the host's variable, and a default of Ansible. With `isEager`, a variable that is a template
 * is evaluated at once. Otherwise, it stays a placeholder until it is read.
 */
function findValue(
  context: ScopeContext,
  scope: TemplateScope,
  name: string,
  isEager: boolean,
): Raw | undefined {
  // Null is a value here, so `??` would be wrong.
  let overriding = scope.variables.getRaw?.(name);
  if (overriding === undefined) overriding = findGivenFact(context, scope, name);
  if (overriding === undefined) overriding = findMagic(context, scope, name);
  if (overriding !== undefined) return overriding;
  const frame = context.current();
  const node = isMagic(scope, name) ? undefined : scope.variables.get(name);
  if (node === undefined && globalNames.has(name)) return undefined;
  frame.hasUnreadFiles ||= scope.variables.hasUnreadFiles === true;
  if (node === undefined) return findUnset(scope, name, frame);
  noteOtherSetters(scope, name, frame);
  noteReplacements(scope, name, frame);
  if (isEager && isTemplate(node)) return scope.resolve(node, [name]);
  if (!isListOrMap(node)) return context.convert(node, [name], scope);
  // Before 2.19, Ansible evaluates a whole list or map to read any part of it, and so may fail where we do not.
  // `readsDiffering` gives the result a note that says so.
  if (context.inventory.controller?.oldCore !== undefined)
    frame.readsDiffering ||= context.trial?.failsAsWhole(scope, name) === true;
  return convertOnce(scope, name, () => context.convert(node, [name], scope));
}

/** The value of a magic variable. Undefined for any other name, and if a variable of the user replaces it. */
function findMagic(context: ScopeContext, scope: TemplateScope, name: string): Raw | undefined {
  // `getMagic` has the values that only a run of a play gives, such as `role_name`.
  const fromCaller = scope.variables.getMagic?.(name);
  if (fromCaller !== undefined) return context.convert(fromCaller, [name], scope);
  if (name === 'groups' || name === 'group_names') noteOtherSetters(scope, name, context.current());
  if (name === 'groups') return context.groupsOf(scope);
  if (scope.isTask && (name === 'hostvars' || name === 'vars')) {
    // The Python types of these two are not modelled.
    context.current().hasOpaqueType = true;
    return name === 'vars' ? dictOfVariables(context, scope) : context.hostvarsOf(scope);
  }
  const magic = isMagic(scope, name)
    ? findMagicValue(context.inventory, scope.host, name)
    : undefined;
  return typeof magic === 'object' ? list(magic) : magic;
}

/**
 * A fact that the user has given. It is both `ansible_facts.os_family` and, unless `inject_facts_as_vars` is off,
 * `ansible_os_family`. The other entries of `ansible_facts` stay unknown.
 */
function findGivenFact(context: ScopeContext, scope: TemplateScope, name: string): Raw | undefined {
  const { facts } = scope.variables;
  if (facts === undefined || facts.size === 0) return undefined;
  const convert = (fact: string): Raw | undefined => {
    const node = facts.get(fact);
    return node && context.convert(node, [fact], scope);
  };
  if (name !== 'ansible_facts') return scope.injectsFacts ? convert(name) : undefined;
  const stop = (): never => stopAt(unknownBecause(describeFact(name)));
  return lazyDict((key) => (facts.has(nameOfFact(key)) ? convert(nameOfFact(key)) : stop()), stop);
}

/**
 * Whether a template gets Ansible's value of a name, whatever the host's variables say. `isSetOnTop(name, place)` says
 * whether Ansible sets the name above all variables in that place. Each place has the names of the place before it:
 *
 *     hostvars    `groups` and the like
 *     task        also `play_hosts` and the like
 *     role        also `role_name` and the like, so this asks whether a name is on top anywhere
 */
export function isMagic({ isTask, variables }: TemplateScope, name: string): boolean {
  if (!isOwnName(name)) return false;
  if (isSetOnTop(name, 'role')) return isSetOnTop(name, isTask ? 'task' : 'hostvars');
  // The project can replace the few names that are on top nowhere, such as `inventory_hostname`.
  return variables.replacesMagic?.(name) !== true;
}

/** The host's value of a name that Ansible only sets for a task, such as `environment`. */
export function findHidden({ variables }: TemplateScope, name: string): Node | undefined {
  return isSetOnTop(name, 'task') && !isSetOnTop(name, 'hostvars')
    ? variables.get(name)
    : undefined;
}

function convertOnce(scope: TemplateScope, name: string, convert: () => Raw): Raw {
  return memo((scope.converted ??= new Map<string, Raw>()), name, convert);
}

/** Notes what else may set a name, such as an encrypted file. */
function noteOtherSetters({ variables }: TemplateScope, name: string, frame: Frame): void {
  if (variables.listNotes) addNotes(frame, variables.listNotes(name));
}

/** Notes where Ansible replaces a variable that is set. */
function noteReplacements(scope: TemplateScope, name: string, frame: Frame): void {
  if (scope.injectsFacts && isCommonFact(name))
    addNotes(frame, [{ kind: 'run-time', text: `gathering facts replaces \`${name}\`` }]);
  if (scope.isTask && isSetOnTop(name, 'role'))
    addNotes(frame, [{ kind: 'run-time', text: `inside a role, Ansible replaces \`${name}\`` }]);
  // A core before 2.19 treats a variable named `omit` differently.
  frame.readsDiffering ||= name === 'omit';
}

/** The value of a name that the host lacks. Ends the evaluation if only a run has it. */
function findUnset(scope: TemplateScope, name: string, frame: Frame): string | undefined {
  // For a jump host, this tool generates a template for the path of the ssh socket. Ansible evaluates that template
  // before it fills in the connection variables that a host lacks, so these are undefined there.
  const evaluatedName = String(frame.path[0]);
  const isForSocket =
    isSocketVariable(evaluatedName) && isDerivedPath(scope.variables.get(evaluatedName));
  if (isForSocket && isConnectionVariable(name)) return undefined;
  const value = describeUnset(scope, name);
  // An object is an obstacle, the reason why only a run has the value.
  if (typeof value === 'object') stopAt(unknownBecause(value));
  noteOtherSetters(scope, name, frame);
  if (value === undefined) addNotes(frame, [assumption(name, `\`${name}\` is not defined`)]);
  return value;
}

/**
 * What a name that is not among a host's variables gives: a default of Ansible, an `Obstacle` that says why only a run
 * has the value, or undefined if a run lacks it too.
 */
export function describeUnset(
  { host, variables, isTask, fromSettings, injectsFacts }: TemplateScope,
  name: string,
): string | Obstacle | undefined {
  if (variables.lacks?.(name) === true) return undefined;
  if (!injectsFacts && isInjectedFact(name)) return undefined;
  // `hostvars` lacks what Ansible sets only for a task or a role, such as `play_hosts` and `role_name`.
  if (!isTask && isSetOnTop(name, 'role') && !isSetOnTop(name, 'hostvars')) return undefined;
  // If the project sets a name such as `play_hosts`, the message says that this value does not count.
  if (isSetOnTop(name, 'task') && (name === 'environment' || variables.get(name) !== undefined))
    return {
      kind: 'run-time',
      message: `\`${name}\` is set by Ansible while a play runs, whatever the project says`,
      subject: name,
    };
  // `hasAlias` is true if the host has the value under another name, such as `ansible_ssh_user` for `ansible_user`.
  const settingKey = fromSettings?.get(name);
  if (settingKey !== undefined && !hasAlias(name, variables))
    return {
      kind: 'run-time',
      message: `\`${name}\` is only set while a play runs, by default from the setting \`${settingKey}\``,
    };
  // For a task, `ansible_host` defaults to the name of the host.
  return isTask && name === 'ansible_host' && !hasAlias(name, variables)
    ? host
    : findRunTimeObstacle(name, isTask ? variables : undefined);
}

/** Maps each entry of `hostvars` to its host. */
export const hostsOfEntries = /* @__PURE__ */ new WeakMap<object, string>();

/** `vars`, or the entry of a host in `hostvars`. Its keys include facts, so it cannot be listed. */
function dictOfVariables(context: ScopeContext, scope: TemplateScope): Raw {
  const host = scope.isTask ? undefined : scope.host;
  return convertOnce(scope, '', () => {
    const variables = lazyDict(
      (name) => {
        (context.current().indirect ??= []).push({ name, host });
        return findValue(context, scope, name, false);
      },
      // Listing the keys ends the evaluation. `inputs` tell `diff` what the result then depends on: on `anything`, and
      // on which host is meant (`decisive` makes an input of that name).
      () => {
        if (host !== undefined)
          (context.current().inputs ??= []).push(anything, decisive('', host));
        return stopFor('run-time', 'the list of all variables of a host includes its facts');
      },
    );
    if (host !== undefined) hostsOfEntries.set(variables, host);
    return variables;
  });
}
