/** Serves code actions: the quick fixes in a range, and "fix all" for a file's safe fixes. */
import {
  CodeActionKind,
  CodeActionTriggerKind,
  type CodeAction,
  type Command,
  type Connection,
  type Range,
  type ServerCapabilities,
} from 'vscode-languageserver/node';
import type { Client } from './client.js';
import type { RequestContext } from './request-context.js';
import { withoutPlainSecrets } from '../../base/diagnostics/conceal-plain.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import { toDiagnostic, toWorkspaceEdit } from './convert.js';
import { isReplaced } from './publish-diagnostics.js';
import type { QuickFix } from '../actions/edits.js';
import { fixAll } from '../actions/fix-all.js';
import { fixesFor, suggestionFixes } from '../actions/fixes.js';
import { removalsFor, ignoreFixesFor } from '../actions/lint-fixes.js';
import { unitOffset } from './positions.js';
import { applyEditCommand } from './serve-commands.js';
import type { LocatedDocument } from '../session/session.js';

const fixAllKind = `${CodeActionKind.SourceFixAll}.inventoryScript`;

/** An editor without code action literals gets commands, if the server may send it edits. */
function findActionForm({ capabilities }: Client): 'literal' | 'command' | undefined {
  if (capabilities.textDocument?.codeAction?.codeActionLiteralSupport !== undefined)
    return 'literal';
  return capabilities.workspace?.applyEdit === true ? 'command' : undefined;
}

export function actionCapabilities(client: Client): ServerCapabilities {
  const form = findActionForm(client);
  const codeActionKinds = [CodeActionKind.QuickFix, fixAllKind];
  return { codeActionProvider: form === 'literal' ? { codeActionKinds } : form === 'command' };
}

/** The commands of the server that the actions need in this editor. */
export function listActionCommands(client: Client): readonly string[] {
  return findActionForm(client) === 'command' ? [applyEditCommand] : [];
}

export function serveActions(connection: Connection, requestContext: RequestContext): void {
  const { locateAll, session, paths, client } = requestContext;
  connection.onCodeAction(({ textDocument, range, context: { only, triggerKind } }) => {
    const form = findActionForm(client);
    if (form === undefined) return [];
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
    const distinct = [
      ...new Map(
        actions.map((action) => [JSON.stringify([action.title, action.edit]), action]),
      ).values(),
    ];
    return form === 'literal' ? distinct : distinct.map(toCommand);
  });
}

function toCommand({ title, edit }: CodeAction): Command {
  return { title, command: applyEditCommand, arguments: [title, edit] };
}

function quickFixes(
  context: RequestContext,
  { analysis, draft: { source } }: LocatedDocument,
  range: Range,
): CodeAction[] {
  const { session, projects } = context;
  const findings = session().findings(analysis);
  return [...analysis.resolution.diagnostics, ...findings.map(({ diagnostic }) => diagnostic)]
    .filter(({ span }) => span.source.path === source.path && overlaps(span, range))
    .filter((diagnostic) => !isReplaced(projects, diagnostic))
    .flatMap((diagnostic) =>
      toActions(diagnostic, context, [
        ...fixesFor(diagnostic, analysis, session().analyses()),
        ...removalsFor(diagnostic, analysis, findings),
      ]),
    );
}

/** A finding has no fixes while it is about an older text. */
function projectFixes(context: RequestContext, uri: string, range: Range): CodeAction[] {
  const { session, projects, paths } = context;
  const path = paths.pathOf(uri);
  const isCurrent = ({ span: { source } }: Pick<Diagnostic, 'span'>): boolean =>
    (projects.textOf(session().nameOf(source.path)) ?? source.text) === source.text;
  return projects.linted.findings
    .filter(({ span }) => session().nameOf(span.source.path) === path && overlaps(span, range))
    .filter(isCurrent)
    .flatMap((finding) =>
      toActions(
        finding,
        context,
        [...suggestionFixes(finding), ...finding.removals].filter(({ edits }) =>
          edits.every(isCurrent),
        ),
      ),
    );
}

function overlaps({ source, start, end }: Span, range: Range): boolean {
  return start <= unitOffset(source, range.end) && end >= unitOffset(source, range.start);
}

function toActions(
  diagnostic: Diagnostic,
  { paths, client }: RequestContext,
  fixes: readonly QuickFix[],
): CodeAction[] {
  const { codeAction, publishDiagnostics } = client.capabilities.textDocument ?? {};
  return [...fixes, ...ignoreFixesFor(diagnostic)].map(({ title, edits, isPreferred }) => ({
    title,
    kind: CodeActionKind.QuickFix,
    ...(codeAction?.isPreferredSupport === true && { isPreferred }),
    diagnostics: withoutPlainSecrets([diagnostic]).map((own) =>
      toDiagnostic(own, paths, publishDiagnostics),
    ),
    edit: toWorkspaceEdit(edits, paths),
  }));
}
