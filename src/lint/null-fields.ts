/** Reports the fields of a host source that are null in every record. Reading the records has found them already. */
import { plain, type Finding } from './finding.js';
import type { Linted } from './linted.js';

export function listNullFields({ resolution }: Linted): Finding[] {
  const sources = resolution.loaded.hostSources?.sources ?? [];
  return sources.flatMap(({ nullFields = [] }) => nullFields.map(plain));
}
