/** Reads the `file` of a source, or runs its `command`. No message shows standard output. */
import { dirname } from 'node:path';
import { fail, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { decodeSource, type SourceText } from '../../inventory/host-sources/decode-source.js';
import { readSourceFile } from '../../inventory/host-sources/read-file-answer.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import { itemsOf, nonEmptyTextAt, textAt, textOf } from '../../inventory/model/read.js';
import type { ExceededLimit, RunLimits } from '../../base/platform/limit-process.js';
import { maxFileBytes, type System } from '../../base/platform/system.js';
import { shorten } from '../../base/text/shorten.js';

export async function readInput(
  system: System,
  hostSource: HostSource,
): Promise<Result<SourceText, Diagnostic>> {
  const file = nonEmptyTextAt(hostSource.options, 'file');
  if (file !== undefined) return readSourceFile(system, hostSource, file);
  const [program = '', ...args] = itemsOf(hostSource.options, 'command').map(
    (item) => textOf(item) ?? '',
  );
  const failed = (reason: string, help?: string): Result<never, Diagnostic> =>
    fail(reportFailedFetch(hostSource, `\`${program}\` ${reason}`, help));
  const run = await system.run(program, args, {
    cwd: dirname(hostSource.source.path),
    asBytes: true,
    limits: listLimits(hostSource),
  });
  if ('failure' in run)
    return failed(
      `cannot be started: ${run.detail}`,
      /\s/.test(program)
        ? 'the command runs without a shell: make each argument an item of the list'
        : 'a program is searched on the PATH; start its name with `./` if it is next to this file',
    );
  if (run.exceeded !== undefined) return fail(reportExceeded(hostSource, run.exceeded));
  if (run.exitCode !== 0) {
    const reason = lastLines(run.stderr);
    const end = run.exitCode === 128 ? 'was stopped' : `ended with exit code ${run.exitCode}`;
    return failed(reason === '' ? end : `${end}: ${reason}`);
  }
  const output = { path: '', name: `the output of ${program}` };
  const text = decodeSource(hostSource, run.output ?? Buffer.from(run.stdout), output);
  return text.ok ? text : failed(`printed output that is ${text.error.reason}`, text.error.help);
}

export function listLimits({ timeoutMilliseconds }: HostSource): RunLimits {
  return { milliseconds: timeoutMilliseconds, bytes: maxFileBytes };
}

export function reportFailedFetch(
  hostSource: HostSource,
  reason: string,
  help?: string,
): Diagnostic {
  const message = `cannot fetch the source \`${hostSource.name}\`: ${reason}`;
  return diagnostic('source/fetch-failed', hostSource, message, { help });
}

export function reportExceeded(hostSource: HostSource, limit: ExceededLimit): Diagnostic {
  const timeout =
    textAt(hostSource.options, 'timeout')?.value ?? `${hostSource.timeoutMilliseconds / 60_000}m`;
  return limit === 'time'
    ? reportFailedFetch(
        hostSource,
        `it did not finish within its timeout of ${timeout}`,
        'if it needs longer, raise its `timeout`',
      )
    : reportFailedFetch(
        hostSource,
        `it printed more than the limit of ${maxFileBytes / 2 ** 20} MiB`,
        'make it return fewer records, or fewer keys',
      );
}

/** The end of a program's messages on one line, without the colours and frames that Terraform adds. */
export function lastLines(text: string): string {
  const lines = text
    .slice(-4000)
    .replace(/\p{Cc}\[[\d;]*m|[│╷╵]/gu, '')
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  return shorten(lines.slice(-12).join(' '), 1200);
}
