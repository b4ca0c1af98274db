/**
 * Finds out whether a diff may reveal the plain text of a secret. That happens if a change encrypts a value:
 *
 *     old:  password: hunter2
 *     new:  db_password: !vault …
 *
 * A side is *exposed* if it lacks a secret that the other side has, because any value that only it has may be that
 * secret in plain text, and must be hidden. Here the old side is exposed. A secret that has only moved, or got a new
 * value, is on both sides and exposes neither.
 *
 * A reference such as `{{ vault_password }}` exposes only the value that it replaces, which `replaced-values.ts` finds.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import type { Config, Inventory } from '../../inventory/model/inventory.js';
import { settingsOf } from '../../inventory/model/transport.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { locate } from '../sides/service-files.js';
import { hidesContent, serviceFiles } from '../../inventory/model/service-files.js';
import { isRedacted, isSensitive } from '../../base/secrecy/secrecy.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { concatBoth, mapBoth, otherOf, sideKeys, type Both, keepSurplus } from '../model/both.js';
import type { Diff, Side, SideKey } from '../model/model.js';
import { findReplacedValues } from './replaced-values.js';
import type { Difference } from '../../inventory/resolve/node-differences.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { listTagEntries } from '../../inventory/model/tag-entries.js';
import { listAllDefaults } from '../../inventory/resolve/defaults.js';
import { reachableFrom } from '../../base/data/reachable.js';

/**
 * Something that may stand for a secret. It is either a secret itself (an encrypted or sensitive value), or a `word` in
 * a template, which is a *reference* if it turns out to name a secret. It must not be printed.
 */
interface Candidate {
  /** The variable that contains it; empty if it is not in a variable. */
  readonly variable: string;
  /**
   * Where it is, as lines: the map of variables or the section, then the keys that lead to it, without list indices.
   * For example, `group_vars web`, `db`, `password`.
   */
  readonly path: string;
  /** Recognises it after a move to another place: the text of a secret, or the variable with the word. */
  readonly identity: string;
  /** Undefined for a secret itself. */
  readonly word?: string;
}

/** What is needed to find a secret again on the other side. */
export type PlacedSecret = Pick<Candidate, 'path' | 'identity'>;

type Position = Pick<Candidate, 'variable' | 'path'>;

/** Names of secrets that are kept elsewhere, as in `{{ vault_password }}` or `{{ secrets.token }}`. */
const externalSecret = /vault|secret/i;

/** What the review must hide: the exposed sides, and the single plain texts that a reference to a secret replaces. */
type Exposure = Pick<Diff, 'exposedSides' | 'replacedTexts'>;

export const noExposure: Exposure = { exposedSides: [], replacedTexts: [] };

/** `differences` are those of host variables: a host can get a secret that both sides define. */
export function findExposure(sides: Both<Side>, differences: readonly Difference[]): Exposure {
  // List all that may stand for a secret, and keep what really does.
  const candidates = mapBoth(sides, candidatesOf);
  const isSecret = createSecretTest(concatBoth(candidates));
  const secrets = mapBoth(candidates, (ofSide) => ofSide.filter(isSecret));
  const secretsIn = oncePerObject((node: Node): readonly Candidate[] => {
    const inNode: Candidate[] = [];
    collectFromValue(node, { variable: '', path: '' }, inNode);
    return inNode.filter(isSecret);
  });
  const unreadVaults = mapBoth(sides, listUnreadVaults);
  // The secrets that the other side must have too, or else be exposed.
  const exposingSecrets = mapBoth(secrets, (ofSide, side) => [
    ...ofSide.filter(exposesWholeSide),
    ...unreadVaults[side],
  ]);
  const hasSecrets = secrets.old.length + secrets.new.length > 0;
  // A secret without a `word` is the value itself, and no reference.
  const countEncrypted = (node: Node): number =>
    secretsIn(node).filter(({ word }) => word === undefined).length;
  /** Whether `side` may have in plain text what the other side keeps secret. */
  const isExposed = (side: SideKey): boolean => {
    // The other side defines a secret that `side` lacks, as in the example at the top.
    if (hasOwn(exposingSecrets[otherOf(side)], exposingSecrets[side])) return true;
    // An edit of an unreadable vault may have moved a plain value of the old side into it.
    if (side === 'old' && editsVault(unreadVaults)) return true;
    // `side` defines the secret too, but some host gets it only on the other side, as when that host joins a group
    // whose encrypted `password` beats its plain one.
    return (
      hasSecrets &&
      differences.some((values) => {
        const value = values[side];
        const counterpart = values[otherOf(side)];
        return value && counterpart && countEncrypted(value) < countEncrypted(counterpart);
      })
    );
  };
  const writtenVariables = {
    layers: mapBoth(sides, listLayers),
    countReferences: (node: Node) => secretsIn(node).length,
  };
  return {
    exposedSides: sideKeys.filter(isExposed),
    replacedTexts: hasSecrets ? findReplacedValues(writtenVariables, differences) : [],
  };
}

