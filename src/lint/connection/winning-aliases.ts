/**
 * Finds a connection variable that wins by Ansible's precedence, and still has no effect because the plugin prefers
 * another name for the same setting. Here, ssh logs in as root:
 *
 *     web1 ansible_user=deploy
 *     [all:vars]
 *     ansible_ssh_user=root
 *
 * An alias with a higher precedence overrides a default on purpose, and is not reported. Neither is a value that
 * is computed from the other. If a template or a vault hides whether the two differ, the finding is a hint.
 * The messages quote no value, since it may be a password.
 */
import { isUsed } from '../../analysis/search/uses.js';
import { isSameData } from '../../ansible/ordinary/host-layers.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerKey } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf, textAt } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { Entry } from '../../formats/yaml/node.js';
import { isFalseText } from '../../inventory/model/connection.js';
import { fixedText } from '../../inventory/resolve/connection-settings.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { identifyEntry } from '../plays/inventory-variables.js';
import { asHint } from '../seriousness.js';
import { readConnection, type ConnectionValue } from './host-connections.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** Two names of one setting with different values on a host. */
interface Clash {
  readonly host: string;
  /** The variable that the plugin takes. */
  readonly alias: ConnectionValue;
  /** The variable that it ignores, although its precedence is at least as high. */
  readonly beaten: ConnectionValue;
  /** False if a template or a vault hides one of the values. */
  readonly isCertain: boolean;
}

export function findWinningAliases(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const isRead = oncePerKey((name): boolean => isUsed(files.project, name, files.sources));
  const clashes = hosts.views
    .listHosts()
    .flatMap(listClashes)
    // If one map sets both names, the ignored one may be there for a template that reads it.
    .filter(({ alias, beaten }) => alias.layer !== beaten.layer || !isRead(beaten.entry.key));
  const byAlias = groupedBy(
    clashes,
    ({ alias, beaten, isCertain }) =>
      `${identifyEntry(alias.entry)} ${beaten.entry.key} ${String(isCertain)}`,
  );
  return [...byAlias.values()].map(report);
}

function listClashes(host: HostLayers): readonly Clash[] {
  // `variables` has the names of each setting of the plugin, and `chosenBy` is the `ansible_connection` that selects it.
  const { variables, values, chosenBy } = readConnection(host);
  const isPluginKnown = chosenBy === undefined || fixedText(chosenBy.entry.value) !== undefined;
  if (values.size < 2 || !isPluginKnown) return [];
  return Object.values(variables).flatMap((names): Clash | [] => {
    // Of the names of one setting that the host has, the plugin takes the last, such as `ansible_ssh_user`.
    // Of the remaining names, the one with the highest precedence is the one that a user expects to win.
    const candidates = names.flatMap((name) => values.get(name) ?? []);
    const alias = candidates.pop();
    const beaten = candidates.toSorted((a, b) => a.precedence - b.precedence).at(-1);
    if (alias === undefined || beaten === undefined || beaten.precedence < alias.precedence)
      return [];
    if (isHarmless(alias.entry, beaten.entry)) return [];
    const isCertain = [alias, beaten].every(({ entry }) => fixedText(entry.value) !== undefined);
    return { host: host.name, alias, beaten, isCertain };
  });
}

/** Whether the two values mean the same, or one is computed from the other. */
function isHarmless(alias: Entry, beaten: Entry): boolean {
  if (isSameData(alias.value, beaten.value)) return true;
  const aliasText = fixedText(alias.value);
  const beatenText = fixedText(beaten.value);
  // `fixedText` is undefined for a template or a vault.
  if (aliasText === undefined || beatenText === undefined)
    return isMadeOf(alias, beaten) || isMadeOf(beaten, alias);
  // `ansible_host_key_checking` is a boolean, for which `no` equals `false`.
  return alias.key.endsWith('_checking')
    ? isFalseText(aliasText) === isFalseText(beatenText)
    : aliasText === beatenText;
}

/** Whether a template names another variable, as `{{ ansible_user | default('root') }}` does. */
function isMadeOf({ value }: Entry, { key }: Entry): boolean {
  return value.kind === 'string' && value.value.split(/\W+/).includes(key);
}

const maxRelated = 3;

/** One finding at the alias, for all values that it beats. */
function report(clashes: readonly [Clash, ...Clash[]]): Foldable {
  const [{ alias, beaten, isCertain }] = clashes;
  const aliasName = alias.entry.key;
  const beatenName = beaten.entry.key;
  // Findings with the same `fold.key` are printed as one, and `describe` then words the message for all their hosts.
  const describe = (_names: readonly string[], hosts: readonly string[]): string =>
    `Ansible connects to ${someNames(hosts)} with this \`${aliasName}\`, and ignores \`${beatenName}\`, which ${isCertain ? 'has' : 'may have'} another value`;
  const hosts = clashes.map(({ host }) => host);
  const related = firstOfEach(
    clashes.map((clash) => clash.beaten.entry),
    identifyEntry,
  )
    .slice(0, maxRelated)
    .map((entry) => ({ span: spanOf(entry), message: 'the ignored value' }));
  const finding = diagnostic('lint/alias-wins', alias.entry, describe([], hosts), {
    related,
    help: advise(alias, beaten),
  });
  return {
    diagnostic: isCertain ? finding : asHint(finding),
    fold: {
      key: `${alias.entry.source.path} ${aliasName} ${beatenName}`,
      name: aliasName,
      hosts,
      describe,
    },
  };
}

function advise(alias: ConnectionValue, beaten: ConnectionValue): string {
  if (alias.layer === beaten.layer) return 'they are two names of one setting: remove one of them';
  // The field of a transport has a name of its own, and cannot be renamed.
  return textAt(alias.entry).includes(alias.entry.key)
    ? `rename it to \`${beaten.entry.key}\`, so that the more specific value wins`
    : `rename \`${beaten.entry.key}\` to \`${alias.entry.key}\`, so that the more specific value wins`;
}
