/**
 * Finds a variable whose value reads itself, directly or through other variables, and wins for some host:
 *
 *     packages: "{{ packages + ['git'] }}"
 *
 * Ansible evaluates a variable only when it is read, so such a value never sees the one that it replaces, and the task
 * fails. Only `set_fact` can do that. A map may read another of its own keys. A value from `-e`, or from an unread file
 * of `include_vars`, hides the written one.
 */
import { findDefinitions } from '../../analysis/search/definitions.js';
import { includesUnreadFile, isPassed } from '../../analysis/names/unseen-setters.js';
import type { PlayLayer } from '../../analysis/traces/values.js';
import { findDecidingLayer } from '../../ansible/layers/fold.js';
import type { Project, TaskScope } from '../../analysis/playbooks/model.js';
import { listDistinctScopes, listTasks } from '../../analysis/playbooks/scope-files.js';
import { listNeeded } from '../../analysis/names/needed-variables.js';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { textAt } from '../../base/source/source.js';
import { nameChain } from '../../base/text/name-chain.js';
import { findEntry, type Entry, type MapNode } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { scopeViewer } from '../plays/scope-views.js';
import { listTemplated } from './templated-values.js';
import { hintIf } from '../plays/shape-findings.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { plain } from '../finding.js';
import { listVarsOfPlays } from '../plays/ask-project.js';

/** The kinds of definitions that may replace any written value before something reads it. */
const kindsSetByTasks = /^(?:set_fact|register|include_vars|vars_prompt|loop_var)$/;
/** The kinds of definitions that replace a value of the inventory. */
const kindsSetByPlays = /^(?:play_vars|import_vars|vars_files|role_(?:vars|params|entry_vars))$/;

export function findSelfReferences(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const { project } = files;
  const isSetAs = (name: string, ...kinds: RegExp[]): boolean =>
    findDefinitions(project, name).definitions.some(({ kind }) =>
      kinds.some((pattern) => pattern.test(kind)),
    );
  // `isPassed` is true for a name that is passed with `-e`, and `includesUnreadFile` if `include_vars` loads a missing
  // or encrypted file. A cycle that a play or task may override is only a hint.
  const inInventory = listCycles(hosts)
    .filter(([, names]) => !names.some((name) => isPassed(project, name)))
    .map(([entry, names]) => {
      const mayBeOverridden =
        includesUnreadFile(files, entry) ||
        names.some((name) => isSetAs(name, kindsSetByTasks, kindsSetByPlays));
      return hintIf(mayBeOverridden, report(entry, names));
    });
  const inPlays = listWinningInPlays(project, hosts)
    .filter(
      (entry) =>
        !isSetAs(entry.key, kindsSetByTasks) &&
        !isPassed(project, entry.key) &&
        !includesUnreadFile(files, entry),
    )
    .map((entry) => report(entry, [entry.key]));
  return [...inInventory, ...inPlays].map(plain);
}

/** Whether a value reads its own variable. `db.url` may read `db.host`, so a read of another key does not count. */
function refersToItself({ key, value }: Entry): boolean {
  // For `db: {url: "{{ db.host }}"}`, the template stands at the `path` [url], and reads the `keys` [host] of `db`.
  // These part ways, so that read does not count. It would if either list began with the other, as for `{{ db.url }}`
  // and for `{{ db }}`, which has no keys.
  return listNeeded(value).some(
    ({ name, keys, path }) =>
      name === key && keys.slice(0, path.length).every((step, at) => step.key === String(path[at])),
  );
}

/** Cycles through more variables than this are not searched for. */
const maxChain = 4;
/** The most variables that one search visits. */
const maxSteps = 200;

/** Each value of the inventory that leads back to itself on some host, with the names on the way. */
function listCycles(linted: LintedHosts): readonly (readonly [Entry, readonly string[]])[] {
  const cycles = new Map<Entry, readonly string[]>();
  const reported = new Set<Entry>();
  // `values` are those that have templates, each with the hosts on which it wins.
  const { values, findWinner } = listTemplated(linted);
  const byName = groupedBy(values, ({ name }) => name);
  // The search has two stages. The first follows the names that any value of a variable reads, on whichever host. Only
  // if that leads back does the second follow the values that win on each host.
  const listPossibleNext = oncePerKey(
    (name) => new Set(byName.get(name)?.flatMap(({ entry }) => listReadNames(entry))),
  );
  for (const { name, entry, listHosts } of values) {
    const isDirect = refersToItself({ ...entry, key: name });
    if (reported.has(entry) || (!isDirect && findCycle(name, listPossibleNext) === undefined))
      continue;
    for (const host of listHosts()) {
      const names = isDirect
        ? [name]
        : findCycle(name, (next) => listReadNames(findWinner(host, next)));
      if (names === undefined) continue;
      cycles.set(entry, names);
      // A cycle is reported once, and not again at each of its other values.
      for (const member of names) reported.add(findWinner(host, member) ?? entry);
      break;
    }
  }
  return [...cycles];
}

