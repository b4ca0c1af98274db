/**
 * Describes an unexpected exception for a bug report. Its message may quote any value that the
 * program was working on.
 */
import { redacted } from './secrecy.js';

/** Prefixes of JavaScript engine messages that are known not to quote data. */
const harmless =
  /^(?:Maximum call stack size exceeded|Invalid (?:string|array) length|Cannot (?:read|set) properties of (?:undefined|null)|Cannot find (?:module|package) .*)/;

/**
 * Formats an exception's class, code and stack frames. The full message is included only with
 * `INVENTORY_SCRIPT_DEBUG=1`.
 */
export function crashText(
  error: unknown,
  env: Readonly<Record<string, string | undefined>>,
): string {
  const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
  if (env.INVENTORY_SCRIPT_DEBUG === '1') return stack;
  const hint = 'INVENTORY_SCRIPT_DEBUG=1 shows the whole message, which may contain secrets';
  if (!(error instanceof Error)) return `${redacted}\n${hint}`;
  const { name, message, code } = error as NodeJS.ErrnoException;
  const head = `${name}${code === undefined ? '' : ` [${code}]`}: ${harmless.exec(message)?.[0] ?? redacted}`;
  const frames = stack
    .split('\n')
    .slice(message.split('\n').length)
    .filter((line) => line.startsWith('    at '));
  return [head, ...frames, hint].join('\n');
}
