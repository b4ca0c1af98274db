/** Reads arguments for `ssh`, such as `ansible_ssh_common_args`, as options. */
import { shellWords } from './shell-words.js';

/** A flag with its argument. */
export interface SshOption {
  readonly words: readonly string[];
  /** The keyword with the same effect in a configuration file, if there is one. */
  readonly keyword?: string;
  /** The value of the keyword, in the syntax of that file. */
  readonly value?: string;
}

const bareOptions: ReadonlyMap<string, readonly [keyword: string, value: string]> = new Map([
  ['-4', ['AddressFamily', 'inet']],
  ['-6', ['AddressFamily', 'inet6']],
  ['-A', ['ForwardAgent', 'yes']],
  ['-a', ['ForwardAgent', 'no']],
  ['-C', ['Compression', 'yes']],
  ['-q', ['LogLevel', 'QUIET']],
  ['-X', ['ForwardX11', 'yes']],
  ['-x', ['ForwardX11', 'no']],
]);

const keywords: ReadonlyMap<string, string> = new Map([
  ['-J', 'ProxyJump'],
  ['-i', 'IdentityFile'],
  ['-p', 'Port'],
  ['-l', 'User'],
  ['-B', 'BindInterface'],
  ['-b', 'BindAddress'],
  ['-c', 'Ciphers'],
  ['-m', 'MACs'],
  ['-S', 'ControlPath'],
]);

const takesArgument = /^-[BDEFIJLOPQRSWbceilmopw]/;

/** Returns the options in order, or undefined if a quote is not closed. */
export function parseSshOptions(text: string): readonly SshOption[] | undefined {
  const words = shellWords(text);
  if (words === undefined) return undefined;
  const options: SshOption[] = [];
  for (let index = 0; index < words.length; index++) {
    const count = words[index]?.length === 2 && takesArgument.test(words[index] ?? '') ? 2 : 1;
    options.push(readOption(words.slice(index, index + count)));
    index += count - 1;
  }
  return options;
}

function readOption(words: readonly string[]): SshOption {
  const [first = '', argument = first.slice(2)] = words;
  const flag = first.slice(0, 2);
  const named = keywords.get(flag);
  if (named !== undefined && argument !== '')
    return { words, keyword: named, value: sshQuoted(argument) };
  const pair =
    flag === '-o'
      ? /^([a-z][a-z0-9]*)(?:\s*=\s*|\s+)(\S.*)$/is.exec(argument.trim())?.slice(1)
      : bareOptions.get(first);
  const [keyword = '', value = ''] = pair ?? [];
  return pair === undefined ? { words } : { words, keyword, value };
}

/** Whether an option says through which machines ssh connects. */
export function isRoute({ keyword = '' }: SshOption): boolean {
  return /^Proxy(?:Jump|Command)$/i.test(keyword);
}

/** Like `isRoute`, for a text that cannot be split into options, such as a template. It may find too many. */
export function mentionsRoute(text: string): boolean {
  return /(?:^|[\s"'}])-J|Proxy(?:Jump|Command)/i.test(text);
}

/** The value of the first option with a keyword, which is the one that ssh takes. */
export function findOption(options: readonly SshOption[], keyword: string): string | undefined {
  return options.find((option) => option.keyword?.toLowerCase() === keyword.toLowerCase())?.value;
}

/** A value for a configuration file, quoted if it contains special characters. */
export function sshQuoted(value: string): string {
  return /^(?!=)[\w@%+=:,./~[\]-]+$/.test(value) ? value : `"${value.replace(/["\\]/g, '\\$&')}"`;
}
