/**
 * Finds a host among the environments of `--recursive`.
 * Loads late: most runs are about one inventory.
 */
import { addIfImplicit } from '../../ansible/ordinary/implicit-localhost.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import { didYouMean, nearest } from '../../base/text/suggest.js';
import { listLeftOut } from '../../inventory/model/disabled-hosts.js';
import { describeGroup } from '../../inventory/resolve/select.js';
import type { Environments, OpenEnvironment } from '../several/open-environments.js';

/**
 * The environments that list the host. If none does, they are those in which it is disabled, or for which Ansible
 * makes it up, as it does with `localhost`.
 */
export function findHostInEnvironments(
  { read }: Environments,
  host: string,
): readonly OpenEnvironment[] {
  const listing = read.filter(({ inventory }) => inventory.listHosts().includes(host));
  if (listing.length > 0) return listing;
  return read.filter(
    ({ inventory }) =>
      addIfImplicit(inventory, host) !== inventory ||
      (inventory.loaded !== undefined &&
        listLeftOut(inventory.loaded.inventory).some(({ name }) => name === host)),
  );
}

/** The error for a host that no environment has. Set `variables` if the command accepts one of them in its place. */
export function reportUnknownHost(
  { read }: Environments,
  word: string,
  variables?: readonly string[],
): Diagnostic {
  const findHelp = (): string | undefined => {
    if (read.some(({ inventory }) => inventory.listGroups().some(({ name }) => name === word)))
      return describeGroup(word);
    const hosts = read.flatMap(({ inventory }) => inventory.listHosts());
    const near = nearest(word, [...hosts, ...(variables ?? [])]);
    return near && didYouMean(near);
  };
  const kind = variables === undefined ? 'host' : 'host or variable';
  const message = `unknown ${kind} \`${word}\` in ${someNames(read.map(({ name }) => name))}`;
  return diagnostic('resolve/unknown-selection', nowhere, message, { help: findHelp() });
}
