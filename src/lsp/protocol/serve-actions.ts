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
import { toDiagnostic, toWorkspaceEdit } from './convert.js';
import { fixAll } from '../actions/fix-all.js';
import { fixesFor } from '../actions/fixes.js';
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
        : locatedFiles.flatMap((located) => quickFixes(requestContext, located, range));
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
  { session, paths }: RequestContext,
  { analysis, draft: { source } }: LocatedDocument,
  range: Range,
): CodeAction[] {
  const [start, end] = [unitOffset(source, range.start), unitOffset(source, range.end)];
  const findings = session().findings(analysis);
  return [...analysis.resolution.diagnostics, ...findings.map(({ diagnostic }) => diagnostic)]
    .filter(
      ({ span }) => span.source.path === source.path && span.start <= end && span.end >= start,
    )
    .flatMap((diagnostic) =>
      [
        ...fixesFor(diagnostic, analysis, session().analyses()),
        ...removalsFor(diagnostic, analysis, findings),
        ...ignoreFixesFor(diagnostic),
      ].map(({ title, edits, isPreferred }) => ({
        title,
        kind: CodeActionKind.QuickFix,
        isPreferred,
        diagnostics: [toDiagnostic(diagnostic, paths)],
        edit: toWorkspaceEdit(edits, paths),
      })),
    );
}
