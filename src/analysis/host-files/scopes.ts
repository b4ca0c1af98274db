/**
 * Gives the templates of a task their variables on one host. The result is a *scope*, in which the Jinja engine looks
 * names up. It has the variables of the inventory, plays and roles, and what earlier tasks have set:
 *
 *     {{ port }}             the written value
 *     {{ probe.stdout }}     a *hole*, which is a placeholder for a value that only a run decides
 *     {{ prot }}             undefined, and recorded as a name that nothing sets
 *
 * A hole has *inputs*: the texts that its value depends on, by which `diff` tells whether it may have changed.
 * `decisive(label, text)` makes one. A `Viewpoint` is a host at a *step*, which is a task at one place of a run.
 */
import { memo, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { rawOfNode } from '../../inventory/expr/convert.js';
import type { Raw } from '../../formats/jinja/expressions.js';
import { decisive } from '../../formats/jinja/template-files.js';
import { textOf } from '../playbooks/fields.js';
import { findLoop } from '../playbooks/tasks.js';
import { keyOf, nodeOf, knownValue, notSet, type Value } from '../playbooks/value.js';
import { readMagicOfHost, readOfHost } from '../plays/hostvars.js';
import { hasKeywordVariables } from '../plays/keyword-variables.js';
import { membersAt } from '../plays/membership.js';
import { listChain } from '../plays/open-conditions.js';
import { listGivenFacts } from '../plays/play-vars.js';
import { readMagic } from '../plays/ranks.js';
import { read, readDefault, readFromKeyword } from '../plays/read.js';
import { outsideRoles } from '../plays/sources.js';
import type { Step, Viewpoint } from '../plays/trace.js';
import { deferred, unknownFor, stopFor } from '../templates/convert-value.js';
import { namesPlayHosts } from '../templates/magic-variables.js';
import { isCommonFact, isInjectedFact } from '../templates/run-time-names.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { HostVariables, OtherVariables } from '../templates/template-inventory.js';
import type { Engine } from './engine.js';
import type { Inputs } from './model.js';
import type { Tracer } from './trace-writers.js';
import { createTracer, type SharedTraces } from './undecided.js';
import { listUnread } from './unread.js';

/** Opens scopes. Use one such object within one computation for one host, since it remembers what it has read. */
export interface Scopes extends Tracer {
  /** The names that a step has read so far, and that nothing sets. */
  readonly unsetAt: (step: Step) => Set<string>;
  /** Whether a template of the step has read `hostvars` so far, on any host. */
  readonly hasReadHostvars: (step: Step) => boolean;
}

/**
 * `finderOf` gives the files that the lookups of a step read. `findShared` gives the cached inputs of an earlier task.
 *
 * Opening and tracing call each other, so `open` uses the `context` that is built last. If a `set_fact` may have set
 * `url` from `port`, a scope asks the *tracer* for the inputs of `url` (`readUndecided`), and the tracer opens the
 * scope of that `set_fact` to read `port`.
 */
export function createScopes(
  engine: Engine,
  finderOf: ScopeContext['finderOf'],
  findShared: SharedTraces = () => undefined,
): Scopes {
  // The cache, by step and host. `locals` are variables such as `item`, so each item of a loop gets a scope of its own,
  // and these share only the written values. The scope without `locals` is cached whole, as `plain`.
  const cache = new Map<Step, Map<string, WrittenValues & { plain?: TemplateScope }>>();
  const open: Scopes['open'] = (viewpoint, locals) => {
    const { step, host } = viewpoint;
    const values = memo(
      memo(cache, step, () => new Map()),
      host,
      () => openWrittenValues(viewpoint),
    );
    // The scope that evaluates a `loop` lacks the variables that keywords such as `remote_user` set
    // (`ignoresKeywords`). If the task has such keywords, that scope is not the plain one.
    const isPlain =
      locals === undefined && !(viewpoint.ignoresKeywords && hasKeywordVariables(step));
    const openScope = (): TemplateScope =>
      openTaskScope(context, viewpoint, locals ?? new Map(), values);
    return isPlain ? (values.plain ??= openScope()) : openScope();
  };
  const unset = new Map<Step, Set<string>>();
  // The names that are missed inside a loop are recorded at its outermost task, because an item of an include is
  // evaluated at that include, but only when a task inside reads it.
  const unsetAt: Scopes['unsetAt'] = (step) =>
    memo(unset, findOuterLoop(step) ?? step, () => new Set());
  const hasReadHostvars = (step: Step): boolean => hostvarsOf(engine).has(step);
  const context: ScopeContext = {
    engine,
    finderOf,
    scopes: { ...createTracer(engine, open, findShared), unsetAt, hasReadHostvars },
  };
  return context.scopes;
}

/** The outermost task with a loop on the way to a step, which may be the step itself. */
const findOuterLoop = oncePerObject((step: Step) =>
  listChain(step).find(({ task }) => task && findLoop(task)),
);

interface ScopeContext {
  readonly finderOf: (step: Step) => HostVariables['openFinder'];
  readonly engine: Engine;
  readonly scopes: Scopes;
}

/** The values as they are written. They do not depend on an item, so all items of a loop share them. */
interface WrittenValues {
  readonly valueOf: (name: string) => Value;
  /**
   * Ansible's own value of a name such as `role_name`. It is `notSet` if Ansible sets none here, and undefined if the
   * variables of the project decide.
   */
  readonly magicOf: (name: string) => Value | undefined;
}

function openWrittenValues(viewpoint: Viewpoint): WrittenValues {
  return {
    valueOf: oncePerKey((name) => read(viewpoint, name)),
    magicOf: oncePerKey((name) => readMagic(viewpoint, name)),
  };
}

function openTaskScope(
  context: ScopeContext,
  viewpoint: Viewpoint,
  locals: ReadonlyMap<string, Raw>,
  { valueOf, magicOf }: WrittenValues,
): TemplateScope {
  const { engine, scopes } = context;
  /**
   * The value for the Jinja engine (a `Raw`) of one of Ansible's own variables, of one that only a run decides, or of
   * one that gets a default. Undefined for a variable with a known written value, which the engine takes from `get`
   * below.
   */
  const findRaw = oncePerKey((name): Raw | undefined => {
    const magic = findMagic(engine, viewpoint, name, magicOf(name));
    if (magic !== undefined) return magic;
    const value = valueOf(name);
    if (value.kind !== 'known') return scopes.readUndecided(viewpoint, name, value);
    // A known value without a node means that nothing sets the name.
    return value.node === undefined ? findDefault(engine, viewpoint, name) : undefined;
  });
  const { step } = viewpoint;
  const scope: TemplateScope = engine.openScope('', {
    members: membersAt(step),
    openOthers: () => memo(hostvarsOf(engine), step, () => openHostvars(context, step, scope)),
    get: (name) => nodeOf(valueOf(name)),
    facts: listGivenFacts(step),
    lacks: (name) => magicOf(name) === notSet,
    replacesMagic: (name) => magicOf(name) === undefined,
    openFinder: context.finderOf(step),
    // The engine asks `getRaw` first, and `get` only if that gives undefined.
    getRaw(name) {
      // The evaluator builds these two itself.
      if (name === 'groups' || name === 'hostvars') return locals.get(name);
      const raw = locals.has(name) ? locals.get(name) : findRaw(name);
      // For a written value, `raw` is undefined, which leaves the name to `get`.
      if (raw !== undefined || nodeOf(valueOf(name)) !== undefined) return raw;
      // Nothing sets the name.
      scopes.unsetAt(step).add(name);
      // A file that was not read is not taken to set a fact such as `ansible_os_family`.
      noteUnset(engine, name, '', () =>
        isCommonFact(name) ? [] : listUnread(viewpoint, name, true),
      );
      return undefined;
    },
  });
  return scope;
}

/**
 * With `inject_facts_as_vars` off, `ansible_os_family` is undefined while `ansible_facts.os_family` is not. This input
 * makes their holes differ.
 */
export const missedFact = decisive('what it gets for a fact', 'a fact that is no variable');

/**
 * Records that a template has read a name that nothing sets. `otherHost` is empty unless it was read through
 * `hostvars`. `listSetters` gives what may set the name all the same, such as an encrypted file.
 */
function noteUnset(
  engine: Engine,
  name: string,
  otherHost: string,
  listSetters: () => Inputs,
): void {
  if (!engine.controller.injectsFacts && isInjectedFact(name)) engine.note(missedFact);
  engine.noteUnset({ kind: 'unset', name, text: otherHost }, listSetters);
}

const setByRun = 'only a run sets it';

/**
 * Converts the value of a magic variable, one that Ansible sets itself, for the Jinja engine. An unknown value becomes
 * a hole. A known one is not recorded as an input, since the names of hosts, groups and folders are no secrets.
 */
function findMagic(
  engine: Engine,
  { step, host }: Viewpoint,
  name: string,
  value: Value | undefined,
): Raw | undefined {
  if (value === undefined) return undefined;
  if (value.kind === 'known') return value.node && rawOfNode(value.node);
  const { hosts, sharing } = step.run.interpreter;
  const isGroupNames = name === 'group_names';
  // Two unknown lists of groups are equal only if the inventory puts the host into the same groups.
  const describeGroups = (): string =>
    isGroupNames && engine.isCompared
      ? sharing.ask((anyHost) => hosts.listGroups(anyHost).join(), host)
      : '';
  return holeOf(engine, isGroupNames ? 'a play may add the host to groups' : setByRun, [
    decisive(name, name + (value.kind === 'unknown' ? describeGroups() : keyOf(value))),
  ]);
}

/** Makes a hole. Once an expression reads it, the inputs are recorded, and the evaluation of that expression ends. */
function holeOf(engine: Engine, reason: string, inputs: Inputs): Raw {
  return deferred(() => {
    engine.note(inputs);
    return stopFor('run-time', reason);
  });
}

const managedSetting = { type: 'string', env: [], ini: ['defaults.ansible_managed'] } as const;

/** What Ansible gives a name that nothing sets. */
function findDefault(engine: Engine, viewpoint: Viewpoint, name: string): Raw | undefined {
  const { step } = viewpoint;
  const { project } = step.run;
  const ofKeyword = readFromKeyword(viewpoint, name);
  if (ofKeyword !== undefined || name === 'ansible_host') {
    const node = ofKeyword ? nodeOf(ofKeyword) : readDefault(viewpoint, name);
    return textOf(node) ?? unknownFor('run-time', setByRun);
  }
  if (name === 'ansible_managed') {
    const text = project.files.all.config().get(managedSetting)?.value ?? 'Ansible managed';
    // Ansible fills in placeholders such as `{host}` and `%Y`.
    return /[{%]/.test(text)
      ? holeOf(engine, 'it has the time or place of the run', [decisive(name, text)])
      : text;
  }
  if (!namesPlayHosts(name)) return undefined;
  return holeOf(engine, 'only a run knows the hosts of the play', [
    decisive(name, [name, ...step.run.listHosts()].join()),
  ]);
}

/** The `hostvars` of each step that has read it. All hosts that run a step see the same there. */
const hostvarsOf = oncePerObject((_engine: Engine) => new Map<Step, OtherVariables>());

/** Builds `hostvars` for a step. Each host in it has the variables of the inventory, and those that tasks have set. */
function openHostvars(
  { engine, scopes, finderOf }: ScopeContext,
  step: Step,
  reader: TemplateScope,
): OtherVariables {
  const members = membersAt(step);
  const variablesOf = (host: string): HostVariables => {
    const viewpoint = { step, host };
    const findRaw = oncePerKey((name): Raw | undefined => {
      const magic = findMagic(engine, viewpoint, name, readMagicOfHost(step, host, name));
      if (magic !== undefined) return magic;
      const fact = listGivenFacts(step).get(name);
      const value = fact ? knownValue(fact) : readOfHost({ step }, host, name);
      if (value.kind !== 'known') return scopes.readUndecided(viewpoint, name, value);
      const scope = engine.scopeInHostvars(host, reader);
      return value.node && engine.convert(value.node, ['hostvars', host, name], scope);
    });
    return {
      members,
      get: () => undefined,
      lacks: (name) => readMagicOfHost(step, host, name) === notSet,
      openFinder: finderOf(outsideRoles(step)),
      getRaw(name) {
        if (name === 'groups') return undefined;
        const raw = findRaw(name);
        if (raw === undefined)
          noteUnset(engine, name, host, () => listUnread(viewpoint, name, false));
        return raw;
      },
    };
  };
  return { members, variablesOf };
}
