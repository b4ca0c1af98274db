/** Tells from its words what a line of unknown format is: a command, or a setting that has spaces in its value. */
import { oncePerObject } from '../data/memo.js';
import type { OffsetRange } from '../source/ranges.js';
import type { Command, Word } from './scan-commands.js';

const flagPattern = /^--?[A-Za-z]/;
/** Programs that often get a secret from the environment, and the paths of programs. */
const programPattern =
  /^(?:psql|pg_\w+|(?:create|drop)(?:db|user)|mysql\w*|mariadb[\w-]*|mongo\w+|redis-cli|sshpass|restic|borg|curl|wget|docker|podman|kubectl|sudo|env|(?:ba)?sh|python3?|(?:\.|\/usr|\/opt|\/s?bin)\/[\w./-]+)$/;

/** The start of an assignment to a variable of the environment. */
export const shellAssignment = /^[A-Z_][A-Z\d_]*=/;

/** The positions of the first words of some kinds in a command. `Infinity` if it has none. */
const findPositions = /* @__PURE__ */ oncePerObject(({ words }: Command) => {
  const positionOf = (pattern: RegExp): number =>
    words.find(({ head }) => pattern.test(head))?.index ?? Infinity;
  return {
    printer: positionOf(/^(?:(?:\/usr)?\/bin\/)?(?:echo|printf)$/),
    program: positionOf(programPattern),
    flag: positionOf(flagPattern),
  };
});

/** Whether a word follows `echo` or `printf`. */
export function isPrinted({ command, index }: Word): boolean {
  return findPositions(command).printer < index;
}

/** Whether the word with a secret belongs to a command. */
export function isInCommand(text: string, word: Word): boolean {
  const { command, index, head } = word;
  const { program, flag } = findPositions(command);
  if (command.isShell || flag < index) return true;
  const next = command.words.slice(index + 1, index + 9).map((other) => other.head);
  if ((program < index || flag === index) && head.includes('=') && flagPattern.test(next[0] ?? ''))
    return true;
  return (
    shellAssignment.test(head) && (program < index || isChained(text, word) || startsProgram(next))
  );
}

function isChained(text: string, { start, end, command }: Word): boolean {
  if (text.startsWith(' && ', end) || text.endsWith('&& ', start)) return true;
  return command.words[0]?.head === 'export' && text[end] === ';';
}

/** Whether the words after an assignment are further assignments, and then a known program or one with a flag. */
function startsProgram(words: readonly string[]): boolean {
  const [program = '', ...others] = words.filter((word) => !shellAssignment.test(word));
  return (
    programPattern.test(program) ||
    (/^[\w./-]+$/.test(program) && others.some((word) => /^--[a-z]{2}|^-[A-Za-z]$/.test(word)))
  );
}

/** Whether a shell runs the inside of a group: that of `$(…)`, of `sh -c '…'`, or of YAML's quotes around a command. */
export function holdsCode(text: string, { command, index }: Word, group: OffsetRange): boolean {
  if (!/["']/.test(text.charAt(group.start))) return true;
  if (index === 0) return command.isShell && group.start === command.words[0]?.start;
  const before = command.words
    .slice(Math.max(0, index - 9), index)
    .map(({ head }) => head)
    .join(' ');
  return /(?:^|[ /])(?:(?:(?:ba|da|z)?sh|su|runuser) (?:.* )?-\w?c|ssh (?:-\S+ (?:\S+ )?)*[^\s-]\S*)$/.test(
    before,
  );
}
