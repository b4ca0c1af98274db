/**
 * Recognises the names that a play may read although no file of the project sets them, such as `inventory_hostname` or
 * `ansible_os_family`.
 */
import { builtInVariables } from '../../inventory/expr/built-in-variables.js';
import { isOwnName } from '../../ansible/layers/own-names.js';
import { findRunTimeObstacle } from '../templates/run-time-names.js';

/**
 * Whether Ansible provides the name: as one of its own variables, a fact, or a function of templates. Every `ansible_*`
 * counts, since connection settings have many aliases.
 */
export function isGiven(name: string): boolean {
  return (
    isOwnName(name) ||
    builtInVariables.has(name) ||
    /^(?:ansible_\w*|vars|lookup|query|q|range|dict|now|undef|template_\w+)$/.test(name) ||
    findRunTimeObstacle(name, undefined) !== undefined
  );
}

/** The facts that modules such as `service_facts` set without the prefix `ansible_`. */
export function isModuleFact(name: string): boolean {
  return /^(?:services|packages|ec2_\w+)$/.test(name);
}
