/** The inventories whose sources are being fetched by the processes that started this one. */
import type { System } from '../../base/platform/system.js';

/** Holds their real paths, one on each line. */
export const chainVariable = 'INVENTORY_SCRIPT_FETCHING';

export function readFetchChain({ env }: System): readonly string[] {
  return (env[chainVariable] ?? '').split('\n').filter(Boolean);
}
