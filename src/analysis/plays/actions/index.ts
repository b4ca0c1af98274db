/**
 * The functions that the interpreter of plays calls for the tasks which change what later tasks see, by the name of their
 * module. Any other task only becomes a step.
 */
import type { Action } from '../trace.js';
import { addHost, groupBy } from './groups.js';
import { includeVars } from './include-vars.js';
import { include } from './include.js';
import { meta } from './meta.js';
import { setFact } from './set-fact.js';

export const actions: ReadonlyMap<string, Action> = new Map([
  ['add_host', addHost],
  ['group_by', groupBy],
  ['import_role', include],
  ['import_tasks', include],
  ['include', include],
  ['include_role', include],
  ['include_tasks', include],
  ['include_vars', includeVars],
  ['meta', meta],
  ['set_fact', setFact],
]);
