/** The default output of `hosts`: one name on each line. */
import { formatLocation } from '../../base/source/position.js';
import { tableText } from '../../base/text/columns.js';
import { joinEscaped } from '../../base/text/terminal.js';
import { findReason, locateDisabling } from '../../inventory/model/disabled-hosts.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';

export function hostNamesText(hosts: readonly ResolvedHost[]): string {
  return joinEscaped(hosts.map(({ host }) => host.name));
}

/** For `--disabled`, each name is followed by the reason and its place. */
export function disabledHostsText(hosts: readonly ResolvedHost[]): string {
  return tableText(hosts.map(disabledRow));
}

export function disabledRow({ host }: ResolvedHost): readonly string[] {
  return [host.name, findReason(host) ?? '(no reason)', formatLocation(locateDisabling(host).span)];
}
