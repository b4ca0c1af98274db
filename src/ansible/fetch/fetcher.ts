/** What every type of source provides for `refresh`. The types are listed in `source-types.ts`. */
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Answer } from '../../inventory/host-sources/answer.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import type { System } from '../../base/platform/system.js';

/**
 * Fetches all records of a source, within its timeout. The value is undefined after an error: a
 * partial answer is never returned. Never rejects.
 */
export type Fetcher = (system: System, hostSource: HostSource) => Promise<Fetched>;

export type Fetched = Outcome<Answer | undefined>;

export function failedFetch(fault: Diagnostic): Fetched {
  return { value: undefined, diagnostics: [fault] };
}
