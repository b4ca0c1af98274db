/**
 * Reads the parts of an inventory that its consumers see: its exports, upstreams, state and types.
 * The rest is not checked, so errors in it are not reported to consumers.
 */
import { withoutSecrets } from '../../base/diagnostics/conceal.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { buildDefinitions } from '../model/build.js';
import type { FileDefinitions } from '../model/inventory.js';
import { secretSpansOf } from '../model/secret-spans.js';
import type { FileKind } from '../schema/locate.js';
import { sections } from '../schema/sections.js';
import { validateShape } from '../schema/validate.js';
import { withoutOddBlanks } from '../../formats/yaml/errors/odd-blanks.js';
import { displayName } from '../../base/source/display-name.js';
import { memo } from '../../base/data/memo.js';
import type { PeerReader } from '../upstream/graph.js';
import type { FileStore } from './file-store.js';
import { includeTree } from './named-files.js';
import { buildProtected } from './protected-values.js';

/** Whether consumers see a section. Only the entry file can have `state`. */
function isPublic(key: string, kind: FileKind): boolean {
  return sections.get(key)?.isPublic === true && (kind === 'inventory' || key !== 'state');
}

/**
 * Returns the definitions in the entry file at `path`, followed by those in its included files.
 * Returns none if the entry file cannot be read.
 */
export function readDeclarations(
  store: FileStore,
  path: string,
): Outcome<readonly FileDefinitions[]> {
  const files = includeTree(store, path).map((file) => {
    const kind = file === path ? 'inventory' : 'included_file';
    return memo(store.derived.declarations, `${kind} ${file}`, () => readFile(store, file, kind));
  });
  const definitions = files.flatMap(({ value }) => value ?? []);
  const secrets = { spans: secretSpansOf(definitions), texts: new Set<string>() };
  return {
    value: definitions,
    diagnostics: withoutSecrets(
      files.flatMap(({ diagnostics }) => diagnostics),
      secrets,
    ),
  };
}

/** Returns a reader that loads the inventories in an upstream graph from `store`. */
export function peerReader(store: FileStore): PeerReader {
  const { system } = store;
  return {
    system,
    read: (path) => readDeclarations(store, path),
    nameOf: (path) => displayName(system, path),
  };
}

function readFile(
  store: FileStore,
  path: string,
  kind: FileKind,
): Outcome<FileDefinitions | undefined> {
  const { value: document, diagnostics } = store.open(path);
  if (document?.root === undefined) return { value: undefined, diagnostics };
  const { root } = document;
  const visible =
    root.kind === 'map'
      ? { ...root, entries: root.entries.filter(({ key }) => isPublic(key, kind)) }
      : root;
  const faults = withoutOddBlanks(document, validateShape(visible, kind));
  const build = store.isProtected(path) ? buildProtected : buildDefinitions;
  const definitions = visible.kind === 'map' ? build(path, visible) : undefined;
  return { value: definitions, diagnostics: [...diagnostics, ...faults] };
}
