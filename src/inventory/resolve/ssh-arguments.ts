/**
 * Builds the `ansible_ssh_common_args` that route ssh through jump hosts. Ansible evaluates
 * templates in this variable, then splits it like a shell. The values of `-J` and `ProxyCommand`
 * are also passed to a shell, so only plain words are left unquoted. Values computed during the
 * play are quoted there.
 */
import { isFalseText } from '../model/connection.js';
import { isIPv6 } from '../../base/text/address.js';
import { shellWord } from '../../base/text/shell-word.js';
import { parseSshOptions, sshQuoted } from '../../base/text/ssh-options.js';

/** A connection setting: its literal value if known, and the expression that reads it in a play. */
export interface SshValue {
  readonly text: string | undefined;
  readonly template: string;
  /** True if the value may be undefined in the play. */
  readonly isOptional: boolean;
}

/** The settings with which Ansible reaches a jump host. */
interface JumpHost {
  readonly address: SshValue;
  readonly user: SshValue | undefined;
  readonly port: SshValue | undefined;
  readonly keyFile: SshValue | undefined;
  readonly hostKeyChecking: SshValue | undefined;
  readonly timeout: SshValue | undefined;
  readonly executable: SshValue | undefined;
  readonly sshArgs: SshValue | undefined;
  readonly commonArgs: SshValue | undefined;
  readonly extraArgs: SshValue | undefined;
}

/** A jump host, or the user's literal `-J` value, which can only be the first hop. */
export type Hop = JumpHost | { readonly jumps: SshValue };

/** Each nested `ProxyCommand` triples the quotes of those inside it. */
export const maxNestedHops = 10;

/** Part of a command: a literal string, or an expression that the play evaluates. */
type ArgumentPiece = { readonly text: string } | { readonly template: string };

/**
 * Returns `-J …`, or a `ProxyCommand` if a hop has a key file or options, or needs quoting. Returns
 * undefined if that would take more than `maxNestedHops` commands.
 */
export function sshArguments(
  hops: readonly Hop[],
): { readonly text: string; readonly isTemplate: boolean } | undefined {
  const jumps = plainJumps(hops);
  if (jumps !== undefined) return { text: `-J ${jumps}`, isTemplate: false };
  if (hops.length > maxNestedHops && plainJumps(hops.slice(0, -maxNestedHops)) === undefined)
    return undefined;
  const command = quoted(proxyCommand(hops));
  return 'text' in command
    ? { text: `-o ProxyCommand=${command.text}`, isTemplate: false }
    : { text: `-o ProxyCommand={{ ${command.template} }}`, isTemplate: true };
}

/**
 * Returns the value for `-J`, or undefined if `-J` cannot express the hops. ssh passes this value
 * to a shell without quoting it.
 */
function plainJumps(hops: readonly Hop[]): string | undefined {
  const texts = hops.map((hop) => {
    if ('jumps' in hop) return plainText(hop.jumps, /^[\w[][\w.:@+,/[\]-]*$/);
    const { address, user, port, keyFile, executable } = hop;
    if (keyFile !== undefined || executable !== undefined || hasOptions(hop)) return undefined;
    const [host, account, number] = [address, user, port].map((part) =>
      part === undefined ? '' : plainText(part, /^[\w.:][\w.:@+-]*$/),
    );
    if (host === undefined || account === undefined || number === undefined) return undefined;
    return `${account && `${account}@`}${isIPv6(host) ? `[${host}]` : host}${number && `:${number}`}`;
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
  // ssh takes the first value of an option, so the order is Ansible's, with the user before others.
  const isUserFirst = hasOptions(hop);
  const options = joined([
    optionWords(hop.sshArgs),
    hostKeyOption(hop.hostKeyChecking),
    keyOption(hop.keyFile),
    word(hop.port, ' -p '),
    word(isUserFirst ? hop.user : undefined, ' -l '),
    word(hop.timeout, ' -o ConnectTimeout='),
    jumpOptions(hops.slice(0, -1)),
    optionWords(hop.commonArgs),
    optionWords(hop.extraArgs),
  ]);
  return joined([
    escapePercent(program(hop.executable)),
    escapePercent(options),
    { text: ' -W "[%h]:%p" -- ' },
    escapePercent(joined([word(isUserFirst ? undefined : hop.user, '', '@'), word(hop.address)])),
  ]);
}

function hasOptions({
  sshArgs,
  commonArgs,
  extraArgs,
  hostKeyChecking,
  timeout,
}: JumpHost): boolean {
  const pieces = [sshArgs, commonArgs, extraArgs].map(optionWords);
  return (
    timeout !== undefined ||
    [...pieces, hostKeyOption(hostKeyChecking)].some((piece) => 'template' in piece || piece.text)
  );
}

function program(executable: SshValue | undefined): ArgumentPiece {
  if (executable === undefined) return { text: 'ssh' };
  return executable.isOptional
    ? quoted({ template: `${executable.template} | default('ssh')` })
    : word(executable);
}

/** `-i` looks for the file before ssh has expanded tokens such as `%h`. */
function keyOption(keyFile: SshValue | undefined): ArgumentPiece {
  return keyFile?.text !== undefined && /%[%CdhikLlnpru]/.test(keyFile.text)
    ? { text: ` -o ${shellWord(`IdentityFile=${sshQuoted(keyFile.text)}`)}` }
    : word(keyFile, ' -i ');
}

function hostKeyOption(checking: SshValue | undefined): ArgumentPiece {
  const option = ' -o StrictHostKeyChecking=no';
  if (checking === undefined) return { text: '' };
  if (checking.text !== undefined) return { text: isFalseText(checking.text) ? option : '' };
  const isOff = `${checking.template} | default('') | string | lower in ['false', 'no', 'off', 'n', 'f', '0']`;
  return { template: `('${option}' if ${isOff} else '')` };
}

/**
 * Quotes each word of a list of arguments, which Ansible splits without a shell. Omits compression
 * and shared connections, which are for the session and not for its tunnel.
 */
function optionWords(args: SshValue | undefined): ArgumentPiece {
  if (args === undefined) return { text: '' };
  if (args.text === undefined) return { template: `' ' ~ ${splitInPlay(args.template)}` };
  const words = (parseSshOptions(args.text) ?? [{ words: [args.text] }])
    .filter(
      ({ keyword = '' }) => !/^(?:Compression|Control(?:Master|Path|Persist))$/i.test(keyword),
    )
    .flatMap((option) => option.words);
  return { text: words.map((text) => ` ${shellWord(text)}`).join('') };
}

/** An expression that splits a value into words and quotes them. Character 1 stands for `\"`. */
function splitInPlay(template: string): string {
  const literal = (text: string): string => expression({ text });
  return [
    `(${template} | default('', true) | string`,
    `replace(${literal('\\"')}, '%c' % 1)`,
    `regex_findall(${literal(String.raw`(?:\\.|'[^']*'|"[^"]*"|\S)+`)})`,
    `map('regex_replace', ${literal(String.raw`\\(.)|'([^']*)'|"([^"]*)"`)}, ${literal('\\1\\2\\3')})`,
    `map('replace', '%c' % 1, '"') | map('quote') | join(' '))`,
  ].join(' | ');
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
