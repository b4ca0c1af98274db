/**
 * Checks user and group names. Many systems allow almost anything (`DOMAIN\domain users`,
 * `user@domain`), so only names that are invalid everywhere are rejected.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Config } from '../model/inventory.js';
import type { Spanned } from '../../base/source/source.js';

/** The `user:group` form of `chown`, which must be split into two fields here. */
const userAndGroup = /^([\w.@$-]+):([\w.@$-]*)$/;

/** Returns why a string cannot be an account name, or undefined if some system may accept it. */
export function faultOfAccount(name: string): string | undefined {
  if (name.startsWith('-')) return 'starts with `-`';
  return /^ | $/.test(name) ? 'starts or ends with a space' : undefined;
}

/** Checks the owner and group of a file. */
export function checkOwners({ owner, group }: Config): Diagnostic[] {
  return [...checkOwner(owner, 'owner'), ...checkOwner(group, 'group')];
}

function checkOwner(name: Spanned<string> | undefined, field: string): Diagnostic[] {
  if (name === undefined) return [];
  const { value, span } = name;
  const [, user, group] = userAndGroup.exec(value) ?? [];
  const fault =
    faultOfAccount(value) ?? (user === undefined ? undefined : 'contains both a user and a group');
  if (fault === undefined) return [];
  return [
    diagnostic('check/owner', span, `\`${field}\`: \`${value}\` ${fault}`, {
      help:
        user === undefined
          ? 'write an account name such as `root`, or a numeric ID'
          : `write \`owner: ${user}\`${group ? ` and \`group: ${group}\`` : ''}`,
    }),
  ];
}
