/** Converts arguments for `ssh`, such as `ansible_ssh_common_args`, to lines of an SSH configuration. */
import { shellWords } from '../../text/shell-words.js';

export interface SshOptions {
  /** `Keyword value`, in order. */
  readonly lines: readonly string[];
  /** Arguments without an equivalent. */
  readonly rest: readonly string[];
}

const switches: Readonly<Record<string, string>> = {
  '-4': 'AddressFamily inet',
  '-6': 'AddressFamily inet6',
  '-A': 'ForwardAgent yes',
  '-a': 'ForwardAgent no',
  '-C': 'Compression yes',
  '-q': 'LogLevel QUIET',
  '-X': 'ForwardX11 yes',
  '-x': 'ForwardX11 no',
};

const keywords: Readonly<Record<string, string>> = {
  '-J': 'ProxyJump',
  '-i': 'IdentityFile',
  '-p': 'Port',
  '-l': 'User',
  '-b': 'BindAddress',
  '-c': 'Ciphers',
  '-m': 'MACs',
};

export function sshOptions(args: string): SshOptions {
  const words = shellWords(args);
  if (words === undefined) return { lines: [], rest: [args] };
  const lines: string[] = [];
  const rest: string[] = [];
  for (let index = 0; index < words.length; index++) {
    const word = words[index] ?? '';
    const single = switches[word];
    const flag = word.slice(0, 2);
    if (single !== undefined) lines.push(single);
    else if (flag === '-o' || keywords[flag] !== undefined) {
      const value = word.length > 2 ? word.slice(2) : words[++index];
      const line = value === undefined ? undefined : lineOf(flag, value);
      if (line === undefined) rest.push(`${word} ${value ?? ''}`.trim());
      else lines.push(line);
    } else if (withValue.test(word)) rest.push(`${word} ${words[++index] ?? ''}`.trim());
    else rest.push(word);
  }
  return { lines, rest };
}

function lineOf(flag: string, value: string): string | undefined {
  return flag === '-o' ? configLine(value) : `${keywords[flag] ?? ''} ${sshQuoted(value)}`;
}

/** Other flags that take an argument. */
const withValue = /^-[DEFILOQRSWew]$/;

/** `Keyword=value` or `Keyword value`: `-o` has the same syntax as the file. */
function configLine(option: string): string | undefined {
  const [, keyword, value] = /^\s*([A-Za-z][A-Za-z0-9]*)\s*[\s=]\s*(\S.*?)\s*$/.exec(option) ?? [];
  return keyword === undefined || value === undefined ? undefined : `${keyword} ${value}`;
}

/** A value for the file, quoted if it contains special characters. */
export function sshQuoted(value: string): string {
  return /^[\w@%+=:,./~[\]-]+$/.test(value) ? value : `"${value.replace(/["\\]/g, '\\$&')}"`;
}
