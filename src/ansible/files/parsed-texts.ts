/**
 * Gives the same text at the same path one `Source` and one syntax tree. The two sides of `diff`, and
 * the states of a project between edits, thereby share all that is derived from an unchanged file.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Source } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { parseDocument, type ParseText } from '../../formats/yaml/read/parse.js';
import { createAnsibleParser } from '../../inventory/vars-files/file-text.js';

export interface ParsedTexts {
  /** An earlier source that is equal to this one, or else this one. */
  readonly share: (source: Source) => Source;
  /** Parses a file in our own format. */
  readonly parseTyped: ParseText;
  /** Parses a file as Ansible does, and one of SOPS as its plugins do. The error may quote the file. */
  readonly parse: (source: Source) => Result<Node, Diagnostic>;
}

/** Enough for the two sides of `diff`. Memory does not grow with the number of edits. */
const maxVersions = 2;

export function createParsedTexts(parseText: ParseText = parseDocument): ParsedTexts {
  const versions = new Map<string, Source[]>();
  const share = (source: Source): Source => {
    // Relative paths in a linked file may resolve differently each time.
    if (source.link !== undefined) return source;
    const earlier = memo(versions, source.path, () => []);
    const same = earlier.find(({ text, name }) => text === source.text && name === source.name);
    if (same === undefined && earlier.push(source) > maxVersions) earlier.shift();
    return same ?? source;
  };
  const parseOnce = oncePerObject(parseText);
  return {
    share,
    // Comparing two equal texts reads both to their end.
    parseTyped: oncePerObject((source: Source) => parseOnce(share(source))),
    parse: createAnsibleParser(parseOnce),
  };
}