/**
 * Whether a side that lacks this secret is exposed. An encrypted or sensitive value always exposes it. A reference in a
 * variable does not, since it exposes only the value that it replaces. A reference in a service, an export or `compose`
 * replaces no such value, so it exposes the side.
 */
function exposesWholeSide({ word, variable, path }: Candidate): boolean {
  return word === undefined || variable === '' || path.startsWith('compose\n');
}

/** The encrypted variables files that could not be read. Each counts as one secret. */
function listUnreadVaults({ resolved }: Side): readonly PlacedSecret[] {
  return listAllFiles(resolved.hosts)
    .filter(({ isEncrypted, unread }) => isEncrypted && unread !== undefined)
    .map(({ kind, owner, vars }) => ({ path: `${kind} ${owner}`, identity: vars.source.text }));
}

/** Whether the new side has an encrypted file with a new text. Such an edit may have added a secret. */
export function editsVault(vaults: Both<readonly PlacedSecret[]>): boolean {
  return keepSurplus(vaults, ({ identity }) => identity).new.length > 0;
}

/** Whether one of `secrets` has no counterpart among `others`, either at the same path or with the same identity. */
export function hasOwn(secrets: readonly PlacedSecret[], others: readonly PlacedSecret[]): boolean {
  // `keepSurplus` cancels the items of two lists that have equal keys, one against one. `new` is only the name for the
  // list `secrets` here, whichever side it is from.
  const withoutSamePath = keepSurplus({ old: others, new: secrets }, ({ path }) => path);
  return keepSurplus(withoutSamePath, ({ identity }) => identity).new.length > 0;
}

/**
 * Returns a test for the candidates that stand for a secret: the secrets themselves, and the words that name a variable
 * which holds one, directly or through templates. Here both `password` and `url` are such words:
 *
 *     password: !vault …
 *     url: "db://app:{{ password }}@db1"
 */
function createSecretTest(candidates: readonly Candidate[]): (candidate: Candidate) => boolean {
  // Maps each word to the variables that have it. A secret itself has the word `undefined`, so the example gives
  // `undefined` → `password`, and `password` → `url`.
  const readers = new Map<string | undefined, string[]>();
  for (const { word, variable } of candidates) memo(readers, word, () => []).push(variable);
  // The search follows these arrows from `undefined`, and from the names of external secrets. Its result includes the
  // starts, so a secret itself always passes. `safeName` gives the name under which a template reads a variable.
  const starts = [
    undefined,
    ...[...readers.keys()].filter((word) => externalSecret.test(word ?? '')),
  ];
  const secretWords = reachableFrom(starts, (word) =>
    readers.get(word)?.map((name) => safeName(name)),
  );
  return ({ word }) => secretWords.has(word);
}

/** The secrets and the words of templates in all variables, expressions, exports and services of a side. */
function candidatesOf(side: Side): readonly Candidate[] {
  const {
    resolved: { inventory },
    exports,
    templates,
  } = side;
  const candidates: Candidate[] = [];
  const addSecret = (path: string): void => {
    candidates.push({ variable: '', path, identity: path });
  };
  for (const [layer, entries] of listLayers(side))
    for (const { key, value } of entries)
      collectFromValue(value, { variable: key, path: `${layer}\n${key}` }, candidates);
  for (const { name, expression } of inventory.ansible.compose)
    collectWords(expression.value, { variable: name, path: `compose\n${name}` }, candidates);
  for (const { name, value, sensitive } of exports) {
    const path = `export\n${name}`;
    if (sensitive) addSecret(path);
    else if (value !== undefined) collectFromValue(value, { variable: '', path }, candidates);
  }
  for (const name of inventory.secretSources.keys()) addSecret(`secret source\n${name}`);
  for (const { name, components } of inventory.services.values())
    for (const { keys, config } of serviceFiles(components)) {
      const path = [`service ${name}`, ...keys].join('\n');
      if (hidesContent(config)) addSecret(path);
      else collectFromText(readTemplate(config, templates), { variable: '', path }, candidates);
    }
  return candidates;
}

