/**
 * Finds the commands of `shell` that no POSIX shell can parse. No message quotes the command, which may hold a secret.
 *
 *     - shell: if [ -f {{ path }} ]; then echo found    # lacks its `fi`
 */
import { forEachChild, parse, type SyntaxNode } from 'unbash';
import { textOfArgument, segmentsOf } from '../../host-files/arguments.js';
import type { Call } from '../model.js';
import { type Fault, expressionFault } from './model.js';

/** Takes the place of a `{{ … }}` whose value only a run knows. The parser takes it for one word. */
export const shellHole = 'INVENTORY_SCRIPT_HOLE';

/** A longer text is a payload, and not worth parsing. */
const maxLength = 100_000;

export function findBrokenShell({ module, args, span }: Call): Fault | undefined {
  const segments =
    module === 'shell' ? segmentsOf(args.get('_raw_params') ?? args.get('cmd')) : undefined;
  // The segments are the rendered pieces of the command. An `open` one is an `{% if %}` or `{% for %}` that only a run
  // decides, so that there is no single text to parse.
  if (segments === undefined || segments.some(({ kind }) => kind === 'open')) return undefined;
  const command = segments.map((part) => ('text' in part ? part.text : shellHole)).join('');
  const message = findShellError(
    command,
    args.has('executable') ? (textOfArgument(args.get('executable')) ?? '') : undefined,
  );
  // With `givesResult`, the failure is a result of the task, which `failed_when` may accept.
  return message === undefined ? undefined : expressionFault(message, span, { givesResult: true });
}

/** Why the shell cannot parse a command. Undefined if it can, or if the shell is not `sh`, `bash`, `dash` or `ash`. */
export function findShellError(command: string, executable = 'sh'): string | undefined {
  if (!/(?:^|\/)(?:ba|da|a)?sh$/.test(executable) || command.length > maxLength) return undefined;
  // Ansible continues a line even if blanks follow its backslash.
  const text = command.replace(/(?<= )\\ +$/gm, '\\');
  const errorOffsets: number[] = [];
  const commandNames: string[] = [];
  const visit = (node: SyntaxNode): void => {
    if (node.type === 'Script')
      for (const { message, pos } of node.errors ?? [])
        // A here-document without its end is no error for the shell.
        if (!/here/i.test(message)) errorOffsets.push(pos);
    if (node.type === 'Command') commandNames.push(node.name?.text ?? '');
    forEachChild(node, visit);
  };
  visit(parse(text));
  const [offset] = errorOffsets;
  // An unknown value at the start of a command may be a keyword such as `for`, and one in a `case` may be a whole
  // branch. Either could make the command valid.
  const isExcused =
    commandNames.some((name) => name.startsWith(shellHole)) ||
    (/\besac\b/.test(text) && text.includes(shellHole));
  if (offset === undefined || isExcused) return undefined;
  return `the shell cannot parse line ${text.trimEnd().slice(0, offset).split('\n').length} of the command`;
}
