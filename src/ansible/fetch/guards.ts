/** Refuses an answer that has lost too many hosts, that brings a disabled one back, or that comes from another or an older state. */
import { memo } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { StateVersion } from '../../inventory/host-sources/answer.js';
import { isDisabled, locateDisabling } from '../../inventory/model/disabled-hosts.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { HostRename } from './renames.js';

/** The names of a source's hosts, each with the names of its tags. */
type SourceHosts = ReadonlyMap<string, readonly { readonly name: string }[]>;

/** Fewer lost hosts are normal for a small fleet, whatever share of it they are. */
const minLoss = 3;

/** Lists the hosts that a source gives or amends, even if they are disabled. */
export function listSourceHosts(resolved: ResolvedInventory, sourceName: string): SourceHosts {
  const { hosts } = resolved.withDisabled ?? resolved;
  const own = hosts.filter(({ host: { definition } }) =>
    [definition, ...(definition.amended?.by ?? [])].some(
      ({ record }) => record?.hostSource.name === sourceName,
    ),
  );
  return new Map(own.map(({ host, tags }) => [host.name, tags]));
}

/**
 * Checks the loss in total, or else for each tag. A host that lost a tag is lost to that tag.
 * A tag that loses its only one or two hosts is a warning.
 */
export function checkLoss(
  hostSource: HostSource,
  before: SourceHosts,
  after: SourceHosts,
  acceptHelp: string,
): Diagnostic[] {
  const check = (
    names: readonly string[],
    remains: (name: string) => boolean,
    kind: string,
  ): Diagnostic[] => {
    const lost = names.filter((name) => !remains(name));
    const isRefused = !isTolerated(hostSource, lost.length, names.length);
    if (!isRefused && (lost.length < names.length || hostSource.maxLossPercent === 100)) return [];
    const examples = lost
      .slice(0, 5)
      .map((name) => `\`${name}\``)
      .join(', ');
    if (!isRefused)
      return [
        diagnostic(
          'source/all-lost',
          hostSource,
          `the source \`${hostSource.name}\` has lost all its ${kind}: ${examples}`,
          {
            help: 'check the source before you commit the snapshot',
          },
        ),
      ];
    const message = `the source \`${hostSource.name}\` has lost ${lost.length} of its ${names.length} ${kind}, more than ${hostSource.maxLossPercent}%: ${examples}${lost.length > 5 ? ', …' : ''}`;
    return [diagnostic('source/loss', hostSource, message, { help: acceptHelp })];
  };
  const total = check([...before.keys()], (name) => after.has(name), 'hosts');
  if (total.length > 0) return total;
  const members = new Map<string, string[]>();
  for (const [name, tags] of before)
    for (const tag of tags) memo(members, tag.name, () => []).push(name);
  return [...members].flatMap(([tag, names]) =>
    check(
      names,
      (name) => after.get(name)?.some((other) => other.name === tag) === true,
      `hosts with the tag \`${tag}\``,
    ),
  );
}

/** For an earlier snapshot that gives no host names, as after the field of the name was renamed. */
export function checkRecordLoss(
  hostSource: HostSource,
  before: number,
  after: number,
  acceptHelp: string,
): Diagnostic[] {
  if (isTolerated(hostSource, before - after, before)) return [];
  const message = `the source \`${hostSource.name}\` has lost ${before - after} of its ${before} records, more than ${hostSource.maxLossPercent}%`;
  return [diagnostic('source/loss', hostSource, message, { help: acceptHelp })];
}

function isTolerated({ maxLossPercent }: HostSource, lost: number, total: number): boolean {
  return lost < minLoss || lost * 100 <= maxLossPercent * total;
}

/** A live source is not checked, because its refusal would stop every play. Its snapshot keeps the host out instead. */
export function checkDisabledHosts(
  hostSource: HostSource,
  renames: readonly HostRename[],
): Diagnostic[] {
  if (hostSource.maxAgeMilliseconds !== undefined) return [];
  return renames
    .filter((rename) => isDisabled(rename.old) && !isDisabled(rename.new))
    .map(({ old: host, new: renamed }) =>
      diagnostic(
        'source/loss',
        locateDisabling(host).span,
        `the source \`${hostSource.name}\` has lost the disabled \`${host.name}\`, and plays would reach it as \`${renamed.name}\``,
        {
          help: `write \`name: ${renamed.name}\` in the amendment, or remove the amendment if that is another machine`,
        },
      ),
    );
}

export function checkStateVersion(
  hostSource: HostSource,
  before: StateVersion | undefined,
  after: StateVersion | undefined,
  acceptHelp: string,
): Diagnostic[] {
  if (before === undefined || after === undefined) return [];
  const isOther = before.lineage !== after.lineage;
  if (!isOther && after.serial >= before.serial) return [];
  const problem = isOther
    ? `another state than its snapshot: the lineage is \`${after.lineage}\`, not \`${before.lineage}\``
    : `an older state than its snapshot: the serial is ${after.serial}, not ${before.serial} or higher`;
  return [
    diagnostic(
      'source/other-state',
      hostSource,
      `the source \`${hostSource.name}\` reads ${problem}`,
      {
        help: `check the workspace and the backend; ${acceptHelp}`,
      },
    ),
  ];
}
