/** Sends the editor the diagnostics of typed inventories together with the findings in their projects. */
import type { Connection } from 'vscode-languageserver/node';
import { groupedBy } from '../../base/data/grouped-by.js';
import { withoutPlainSecrets } from '../../base/diagnostics/conceal-plain.js';
import { inFileOrder, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isLintCode } from '../../base/diagnostics/lint-codes.js';
import type { Source } from '../../base/source/source.js';
import type { Projects } from '../project/projects.js';
import { changesOf, keyOf } from '../session/published.js';
import { shiftDiagnostics } from '../session/shift-diagnostics.js';
import { toDiagnostic } from './convert.js';
import type { RequestContext } from './request-context.js';
import { lastOfEach } from '../../base/data/distinct.js';

type Publishing = Pick<RequestContext, 'session' | 'projects' | 'paths' | 'client'> & {
  readonly connection: Connection;
  readonly documents: { get(uri: string): { readonly version: number } | undefined };
};

/** A session knows no plays, so the findings of a project take the place of its own. */
export function isReplaced({ linted }: Projects, { code, span }: Diagnostic): boolean {
  return isLintCode(code) && linted.typedFiles.includes(span.source.path);
}

/** The function sends what has changed since its last call. */
export function diagnosticsPublisher({
  connection,
  documents,
  paths,
  session,
  projects,
  client,
}: Publishing): () => void {
  const ofSession = new Map<string, readonly Diagnostic[]>();
  const published = new Map<string, string>();
  const currentOf = (source: Source): Source => {
    const text = projects.textOf(session().nameOf(source.path)) ?? source.text;
    // A finding about a whole file may lack its text.
    return text === source.text || source.text === '' ? source : { ...source, text };
  };
  return () => {
    for (const [path, diagnostics] of session().update())
      ofSession.set(path, withoutPlainSecrets(diagnostics));
    const ofProjects = groupedBy(
      shiftDiagnostics(projects.linted.findings, currentOf),
      ({ span }) => session().nameOf(span.source.path),
    );
    const listIn = (path: string): readonly Diagnostic[] => {
      const own = ofSession.get(path)?.filter((diagnostic) => !isReplaced(projects, diagnostic));
      const all = [...(ofProjects.get(path) ?? []), ...(own ?? [])];
      return inFileOrder(lastOfEach(all, (diagnostic) => keyOf(diagnostic)));
    };
    const files = new Map(
      [...ofSession.keys(), ...ofProjects.keys()].map((path) => [path, listIn(path)]),
    );
    const support = client.capabilities.textDocument?.publishDiagnostics;
    for (const [path, diagnostics] of changesOf(files, published)) {
      const uri = paths.uriOf(path);
      const version = support?.versionSupport === true ? documents.get(uri)?.version : undefined;
      void connection.sendDiagnostics({
        uri,
        ...(version === undefined ? {} : { version }),
        diagnostics: diagnostics.map((diagnostic) => toDiagnostic(diagnostic, paths, support)),
      });
    }
  };
}
