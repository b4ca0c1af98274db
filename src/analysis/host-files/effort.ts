/** How much the engines of one project have evaluated so far. Unlike time, it is the same on every machine. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Project } from '../playbooks/model.js';

export interface Effort {
  /** The expressions of conditions, arguments and templates. */
  expressions: number;
  /** The written values that these have read. Each scalar in a list or map is one. */
  reads: number;
  /** The values and tasks whose formulas were built, because only a run knows their results. */
  traces: number;
}

export const effortOf = oncePerObject((_project: Project): Effort => ({
  expressions: 0,
  reads: 0,
  traces: 0,
}));
