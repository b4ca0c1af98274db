/**
 * The types of source. A new one needs a row here and a variant of `host_source` in
 * `schema/inventory.schema.json`. Fields, guards and snapshots are the same for all of them.
 */
import { whollySecret } from '../../base/secrecy/secret-sources.js';
import { reportUnreadable } from '../../inventory/host-sources/answer.js';
import { listStateRecords, readState } from '../../inventory/host-sources/terraform-records.js';
import { parseAnswer } from '../../inventory/host-sources/read-file-answer.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import type { System } from '../../base/platform/system.js';
import { fetchAnsible } from './ansible-records.js';
import { failedFetch, type Fetched, type Fetcher } from './fetcher.js';
import { fetchNetbox } from './netbox/netbox-records.js';
import { readInput } from './read-input.js';

const fetchers: Readonly<Record<string, Fetcher>> = {
  csv: fetchText,
  json: fetchText,
  terraform: fetchTerraform,
  ansible: fetchAnsible,
  netbox: fetchNetbox,
};

export function fetchAnswer(system: System, hostSource: HostSource): Promise<Fetched> {
  const fetcher = fetchers[hostSource.type];
  if (fetcher === undefined)
    throw new Error(`the type of source ${hostSource.type} has no fetcher`);
  return fetcher(system, hostSource);
}

async function fetchTerraform(system: System, hostSource: HostSource): Promise<Fetched> {
  const text = await readInput(system, hostSource);
  if (!text.ok) return failedFetch(text.error);
  const state = readState(whollySecret(text.value), hostSource);
  if (!state.ok) return failedFetch(reportUnreadable(hostSource, state.error));
  return listStateRecords(state.value, hostSource);
}

async function fetchText(system: System, hostSource: HostSource): Promise<Fetched> {
  const text = await readInput(system, hostSource);
  const answer = text.ok ? parseAnswer(hostSource, text.value) : text;
  return answer.ok ? { value: answer.value, diagnostics: [] } : failedFetch(answer.error);
}
