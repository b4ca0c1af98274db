/** Ansible gives a result as many newlines at its end as its template has. */
import { countTrailingNewlines } from '../render.js';
import type { Segment } from './segments.js';

export function withLastNewlines(segments: readonly Segment[], text: string): readonly Segment[] {
  const wanted = countTrailingNewlines(text);
  const counts = listEndings(segments, new Set([0]), wanted);
  const longest = [...counts].reduce((left, right) => Math.max(left, right));
  const rest: Segment[] =
    longest < wanted ? [{ kind: 'text', text: '\n'.repeat(wanted - longest) }] : [];
  if (counts.size > 1) {
    const unknown = {
      kind: 'unknown',
      reason: 'only a run decides the branch before it',
      isUndecided: true,
    } as const;
    rest.push({ kind: 'hole', written: 'newline', unknown, inputs: [] });
  }
  return segments.concat(rest);
}

/** The numbers of newlines with which the segments may end, up to `wanted`. */
function listEndings(
  segments: readonly Segment[],
  before: ReadonlySet<number>,
  wanted: number,
): ReadonlySet<number> {
  let counts = before;
  const last = segments.findLastIndex((one) => 'text' in one && /\S/.test(one.text));
  for (const segment of segments.slice(Math.max(last, 0))) {
    const earlier = counts;
    if (segment.kind === 'open') {
      const ends = segment.branches.flatMap((one) => [
        ...listEndings(one.segments, earlier, wanted),
      ]);
      counts = new Set(segment.branches.at(-1)?.written === 'else' ? ends : [...ends, ...earlier]);
      continue;
    }
    const text = segment.kind === 'hole' ? '?' : segment.text;
    const own = countTrailingNewlines(text);
    const all = own < text.length ? [own] : [...earlier].map((count) => count + own);
    counts = new Set(all.map((count) => Math.min(count, wanted)));
  }
  return counts;
}
