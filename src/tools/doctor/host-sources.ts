/** Checks whether each host source has the snapshot that `--list` needs. Fetches nothing. */
import type { Resolution } from '../../inventory/pipeline.js';
import type { Span } from '../../base/source/source.js';
import { counted } from '../../base/text/counted.js';
import { ok, type CheckResult } from './finding.js';

export function inspectHostSources({ loaded, diagnostics }: Resolution): CheckResult[] {
  const sources = loaded.hostSources?.sources ?? [];
  const isLive = ({ source, start }: Span): boolean =>
    sources.some(
      ({ hostSource }) =>
        hostSource.maxAgeMilliseconds !== undefined &&
        hostSource.source === source &&
        hostSource.start === start,
    );
  const absent = diagnostics
    .filter(({ code }) => code === 'source/not-checked' || code === 'source/damaged-snapshot')
    .map(({ message, help, span }): CheckResult => ({
      subject: 'host-sources',
      level: isLive(span) ? 'note' : 'error',
      message: `${message.replace(/, so its hosts .*/, '')}, so ${isLive(span) ? 'the next play fetches it' : 'Ansible cannot read the inventory'}`,
      ...(help !== undefined && { remedy: help }),
    }));
  const present = sources.flatMap(({ hostSource, count, time }) => {
    if (count === undefined) return [];
    const origin = time === undefined ? 'its file' : `a snapshot of ${time}`;
    return ok(
      'host-sources',
      `source \`${hostSource.name}\` has ${counted(count, 'record')} from ${origin}`,
    );
  });
  return [...absent, ...present];
}
