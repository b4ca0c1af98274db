/** Asks `yaml` what is wrong with a text that js-yaml rejects, because it often points closer to the cause. */
import { loadYaml } from '../lazy-yaml.js';
import type { ParseError } from '../read/events.js';

/** A parse error with the `yaml` package's error code. */
export interface YamlRefusal extends ParseError {
  readonly code: string;
}

/** For these, the tree builder applies Ansible's rules instead. */
const semanticCodes = new Set(['TAG_RESOLVE_FAILED', 'BAD_COLLECTION_TYPE', 'KEY_OVER_1024_CHARS']);

export function findYamlRefusal(text: string): YamlRefusal | undefined {
  const options = { uniqueKeys: false, logLevel: 'silent', schema: 'failsafe' } as const;
  const [first] = loadYaml()
    .parseAllDocuments(text, { ...options, prettyErrors: false })
    .flatMap(({ errors, warnings }) => [
      ...errors.filter(({ code }) => !semanticCodes.has(code)),
      ...warnings.filter(({ code }) => code === 'BAD_DIRECTIVE'),
    ])
    .sort((a, b) => a.pos[0] - b.pos[0]);
  return first && { reason: first.message, offset: first.pos[0], code: first.code };
}
