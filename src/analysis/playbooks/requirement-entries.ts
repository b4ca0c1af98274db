/**
 * Reads the entries of a `requirements.yml`, in the forms that `ansible-galaxy` accepts:
 *
 *     - acme.web,1.2.0
 *     - {src: "https://example.org/acme/web.git", version: v1, name: web}
 */
import { posix } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { itemsAt, itemsOf, textOf } from './fields.js';

export interface Requirement {
  readonly type: 'role' | 'collection';
  /** The name under which it is installed. A collection from Git gets that of its repository, which may be another. */
  readonly name: string;
  /** A version, range, branch or commit. Undefined if any will do. */
  readonly version: string | undefined;
  /** Where it comes from. It may hold a token, so it is only compared, and never printed. */
  readonly source: string;
  readonly node: Node;
}

/** The keys of an entry that a `Requirement` stands for. */
export const requirementKeys: ReadonlySet<string> = new Set([
  'name',
  'role',
  'src',
  'source',
  'version',
]);

/** A file that is a list has only roles. */
export const readRequirements = oncePerObject((root: Node): readonly Requirement[] => {
  const roles = itemsOf(root.kind === 'map' ? nodeAt(root, 'roles') : root);
  const collections = root.kind === 'map' ? itemsAt(root, 'collections') : [];
  return [...roles.map(readRole), ...collections.map(readCollection)];
});

function readRole(node: Node): Requirement {
  const nameNode = nodeAt(node, 'name') ?? nodeAt(node, 'role');
  const sourceNode = nodeAt(node, 'src');
  // If `src` or `name` is missing, the other key stands in for it. An entry that is a plain string stands for both, so
  // `acme.web,1.2.0,proxy` gives the source `acme.web`, the version `1.2.0` and the name `proxy`.
  const [source = '', version = ''] = splitEntry(sourceNode ?? nameNode ?? node);
  const [written = '', , alias] = splitEntry(nameNode ?? sourceNode ?? node);
  const name = alias ?? nameOfRepository(written);
  return { type: 'role', name, version: readVersion(node) ?? (version || undefined), source, node };
}

function readCollection(node: Node): Requirement {
  const server = nodeAt(node, 'source');
  const [written = '', revision] = splitEntry(nodeAt(node, 'name') ?? server ?? node);
  const [location = ''] = splitEntry(server);
  const name = nameOfRepository(written);
  // The name may end with a version, as in `acme-web-1.2.0.tar.gz` and `acme.web:1.2.0`. Both give the name `acme.web`.
  const [, namespace, shortName, versionSuffix] =
    /^(\w+)[-.](\w+)[-:]([<>=!]*\d.*)$/.exec(name) ?? [];
  // A version after a comma is split off as `revision`. So `acme.web:>=1.0,<2.0` has its range in two parts.
  const writtenVersion = [versionSuffix, revision].filter(Boolean).join(',');
  return {
    type: 'collection',
    name: versionSuffix === undefined ? name : `${namespace}.${shortName}`,
    version: readVersion(node) ?? (writtenVersion || undefined),
    // The version is removed from the source, so that a new version does not count as a new source too.
    source: `${location} ${versionSuffix === undefined ? written : written.replaceAll(versionSuffix, '')}`,
    node,
  };
}

/** Splits `SOURCE,VERSION,NAME`. The credentials of a URL are dropped first, since they may have commas too. */
function splitEntry(node: Node | undefined): readonly string[] {
  const text = textOf(node) ?? '';
  const scheme = text.indexOf('://');
  const at = text.lastIndexOf('@');
  const bare = scheme >= 0 && at > scheme ? text.slice(0, scheme + 3) + text.slice(at + 1) : text;
  return bare.split(',').map((part) => part.trim());
}

/** Such as `web` for `https://example.org/acme/web.git`. A name from Galaxy stays as it is. */
export function nameOfRepository(source: string): string {
  return posix.basename(source.replace(/[?#].*/s, '')).replace(/\.(?:git|tar\.gz)$/, '');
}

/** The key `version` of a map. YAML reads `1.10` as a number, which is returned as it is written. */
export function readVersion(map: Node | undefined): string | undefined {
  const node = nodeAt(map, 'version');
  if (node === undefined || node.kind === 'null') return undefined;
  const text = (textOf(node) ?? node.source.text.slice(node.start, node.end)).trim();
  return text === '' || text === '*' ? undefined : text;
}
