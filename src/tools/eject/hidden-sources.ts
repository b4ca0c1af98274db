/**
 * The files that a value has text from although its place is elsewhere: the record that fills an `each`
 * entry, the entry of a jump host, and whatever an expression may read. Git may protect any of them.
 */
import { once } from '../../base/data/memo.js';
import type { Source } from '../../base/source/source.js';
import { withDisabled } from '../../inventory/model/disabled-hosts.js';
import type { Host, Inventory } from '../../inventory/model/inventory.js';
import { jumpHostOf, ownJump } from '../../inventory/model/jumps.js';
import { jumpVariable } from './typed-values.js';

/** Gives absolute paths. `host` is undefined for the variable of a group. */
export type ListHiddenSources = (variable: string, host: Host | undefined) => readonly string[];

/** `sources` are the files of the typed inventory. */
export function hiddenSourceLister(
  inventory: Inventory,
  sources: readonly Source[],
): ListHiddenSources {
  const composed = new Set(inventory.ansible.compose.map(({ name }) => name));
  const ofJumpHosts = once(() => {
    const { hosts } = withDisabled(inventory);
    const jumps = new Set(hosts.flatMap(({ definition }) => ownJump(definition) ?? []));
    const names = new Set([...jumps].map((jump) => jumpHostOf(jump)?.name));
    return [...new Set(hosts.filter(({ name }) => names.has(name)).flatMap(listFilesOfHost))];
  });
  return (variable, host) => [
    ...(host ? listRecordFiles(host) : []),
    ...(variable === jumpVariable ? ofJumpHosts() : []),
    ...(composed.has(variable) ? sources.map(({ path }) => path) : []),
  ];
}

function listRecordFiles({ definition }: Host): readonly string[] {
  return [definition, ...(definition.amended?.by ?? [])].flatMap(
    ({ record }) => record?.source.path ?? [],
  );
}

/** The files that define and amend a host, with their records. */
export function listFilesOfHost(host: Host): readonly string[] {
  const entries = [host.definition, ...(host.definition.amended?.by ?? [])];
  return [...entries.map(({ name }) => name.source.path), ...listRecordFiles(host)];
}
