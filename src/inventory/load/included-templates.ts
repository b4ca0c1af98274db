/**
 * Finds the templates that a template includes, imports or extends by a literal name. Like Ansible,
 * looks in the folder of the playbooks and in that of the outermost template, each after its
 * `templates` subfolder.
 */
import { dirname, join } from 'node:path';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';

export interface IncludedTemplate {
  /** The paths that were tried; the last one is the file, if it exists. */
  readonly paths: readonly string[];
  readonly bytes: Uint8Array | undefined;
}

/** `path` is absolute. The result has every depth, by the name as it is written. */
export function findIncludedTemplates(
  system: System,
  path: string,
  playbookFolder: string | undefined,
): ReadonlyMap<string, IncludedTemplate> {
  const folders = [...new Set([playbookFolder ?? dirname(path), dirname(path)])].flatMap(
    (folder) => [join(folder, 'templates'), folder],
  );
  const outermost = readBytes(system, path);
  const names = new Set(outermost.ok ? listNames(outermost.value) : []);
  const included = new Map<string, IncludedTemplate>();
  // Iterating over a set includes the items that are added meanwhile.
  for (const name of names) {
    const template = findFirst(
      system,
      folders.map((folder) => join(folder, name)),
    );
    included.set(name, template);
    for (const inner of template.bytes ? listNames(template.bytes) : []) names.add(inner);
  }
  return included;
}

function findFirst(system: System, paths: readonly string[]): IncludedTemplate {
  for (const [index, path] of paths.entries()) {
    const read = readBytes(system, path);
    if (read.ok) return { paths: paths.slice(0, index + 1), bytes: read.value };
  }
  return { paths, bytes: undefined };
}

/** A statement with one name, or with a list of alternatives. */
const statement =
  /\{%[-+]?\s*(?:include|import|from|extends)\b\s*("[^"\n]*"|'[^'\n]*'|\[[^[\]]*\])/g;

/** Jinja refuses names that leave their folder. */
function listNames(bytes: Uint8Array): readonly string[] {
  return [...decodeLeniently(bytes).matchAll(statement)]
    .flatMap(([, operand = '']) => operand.match(/"[^"]+"|'[^']+'/g) ?? [])
    .map((quoted) => quoted.slice(1, -1))
    .filter((name) => !name.split('/').includes('..'));
}
