/**
 * Finds the sources of an inventory that cannot be read, and whose hosts `diff` may replace with made-up ones, the
 * *stand-ins*. These sources are:
 * - scripts and plugins that are not run, such as `ec2.py` without `--run-sources`;
 * - missing paths;
 * - *withheld* sources, which are kept out of Git and may not be read.
 */
import { basename, dirname, isAbsolute } from 'node:path';
import { findSourceFiles } from '../../ansible/ask/source-files.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { defaultIgnoredNames } from '../../ansible/environments/source-folders.js';
import { readLeniently } from '../../ansible/environments/source-format.js';
import { findUnreadSources } from '../../ansible/ordinary/unread-sources.js';
import { pluginName } from '../../base/text/collection-names.js';
import { scanIni } from '../../formats/inventory-text/scan-ini.js';
import { isIgnoredByGit } from '../../ansible/files/ignore-rules.js';
import type { Both } from '../model/both.js';
import type { UnreadSource } from '../model/comparison.js';
import { listWithheld, type SideOrigin } from '../sides/side.js';

interface ReplaceableSource extends Pick<UnreadSource, 'cause'> {
  readonly path: string;
}

export interface Replaceable {
  /** The environment of the new side, or else of the old one. */
  readonly environment: Environment;
  readonly sources: readonly ReplaceableSource[];
  /** The groups that a static file names as children. Ansible refuses an INI file if no source defines them. */
  readonly declaredGroups: readonly string[];
}

interface StandInPolicy {
  /**
   * True for `--without-hosts`. Without it, a typed inventory (this tool's own format) is compared without the sources
   * beside it.
   */
  readonly isAccepted: boolean;
  readonly runsSources: boolean;
}

/** Undefined if all sources can be read, or if one is a mistake that stand-ins would hide. */
export function findReplaceable(
  origins: Both<SideOrigin>,
  { isAccepted, runsSources }: StandInPolicy,
): Replaceable | undefined {
  const environment = origins.new.environment ?? origins.old.environment;
  const sides = [origins.new, origins.old];
  const hasTyped = sides.some((side) => side.environment?.typed.length);
  // A typed inventory is compared alone, and needs no stand-ins, unless the user asks for them or the new side has a
  // withheld source.
  const comparesOnlyTyped = hasTyped && !isAccepted && listWithheld(origins.new).length === 0;
  if (environment === undefined || comparesOnlyTyped) return undefined;
  // With `--without-hosts`, no script or plugin runs, in spite of `--run-sources`.
  const unread = sides.flatMap((side) => listUnread(side, runsSources && !isAccepted));
  if (unread.length === 0 || unread.some(({ isMistake }) => isMistake)) return undefined;
  // If both sides list a path, the cause on the new side counts. A map keeps the last value for a key, so it is filled
  // backwards, with the new side last. `sources` turns it round again.
  const byPath = new Map(unread.toReversed().map((source) => [source.path, source]));
  return {
    environment,
    sources: [...byPath.values()].reverse(),
    declaredGroups: sides.flatMap((side) => listChildren(side, byPath)),
  };
}

/** The sources of a side in Ansible's own formats, and the files in those that are folders. */
function listFiles({ environment, analysis }: SideOrigin): readonly string[] {
  // A source that is no absolute path is a list of hosts, such as `web1,web2`.
  const sources = environment?.sources.filter((source) => isAbsolute(source)) ?? [];
  const { read } = findSourceFiles(analysis.files.system, sources, defaultIgnoredNames);
  return [...sources, ...read].filter((path) => environment?.typed.includes(path) === false);
}

/**
 * Lists the sources of a side that are not read. Two kinds are mistakes, which stand-ins must not hide: a path after
 * `-i` that does not exist, and a file for our own plugin, whose error has better advice.
 */
function listUnread(
  side: SideOrigin,
  runsSources: boolean,
): readonly (ReplaceableSource & { readonly isMistake: boolean })[] {
  const { repository, analysis } = side;
  const { system } = analysis.files;
  const withheld = listWithheld(side);
  const unread = findUnreadSources(system, listFiles(side), { runsSources });
  return [...new Set([...withheld, ...unread.map(({ span }) => span.source.path)])].map((path) => {
    if (withheld.includes(path)) return { path, cause: 'private', isMistake: false };
    if (system.kindOf(path) !== undefined) {
      const isMistake = readLeniently(system, path).text.includes(pluginName);
      return { path, cause: 'not run', isMistake };
    }
    const isIgnored = repository && isIgnoredByGit(analysis.files, repository.root, path);
    const isMistake = side.environment?.origin === 'named';
    return { path, cause: isIgnored ? 'ignored' : 'missing', isMistake };
  });
}

/** The groups that the INI files of a side list in a section such as `[web:children]`. */
function listChildren(side: SideOrigin, unread: ReadonlyMap<string, unknown>): readonly string[] {
  return listFiles(side).flatMap((path) => {
    const source = unread.has(path) ? undefined : side.analysis.files.read(path);
    if (source?.ok !== true || !source.value.text.includes(':children]')) return [];
    return scanIni(source.value)
      .root.children.filter(({ key }) => key?.endsWith(':children'))
      .flatMap(({ children }) => children.flatMap(({ key }) => key ?? []));
  });
}

/**
 * The changed files that an unread source, such as a script, may read:
 * - a file beside the source that differs only in its extension, as `ec2.ini` does from `ec2.py`;
 * - a file whose name is in the text of the source. For a file that is itself a source of the inventory, a comment such
 *   as "# The other hosts are in inventory/fixed" does not count.
 */
export function listNamedBySources(
  origins: Both<SideOrigin>,
  sources: readonly string[],
  changed: readonly string[],
): readonly string[] {
  const texts = [origins.old, origins.new].flatMap(({ analysis: { files } }) =>
    sources.map((path) => readLeniently(files.system, path).text),
  );
  // `inventory/ec2.py` gives `inventory/ec2`.
  const stemOf = (path: string): string => `${dirname(path)}/${basename(path).split('.')[0] ?? ''}`;
  const stems = new Set(sources.map(stemOf));
  const namesIn = (text: string): ReadonlySet<string> => new Set(text.match(/[\w.-]+/g));
  const allText = texts.join('\n');
  const namesAnywhere = namesIn(allText);
  const namesOutsideComments = namesIn(allText.replace(/(?<!\S)#.*/g, ''));
  const allSources = new Set([origins.old, origins.new].flatMap(listFiles));
  return changed.filter(
    (path) =>
      stems.has(stemOf(path)) ||
      (allSources.has(path) ? namesOutsideComments : namesAnywhere).has(basename(path)),
  );
}
