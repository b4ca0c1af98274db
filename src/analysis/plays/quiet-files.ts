/**
 * Finds the *quiet* files of tasks, which change nothing for later tasks. A file with only `package` and `template`
 * tasks is quiet, and one with `set_fact`, `register`, `meta`, `include_role` or the like is not. This is judged from
 * the text alone, so that parsing a quiet file can wait until a question needs its tasks.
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
 * file may include its neighbours by their plain names. `role` is the folder of the role that runs the file, if any.
 */
export function listQuietFiles(
  interpreter: Interpreter,
  path: string,
  role: string | undefined,
  depth = 0,
): readonly string[] | undefined {
  const isInRole = role !== undefined && dirname(path) === `${role}${sep}tasks`;
  const listUncached = (): readonly string[] | undefined => {
    const { files } = interpreter.project;
    const text = files.readIf(path)?.text;
    if (text === undefined || isEncrypted(files, path)) return undefined;
    // In a role, plain includes are judged by their files in the loop below. Anywhere else, any include is active.
    if (activeWord.test(isInRole ? text.replaceAll(plainInclude, '') : text)) return undefined;
    const paths = new Set([path]);
    for (const [, name = ''] of text.matchAll(plainInclude)) {
      const includedPath = dirname(path) + sep + name;
      // A file counts as not quiet if its includes nest too deeply, as they do in a cycle.
      const includedFiles =
        depth < maxDepth / 8 && listQuietFiles(interpreter, includedPath, role, depth + 1);
      if (!includedFiles) return undefined;
      for (const other of includedFiles) paths.add(other);
    }
    return [...paths];
  };
  return interpreter.keep(listQuietFiles, `${isInRole} ${depth} ${path}`, listUncached);
}
