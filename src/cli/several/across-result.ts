/**
 * Completes the result of a command that answers for several environments: it names those that were not read.
 * Loads late: most runs are about one inventory.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isNowhere } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Context } from '../arguments/context.js';
import type { CommandResult } from '../terminal/output.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import type { Environments } from './open-environments.js';

export interface Findings {
  /** The name of the environment. */
  readonly name: string;
  readonly diagnostics: readonly Diagnostic[];
}

/** The command fails if an environment is unread and may not be skipped, or if none was read. */
export function withUnread(
  { system, colour }: Context,
  { read, unread, errors }: Environments,
  result: CommandResult,
): CommandResult {
  const lines = unread.map(({ name, reason, partly, skipped }) => {
    const verdict = skipped
      ? `skipped${partly ? ' in part' : ''}: ${reason}`
      : describeFailure(partly);
    return `inventory-script: ${escapeControls(`${name}: ${verdict}`)}\n`;
  });
  const distinct = mergeFindings([{ name: '', diagnostics: errors }]);
  const fails = errors.length > 0 || read.length === 0;
  return {
    ...result,
    exitCode: fails && result.exitCode === 0 ? 1 : result.exitCode,
    stderr: diagnosticsText(system, distinct, colour) + lines.join('') + result.stderr,
  };
}

function describeFailure(partly: boolean): string {
  return partly ? 'some of its sources cannot be read' : 'left out, because of its errors';
}

/** Each message stands once. One that points into no file names its environments, unless all have it. */
export function mergeFindings(all: readonly Findings[]): readonly Diagnostic[] {
  const messages = all.flatMap(({ name, diagnostics }) =>
    diagnostics.map((one) => ({ name, one })),
  );
  const alike = groupedBy(messages, ({ one: { code, span, message } }) =>
    [code, span.source.path, span.start, message].join('\0'),
  );
  return [...alike.values()].map((same) => {
    const [{ one }] = same;
    const names = new Set(same.map(({ name }) => name));
    const isInFile = !isNowhere(one.span) && !one.span.source.path.startsWith('--');
    return isInFile || names.size === all.length
      ? one
      : { ...one, message: `in ${someNames(names)}, ${one.message}` };
  });
}
