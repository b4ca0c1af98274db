/**
 * Looks up the variables that a host sees at a *step*, which is a task at one place of a run. A `Viewpoint` is that
 * pair.
 *
 *     read(viewpoint, 'port')             the value that wins by Ansible's precedence
 *     variablesAt(viewpoint)              all variables, for evaluating a template
 *     listLayers(step, host, ['port'])    the *layers* that set it, for an explanation
 *
 * A layer is one map of variables, such as the `vars` of a play or the defaults of a role. One with a `condition` only
 * may apply.
 */
import { oncePerKey } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { PlayLayers } from '../../ansible/layers/play-view.js';
import { dropRepeatsOf } from '../playbooks/role-order.js';
import { knownValue, notSet, nodeOf, unknownValue, type Value } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import type { Rank } from './choose-value.js';
import { mayBeComputed } from './computed-names.js';
import { noHost } from './hosts.js';
import { lookupsOfHost } from './hostvars.js';
import { findKeyword, keywordVariables } from './keyword-variables.js';
import { membersAt } from './membership.js';
import { listGivenFacts } from './play-vars.js';
import {
  aboveInHostvars,
  aboveInventory,
  askInventory,
  belowInventory,
  isWinner,
  listUnread,
  readMagic,
  readRanks,
  type Question,
} from './ranks.js';
import { readAnsibleValue } from './situation.js';
import { finderAt } from './sources.js';
import type { Interpreter, Step, Viewpoint } from './trace.js';
import { keyOfNames, type Names, type PlayLayer } from './written-layers.js';
import { sharedAt } from './shared-at.js';

/**
 * Ansible's order of precedence, lowest first. Each *rank*, such as that of role defaults, is a function that gives its
 * layers. The files of `include_vars` that could not be read come first, so they count only if nothing sets the
 * variable.
 */
const allRanks = [listUnread, ...belowInventory, askInventory, ...aboveInventory];

/**
 * The value of a variable as it is written, so it may be a template. Only the values of `set_fact` are evaluated
 * already. A variable that nothing sets is unknown if a task with a computed name, as in `set_fact: {"{{ key }}": 1}`,
 * may have set it.
 */
export function read(viewpoint: Viewpoint, name: string): Value {
  const value = readRanks(allRanks, viewpoint, name);
  return value === notSet && mayBeComputed(viewpoint.step, name)
    ? unknownValue('input', viewpoint.step.node)
    : value;
}

/** The layers that may give a variable its value, lowest first. Files that were not read are left out. */
export function listPossibleLayers({ step, host }: Viewpoint, name: string): readonly PlayLayer[] {
  // The run records what it has read, to notice later if a task further down may have changed it (`decide-now.ts`).
  step.run.namesRead.add(name);
  // With `options`, a rank gives all its layers that may win.
  const layers = allRanks
    .flatMap((rank) => rank({ step, host, names: [name], wants: 'options' }))
    .filter(({ isUnread }) => isUnread !== true);
  // The last layer that certainly replaces the value hides all below it.
  return layers.slice(Math.max(layers.findLastIndex(isWinner), 0));
}

/**
 * The value that Ansible gives `ansible_host` if nothing sets it. Undefined for other names, and if it is not known, as in
 * a delegated task.
 */
export function readDefault(viewpoint: Viewpoint, name: string): Node | undefined {
  if (
    name !== 'ansible_host' ||
    isDelegated(viewpoint.step) ||
    read(viewpoint, 'ansible_ssh_host') !== notSet
  )
    return undefined;
  return nodeOf(readAnsibleValue(viewpoint, 'inventory_hostname') ?? notSet);
}

function isDelegated({ scope, node }: Step): boolean {
  return [...scope.keywords, node].some(
    (owner) => nodeAt(owner, 'delegate_to') ?? nodeAt(owner, 'local_action'),
  );
}

