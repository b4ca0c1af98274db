/**
 * Lists the variables that a value reads whenever it is evaluated, whichever way its conditions turn out.
 * `"{{ port }}{% if tls %}{{ cert }}{% endif %}"` needs `port` and `tls`, but not `cert`.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { listTemplates, type Path } from '../templates/convert-value.js';
import type { NameRead } from '../jinja/read-model.js';
import { listReadsOfText } from '../jinja/read-text.js';

export interface NeededVariable extends NameRead {
  /** Where in the value the template stands. */
  readonly path: Path;
}

/**
 * Reads with a guard such as `default` are listed too. A secret, and a template that cannot be parsed, give no reads.
 */
export const listNeeded = oncePerObject((value: Node): readonly NeededVariable[] =>
  (isSensitive(value) ? [] : listTemplates(value, []))
    .filter(({ node }) => !isSensitive(node))
    .flatMap(({ node, path }) =>
      listReadsOfText({ value: node.value, span: node, form: 'value' })
        .filter(({ through, isInBranch }) => through === 'name' && !isInBranch)
        .map((read) => ({ ...read, path })),
    ),
);
