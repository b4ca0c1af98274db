/**
 * Lets `diff` find the tasks that may read a changed file although they compute its name. The computed path is reduced
 * to a *word*, a search key that keeps only the last fixed folder and the ending:
 *
 *     keys/{{ item }}.pub     near keys/*.pub     a `.pub` file, somewhere below a folder `keys`
 *     {{ stage }}.yml         near /*.yml         any `.yml` file
 *     {{ name }}              near /*             any file
 *
 * `wordOfComputed` gives the word of a task's path, and `listComputedWords` all words that fit a changed file. The task
 * may read the file if its word is among these. The computed parts are assumed to have no `..`.
 */

/** A `near` file is on the search path of the task, and a `far` one may be in any role. */
export type Distance = 'near' | 'far';

/** Such as `near keys/*.pub`. */
function toWord(distance: Distance, folder = '', ending = ''): string {
  return `${distance} ${folder}/*${ending}`;
}

/** The words for a name of which nothing is known: any file on the search path, and any file at all. */
export const nearFile = toWord('near');
export const anyFile = toWord('far');

/** Splits a text at the spaces outside its expressions, so that each part is at most one path. */
export function splitPaths(text: string): readonly string[] {
  return text.match(/(?:\{\{[^{}]*\}\}|\S)+/g) ?? [];
}

/** The word of a path as it is written, perhaps as the value in `key=value`. */
export function wordOfComputed(distance: Distance, written: string): string {
  // `src=keys/{{ item }}.pub` becomes `keys/*.pub`.
  const path = written.replaceAll(/\{\{[^{}/]*\}\}/g, '*').replace(/^\w+=/, '');
  // Any file fits if the text is no plain path, or if it names a template, which may include a file of any name.
  if (!/^[\w./@+*-]+$/.test(path) || /\.j2$|\btemplates\b/.test(path)) return toWord(distance);
  const names = path.split('/');
  const folders = names.slice(names.lastIndexOf('..') + 1, -1);
  const folder = folders.findLast((name) => /\w/.test(name) && !name.includes('*'));
  return toWord(distance, folder, endingOf(path));
}

/** The words of all computed names that may lead to a file, or to a folder around it such as `conf.d`. */
export function listComputedWords(distance: Distance, path: string): readonly string[] {
  const names = [...new Set(['', ...path.split('/')])];
  const endings = [...new Set(names.map(endingOf))];
  return names.flatMap((folder) => endings.map((ending) => toWord(distance, folder, ending)));
}

function endingOf(name: string): string {
  return /\.\w+$/.exec(name)?.[0] ?? '';
}
