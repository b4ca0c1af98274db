/** Reports the fields of host sources that are null in every record. They are found while the records are read. */
import { plain, type Finding } from './finding.js';
import type { Linted } from './linted.js';

export function listNullFields({ resolution }: Linted): Finding[] {
  const sources = resolution.loaded.hostSources?.sources ?? [];
  return sources.flatMap(({ nullFields = [] }) => nullFields.map(plain));
}
