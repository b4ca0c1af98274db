/** Serves code actions: the quick fixes in a range, and "fix all" for a file's safe fixes. */
import {
  CodeActionKind,
  CodeActionTriggerKind,
  type CodeAction,
  type Connection,
  type Range,
  type ServerCapabilities,
} from 'vscode-languageserver/node';
import type { RequestContext } from './request-context.js';
import { withoutPlainSecrets } from '../../base/diagnostics/conceal-plain.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import { toDiagnostic, toWorkspaceEdit, type Uris } from './convert.js';
import { isReplaced } from './publish-diagnostics.js';
import type { QuickFix } from '../actions/edits.js';
import { fixAll } from '../actions/fix-all.js';
import { fixesFor, suggestionFixes } from '../actions/fixes.js';
import { removalsFor, ignoreFixesFor } from '../actions/lint-fixes.js';
import { unitOffset } from './positions.js';
import type { LocatedDocument } from '../session/session.js';

const fixAllKind = `${CodeActionKind.SourceFixAll}.inventoryScript`;

export const actionCapabilities: ServerCapabilities = {
  codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix, fixAllKind] },
};

export function serveActions(connection: Connection, requestContext: RequestContext): void {
  const { locateAll, session, paths } = requestContext;
  connection.onCodeAction(({ textDocument, range, context: { only, triggerKind } }) => {
    const isRequested = (kind: string): boolean | undefined =>
      only?.some((prefix) => prefix === '' || `${kind}.`.startsWith(`${prefix}.`));
    const locatedFiles = locateAll(textDocument.uri);
    const actions =
      isRequested(CodeActionKind.QuickFix) === false
        ? []
        : [
            ...projectFixes(requestContext, textDocument.uri, range),
            ...locatedFiles.flatMap((located) => quickFixes(requestContext, located, range)),
          ];
    // "Fix all" revalidates the inventory, which is too slow to do on every cursor move.
    const wantsAll = isRequested(fixAllKind) ?? triggerKind === CodeActionTriggerKind.Invoked;
    const edits = wantsAll ? fixAll(session(), locatedFiles) : [];
    if (edits.length > 0)
      actions.push({
        title: 'Fix all auto-fixable problems',
        kind: fixAllKind,
        edit: toWorkspaceEdit(edits, paths),
      });
    // If several inventories report the same diagnostic in a shared file, its fix is offered once.
    return [
      ...new Map(
        actions.map((action) => [JSON.stringify([action.title, action.edit]), action]),
      ).values(),
    ];
  });
}

function quickFixes(
  { session, projects, paths }: RequestContext,
  { analysis, draft: { source } }: LocatedDocument,
  range: Range,
): CodeAction[] {
  const findings = session().findings(analysis);
  return [...analysis.resolution.diagnostics, ...findings.map(({ diagnostic }) => diagnostic)]
    .filter(({ span }) => span.source.path === source.path && overlaps(span, range))
    .filter((diagnostic) => !isReplaced(projects, diagnostic))
    .flatMap((diagnostic) =>
      toActions(diagnostic, paths, [
        ...fixesFor(diagnostic, analysis, session().analyses()),
        ...removalsFor(diagnostic, analysis, findings),
      ]),
    );
}

/** A finding has no fixes while it is about an older text. */
function projectFixes(
  { session, projects, paths }: RequestContext,
  uri: string,
  range: Range,
): CodeAction[] {
  const path = paths.pathOf(uri);
  const isCurrent = ({ span: { source } }: Pick<Diagnostic, 'span'>): boolean =>
    (projects.textOf(session().nameOf(source.path)) ?? source.text) === source.text;
  return projects.linted.findings
    .filter(({ span }) => session().nameOf(span.source.path) === path && overlaps(span, range))
    .filter(isCurrent)
    .flatMap((finding) =>
      toActions(
        finding,
        paths,
        [...suggestionFixes(finding), ...finding.removals].filter(({ edits }) =>
          edits.every(isCurrent),
        ),
      ),
    );
}

function overlaps({ source, start, end }: Span, range: Range): boolean {
  return start <= unitOffset(source, range.end) && end >= unitOffset(source, range.start);
}

function toActions(diagnostic: Diagnostic, paths: Uris, fixes: readonly QuickFix[]): CodeAction[] {
  return [...fixes, ...ignoreFixesFor(diagnostic)].map(({ title, edits, isPreferred }) => ({
    title,
    kind: CodeActionKind.QuickFix,
    isPreferred,
    diagnostics: withoutPlainSecrets([diagnostic]).map((own) => toDiagnostic(own, paths)),
    edit: toWorkspaceEdit(edits, paths),
  }));
}
