/** Asks `yaml` what is wrong with a text that js-yaml rejects, because it often points closer to the cause. */
import { loadYaml } from '../lazy-yaml.js';
import { isParseError, readEvents, type ParseError } from '../read/events.js';

/** A parse error with the `yaml` package's error code. */
export interface YamlRefusal extends ParseError {
  readonly code: string;
}

/** For these, the tree builder applies Ansible's rules instead. */
const semanticCodes = new Set(['TAG_RESOLVE_FAILED', 'BAD_COLLECTION_TYPE', 'KEY_OVER_1024_CHARS']);

/** Longer input is not passed to `yaml`, which would take seconds and a lot of memory. */
const maxLength = 512 * 1024;

/** Undefined if `yaml` finds no error, or is not asked. */
export function findYamlRefusal(text: string): YamlRefusal | undefined {
  if (text.length > maxLength) return undefined;
  try {
    return findFirstError(text);
  } catch (error) {
    // Deep nesting overflows the stack of its parser.
    if (!(error instanceof RangeError)) throw error;
    return { reason: error.message, offset: 0, code: 'RESOURCE_EXHAUSTION' };
  }
}

/** Whether `yaml` reads a text that js-yaml rejects, so that other programs may read it too. */
export function isDisputed(text: string): boolean {
  if (text.length > maxLength) return false;
  return isParseError(readEvents(text)) && findYamlRefusal(text) === undefined;
}

function findFirstError(text: string): YamlRefusal | undefined {
  const options = { uniqueKeys: false, logLevel: 'silent', schema: 'failsafe' } as const;
  // A lone carriage return is a line break to PyYAML and js-yaml, but not to `yaml`.
  const [first] = loadYaml()
    .parseAllDocuments(text.replace(/\r(?!\n)/g, '\n'), { ...options, prettyErrors: false })
    .flatMap(({ errors, warnings }) => [
      ...errors.filter(({ code }) => !semanticCodes.has(code)),
      ...warnings.filter(({ code }) => code === 'BAD_DIRECTIVE'),
    ])
    .sort((a, b) => a.pos[0] - b.pos[0]);
  return first && { reason: first.message, offset: first.pos[0], code: first.code };
}
