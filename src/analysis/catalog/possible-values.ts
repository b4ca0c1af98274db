/** The written values that a variable may have where a host runs a task. */
import type { Node } from '../../formats/yaml/node.js';
import { optionsOf } from '../playbooks/value.js';
import { read } from '../plays/read.js';
import type { Viewpoint } from '../plays/trace.js';

/** Undefined if they are not known. Among them, undefined stands for a variable that is not set. */
export function listPossibleValues(
  viewpoint: Viewpoint,
  name: string,
): readonly (Node | undefined)[] | undefined {
  const value = read(viewpoint, name);
  return value.kind === 'unknown' ? undefined : optionsOf(value);
}
