/**
 * Finds the *quiet* files of tasks, which change nothing for later tasks: they have no `set_fact`, `register`, `meta`,
 * `include_role` or the like. This is judged from their text alone, so that parsing them can wait until a question needs
 * their tasks.
 */
import { dirname, sep } from 'node:path';
import { isEncrypted } from '../playbooks/project-files.js';
import { maxDepth } from '../playbooks/read-playbooks.js';
import { actions } from './actions/index.js';
import type { Interpreter } from './trace.js';

/** Matches `include_tasks: setup.yml`, with a name that has neither a folder nor a template. */
const plainInclude = /\b(?:import|include)_tasks: +["']?([\w.-]+)["']?$/gm;

/** Matches the key of an action with an effect, such as `set_fact:`, and `action:` or `module:`, which may name any. */
const activeWord = new RegExp(
  String.raw`\b(?:register|load_vars|${[...actions.keys()].join('|')})\b["']?\s*[:=]|(?:action|module)["']?\s*:`,
);

/**
 * The file and all that it includes, or undefined if any of them is not quiet. In the `tasks` folder of a role, a quiet
 * file may include its neighbours by their plain names.
 */
export function listQuietFiles(
  interpreter: Interpreter,
  path: string,
  role: string | undefined,
  depth = 0,
): readonly string[] | undefined {
  const isInRole = role !== undefined && dirname(path) === `${role}${sep}tasks`;
  const list = (): readonly string[] | undefined => {
    const { files } = interpreter.project;
    const text = files.readIf(path)?.text;
    if (text === undefined || isEncrypted(files, path)) return undefined;
    if (activeWord.test(isInRole ? text.replaceAll(plainInclude, '') : text)) return undefined;
    const paths = new Set([path]);
    for (const [, name = ''] of text.matchAll(plainInclude)) {
      const next = dirname(path) + sep + name;
      const below = depth < maxDepth / 8 && listQuietFiles(interpreter, next, role, depth + 1);
      if (!below) return undefined;
      for (const other of below) paths.add(other);
    }
    return [...paths];
  };
  return interpreter.keep(listQuietFiles, `${isInRole} ${depth} ${path}`, list);
}
