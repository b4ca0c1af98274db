/**
 * Counts how much Jinja has been evaluated for one project, so that `diff` can limit its work. Unlike time, the counts
 * are the same on every machine.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Project } from '../playbooks/model.js';

export interface Effort {
  /** The expressions of conditions, arguments and templates. */
  expressions: number;
  /** The written values that these have read. Each scalar in a list or map is one. */
  reads: number;
  /** The values that only a run knows, and for which we have worked out what they depend on. */
  traces: number;
}

export const effortOf = oncePerObject((_project: Project): Effort => ({
  expressions: 0,
  reads: 0,
  traces: 0,
}));
