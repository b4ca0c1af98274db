/** The files that name a role. No play may be known to run them, as after `include_tasks: "{{ file }}"`. */
import { dirname, basename } from 'node:path';
import type { Files } from '../../ansible/files/files.js';
import { mayBe } from '../jinja/name-pattern.js';
import { maxLength } from '../playbooks/project-files.js';
import { listReaders } from './file-namers.js';
import { classifyPath } from '../../ansible/files/path-kind.js';

const calledRole =
  /(?:include|import)_role\b[^]{0,200}?\b(?:name|role)["']? *[:=] *["']?((?:[\w./-]|\{\{[^{}\n]{0,200}\}\})+)/g;

/** The names after the tasks that call roles, or in the `meta/` of a role, all words of its dependencies. */
function listCalledRoles(path: string, text: string): readonly string[] {
  return basename(dirname(path)) === 'meta'
    ? (/\bdependencies\b[^]*/.exec(text)?.[0].match(/\w[\w./-]*/g) ?? [])
    : Array.from(text.matchAll(calledRole), ([, name = '']) => name);
}

/** Those that may call the role around `path`. Only the last part of a name is compared. */
export function listRoleCallers(all: Files, root: string, path: string): readonly string[] {
  const { home: role } = classifyPath({ files: all, root }, path);
  if (role === undefined || role === root) return [];
  const name = basename(role);
  const isNamed = (written: string): boolean =>
    [written, basename(written), written.slice(written.lastIndexOf('.') + 1)].some((own) =>
      mayBe(own, name),
    );
  return all
    .keep(listCalls, root, () => listCalls(all, root))
    .flatMap(({ file, names }) => (names.some(isNamed) ? file : []));
}

function listCalls(
  all: Files,
  root: string,
): readonly { file: string; names: readonly string[] }[] {
  return listReaders(all, root).flatMap((file) => {
    const source = /\.ya?ml$/.test(file) ? all.read(file, maxLength) : undefined;
    const names = source?.ok === true ? listCalledRoles(file, source.value.text) : [];
    return names.length === 0 ? [] : { file, names };
  });
}
