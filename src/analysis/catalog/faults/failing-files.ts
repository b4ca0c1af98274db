/**
 * Finds out whether a `template` or `copy` fails because its source is missing, or because its template file cannot be
 * rendered.
 */
import { lineOf } from '../../playbooks/model.js';
import { type Controller, isNewCore } from '../../templates/controller.js';
import type { Call } from '../model.js';
import { toFault, type Fault, expressionFault } from './model.js';

/**
 * The fault of a call, judged by the `files` that it writes. It has several if only a run chooses among templates, and
 * all of these must then fail. `controller` is the installed Ansible. It is left out for a config of a typed
 * inventory's service, which is no task.
 */
export function findFailingFile(
  { files, module, span, unset }: Pick<Call, 'files' | 'module' | 'span' | 'unset'>,
  controller?: Controller,
): Fault | undefined {
  const content = files[0]?.content;
  if (content === undefined) return undefined;
  // Whether the error becomes a result of the task, which `failed_when` can overrule. Before 2.19, it does.
  const givesResult = controller !== undefined && !isNewCore(controller);
  // A content with `segments`, the pieces of its text, has not failed. Its source may still be absent and ignored by
  // Git, and so be missing where Ansible runs.
  if ('segments' in content) {
    const { ignoredName } = content;
    if (ignoredName === undefined) return undefined;
    const message = `\`${ignoredName}\` is not in Git`;
    const cause = { kind: 'missing source', message, ignoredName } as const;
    return toFault(cause, span, { isCertain: false, givesResult });
  }
  if (content.kind === 'missing') {
    // A build or an earlier task often creates what `copy` sends, but hardly ever a template.
    const isTemplate = module !== 'copy';
    const { message, meant } = content;
    return toFault({ kind: 'missing source', message, meant }, span, {
      isCertain: isTemplate,
      givesResult: givesResult || isTemplate,
    });
  }
  // A template that only exceeds our limits (`isLimited`) may work in Ansible.
  if (!files.every((file) => file.content.kind === 'fails' && file.content.isLimited !== true))
    return undefined;
  const message = (content.span ? `${lineOf(content.span)}: ` : '') + content.message;
  return expressionFault(message, content.span ?? span, {
    missingNames: listMissingInFiles(files, unset),
    givesResult,
  });
}

/**
 * The variables that the templates of a call lack. `missingNames` also has missing keys of maps, so only the names in
 * `unset` count, which are the variables that the task reads and nothing sets.
 */
export function listMissingInFiles(files: Call['files'], unset: Call['unset']): readonly string[] {
  return files
    .flatMap(({ content }) => (content.kind === 'fails' ? (content.missingNames ?? []) : []))
    .filter((name) => unset?.has(name));
}
