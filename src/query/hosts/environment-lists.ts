/**
 * The hosts of several environments in all output formats of `hosts`.
 * Loads late: only `hosts --recursive` needs it.
 */
import { tableText } from '../../base/text/columns.js';
import type { HostList } from './host-facts.js';
import {
  formatHosts,
  type HostListFormat,
  type HostListLayout,
  type SelectedHosts,
} from './host-lists.js';
import { disabledRow } from './hosts-names.js';

interface Layout extends Required<Omit<HostListLayout, 'format'>> {
  readonly format: HostListFormat | 'names';
  /** True to add the reason to the name of a disabled host. */
  readonly disabled: boolean;
}

export function listHostsAcross(
  environments: readonly Required<SelectedHosts>[],
  layout: Layout,
): HostList {
  const { format, disabled } = layout;
  if (format !== 'names') return formatHosts(environments, { ...layout, format });
  const rows = environments.flatMap(({ name, hosts }) =>
    hosts.map((host) => [name, ...(disabled ? disabledRow(host) : [host.host.name])]),
  );
  return { text: tableText(rows), omissions: [] };
}
