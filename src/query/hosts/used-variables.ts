/** The variables on which a list of hosts depends. */
import { isOwnName } from '../../ansible/layers/own-names.js';
import { scanJinja } from '../../formats/jinja/scan-jinja.js';
import { isConnectionVariable } from '../../inventory/model/connection.js';
import { parsePath } from '../../base/text/path-text.js';
import type { HostListFormat } from './host-lists.js';
import type { UsedVariables } from '../../analysis/answer-model/warnings.js';

interface Question {
  readonly where: string | undefined;
  readonly columns: readonly string[];
  /** True if all variables are shown. */
  readonly variables: boolean;
}

interface Output extends Omit<Question, 'where'> {
  readonly format: 'names' | HostListFormat;
}

/** Tests whether the output or the condition may depend on a variable. */
export function findUsed({ where, columns, variables }: Question): UsedVariables {
  const text = [where, ...columns].join(' ');
  const bare = scanJinja(where ?? '', 'expression').flatMap((token) =>
    token.kind === 'variable' && !isOwnName(token.text) ? token.text : [],
  );
  const words = new Set(text.match(/\w+/g));
  return {
    isUsed: (name) => variables || words.has(name) || name.startsWith('ansible_'),
    named: [...bare, ...(text.match(/(?<=\bvars(?:\.|\[["']))\w+/g) ?? [])],
  };
}

/** Gives the keys of the parts of a variable that the output shows; empty if it shows none. */
export type ListShown = (variable: string) => readonly (readonly string[])[];

export function findShown({ format, columns, variables }: Output): ListShown {
  const paths = columns.map((column) => parsePath(column) ?? []);
  const isInOutput = (name: string): boolean =>
    format === 'ssh-config'
      ? !/pass(?:word)?$/.test(name)
      : format !== 'names' && /_(?:host|port|user|connection)$/.test(name);
  return (name) =>
    variables || (isConnectionVariable(name) && isInOutput(name))
      ? [[]]
      : paths.flatMap(([first, variable, ...keys]) =>
          first === 'vars' && variable === name ? [keys] : [],
        );
}

/** A narrower test than that of `findUsed`: whether the output shows a variable, or the condition names it. */
export function findAsked(question: Question & Output): (name: string) => boolean {
  const { columns } = question;
  const { named = [] } = findUsed(question);
  const omitsConnection =
    columns.length > 0 && !columns.some((name) => /^(?:address|port|user|connection)$/.test(name));
  const listShown = findShown(omitsConnection ? { ...question, format: 'names' } : question);
  return (name) => named.includes(name) || listShown(name).length > 0;
}
