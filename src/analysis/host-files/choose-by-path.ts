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
  /** Whether a file of tasks may have such a task. */
  readonly hasFile: FileTest;
  readonly hasStep: (step: Step) => boolean;
}

/** The tasks whose destination or source may be one of these paths, or end with it. */
export function chooseByPath(paths: readonly string[]): TaskChoice {
  const fits = ([, key, quoted, single, plain = '']: RegExpMatchArray): boolean => {
    const value = quoted ?? single ?? plain;
    // What follows its last template.
    const fixedEnd = value.slice(value.lastIndexOf(wildcard) + 1);
    // A source may be found in several folders, and may go into a folder on the host.
    const end = key === 'src' || /\/[./]/.test(fixedEnd) ? fixedEnd.replace(/^.*\//, '') : fixedEnd;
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
