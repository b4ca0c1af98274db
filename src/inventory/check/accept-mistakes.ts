/**
 * Lets the author of an inventory accept a likely mistake, with an ignore comment or a level in `ansible.lint`. The levels in
 * `ansible.cfg` do not count, because what Ansible gets must not depend on the current folder.
 * Loads late: a sound inventory has no such finding.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { startOf } from '../../base/source/source.js';
import {
  findIgnoreComments,
  withoutSilenced,
  type IgnoreComment,
} from '../../formats/yaml/ignore-comments.js';
import type { Document } from '../../formats/yaml/node.js';
import { listLevels } from '../model/lint-levels.js';

/** An accepted finding becomes an ordinary warning, so that `validate` and `lint` see its comment being used. */
export function acceptMistakes(
  diagnostics: readonly Diagnostic[],
  documents: readonly Document[],
): Diagnostic[] {
  const comments = [
    ...documents.flatMap(findIgnoreComments),
    ...findCommentsBeside(diagnostics, documents),
  ];
  const levels = new Map(listLevels(documents[0]).map(({ entry, level }) => [entry.key, level]));
  const unsilenced = new Set(withoutSilenced(diagnostics, (finding) => finding, comments));
  return diagnostics.flatMap((finding): Diagnostic | [] => {
    const { mistake, ...accepted } = finding;
    if (mistake === undefined) return finding;
    if (!unsilenced.has(finding)) return accepted;
    const level = levels.get(finding.code) ?? 'error';
    if (level === 'off') return [];
    return level === 'error' ? withAdvice(finding) : { ...accepted, severity: level };
  });
}

/** The ignore comments of the variables files that have one of the findings. */
export function findCommentsBeside(
  diagnostics: readonly Diagnostic[],
  documents: readonly Document[],
): IgnoreComment[] {
  const sources = new Set(
    diagnostics.flatMap(({ code, span }) => (codesInFiles.has(code) ? span.source : [])),
  );
  for (const { source } of documents) sources.delete(source);
  return [...sources].flatMap((source) =>
    findIgnoreComments({ source, root: { kind: 'null', ...startOf(source) }, usesMarkers: false }),
  );
}

const codesInFiles: ReadonlySet<Diagnostic['code']> = new Set([
  'ansible/vars-file-type',
  'import/unused-value',
  'resolve/unread-override',
] as const);

/** The cure comes first, and then the way to accept the finding. */
function withAdvice(finding: Diagnostic): Diagnostic {
  const { code, help, message, mistake } = finding;
  const comment = `# inventory-script: ignore ${code}`;
  const advice = `if it is meant, add \`${comment}\``;
  const cure = help === undefined ? '' : `${help}${help.endsWith('?') ? '' : ';'} `;
  return {
    ...finding,
    message: mistake?.liveHosts.length ? `${message}; Ansible does not get such a host` : message,
    help: help?.includes(comment) ? help : cure + advice,
  };
}
