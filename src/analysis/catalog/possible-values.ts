/**
 * Lists the written values that a variable may have at a step on a host. There are several if only a run decides which
 * applies, as after a `set_fact` with a `when`.
 */
import type { Node } from '../../formats/yaml/node.js';
import { optionsOf } from '../playbooks/value.js';
import { read } from '../plays/read.js';
import type { Viewpoint } from '../plays/trace.js';

/** Undefined if they are not known. An undefined item means that the variable may be unset. */
export function listPossibleValues(
  viewpoint: Viewpoint,
  name: string,
): readonly (Node | undefined)[] | undefined {
  const value = read(viewpoint, name);
  return value.kind === 'unknown' ? undefined : optionsOf(value);
}
