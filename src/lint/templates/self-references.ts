/**
 * Finds values that need themselves and win for some host. Ansible evaluates a variable only when it is
 * read, so such a value never sees the one that it replaces. Only `set_fact` does.
 * A map may read another of its own keys, and a value from `-e` or an unread file of `include_vars` hides the one that is written.
 */
import { findDefinitions, type Definition } from '../../analysis/search/definitions.js';
import { includesUnreadFile, isPassed } from '../../analysis/names/unseen-setters.js';
import type { PlayLayer } from '../../analysis/traces/values.js';
import { listPossibleVars } from '../../analysis/traces/written-scopes.js';
import { findDecidingLayer } from '../../ansible/layers/fold.js';
import type { Project, TaskScope } from '../../analysis/playbooks/model.js';
import { listDistinctScopes, listTasks } from '../../analysis/playbooks/scope-files.js';
import { listNeeded } from '../../analysis/names/needed-variables.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf, textAt } from '../../base/source/source.js';
import { nameChain } from '../../base/text/name-chain.js';
import { findEntry, type Entry, type MapNode } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { scopeViewer } from '../plays/scope-views.js';
import { asHint } from '../seriousness.js';
import { listTemplated } from './templated-values.js';

export function findSelfReferences(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const { project } = files.use;
  const findKind = (name: string, kinds: RegExp): Definition | undefined =>
    findDefinitions(project, name).definitions.find(({ kind }) => kinds.test(kind));
  const mayBeIncluded = (entry: Entry): boolean =>
    includesUnreadFile({ project, sources: files.sources }, entry);
  const cycles = listCycles(hosts).filter(
    ([, names]) => !names.some((name) => isPassed(project, name)),
  );
  const inInventory = cycles.map(([entry, names]) => {
    const finding = report(entry, names);
    const isHidden =
      mayBeIncluded(entry) ||
      names.some((name) => findKind(name, abovePlays) ?? findKind(name, ofPlays));
    return isHidden ? { diagnostic: asHint(finding.diagnostic) } : finding;
  });
  const inPlays = listWinningInPlays(project, hosts)
    .filter(({ key }) => findKind(key, abovePlays) === undefined && !isPassed(project, key))
    .filter((entry) => !mayBeIncluded(entry))
    .map((entry) => report(entry, [entry.key]));
  return [...inInventory, ...inPlays];
}

/** What a task leaves behind may replace the value before anything reads it. */
const abovePlays = /^(?:set_fact|register|include_vars|vars_prompt|loop_var)$/;
const ofPlays = /^(?:play_vars|import_vars|vars_files|role_(?:vars|params|entry_vars))$/;

/** A map may read another of its own keys. */
function refersToItself({ key, value }: Entry): boolean {
  return listNeeded(value).some(
    ({ name, keys, path }) =>
      name === key && keys.slice(0, path.length).every((step, at) => step.key === String(path[at])),
  );
}

/** Cycles through more variables than this are not searched for. */
const maxChain = 4;
const maxSteps = 200;

/** Each value of the inventory that leads back to itself on some host, with the names on the way. */
function listCycles(linted: LintedHosts): readonly (readonly [Entry, readonly string[]])[] {
  const cycles = new Map<Entry, readonly string[]>();
  const reported = new Set<Entry>();
  const { values, findWinner } = listTemplated(linted);
  const byName = new Map<string, Set<string>>();
  for (const { name, entry } of values.filter((own) => own.entry.value.kind === 'string'))
    for (const need of listNeeded(entry.value))
      byName.set(name, (byName.get(name) ?? new Set()).add(need.name));
  for (const { name, entry, listHosts } of values) {
    const isDirect = refersToItself({ ...entry, key: name });
    if (!isDirect && findWayBack(name, (own) => byName.get(own) ?? []) === undefined) continue;
    for (const host of listHosts()) {
      const listNext = (own: string): readonly string[] => {
        const value = findWinner(host, own)?.value;
        return value?.kind === 'string' ? listNeeded(value).map((need) => need.name) : [];
      };
      const names = isDirect ? [name] : findWayBack(name, listNext);
      if (names === undefined || reported.has(entry)) continue;
      cycles.set(entry, names);
      for (const own of names) reported.add(findWinner(host, own) ?? entry);
      break;
    }
  }
  return [...cycles];
}

function findWayBack(
  start: string,
  listNext: (name: string) => Iterable<string>,
): readonly string[] | undefined {
  const ways = new Map([[start, [start]]]);
  for (const [name, way] of ways)
    for (const next of way.length > maxChain ? [] : listNext(name)) {
      if (next === start) return way;
      if (ways.size > maxSteps) return undefined;
      if (!ways.has(next)) ways.set(next, [...way, next]);
    }
  return undefined;
}

const listOwn = oncePerObject(({ entries }: MapNode): readonly Entry[] =>
  entries.filter((entry) => textAt(entry.value).includes(entry.key) && refersToItself(entry)),
);

function listWinningInPlays(project: Project, linted: LintedHosts): readonly Entry[] {
  const { below, above } = listPossibleVars(project);
  const ofTasks = (scope: TaskScope): readonly Entry[] =>
    listTasks(project, scope, mayReferToItself).flatMap(({ vars }) => vars.flatMap(listOwn));
  const hasAny =
    [...below, ...above].some(({ vars }) => listOwn(vars).length > 0) ||
    listDistinctScopes(project).some((scope) => ofTasks(scope).length > 0);
  const winners = new Set<Entry>();
  for (const view of hasAny ? scopeViewer(project, linted)() : []) {
    if (view.certain.length === 0) continue;
    const sources = [...view.below, ...view.above];
    // Some versions apply the `vars` of a role entry a second time.
    const findTop = (name: string, own?: PlayLayer): PlayLayer | undefined =>
      sources.findLast(
        (other) =>
          (other.vars !== own?.vars || other.condition === undefined) &&
          (other.gap !== undefined || findEntry(other.vars, name)),
      );
    const lacks = ({ layers }: HostLayers, name: string): boolean =>
      !layers.some(({ isUnread }) => isUnread) && findDecidingLayer(layers, name) === undefined;
    for (const source of sources)
      for (const entry of source.condition === undefined ? listOwn(source.vars) : [])
        if (
          findTop(entry.key, source) === source &&
          (source.kind !== 'role_defaults' || view.certain.some((host) => lacks(host, entry.key)))
        )
          winners.add(entry);
    for (const entry of ofTasks(view.scope))
      if (findTop(entry.key)?.kind !== 'role_params') winners.add(entry);
  }
  return [...winners];
}

const repeatsKey = /\b(\w{1,100})["']?: [^\n]{0,300}?\{[{%][^\n]{0,300}?\b\1\b|: [>|]/;
const mayReferToItself = (text: string): boolean => text.includes('vars:') && repeatsKey.test(text);

function report(entry: Entry, [name = '', ...others]: readonly string[]): Foldable {
  const way = others.length === 0 ? '' : ` (${nameChain([name, ...others, name])})`;
  return {
    diagnostic: diagnostic(
      'lint/self-reference',
      spanOf(entry),
      `\`${name}\` refers to itself${way}, so a task that reads it fails`,
      { help: 'a value cannot read the one that it replaces: give one of them another name' },
    ),
  };
}
