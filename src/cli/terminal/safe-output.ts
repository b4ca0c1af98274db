/**
 * Escapes control characters in everything that a command prints for people or as JSON. Output for
 * other programs is not changed.
 */
import { escapeJson, escapeLines } from '../../base/text/terminal.js';
import type { System } from '../../base/platform/system.js';
import { decideColour } from './colour.js';
import { isTerminal, type CommandResult } from './output.js';
import type { CommandUsage, Flag, OutputKind } from '../arguments/define-command.js';

/** The kind of output of a command, which depends on its flags. */
export function outputKind(
  { prints, flags }: CommandUsage,
  parsed: Readonly<Record<string, unknown>>,
): OutputKind {
  if (typeof prints === 'string') return prints;
  const match = prints.find(
    ({ flag, is }) => flag === undefined || valueOf(flags[flag], parsed[flag]) === is,
  );
  return match?.kind ?? 'text';
}

/**
 * Returns the value of a flag for matching a `PrintCase`. An omitted flag has its default value.
 */
function valueOf(flag: Flag | undefined, parsed: unknown): unknown {
  if (parsed !== undefined) return parsed;
  return flag?.kind === 'choice' ? flag.choices[0] : false;
}

/**
 * Escapes the result for people and keeps colours if they are enabled. `colour` is `--color` or
 * `--no-color`, if set.
 */
export function safeResult(
  { env }: System,
  result: CommandResult,
  kind: OutputKind,
  colour: boolean | undefined,
): CommandResult {
  const keepsColours = decideColour({
    flag: colour,
    env,
    isTerminal: isTerminal('stdout') || isTerminal('stderr'),
  });
  return {
    ...result,
    isColoured: keepsColours && (kind === 'text' || kind === 'tree'),
    stdout: safeText(result.stdout, kind, keepsColours),
    stderr: escapeLines(result.stderr, keepsColours),
  };
}

function safeText(
  text: CommandResult['stdout'],
  kind: OutputKind,
  keepsColours: boolean,
): CommandResult['stdout'] {
  if (typeof text !== 'string' || kind === 'verbatim' || kind === 'tree') return text;
  return kind === 'json' ? escapeJson(text) : escapeLines(text, keepsColours);
}
