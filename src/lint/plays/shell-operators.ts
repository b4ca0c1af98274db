/**
 * Finds the operator of a shell in a command that no shell reads, such as the `|` in `command: ls | wc -l`.
 * An operator in quotes or in Jinja is none, and neither is a sign within a word, as in `pip install a>=2`.
 */
import { posix } from 'node:path';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { listWords } from '../../analysis/playbooks/split-arguments.js';
import type { OffsetRange } from '../../base/source/ranges.js';

/** An operator that is a whole word. */
const wholeOperator = /^(?:\|[|&]?|&&?|;|[\d&]?>>?|<{1,3}|\d?>&\d)$/;
/** An operator before its file or program, as in `2>/dev/null`, `|grep` and `$(date)`. */
const leadingOperator =
  /^(?:[\d&]?>>?(?=[a-z/~.$"'{])|<(?=[/~(])|<<(?=[-A-Z"'])|(?:\|\|?|&&|\$\(|`)(?=[a-z/]))/i;
/** An operator after the last word of a command, as in `cd /srv; make`. */
const trailingOperator = /(?<!\\)(?:;|\|\|?|&&)$/;

/**
 * Maps a word anywhere in a command to the later operators that are no mistake, because the program takes them itself
 * or hands them to a shell. An example is the `;` after `-exec`.
 */
const takenAfterWord = toTable({
  'ssh autossh rsh adb cmd.exe powershell powershell.exe pwsh': /./,
  '-exec -execdir -ok -okdir tmux': /;$/,
  nft: /;$|^&$/,
  '--compare-versions': /^(?:<<?|>>?)$/,
  'redis-cli valkey-cli': /^>[^>/]/,
});

/**
 * Maps a program to the operators that it takes itself. These names are common arguments too, so they count only as the
 * first word.
 */
const takenByProgram = toTable({ 'watch parallel': /./, 'expr test [': /^[<>|&]$/ });

/** An option whose value is a separator, as in `cut -d ; -f 1`. */
const separatorOption = /^(?:-[dF]|--[\w-]*(?:delimiter|separator))$/;

/** Returns the range of the first operator in a command that only a shell would understand. */
export function findShellOperator(command: string): OffsetRange | undefined {
  if (!/[|&;<>`]|\$\(/.test(command)) return undefined;
  const ranges = listWords(command);
  const words = ranges.map(({ start, end }) => command.slice(start, end));
  // A program such as `{{ ssh_command }}` may include the host, and then hands the rest to a remote shell.
  if (isTemplated(words[0] ?? '') && /ssh(?![\w-]*(?:key|dir|path))/.test(words[0] ?? ''))
    return undefined;
  // The operators that the programs so far take themselves.
  const taken = new Set<RegExp>();
  for (const [index, { start }] of ranges.entries()) {
    const word = words[index] ?? '';
    const previous = words[index - 1] ?? '';
    // A program counts only from the second word after its name, since none takes an operator directly. So the `&&` in
    // `systemctl restart ssh && …` is still reported.
    const name = posix.basename(words[index - 2] ?? '');
    const pattern =
      takenAfterWord.get(name) ?? (index === 2 ? takenByProgram.get(name) : undefined);
    if (pattern) taken.add(pattern);
    const operator = matchOperator(word, index === words.length - 1);
    if (operator === null || [...taken].some((form) => form.test(word))) continue;
    if (/^[;|]$/.test(word) && separatorOption.test(previous)) continue;
    return { start: start + operator.index, end: start + operator.index + operator[0].length };
  }
  return undefined;
}

function matchOperator(word: string, isLast: boolean): RegExpExecArray | null {
  // A value may end with such a sign, as `-d;`, `host=a;port=1;` and the script `s|a|b|` do.
  const mayEndCommand = !isLast && !/^-\w.$|^[^"'{]*=|;.|\|[^|]/.test(word);
  return (
    wholeOperator.exec(word) ??
    leadingOperator.exec(word) ??
    (mayEndCommand ? trailingOperator.exec(word) : null)
  );
}

function toTable(rows: Readonly<Record<string, RegExp>>): ReadonlyMap<string, RegExp> {
  return new Map(
    Object.entries(rows).flatMap(([names, words]) => names.split(' ').map((name) => [name, words])),
  );
}
