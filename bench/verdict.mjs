/** Compares the figures of a run with their limits, so that the run can end with a list of those that it missed. */
import { table } from './measure.mjs';

const judged = [];

/** Records a figure, and returns whether it holds its limit. A figure that is not a number misses it. */
export function judge(title, figure, limit) {
  const holds = figure <= limit;
  judged.push({ title, figure, limit, holds });
  if (!holds) process.exitCode = 1;
  return holds;
}

/** Judges a figure if it has a limit, and returns its text, which is bold if it misses the limit. */
export function describeFigure(title, figure, limit, digits = 2) {
  const text = figure.toFixed(digits);
  if (limit === undefined || judge(title, figure, limit)) return text;
  return `**${text}** (limit: ${limit})`;
}

/** The last section of a run. */
export function describeVerdict() {
  if (judged.length === 0) return '## Limits\n\nThese parts have no limits.';
  const missed = judged.filter(({ holds }) => !holds);
  const count = `## Limits\n\n${judged.length - missed.length} held, ${missed.length} missed.`;
  if (missed.length === 0) return count;
  const rows = missed.map(({ title, figure, limit }) => [title, figure?.toFixed(2), limit]);
  return `${count}\n\n${table(['missed', 'measured', 'limit'], rows)}`;
}