function readTemplate(config: Config, templates: Side['templates']): string {
  const content = templates?.get(locate(config) ?? '');
  const files = [content, ...(content?.included?.values() ?? [])];
  return [config.template?.inline?.value, ...files.map((each) => each?.source.text)].join('');
}

/** A *layer* is one map of variables, such as the `vars` of a group or a file in `group_vars`. */
type NamedLayer = readonly [name: string, entries: readonly Entry[]];

/** The layers of the inventory, of its variables files, and of the plays. */
const listLayers = /* @__PURE__ */ oncePerObject(
  ({ resolved: { inventory, hosts }, otherVars = [] }: Side): readonly NamedLayer[] => [
    ...listInventoryLayers(inventory, hosts),
    ...listAllFiles(hosts).map(({ kind, owner, vars }): NamedLayer => [
      `${kind} ${owner}`,
      vars.entries,
    ]),
    ...otherVars.map(({ entries }): NamedLayer => ['play', entries]),
  ],
);

/**
 * The variables and transport settings (how Ansible connects to a host) that the inventory itself has, as they are
 * written, even if no host receives them.
 */
function listInventoryLayers(
  inventory: Inventory,
  resolved: readonly ResolvedHost[],
): readonly NamedLayer[] {
  const { vars, tags, hosts } = inventory;
  const layers: NamedLayer[] = [];
  const add = (name: string, map: MapNode | undefined): void => {
    if (map !== undefined) layers.push([name, map.entries]);
  };
  for (const map of vars) add('vars', map);
  for (const { group, vars: map } of listAllDefaults(inventory)) add(`group ${group.name}`, map);
  // The variables that a source in Ansible's own formats sets inline, as in `[web:vars]`. Such a layer has a `rank`,
  // but so have `defaults`, `group_vars` and `host_vars`, which are listed elsewhere. Many hosts share each of these
  // maps.
  const inline = new Map<MapNode, string>();
  for (const { host, files } of resolved)
    for (const { kind, name = host.name, vars: map, rank, isDefaults } of files?.listLayers() ?? [])
      if (rank !== undefined && !isDefaults && !kind.endsWith('_vars'))
        inline.set(map, `${kind} ${name}`);
  for (const [map, name] of inline) add(name, map);
  for (const tag of [...tags.values()].flatMap(listTagEntries))
    add(`${tag.amendment ? 'amendment' : 'tag'} ${tag.name}`, tag.vars);
  // A setting of `host_defaults` or of a tag counts once, however many hosts get it.
  const seenSettings = new Set<Node>();
  for (const host of new Set(hosts.map(({ definition }) => definition))) {
    add(`host ${host.name.name}`, host.vars);
    const entries = settingsOf(host.transport).filter(({ value }) => !seenSettings.has(value));
    for (const { value } of entries) seenSettings.add(value);
    layers.push([`transport ${host.name.name}`, entries]);
  }
  return layers;
}

/** Adds the secrets in a value, and the words of its templates, to `candidates`. */
function collectFromValue(node: Node, position: Position, candidates: Candidate[]): void {
  const { variable, path } = position;
  if (isRedacted(node) || isSensitive(node))
    candidates.push({ variable, path, identity: 'value' in node ? String(node.value) : path });
  else if (node.kind === 'string') collectFromText(node.value, position, candidates);
  else if (node.kind === 'map')
    for (const { key, value } of node.entries)
      collectFromValue(value, { variable, path: `${path}\n${key}` }, candidates);
  else if (node.kind === 'list')
    for (const item of node.items) collectFromValue(item, position, candidates);
}

function collectFromText(text: string, position: Position, candidates: Candidate[]): void {
  if (holdsTemplate(text))
    collectWords(text.slice(text.indexOf('{'), text.lastIndexOf('}')), position, candidates);
}

function collectWords(text: string, { variable, path }: Position, candidates: Candidate[]): void {
  for (const word of new Set(text.match(/\w+/g)))
    candidates.push({ variable, path: `${path}\n${word}`, identity: `${variable} ${word}`, word });
}
