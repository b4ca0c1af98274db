/**
 * Whether a run brings back the disabled hosts. The flag `--include-disabled` sets the variable of
 * the environment, so it also reaches the program when we start Ansible and Ansible starts us.
 */
import { overlay, type System } from './system.js';
import { parseYesNo } from '../text/parse-yes-no.js';

const variable = 'INVENTORY_SCRIPT_INCLUDE_DISABLED';

export function includingDisabled(system: System): System {
  return overlay(system, { env: { ...system.env, [variable]: '1' } });
}

export function includesDisabled({ env }: Pick<System, 'env'>): boolean {
  return parseYesNo(env[variable]) === true;
}