function listReadNames(entry: Entry | undefined): readonly string[] {
  return entry?.value.kind === 'string' ? listNeeded(entry.value).map(({ name }) => name) : [];
}

/** The shortest chain of names that leads from `start` back to it. */
function findCycle(
  start: string,
  listNext: (name: string) => Iterable<string>,
): readonly string[] | undefined {
  const chainsTo = new Map([[start, [start]]]);
  // A search by breadth: the loop also visits the names that it adds.
  for (const [name, chain] of chainsTo)
    for (const next of chain.length > maxChain ? [] : listNext(name)) {
      if (next === start) return chain;
      if (chainsTo.size > maxSteps) return undefined;
      if (!chainsTo.has(next)) chainsTo.set(next, [...chain, next]);
    }
  return undefined;
}

const listSelfReading = oncePerObject(({ entries }: MapNode): readonly Entry[] =>
  entries.filter((entry) => textAt(entry.value).includes(entry.key) && refersToItself(entry)),
);

/** The variables of plays, roles and tasks that read themselves, and that nothing overrides for some host. */
function listWinningInPlays(project: Project, linted: LintedHosts): readonly Entry[] {
  const anyReadsItself =
    listVarsOfPlays(project).some(({ vars }) => listSelfReading(vars).length > 0) ||
    listDistinctScopes(project).some((scope) => listSelfReadingInTasks(project, scope).length > 0);
  // Most projects have no such variable, and then need no views.
  if (!anyReadsItself) return [];
  const winners = new Set<Entry>();
  // A view is a role in a play, or the play's own tasks. Its maps of variables rank `below` or `above` the inventory.
  for (const { below, above, scope, certain: certainHosts } of scopeViewer(project, linted)()) {
    if (certainHosts.length === 0) continue;
    const maps = [...below, ...above];
    // A map with a `condition` only may apply.
    for (const map of maps.filter(({ condition }) => condition === undefined))
      for (const entry of listSelfReading(map.vars))
        if (winsOnSomeHost(map, entry.key, maps, certainHosts)) winners.add(entry);
    // Of these maps, only the parameters of a role beat the `vars` of a task.
    for (const entry of listSelfReadingInTasks(project, scope))
      if (findHighestMap(maps, entry.key)?.kind !== 'role_params') winners.add(entry);
  }
  return [...winners];
}

/** Whether one of the `hosts` gets `name` from `map`. The defaults of a role lose to any value of the inventory. */
function winsOnSomeHost(
  map: PlayLayer,
  name: string,
  maps: readonly PlayLayer[],
  hosts: readonly HostLayers[],
): boolean {
  const inventoryLacksName = ({ layers }: HostLayers): boolean =>
    !layers.some(({ isUnread }) => isUnread) && findDecidingLayer(layers, name) === undefined;
  return (
    findHighestMap(maps, name, map) === map &&
    (map.kind !== 'role_defaults' || hosts.some(inventoryLacksName))
  );
}

/**
 * The highest map that sets a name, or that may set it because it could not be read (`gap`). Some versions of Ansible
 * apply the `vars` of a role entry a second time, so a conditional copy of `candidate` is passed over.
 */
function findHighestMap(
  maps: readonly PlayLayer[],
  name: string,
  candidate?: PlayLayer,
): PlayLayer | undefined {
  return maps.findLast((map) => {
    const isCopy = map.vars === candidate?.vars && map.condition !== undefined;
    return !isCopy && (map.gap !== undefined || findEntry(map.vars, name));
  });
}

/** The `vars` of tasks that read themselves, in one role or in the play's own tasks. */
function listSelfReadingInTasks(project: Project, scope: TaskScope): readonly Entry[] {
  return listTasks(project, scope, mayReferToItself).flatMap(({ vars }) =>
    vars.flatMap(listSelfReading),
  );
}

/** Matches a key that comes again in a template on its line, as in `port: "{{ port }}"`, or a block scalar. */
const repeatsKey = /\b(\w{1,100})["']?: [^\n]{0,300}?\{[{%][^\n]{0,300}?\b\1\b|: [>|]/;
const mayReferToItself = (text: string): boolean => text.includes('vars:') && repeatsKey.test(text);

/** `names` are the variables of the cycle, starting with that of `entry`. */
function report(entry: Entry, names: readonly string[]): Diagnostic {
  const [name = ''] = names;
  const way = names.length === 1 ? '' : ` (${nameChain([...names, name])})`;
  const message = `\`${name}\` refers to itself${way}, so a task that reads it fails`;
  return diagnostic('lint/self-reference', entry, message, {
    help: 'a value cannot read the one that it replaces: give one of them another name',
  });
}
