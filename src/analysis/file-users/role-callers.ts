/**
 * Finds the files that name a role, in `include_role`, `import_role` or `dependencies`, by scanning their text. This
 * also covers files that no play is known to run, as after `include_tasks: "{{ file }}"`.
 */
import { dirname, basename } from 'node:path';
import type { Files } from '../../ansible/files/files.js';
import { mayBe } from '../jinja/name-pattern.js';
import { readSource } from '../playbooks/project-files.js';
import { listSearchedFiles } from './file-namers.js';
import { classifyPath } from '../../ansible/files/path-kind.js';

/** Captures `web` in `include_role: {name: web}` and `import_role: name=web`. The name may have templates. */
const calledRole =
  /(?:include|import)_role\b[^]{0,200}?\b(?:name|role)["']? *[:=] *["']?((?:[\w./-]|\{\{[^{}\n]{0,200}\}\})+)/g;

/** The roles that a file calls. In the `meta/` of a role, every word after `dependencies` counts. */
function listCalledRoles(path: string, text: string): readonly string[] {
  return basename(dirname(path)) === 'meta'
    ? (/\bdependencies\b[^]*/.exec(text)?.[0].match(/\w[\w./-]*/g) ?? [])
    : Array.from(text.matchAll(calledRole), ([, name = '']) => name);
}

/** The files that may call the role around `path`. Only the last part of a name is compared. */
export function listRoleCallers(all: Files, root: string, path: string): readonly string[] {
  const { home: role } = classifyPath({ files: all, root }, path);
  if (role === undefined || role === root) return [];
  const name = basename(role);
  const isNamed = (written: string): boolean =>
    [written, basename(written), written.slice(written.lastIndexOf('.') + 1)].some((part) =>
      mayBe(part, name),
    );
  return all
    .keep(listCalls, root, () => listCalls(all, root))
    .flatMap(({ file, names }) => (names.some(isNamed) ? file : []));
}

function listCalls(
  all: Files,
  root: string,
): readonly { file: string; names: readonly string[] }[] {
  return listSearchedFiles(all, root).flatMap((file) => {
    const source = /\.ya?ml$/.test(file) ? readSource(all, file) : undefined;
    const names = source ? listCalledRoles(file, source.text) : [];
    return names.length === 0 ? [] : { file, names };
  });
}
