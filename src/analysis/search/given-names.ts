/** The names that a play may read although no file of the project sets them. */
import { builtInVariables } from '../../inventory/expr/built-in-variables.js';
import { isOwnName } from '../../ansible/layers/own-names.js';
import { findRunTimeObstacle } from '../templates/run-time-names.js';

/** Ansible's own variables, facts, and the functions of templates. Connection settings have many aliases. */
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
