/** Finds the width and the colours of standard output, for the commands that lay out a list. */
import type { System } from '../../base/platform/system.js';
import type { Terminal } from '../../base/text/styled-terminal.js';
import { painter } from './painter.js';
import { screenWidth } from './screen.js';

/** The signs of a diff that have the same colours. */
const colours = {
  title: 'title',
  file: '@',
  module: '+',
  result: '+',
  doubt: '?',
  failure: 'x',
  aside: ' ',
} as const;

/** Undefined in a pipe. `colour` is `--color` or `--no-color`, if given. */
export function openTerminal(system: System, colour: boolean | undefined): Terminal | undefined {
  const width = screenWidth(system, 'stdout');
  const paint = painter(system, colour);
  return width === undefined
    ? undefined
    : { width, paint: (style, text) => paint(colours[style], text) };
}
