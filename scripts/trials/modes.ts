/** The kinds of trial, and the verdicts that each of them can give. */
export const outcomesOfMode = {
  fixes: ['caught', 'stopped without the name', 'missed'],
  ordinary: ['stopped', 'passed'],
  quiet: ['warned', 'quiet'],
} as const;

export type Mode = keyof typeof outcomesOfMode;

export function isMode(word: string | undefined): word is Mode {
  return word !== undefined && Object.hasOwn(outcomesOfMode, word);
}
