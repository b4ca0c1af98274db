/**
 * Finds the two hosts of `explain --against`: in one inventory, or with `--recursive` in any environments.
 * Loads late: only this form of `explain` needs it.
 */
import { diagnostic, withoutRepeats, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import { didYouMean, nearest } from '../../base/text/suggest.js';
import { mapPair, type Pair } from '../../query/against/model.js';
import type { Context } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import { detectForHost } from '../inventory/inventory-of-host.js';
import { narrowToHost } from '../inventory/ordinary-flags.js';
import { readPlayFlags } from '../inventory/play-flags.js';
import { suggestRecursive } from '../inventory/suggest-recursive.js';
import { withOpenInventory } from '../inventory/with-inventory.js';
import { withUnread } from '../several/across-result.js';
import {
  openEnvironments,
  type Environments,
  type OpenEnvironment,
} from '../several/open-environments.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { runExplainAgainst, type AgainstRequest, type NamedHost } from './explain-against.js';
import type { ExplainOptions } from './explain-across.js';
import { findHostInEnvironments, reportUnknownHost } from './host-in-environments.js';

export async function compareWithHost(
  given: Context,
  options: ExplainOptions,
  other: string,
): Promise<CommandResult> {
  const { HOST: host, PATH: path, all, group, at, json } = options;
  if (all || (group ?? at) !== undefined)
    throw new Misuse('--against cannot be combined with --all, --group or --at');
  if (host === undefined)
    throw new Misuse('--against requires a HOST, as in `explain web1 --against web2`');
  if (options.recursive === true)
    return await compareInEnvironments(given, options, [host, other], { path, json });
  if (host === other) throw sameHost(host);
  const context = { ...(await detectForHost(given, options, host)), acceptsGaps: true };
  const play = readPlayFlags(context.system, options, context.ordinary !== undefined);
  return await withOpenInventory(
    context.system,
    narrowToHost(context, host, other),
    async (opened) => {
      const { value: inventory, diagnostics } = opened;
      const common = { environment: undefined, inventory, diagnostics, play };
      const named = mapPair([host, other], (name) => ({ ...common, host: name }));
      const result = await runExplainAgainst(context, named, { path, json });
      const lacksHost =
        result.exitCode !== 0 &&
        [host, other].some((name) => !inventory.listHosts().includes(name));
      return lacksHost
        ? { ...result, stderr: result.stderr + suggestRecursive(given.system, given) }
        : result;
    },
  );
}

function sameHost(host: string): Misuse {
  return new Misuse(
    `--against requires two different hosts; for ${host} in two environments, use \`explain -r ${host}@ONE --against ${host}@OTHER\``,
  );
}

async function compareInEnvironments(
  context: Context,
  options: ExplainOptions,
  words: Pair<string>,
  request: AgainstRequest,
): Promise<CommandResult> {
  const names = words.flatMap((word) => [word, splitWord(word).host]);
  const environments = await openEnvironments(context, options, [...new Set(names)]);
  const fail = (errors: readonly Diagnostic[]): CommandResult =>
    withUnread(context, environments, failure(context.system, errors, context.colour));
  if (environments.read.length === 0) return fail([]);
  const [first, second] = mapPair(words, (word) => findHost(environments, word));
  if ('code' in first || 'code' in second)
    return fail(withoutRepeats([first, second].filter((result) => 'code' in result)));
  if (first.host === second.host && first.environment === second.environment)
    throw sameHost(first.host);
  const result = await runExplainAgainst(context, [first, second], request);
  return withUnread(context, environments, result);
}

/** Splits `HOST@ENVIRONMENT`. */
function splitWord(word: string): { readonly host: string; readonly place: string | undefined } {
  const index = word.lastIndexOf('@');
  return index <= 0
    ? { host: word, place: undefined }
    : { host: word.slice(0, index), place: word.slice(index + 1) };
}

/** A host whose own name has an `@` wins. */
function findHost(environments: Environments, word: string): NamedHost | Diagnostic {
  const isHost = findHostInEnvironments(environments, word).length > 0;
  const { host, place } = isHost ? { host: word, place: undefined } : splitWord(word);
  const read = place === undefined ? environments.read : matchEnvironments(environments, place);
  if (place !== undefined && read.length === 0) return reportUnknownPlace(environments, place);
  const [only, ...others] = findHostInEnvironments({ ...environments, read }, host);
  if (only === undefined) return reportUnknownHost({ ...environments, read }, host);
  // `withUnread` reports the errors of loading.
  const diagnostics = only.diagnostics.filter(({ severity }) => severity !== 'error');
  if (others.length === 0) return { ...only, host, environment: only.name, diagnostics };
  const names = [only, ...others].map(({ name }) => name);
  return diagnostic(
    'resolve/unknown-selection',
    nowhere,
    `the host \`${host}\` is in ${names.length} environments: ${someNames(names)}`,
    { help: `say which one you mean, as in \`${host}@${only.name}\`` },
  );
}

/** `staging` also stands for `inventories/staging/hosts` and `staging.yml`, unless it is a whole name. */
function matchEnvironments({ read }: Environments, place: string): readonly OpenEnvironment[] {
  const exact = read.filter(({ name }) => name === place);
  return exact.length > 0 ? exact : read.filter(({ name }) => partsOf(name).includes(place));
}

function partsOf(name: string): readonly string[] {
  return name.split('/').flatMap((part) => [part, part.replace(/\.\w+$/, '')]);
}

function reportUnknownPlace({ read, unread }: Environments, place: string): Diagnostic {
  const skipped = unread.find(({ name }) => name === place || partsOf(name).includes(place));
  if (skipped !== undefined) {
    const message = `the environment \`${skipped.name}\` cannot be read`;
    return diagnostic('resolve/unknown-selection', nowhere, message);
  }
  const names = read.map(({ name }) => name);
  const near = nearest(place, [...names, ...names.flatMap(partsOf)]);
  return diagnostic('resolve/unknown-selection', nowhere, `unknown environment \`${place}\``, {
    help: near === undefined ? `the environments are ${someNames(names)}` : didYouMean(near),
  });
}
