/** A finding about the services of a host, before it is known which other hosts have it too. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';

export interface ServiceFault {
  readonly key: string;
  /** Builds the diagnostic from a phrase that lists the affected hosts. */
  readonly diagnose: (hosts: string) => Diagnostic;
}
