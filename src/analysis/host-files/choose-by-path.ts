/**
 * Guesses from the text of tasks which of them may write a given file, so that the others need not be parsed or
 * evaluated. For `/etc/motd`, it keeps `dest: /etc/motd` and `dest: "{{ folder }}/motd"`, and drops `dest: /etc/hosts`.
 * It may keep too many.
 */
import { wildcard, replaceTemplates } from '../jinja/name-pattern.js';
import type { FileTest } from '../plays/list-steps.js';
import type { Step } from '../plays/trace.js';
import { textAt } from '../../base/source/source.js';
import { memo } from '../../base/data/memo.js';
import { stringAt } from '../playbooks/fields.js';

export interface TaskChoice {
  /** Whether a file of tasks may have a task that writes one of the paths. */
  readonly hasFile: FileTest;
  /** Whether a single task may write one of them. */
  readonly hasStep: (step: Step) => boolean;
}

/** The tasks whose destination or source may be one of these paths, or end with it. */
export function chooseByPath(paths: readonly string[]): TaskChoice {
  // Takes a match of `pathArgument`, in which each template has become a `wildcard`.
  const fits = ([, key, doubleQuoted, singleQuoted, plain = '']: RegExpMatchArray): boolean => {
    const value = doubleQuoted ?? singleQuoted ?? plain;
    const afterTemplates = value.slice(value.lastIndexOf(wildcard) + 1);
    // Only the name of the file is compared for a source, which may be copied into a folder on the host, and for a path
    // with `/.` or `//`, which may be spelled in other ways.
    const comparesNameOnly = key === 'src' || /\/[./]/.test(afterTemplates);
    const end = comparesNameOnly ? afterTemplates.replace(/^.*\//, '') : afterTemplates;
    // A block scalar, an alias, an anchor or a tag hides the text, and a source without a dot may be a folder.
    if (/^[|>*&!]/.test(value) || (key === 'src' && !end.includes('.'))) return true;
    return paths.some((path) => path.endsWith(end) || end.endsWith(path));
  };
  // Without the word `dest`, or with a merge key, the destination may be written elsewhere.
  const mayName = (text: string): boolean =>
    !text.includes('dest') ||
    text.includes('<<') ||
    [...replaceTemplates(text).matchAll(pathArgument)].some(fits);
  return {
    hasFile: ({ text }) => mayName(text),
    hasStep: ({ node }) => mayName(textAt(node)),
  };
}

/** Like `chooseByPath`, for whole destinations. It also leaves out `dest: /home/{{ item }}` if no path starts with `/home`. */
export function chooseByDestination(paths: readonly string[]): TaskChoice['hasStep'] {
  const { hasStep } = chooseByPath(paths);
  const answers = new Map<Step['node'], boolean>();
  return (step) =>
    memo(answers, step.node, () => {
      const dest = stringAt(step.task?.args, 'dest') ?? '';
      // The fixed start of an absolute destination: `/home` for `/home/{{ item }}`. With `..`, it may lead anywhere.
      const start = dest.includes('..') ? '' : (/^(?:\/\w[\w.-]*)+/.exec(dest)?.[0] ?? '');
      return paths.some((path) => path.startsWith(start)) && hasStep(step);
    });
}

/**
 * Matches `dest: "/a"`, `dest: '/a'` and `src=a.j2`. It captures the key, and the value in one group for each kind of
 * quoting. A plain value with spaces counts as empty, unless more arguments follow it.
 */
const pathArgument =
  /\b(dest|src)["']?[ \t]*[:=][ \t]*(?:"([^"\n]*)"|'([^'\n]*)'|([^\s,}"']*)(?=[,}"']|[ \t]*(?:$|#|\w+=))|)/gm;
