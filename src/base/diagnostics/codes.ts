/**
 * Every diagnostic code and its severity, which is all that a run for Ansible needs. The build takes both from the files in
 * `catalogue/`, which also have the cause, an example and the fix of each code.
 */
import { severities } from './severities.generated.js';

/** Most severe first. A hint is only a suggestion: it never makes a run fail. */
export type Severity = 'error' | 'warning' | 'hint';

export type Code = keyof typeof severities;

export const codes: Readonly<Record<Code, { readonly severity: Severity }>> = severities;

export function findCode(name: string): Code | undefined {
  return Object.hasOwn(codes, name) ? (name as Code) : undefined;
}
