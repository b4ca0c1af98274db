/**
 * Finds out whether a `template` or `copy` fails because its source is missing, or because its template file cannot be
 * rendered.
 */
import { lineOf } from '../../playbooks/model.js';
import { type Controller, isNewCore } from '../../templates/controller.js';
import type { Call } from '../model.js';
import { toFault, type Fault, expressionFault } from './model.js';

/**
 * If only a run chooses among several templates, all of them must fail. `controller` is left out for the config of a
 * service.
 */
export function findFailingFile(
  { files, module, span, unset }: Pick<Call, 'files' | 'module' | 'span' | 'unset'>,
  controller?: Controller,
): Fault | undefined {
  const content = files[0]?.content;
  if (content === undefined) return undefined;
  // Before 2.19, `failed_when` also judges an error in the source of a file.
  const givesResult = controller !== undefined && !isNewCore(controller);
  // A content with segments was rendered or copied, or is unknown. It is a fault only if Git ignores its absent source.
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
  if (!files.every((write) => write.content.kind === 'fails' && write.content.isLimited !== true))
    return undefined;
  const message = (content.span ? `${lineOf(content.span)}: ` : '') + content.message;
  return expressionFault(message, content.span ?? span, {
    missingNames: listMissingInFiles(files, unset),
    givesResult,
  });
}

/** The variables that the templates of a call lack. `unset` tells these from missing keys. */
export function listMissingInFiles(files: Call['files'], unset: Call['unset']): readonly string[] {
  return files
    .flatMap(({ content }) => (content.kind === 'fails' ? (content.missingNames ?? []) : []))
    .filter((name) => unset?.has(name));
}
