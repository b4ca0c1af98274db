/**
 * Caches the files for one run. Each is read and parsed once, on first use, so all phases and
 * inventories that share a store see the same text. A store does not notice changes: create a new
 * one for each run.
 */
import { dirname, resolve } from 'node:path';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Components, FileDefinitions } from '../model/inventory.js';
import type { FileKind } from '../schema/locate.js';
import { failedDocument, type Document, type Node } from '../../formats/yaml/node.js';
import { refuseUnparsed, weighDefinitions } from '../model/excess-hosts.js';
import { refuseMore, refuseTooLarge, startTally } from '../../formats/yaml/read/too-large.js';
import { parseDocument, type ParseText } from '../../formats/yaml/read/parse.js';
import type { System } from '../../base/platform/system.js';
import { createGitCryptTest } from '../../base/git/unlocked-files.js';
import { memo } from '../../base/data/memo.js';
import type { Source, Spanned } from '../../base/source/source.js';
import { concealSyntaxErrors } from './conceal-syntax-errors.js';
import { noteLinkedPaths } from './linked-paths.js';
import { expandFrom } from './paths.js';
import { readSource } from './read-source.js';

export interface FileStore {
  readonly system: System;
  /** Resolves the symlinks in an absolute path. */
  readonly realPath: (path: string) => string;
  /**
   * Reads and parses the file at an absolute path. The value is undefined if it cannot be read as
   * text.
   */
  readonly open: (path: string) => Outcome<Document | undefined>;
  /** Whether git-crypt protects the file, so that its variables are secrets. */
  readonly isProtected: (path: string) => boolean;
  /** Returns the sorted absolute paths of the files that match an `include` glob. */
  readonly expand: (glob: Spanned<string>) => readonly string[];
  /**
   * The loader's results, cached by root node. A file with references has a separate root in each
   * inventory.
   */
  readonly derived: {
    readonly faults: Readonly<Record<FileKind, WeakMap<Node, readonly Diagnostic[]>>>;
    readonly definitions: WeakMap<Node, FileDefinitions>;
    readonly components: WeakMap<Node, Components>;
    /** The sections that other inventories see, by the kind and path of the file. */
    readonly declarations: Map<string, Outcome<FileDefinitions | undefined>>;
  };
}

/**
 * Creates an empty store. Callers that run repeatedly can pass a `parse` that caches unchanged
 * files.
 */
export function createFileStore(system: System, parse: ParseText = parseDocument): FileStore {
  const realPaths = new Map<string, string>();
  const documents = new Map<string, Outcome<Document | undefined>>();
  const matches = new Map<string, readonly string[]>();
  const tally = startTally();
  const realPath = (path: string): string => memo(realPaths, path, () => system.realPath(path));
  const readDocument = (path: string): Outcome<Document | undefined> => {
    const { value: source, diagnostics } = readSource(system, path, realPath(path));
    if (source === undefined) return { value: undefined, diagnostics };
    const tooLarge = refuseTooLarge(source, tally) ?? refuseUnparsed(source, tally);
    if (tooLarge !== undefined) return failedDocument(source, [tooLarge]);
    const parsed = parse(source);
    const tooMany = refuseMore(source, tally, weighDefinitions(parsed.value));
    if (tooMany !== undefined) return failedDocument(source, [tooMany]);
    if (parsed.value.root !== undefined) noteLinkedPaths(system, parsed.value.root);
    const mayQuoteSecret = parsed.diagnostics.length > 0 && source.text.includes('sensitive');
    const errors = mayQuoteSecret
      ? concealSyntaxErrors(source, parsed.diagnostics)
      : parsed.diagnostics;
    return { value: parsed.value, diagnostics: [...diagnostics, ...errors] };
  };
  return {
    system,
    realPath,
    isProtected: createGitCryptTest(system),
    derived: {
      faults: {
        inventory: new WeakMap(),
        included_file: new WeakMap(),
        service_file: new WeakMap(),
      },
      definitions: new WeakMap(),
      components: new WeakMap(),
      declarations: new Map(),
    },
    open: (path) => memo(documents, path, readDocument),
    expand: ({ value, span: { source } }) =>
      memo(matches, globKey(source, value), () => expandFrom(system, source, value)),
  };
}

/**
 * Returns a cache key that equivalent globs share, such as `../common/*.yaml` in sibling folders.
 */
function globKey({ path, link }: Source, glob: string): string {
  if (link !== undefined) return `${path}\0${glob}`;
  const [parents = ''] = /^(?:\.\.\/)*(?=\w)/.exec(glob) ?? [];
  return `${resolve(dirname(path), parents)}\0${glob.slice(parents.length)}`;
}
