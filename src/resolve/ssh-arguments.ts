/**
 * Builds the `ansible_ssh_common_args` that route ssh through jump hosts. Ansible evaluates
 * templates in this variable, then splits it like a shell. The values of `-J` and `ProxyCommand`
 * are also passed to a shell, so only plain words are left unquoted. Values computed during the
 * play are quoted there.
 */
import { shellWord } from '../text/shell-word.js';

/** A connection setting: its literal value if known, and the expression that reads it in a play. */
export interface SshValue {
  readonly text: string | undefined;
  readonly template: string;
  /** True if the value may be undefined in the play. */
  readonly isOptional: boolean;
}

/** A jump host, or the user's literal `-J` value, which can only be the first hop. */
export type Hop =
  | { readonly jumps: SshValue }
  | {
      readonly address: SshValue;
      readonly isIPv6: boolean;
      readonly user: SshValue | undefined;
      readonly port: SshValue | undefined;
      readonly keyFile: SshValue | undefined;
    };

/** Part of a command: a literal string, or an expression that the play evaluates. */
type ArgumentPiece = { readonly text: string } | { readonly template: string };

/** Returns `-J …`, or a `ProxyCommand` if a hop has a key file or needs quoting. */
export function sshArguments(hops: readonly Hop[]): string {
  const jumps = plainJumps(hops);
  if (jumps !== undefined) return `-J ${jumps}`;
  const command = quoted(proxyCommand(hops));
  return `-o ProxyCommand=${'text' in command ? command.text : `{{ ${command.template} }}`}`;
}

/**
 * Returns the value for `-J`, or undefined if `-J` cannot express the hops. ssh passes this value
 * to a shell without quoting it.
 */
function plainJumps(hops: readonly Hop[]): string | undefined {
  const texts = hops.map((hop) => {
    if ('jumps' in hop) return plainText(hop.jumps, /^[\w[][\w.:@+,/[\]-]*$/);
    const { address, isIPv6, user, port, keyFile } = hop;
    const [host, account, number] = [address, user, port].map((part) =>
      part === undefined ? '' : plainText(part, /^[\w.:][\w.:@+-]*$/),
    );
    if (host === undefined || account === undefined || number === undefined || keyFile)
      return undefined;
    return `${account && `${account}@`}${isIPv6 ? `[${host}]` : host}${number && `:${number}`}`;
  });
  return texts.includes(undefined) ? undefined : texts.join(',');
}

function plainText({ text }: SshValue, plain: RegExp): string | undefined {
  return text !== undefined && plain.test(text) ? text : undefined;
}

/**
 * The command that connects via the last hop. ssh expands `%h` and `%p`; any other `%` is doubled.
 */
function proxyCommand(hops: readonly Hop[]): ArgumentPiece {
  const hop = hops.at(-1);
  if (hop === undefined || 'jumps' in hop) return { text: '' };
  const before = hops.slice(0, -1);
  return joined([
    { text: 'ssh' },
    escapePercent(joined([word(hop.keyFile, ' -i '), word(hop.port, ' -p '), jumpOptions(before)])),
    { text: ' -W "[%h]:%p" -- ' },
    escapePercent(joined([word(hop.user, '', '@'), word(hop.address)])),
  ]);
}

/** The options that route a nested `ssh` command through the preceding hops, if there are any. */
function jumpOptions(hops: readonly Hop[]): ArgumentPiece {
  const [first, second] = hops;
  if (first === undefined) return { text: '' };
  const jumps = plainJumps(hops);
  if (jumps !== undefined) return { text: ` -J ${jumps}` };
  if ('jumps' in first && second === undefined) return word(first.jumps, ' -J ');
  return joined([{ text: ' -o ProxyCommand=' }, quoted(proxyCommand(hops))]);
}

/** Quotes a value for the shell, between `before` and `after`. Empty if the value is missing. */
function word(part: SshValue | undefined, before = '', after = ''): ArgumentPiece {
  if (part === undefined) return { text: '' };
  const { text, template, isOptional } = part;
  if (text !== undefined) return { text: `${before}${shellWord(text)}${after}` };
  const whole = joined([{ text: before }, quoted({ template }), { text: after }]);
  return isOptional && 'template' in whole
    ? { template: `(${whole.template} if ${template} is defined else '')` }
    : whole;
}

function joined(pieces: readonly ArgumentPiece[]): ArgumentPiece {
  const merged: ArgumentPiece[] = [];
  for (const piece of pieces) {
    const last = merged.at(-1);
    if (last !== undefined && 'text' in last && 'text' in piece)
      merged.splice(-1, 1, { text: last.text + piece.text });
    else merged.push(piece);
  }
  const [only = { text: '' }, second] = merged;
  if (second === undefined) return only;
  return { template: merged.map(expression).filter(Boolean).join(' ~ ') };
}

function quoted(piece: ArgumentPiece): ArgumentPiece {
  return 'text' in piece
    ? { text: shellWord(piece.text) }
    : { template: `(${piece.template}) | quote` };
}

function escapePercent(piece: ArgumentPiece): ArgumentPiece {
  return 'text' in piece
    ? { text: piece.text.replaceAll('%', '%%') }
    : { template: `(${piece.template}) | replace('%', '%%')` };
}

/**
 * Converts a piece to a Jinja expression. Avoids backslashes in strings, because versions of
 * ansible-core interpret them differently.
 */
function expression(piece: ArgumentPiece): string {
  if ('template' in piece) return piece.template;
  return piece.text
    .split(/('|[\\{}])/)
    .filter((text) => text !== '')
    .map((text) => {
      if (text === "'") return `"'"`;
      return /^[\\{}]$/.test(text) ? `('%c' % ${text.charCodeAt(0)})` : `'${text}'`;
    })
    .join(' ~ ');
}
