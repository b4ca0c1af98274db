/**
 * The forms of `explain` that cover all hosts: `PATH --all` and `--group NAME`. If the inventory
 * has errors, they explain what could be resolved, print the errors and exit with 1.
 */
import { lacksPassword } from '../../analysis/answer-model/missing-values.js';
import { findOrigins, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { readBack } from '../../ansible/output/read-back.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { serviceGroup, tagGroup } from '../../inventory/model/safe-name.js';
import { listMembers, membersData, membersText } from '../../query/explain/explain-group.js';
import {
  alikeHostsBrief,
  alikeHostsJson,
  alikeHostsText,
  explainHosts,
} from '../../query/explain/explain-hosts.js';
import type { RivalRequest } from '../../query/show/rival-values.js';
import { spelledKeys } from '../../ansible/layers/fold.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { parsePath, pathText } from '../../base/text/path-text.js';
import { nowhere } from '../../base/source/source.js';
import { nearest, didYouMean, suggestion } from '../../base/text/suggest.js';
import type { Context } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import type { CommandResult } from '../terminal/output.js';
import { notAppliedText, besideValuesText } from '../terminal/beside-values.js';
import { failure } from '../terminal/report-failure.js';
import {
  findRivals,
  listUnmerged,
  withResolvedInventory,
  type OpenResolution,
} from '../inventory/with-inventory.js';
import { everything } from '../../inventory/resolve/select.js';
import { type PlaybookOptions, viewAsNamed } from '../../analysis/traces/named-plays.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { escapeControls } from '../../base/text/terminal.js';
import { explainGroupUses } from './explain-group-uses.js';
import { explainInProject } from './explain-in-project.js';
import { suggestRecursive } from '../inventory/suggest-recursive.js';
import { helpForPattern } from '../../inventory/resolve/pattern-help.js';

/** `explain PATH --all`. Throws a `Misuse` if `path` is not a path. */
export function runExplainAll(
  context: Context,
  path: string,
  json: boolean,
  play: PlaybookOptions,
): Promise<CommandResult> {
  const pathKeys = parsePath(path) ?? [];
  if (pathKeys.length === 0)
    throw new Misuse(`--all expects a variable such as nginx.workers, got ${JSON.stringify(path)}`);
  const isUsed = (name: string): boolean => pathKeys.slice(0, 2).includes(name);
  const verbose = isVerbose(context.system);
  const isBrief = !verbose && !json;
  const named = pathKeys[0] === 'vars' ? pathKeys.slice(1, 2) : pathKeys.slice(0, 1);
  return withResolvedInventory(context.system, context, everything, async (own) => {
    const resolution = withRivals(own, { ...play, used: (name) => named.includes(name) });
    const { inventory, valid } = resolution;
    const view = await viewAsNamed(inventory, resolution.resolved, play, { isUsed, named });
    const resolved = view.value;
    const keys =
      pathKeys[0] === 'vars' && !resolved.names.includes('vars') ? pathKeys.slice(1) : pathKeys;
    const sets = explainHosts(resolved, keys);
    const hasHosts = sets.some(({ leaves }) => leaves.length > 0);
    const inProject =
      keys.length === 0 ? undefined : await explainInProject(inventory, resolved, keys, play);
    const rivals = sets.flatMap(({ leaves }) => leaves).flatMap((leaf) => leaf.rivals ?? []);
    const names = new Set(rivals.map(({ vars }) => vars.source.name));
    const below = inProject?.text(hasHosts, verbose, names) ?? '';
    const unread = view.diagnostics.filter(
      (one) => !(isBrief && lacksPassword(one) && inProject?.unread.has(one.span.source.name)),
    );
    const origins = { originsAt: findOrigins(inventory) };
    const toJson = (): string => alikeHostsJson(sets, keys, origins, inProject?.data);
    if (!hasHosts && inProject?.isSet !== true) {
      const similar = similarPath(resolved, keys);
      const error = notFound(
        `no host has the variable \`${path}\``,
        similar && didYouMean(similar),
      );
      const result = conclude(context, resolution, unread, error);
      if (!valid || below === '') return result;
      return json ? { ...result, stdout: toJson() } : { ...result, stderr: result.stderr + below };
    }
    const above = hasHosts
      ? (verbose ? alikeHostsText : alikeHostsBrief)(sets, keys, origins)
      : describeNoHosts(`${pathText(keys)} ${inProject?.answer ?? ''}`, inventory, play);
    const text = [above, below].filter(Boolean).join(verbose ? '\n' : '');
    const result = conclude(context, resolution, unread, json ? toJson() : text);
    return hasHosts
      ? result
      : { ...result, stderr: result.stderr + suggestRecursive(context.system, context) };
  });
}

function withRivals(own: OpenResolution, request: RivalRequest): OpenResolution {
  const errors = findRivals(own.inventory, own.resolved, request);
  return errors.length === 0
    ? own
    : { ...own, valid: false, diagnostics: [...own.diagnostics, ...errors] };
}

function describeNoHosts(
  answer: string,
  { unreadSources }: OpenInventory,
  { playbooks }: PlaybookOptions,
): string {
  if (unreadSources.length > 0)
    return `${escapeControls(answer)}; which hosts have it is not known\n`;
  const where = playbooks.length > 0 ? 'outside the roles of these plays' : 'in the inventory';
  return `${escapeControls(answer)}; no host has it ${where}\n`;
}

/**
 * `explain --group NAME`. The name of a tag or service is accepted for its group. A group that the inventory lacks is
 * an error, but what still names it is shown. Without `play`, nothing is decrypted.
 */
export function runExplainGroup(
  context: Context,
  name: string,
  json: boolean,
  play?: PlaybookOptions,
): Promise<CommandResult> {
  return withResolvedInventory(context.system, context, everything, async (resolution) => {
    const { inventory, resolved } = resolution;
    const read = readBack(resolved);
    const existing = findGroup(resolved, read.groups, name);
    const group = existing ?? name;
    const verbose = isVerbose(context.system);
    const uses = await explainGroupUses(inventory, resolved, group, { ...play, verbose });
    const members = existing === undefined ? [] : listMembers(resolved, read, existing);
    const data = { group, in_inventory: existing !== undefined, members: membersData(members) };
    const searched =
      inventory.unreadSources.length > 0 ? 'the sources that were read' : 'the inventory';
    const heading =
      existing === undefined
        ? `${escapeControls(group)}: not in ${searched}, but still named\n`
        : membersText(group, members, verbose);
    const answer = json
      ? `${JSON.stringify({ ...data, ...uses.data }, undefined, 2)}\n`
      : heading + uses.text;
    const unread = listUnmerged(inventory);
    if (existing !== undefined) return conclude(context, resolution, unread, answer);
    const help = helpForPattern(name) ?? suggestion(name, read.groups.keys());
    const result = conclude(
      context,
      resolution,
      unread,
      notFound(`unknown group \`${name}\``, help),
    );
    return uses.isNamed ? { ...result, stdout: answer } : result;
  });
}

/** The name that Ansible has for a group, a tag or a service. */
export function findGroup(
  { inventory }: ResolvedInventory,
  groups: ReadonlyMap<string, unknown>,
  name: string,
): string | undefined {
  const spellings = [name, tagGroup(name, inventory.ansible), serviceGroup(name)];
  return spellings.find((spelling) => groups.has(spelling));
}

/** `unread` has the warnings about files that were not read. */
function conclude(
  context: Context,
  { valid, diagnostics: own }: OpenResolution,
  unread: readonly Diagnostic[],
  stdout: string | Diagnostic,
): CommandResult {
  const { system, colour } = context;
  const diagnostics = [...own, ...unread];
  if (typeof stdout !== 'string')
    return valid
      ? {
          exitCode: 1,
          stdout: '',
          stderr:
            besideValuesText(system, [...unread, stdout], colour) +
            suggestRecursive(system, context),
        }
      : failure(system, diagnostics, colour);
  return valid
    ? { exitCode: 0, stdout, stderr: notAppliedText(system, diagnostics, colour) }
    : { ...failure(system, diagnostics, colour), stdout };
}

function notFound(message: string, help: string | undefined): Diagnostic {
  return diagnostic('resolve/unknown-selection', nowhere, message, { help });
}

/**
 * Suggests a similar path. The first key that no host has is replaced with the closest existing
 * key, and the remaining keys are dropped.
 */
export function similarPath(
  { hosts, inventory }: ResolvedInventory,
  keys: readonly string[],
): string | undefined {
  for (const [depth, key] of keys.entries()) {
    const parent = keys.slice(0, depth);
    const siblings = new Set(
      hosts.flatMap((host) => spelledKeys(layersOf(host, inventory), parent)),
    );
    if (siblings.has(key)) continue;
    const similar = nearest(key, siblings);
    return similar && pathText([...parent, similar]);
  }
  return undefined;
}
