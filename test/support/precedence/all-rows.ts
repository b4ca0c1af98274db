/** The rows for a typed inventory. */
import { addedHostRows } from './added-hosts.js';
import { conditionRows } from './conditions.js';
import { delegationRows } from './delegation.js';
import { exposureRows } from './exposures.js';
import { firstFoundRows } from './first-found.js';
import { groupRows } from './groups.js';
import { includeRows } from './includes.js';
import { joinedTagRows } from './joined-tags.js';
import { layerRows } from './layers.js';
import { leftoverRows } from './leftovers.js';
import { limitRows } from './limits.js';
import { loadOptionRows } from './load-options.js';
import { loadRows } from './loads.js';
import { loopRows } from './loops.js';
import { nameRows } from './names.js';
import { orderRows } from './order.js';
import { otherHostRows } from './other-hosts.js';
import { patternRows } from './patterns.js';
import { playRows } from './plays.js';
import { repeatedRoleRows } from './repeated-roles.js';
import { roleLinkRows } from './role-links.js';
import { roleRows } from './roles.js';
import { sharedParentRows } from './shared-parents.js';
import { spellingRows } from './spellings.js';

export const typedRows = [
  ...delegationRows,
  ...layerRows,
  ...roleRows,
  ...roleLinkRows,
  ...exposureRows,
  ...spellingRows,
  ...playRows,
  ...conditionRows,
  ...otherHostRows,
  ...orderRows,
  ...repeatedRoleRows,
  ...includeRows,
  ...loopRows,
  ...loadRows,
  ...loadOptionRows,
  ...firstFoundRows,
  ...nameRows,
  ...groupRows,
  ...sharedParentRows,
  ...addedHostRows,
  ...joinedTagRows,
  ...patternRows,
  ...limitRows,
  ...leftoverRows,
];
