/** The variables on which a list of hosts depends. */
import { isOwnName } from '../../ansible/layers/own-names.js';
import { scanJinja } from '../../formats/jinja/scan-jinja.js';
import type { UsedVariables } from '../../analysis/questions/answers/warnings.js';

interface Question {
  readonly where: string | undefined;
  readonly columns: readonly string[];
  /** True if all variables are shown. */
  readonly variables: boolean;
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
