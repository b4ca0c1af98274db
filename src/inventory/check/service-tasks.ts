/** Rules about what a service runs or copies: roles, task files and commands. Only the inventory's own text can name them. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Spanned } from '../../base/source/source.js';
import type { Components, Name } from '../model/inventory.js';
import { checkLocal } from '../model/local-path.js';
import { taskFiles } from '../model/service-files.js';
import { repeated } from './hosts.js';
import { checkRoleVariables } from './variables.js';

const roleName = /^\w[\w.-]*(?:\/\w[\w.-]*)*$/;

/** `${network.name}`, which no shell would accept. */
const reference = /\$\{\s*[\w-]+\.[^{}]*\}/;

export function checkTasks(components: Components): Diagnostic[] {
  const { roles = [] } = components;
  const withoutVars = roles.filter(({ vars }) => !vars?.entries.length);
  return [
    ...[...taskFiles(components)].flatMap(([field, file]) => checkWrittenPath(field, file)),
    ...roles.flatMap(checkRole),
    ...roles.flatMap(({ vars }) => (vars === undefined ? [] : checkRoleVariables(vars))),
    ...repeated(
      'check/repeated-reference',
      withoutVars,
      (name) => `\`roles\` lists \`${name}\` twice`,
    ),
  ];
}

function checkRole(role: Name): Diagnostic[] {
  if (roleName.test(role.name)) return [];
  const faults = checkWritten('roles', { value: role.name, span: role }, true);
  return faults.length > 0
    ? faults
    : [
        diagnostic('check/service-task', role, `\`${role.name}\` is not the name of a role`, {
          help: 'write a name such as `nginx` or `acme.web.nginx`; for a role in another folder, set `roles_path` in ansible.cfg',
        }),
      ];
}

export function checkWrittenPath(field: string, file: Spanned<string>): Diagnostic[] {
  return [...checkLocal(file), ...checkWritten(field, file, true)];
}

/** A command may have braces of its own, as in `--format {{.Id}}`. */
export function checkValidate(command: Spanned<string>): Diagnostic[] {
  const fault = findCommandFault(command.value);
  return fault === undefined
    ? checkWritten('validate', command, false)
    : [
        diagnostic('check/service-task', command.span, `\`validate\` ${fault[0]}`, {
          help: fault[1],
        }),
      ];
}

function findCommandFault(command: string): readonly [fault: string, help: string] | undefined {
  const unquoted = command.replace(/\\.|'[^']*'|"(?:\\.|[^"\\])*"/gs, 'x');
  if (unquoted.trim() === '') return ['is empty', 'write a command, or remove `validate`'];
  if (/['"\\]/.test(unquoted)) return ['has a quote that is not closed', 'close it'];
  if (/(?:^|\s)(?:[|&]{1,2}|\d?[<>]\S*)(?:\s|$)|;(?:\s|$)/.test(unquoted))
    return ['has an operator of the shell, but runs without one', "write `sh -c '…'`"];
  return command.split('%s').length > 2
    ? ['has `%s` more than once', `pass it to a shell: \`sh -c '… "$0" … "$0"' %s\``]
    : undefined;
}

function checkWritten(
  field: string,
  { value, span }: Spanned<string>,
  isName: boolean,
): Diagnostic[] {
  if (!reference.test(value) && !(isName && /\{[{%]/.test(value))) return [];
  return [
    diagnostic(
      'check/service-task',
      span,
      `\`${field}\` cannot take its value from a reference or a template`,
      {
        help: 'write it out: what a service runs or copies is decided by its own file alone',
      },
    ),
  ];
}
