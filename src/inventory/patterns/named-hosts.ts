/** What amendments and the lists of tags have in common: both name hosts that are defined elsewhere. */
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { didYouMean, nearest } from '../../base/text/suggest.js';
import { expandRange } from '../model/host-range.js';
import type { Name } from '../model/inventory.js';

/** The hosts that a name stands for. A faulty range is reported here, an empty name by the schema, and both stand for none. */
export function expandName(name: Name, diagnostics: Diagnostic[]): readonly string[] {
  const expansion = expandRange(name.name);
  if (expansion.ok) return name.name === '' ? [] : expansion.value;
  diagnostics.push(
    diagnostic('check/host-range', name, `\`${name.name}\` cannot be expanded: ${expansion.error}`),
  );
  return [];
}

/** Help for a host that a source may have lost. `mention` says what names it, such as "the amendment". */
export function adviseOnLostHost(
  name: string,
  hosts: ReadonlyMap<string, unknown>,
  mention: string,
  newName?: string,
): string {
  // A rename often only adds or drops the domain.
  const near = newName ?? indexByLabel(hosts).get(firstLabel(name)) ?? nearest(name, hosts);
  const removal = `remove ${mention} if the host has gone for good`;
  return near === undefined ? removal : `${didYouMean(near)} Otherwise, ${removal}`;
}

const indexByLabel = oncePerObject(
  (hosts: ReadonlyMap<string, unknown>) =>
    new Map([...hosts.keys()].map((name) => [firstLabel(name), name])),
);

/** `app2` for `app2.example.org`. An IP address stays whole. */
function firstLabel(name: string): string {
  return name.replace(/^([a-z][^.]*)\..*/i, '$1');
}
