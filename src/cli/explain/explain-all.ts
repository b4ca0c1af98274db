/**
 * The forms of `explain` that cover all hosts: `PATH --all` and `--group NAME`. If the inventory
 * has errors, they explain what could be resolved, print the errors and exit with 1.
 */
import { findOrigins } from '../../ansible/layers/open-inventory.js';
import { readBack } from '../../ansible/output/read-back.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { serviceGroup, tagGroup } from '../../inventory/model/safe-name.js';
import { explainGroup } from '../../tools/query/explain/explain-group.js';
import {
  alikeHostsJson,
  alikeHostsText,
  explainHosts,
} from '../../tools/query/explain/explain-hosts.js';
import { spelledKeys } from '../../ansible/layers/fold.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { parsePath, pathText } from '../../base/text/path-text.js';
import { nowhere } from '../../base/source/source.js';
import { nearest, didYouMean, suggestion } from '../../base/text/suggest.js';
import type { Context } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import type { CommandResult } from '../terminal/output.js';
import { failure, notAppliedText, besideValuesText } from '../terminal/report-failure.js';
import {
  listUnmerged,
  withResolvedInventory,
  type OpenResolution,
} from '../inventory/with-inventory.js';
import { everything } from '../../inventory/resolve/select.js';
import { type PlaybookOptions, viewAsNamed } from '../../ansible/playbooks/named-plays.js';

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
  return explainInventory(context, { ...play, isUsed }, ({ resolved, inventory }) => {
    const keys =
      pathKeys[0] === 'vars' && !resolved.names.includes('vars') ? pathKeys.slice(1) : pathKeys;
    const sets = explainHosts(resolved, keys);
    if (sets.every(({ leaves }) => leaves.length === 0)) {
      const similar = similarPath(resolved, keys);
      return notFound(`no host has the variable \`${path}\``, similar && didYouMean(similar));
    }
    const originsAt = findOrigins(inventory);
    return (json ? alikeHostsJson : alikeHostsText)(sets, keys, { originsAt });
  });
}

/** `explain --group NAME`. The name of a tag or service is accepted for its group. */
export function runExplainGroup(
  context: Context,
  name: string,
  json: boolean,
): Promise<CommandResult> {
  return explainInventory(context, undefined, ({ resolved }) => {
    const read = readBack(resolved);
    const group = [name, tagGroup(name, resolved.inventory.ansible), serviceGroup(name)].find(
      (candidate) => read.groups.has(candidate),
    );
    return group === undefined
      ? notFound(`unknown group \`${name}\``, suggestion(name, read.groups.keys()))
      : explainGroup(resolved, read, group, json);
  });
}

/** Without `play`, the files in `group_vars` and `host_vars` are not read. */
async function explainInventory(
  context: Context,
  play: (PlaybookOptions & { readonly isUsed: (name: string) => boolean }) | undefined,
  explain: (resolution: OpenResolution) => string | Diagnostic,
): Promise<CommandResult> {
  const { system, colour } = context;
  return await withResolvedInventory(system, context, everything, async (resolution) => {
    const view =
      play && (await viewAsNamed(resolution.inventory, resolution.resolved, play, play.isUsed));
    const { valid } = resolution;
    const unread = view?.diagnostics ?? listUnmerged(resolution.inventory);
    const diagnostics = [...resolution.diagnostics, ...unread];
    const stdout = explain({ ...resolution, resolved: view?.value ?? resolution.resolved });
    if (typeof stdout !== 'string')
      return valid
        ? { exitCode: 1, stdout: '', stderr: besideValuesText(system, [...unread, stdout], colour) }
        : failure(system, diagnostics, colour);
    return valid
      ? { exitCode: 0, stdout, stderr: notAppliedText(system, diagnostics, colour) }
      : { ...failure(system, diagnostics, colour), stdout };
  });
}

function notFound(message: string, help: string | undefined): Diagnostic {
  return diagnostic('resolve/unknown-selection', nowhere, message, { help });
}

/**
 * Suggests a similar path. The first key that no host has is replaced with the closest existing
 * key, and the remaining keys are dropped.
 */
function similarPath(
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