/** What a keyword such as `remote_user` gives a name that nothing sets. Undefined if no keyword does. */
export function readFromKeyword(viewpoint: Viewpoint, name: string): Value | undefined {
  const { step } = viewpoint;
  // `alias` is another name of the same variable. If that is set, the keyword does not count.
  const { keyword, alias } = keywordVariables.get(name) ?? {};
  const written =
    keyword === undefined || viewpoint.ignoresKeywords ? undefined : findKeyword(step, keyword);
  if (written === undefined || (alias !== undefined && read(viewpoint, alias) !== notSet))
    return undefined;
  // The variables of the host that a task is delegated to beat the keyword.
  const value = isDelegated(step)
    ? undefined
    : nodeOf(variablesAt({ ...viewpoint, ignoresKeywords: true }).evaluate(written));
  return value?.kind === 'string' ? knownValue(value) : unknownValue('run-time', written, name);
}

/**
 * The variables for evaluating templates. Use the result within one computation for one host, since it remembers what it
 * has read.
 */
export function variablesAt(viewpoint: Viewpoint): Variables {
  const { step } = viewpoint;
  return step.run.interpreter.templates.open({
    read: oncePerKey((name) => read(viewpoint, name)),
    readMagic: (name) => readMagic(viewpoint, name),
    members: membersAt(step),
    readDefault: (name) => readDefault(viewpoint, name),
    // The start of a play reads `vars_files`, before any task has keywords.
    readFromKeyword: step.kind === 'play' ? undefined : (name) => readFromKeyword(viewpoint, name),
    facts: listGivenFacts(step),
    openFinder: finderAt(step),
    lookupsOf: viewpoint.host === noHost ? undefined : (host) => lookupsOfHost(viewpoint, host),
  });
}

/** The layers that a play certainly puts below and above those of the inventory. */
export interface ScopeLayers extends PlayLayers {
  /** These layers together with those that only may apply, in the order of precedence. */
  readonly possible: Readonly<Record<keyof PlayLayers, readonly PlayLayer[]>>;
}

/**
 * The layers that the play adds at a step, also those whose values are replaced. Steps and hosts with the same layers
 * get the same object. A step that `isLoading` is evaluated while Ansible loads the play, when it has no host.
 */
export function listLayers(step: Step, host: string, names: Names): ScopeLayers {
  const list = (asked: string): ScopeLayers =>
    collectLayers({ step, host: asked, names, wants: 'layers' });
  // `sharedAt` caches the answer for the step, and computes it once for all hosts that are alike.
  return step.isLoading ? list(noHost) : sharedAt(step, keyOfNames(names), list)(host);
}

/** Like `listLayers`, but without what tasks such as `set_fact` have set. */
export function listWrittenLayers(step: Step, host: string, names?: Names): ScopeLayers {
  const list = (asked: string): ScopeLayers =>
    collectLayers({ step, host: asked, names, wants: 'written' });
  return sharedAt(step, `written ${names?.join() ?? '*'}`, list)(host);
}

/** Like `listLayers`, but only those that `hostvars` has. */
export function listHostvarsLayers(step: Step, host: string, names: Names): ScopeLayers {
  return collectLayers({ step, host, names, wants: 'layers' }, [], aboveInHostvars);
}

/**
 * Asks the ranks below and above the inventory for their layers. A map that applies several times is listed without its
 * repeats.
 */
function collectLayers(
  question: Question,
  below = belowInventory,
  above = aboveInventory,
): ScopeLayers {
  const ask = (ranks: readonly Rank<Question>[]): readonly PlayLayer[] => {
    const layers = ranks.flatMap((rank) => rank(question));
    return layers.length < 2 ? layers : dropRepeatsOf(layers, ({ vars }) => vars);
  };
  return toScopeLayers(question.step.run.interpreter, ask(below), ask(above));
}

/** Separates the layers that certainly apply from all possible ones. The same layers give the same object. */
export function toScopeLayers(
  { keep, sharing }: Interpreter,
  below: readonly PlayLayer[],
  above: readonly PlayLayer[],
): ScopeLayers {
  const isCertain = ({ condition }: PlayLayer): boolean => condition === undefined;
  // `numberOf` gives each layer a number of its own. `keep` caches the result under this function and the key.
  const key = `${below.map(sharing.numberOf).join()} ${above.map(sharing.numberOf).join()}`;
  return keep(toScopeLayers, key, () => ({
    below: below.filter(isCertain),
    above: above.filter(isCertain),
    possible: { below, above },
  }));
}

/** The layers of a play, also those that only may apply, lowest first. */
export function listAllLayers({ possible }: ScopeLayers): readonly PlayLayer[] {
  return [...possible.below, ...possible.above];
}
