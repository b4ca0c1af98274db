/** The fault of a call whose source is missing, or whose template file cannot be rendered. */
import { lineOf } from '../../playbooks/model.js';
import type { Controller } from '../../templates/controller.js';
import type { Call } from '../model.js';
import { toFault, type Fault } from './model.js';

/** Before ansible-core 2.19, `failed_when` also judges an error in the source of a file. */
export function givesResultForFiles({ oldCore, version }: Controller): boolean {
  return oldCore !== undefined || !version;
}

/** Of several candidates for the source, all must fail. */
export function findFailingFile(
  { files, module, span, unset }: Pick<Call, 'files' | 'module' | 'span' | 'unset'>,
  controller?: Controller,
): Fault | undefined {
  const content = files[0]?.content;
  if (content === undefined) return undefined;
  const givesResult = controller !== undefined && givesResultForFiles(controller);
  if ('segments' in content) {
    const { ignoredName } = content;
    if (ignoredName === undefined) return undefined;
    const message = `\`${ignoredName}\` is not in Git`;
    const cause = { kind: 'missing source', message, meant: undefined, ignoredName } as const;
    return toFault(cause, span, { isCertain: false, givesResult });
  }
  if (content.kind === 'missing') {
    // A build or an earlier task often creates what `copy` sends, but hardly ever a template.
    const isTemplate = module !== 'copy';
    const cause = {
      kind: 'missing source',
      message: content.message,
      meant: content.meant,
    } as const;
    return toFault(cause, span, { isCertain: isTemplate, givesResult: givesResult || isTemplate });
  }
  if (!files.every((write) => write.content.kind === 'fails' && write.content.isLimited !== true))
    return undefined;
  const message = (content.span ? `${lineOf(content.span)}: ` : '') + content.message;
  const missingNames = listMissingInFiles(files).filter((name) => unset?.has(name));
  return toFault({ kind: 'expression', message }, content.span ?? span, {
    missingNames,
    givesResult,
  });
}

/** The names and keys that the templates of a call lack. */
export function listMissingInFiles(files: Call['files']): readonly string[] {
  return files.flatMap(({ content }) =>
    content.kind === 'fails' ? (content.missingNames ?? []) : [],
  );
}
