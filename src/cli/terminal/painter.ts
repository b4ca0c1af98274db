/** Colours the lines of a diff in output for people. */
import { styleText } from 'node:util';
import type { DiffPaint } from '../../diff/output/render-text.js';
import type { System } from '../../base/platform/system.js';
import { decideColour } from './colour.js';
import { isTerminal } from './output.js';

/** `flag` is `--color` or `--no-color`, if given. */
export function painter(system: System, flag: boolean | undefined): DiffPaint {
  if (!decideColour({ flag, env: system.env, isTerminal: isTerminal('stdout') }))
    return (_, text) => text;
  const formats = {
    '+': ['green'],
    '-': ['red'],
    x: ['red'],
    '~': ['yellow'],
    '?': ['yellow'],
    '@': ['cyan'],
    ' ': ['dim'],
    title: ['bold'],
  } as const;
  return (style, text) => styleText([...formats[style]], text, { validateStream: false });
}
