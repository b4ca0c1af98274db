/**
 * Maps the modules that change what later tasks see, such as `set_fact`, to the functions that simulate them while this
 * tool goes through a play. A task with any other module is only recorded.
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
